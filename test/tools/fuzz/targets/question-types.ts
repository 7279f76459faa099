/** Decoders of elections with lists, rankings and grades, from an archive of the official tool. */
import { unwrap } from '../../../../core/base/result.ts'
import { encodePoints } from '../../../../core/crypto/group.ts'
import { decodePoints } from '../../../../core/crypto/points.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../../../core/election/formats/ballot-bytes.ts'
import {
  anyBallotJson,
  parseAnyBallot,
  parseUnsignedAnyBallot,
  unsignedAnyBallotJson,
} from '../../../../core/election/formats/ballot-json.ts'
import { decodeProof } from '../../../../core/election/formats/compact.ts'
import { parseAnyElection } from '../../../../core/election/formats/election-json.ts'
import { anyQuestionsJson, parseAnyQuestions } from '../../../../core/election/formats/questions-json.ts'
import {
  anyDecryptionJson,
  anyResultJson,
  anyTallyJson,
  parseAnyResult,
} from '../../../../core/election/formats/tally-json.ts'
import {
  decodeLongDecryption,
  decodeShuffle,
  encodeLongDecryption,
  encodeShuffle,
} from '../../../../core/election/mixnet/bytes.ts'
import {
  type ListedDecryption,
  type ListedShuffle,
  parseLongDecryption,
  parseLongShuffle,
  parseLongTally,
} from '../../../../core/election/mixnet/read-texts.ts'
import { type StoredBytes, scalarsIn, wholeOf } from '../../../../core/election/mixnet/record-list.ts'
import { parseShuffle, type Shuffle, shuffleJson } from '../../../../core/election/mixnet/shuffle.ts'
import { decodeNumbers } from '../../../../core/election/numbers/points.ts'
import { decodeRow } from '../../../../core/election/numbers/tally.ts'
import type { EncodedCiphertext, PartialDecryption } from '../../../../core/election/types.ts'
import { unpack } from '../../../support/election/archive-files.ts'
import { ofBytes, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'
import { archiveOf } from './boards.ts'

const inPieces = (text: string): readonly string[] => text.match(/.{1,97}/gs) ?? []
const cut = (list: StoredBytes, size = 32): readonly Uint8Array[] =>
  Array.from({ length: list.length / size }, (_, i) => list.subarray(i * size, (i + 1) * size))
const rowIn = (row: StoredBytes): readonly EncodedCiphertext[] =>
  cut(row, 64).map((both) => ({ alpha: both.subarray(0, 32), beta: both.subarray(32) }))

function decryptionIn({ factors, proofs }: ListedDecryption): PartialDecryption {
  return {
    factors: factors.map((row) => cut(row)),
    proofs: proofs.map((row) => cut(row, 64).map((proof) => decodeProof(proof)!)),
  }
}

function shuffleIn({ ciphertexts, proofs }: ListedShuffle): Shuffle {
  return {
    ciphertexts: ciphertexts.map(rowIn),
    proofs: proofs.map(([[t1, t2, t3, [t41, t42], tHats], [s1, s2, s3, s4, sHats, sPrimes], c, cHats]) => {
      const points = { t1, t2, t3, t41, t42, tHats: cut(tHats), c: cut(c), cHats: cut(cHats) }
      return {
        ...points,
        s1,
        s2,
        s3,
        s4,
        sHats: scalarsIn(wholeOf(sHats)),
        sPrimes: scalarsIn(wholeOf(sPrimes)),
      }
    }),
  }
}

export function questionTypes(): readonly FuzzTarget[] {
  const texts = unpack(archiveOf('every-type-of-question.bel')).map(({ text }) => text)
  const beginning = (start: string): readonly string[] => texts.filter((text) => text.startsWith(start))
  const [json = ''] = beginning('{"version":1,"description"')
  const { questions, publicKey } = unwrap(parseAnyElection(json))
  const shuffle = unwrap(parseShuffle(beginning('{"ciphertexts"')[0] ?? ''))
  const [rows, count] = [shuffle.ciphertexts.length, shuffle.ciphertexts[0]!.length]
  const decryption = decryptionIn(
    unwrap(parseLongDecryption(questions, beginning('{"decryption_factors"').slice(0, 1))),
  )
  const lengths = decryption.factors.map(({ length }) => length)
  return [
    ofText(
      {
        name: 'election of any type',
        covers: 'core/election/formats/election-json.ts parseAnyElection',
        samples: [json],
      },
      parseAnyElection,
      (election) => election.json,
    ),
    ofText(
      {
        name: 'ballot of any type',
        covers: 'core/election/formats/ballot-json.ts parseAnyBallot',
        samples: beginning('{"election_uuid"'),
      },
      parseAnyBallot,
      anyBallotJson,
    ),
    ofText(
      {
        name: 'ballot of any type without a signature in JSON',
        covers: 'core/election/formats/ballot-json.ts parseUnsignedAnyBallot',
        samples: beginning('{"election_uuid"').map((text) =>
          unsignedAnyBallotJson(unwrap(parseAnyBallot(text))),
        ),
      },
      parseUnsignedAnyBallot,
      unsignedAnyBallotJson,
    ),
    ofText(
      {
        name: 'tally of any type',
        covers: [
          'core/election/mixnet/read-texts.ts parseLongTally',
          'core/election/numbers/tally.ts decodeRow',
        ],
        samples: beginning('[[[{"alpha"'),
      },
      (text) => parseLongTally(questions, inPieces(text)),
      (tally) => anyTallyJson(questions, { ciphertexts: tally.map((row) => decodeRow(rowIn(row))!) }),
    ),
    ofText(
      {
        name: 'decryption of any type',
        covers: 'core/election/mixnet/read-texts.ts parseLongDecryption',
        samples: beginning('{"decryption_factors"'),
      },
      (text) => parseLongDecryption(questions, inPieces(text)),
      (decryption) => anyDecryptionJson(questions, decryptionIn(decryption)),
    ),
    ofText(
      {
        name: 'result of any type',
        covers: 'core/election/formats/tally-json.ts parseAnyResult',
        samples: beginning('{"result"'),
      },
      (text) => parseAnyResult(questions, text),
      (result) => anyResultJson(questions, result),
    ),
    ofText(
      {
        name: 'shuffle',
        covers: 'core/election/mixnet/shuffle.ts parseShuffle',
        samples: beginning('{"ciphertexts"'),
      },
      parseShuffle,
      shuffleJson,
    ),
    ofText(
      {
        name: 'shuffle in pieces',
        covers: 'core/election/mixnet/read-texts.ts parseLongShuffle',
        samples: beginning('{"ciphertexts"'),
      },
      (text) => parseLongShuffle(inPieces(text)),
      (listed) => shuffleJson(shuffleIn(listed)),
    ),
    ofBytes(
      {
        name: 'compact ballot of any type',
        covers: 'core/election/formats/ballot-bytes.ts decodeAnyBallot',
        form: 'bytes',
        samples: beginning('{"election_uuid"').map((text) => encodeAnyBallot(unwrap(parseAnyBallot(text)))),
      },
      decodeAnyBallot,
      encodeAnyBallot,
    ),
    ofBytes(
      {
        name: 'compact shuffle',
        covers: 'core/election/mixnet/bytes.ts decodeShuffle',
        form: 'bytes',
        samples: [encodeShuffle(shuffle)],
      },
      (bytes) => decodeShuffle(bytes, rows, count),
      encodeShuffle,
    ),
    ofBytes(
      {
        name: 'long decryption',
        covers: 'core/election/mixnet/bytes.ts decodeLongDecryption',
        form: 'bytes',
        samples: [encodeLongDecryption(decryption)],
      },
      (bytes) => decodeLongDecryption(bytes, lengths),
      encodeLongDecryption,
    ),
    ofJson(
      {
        name: 'questions of any type',
        covers: 'core/election/formats/questions-json.ts parseAnyQuestions',
        samples: [JSON.parse(anyQuestionsJson(questions))],
      },
      parseAnyQuestions,
    ),
    ofBytes(
      {
        name: 'many points',
        covers: 'core/crypto/points.ts decodePoints',
        form: 'bytes',
        samples: [encodePoints([publicKey, publicKey.double()])],
      },
      (bytes) => (bytes.length % 32 === 0 ? decodePoints(bytes) : undefined),
      encodePoints,
    ),
    ofBytes(
      {
        name: 'numbers in a point',
        covers: 'core/election/numbers/points.ts decodeNumbers',
        form: 'bytes',
        samples: [encodePoints([publicKey])],
      },
      (bytes) => (bytes.length === 32 ? decodeNumbers(bytes, 30) : undefined),
    ),
  ]
}
