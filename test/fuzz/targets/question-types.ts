/** Decoders of elections with lists, rankings and grades, from an archive of the official tool. */
import { unwrap } from '../../../core/base/index.ts'
import { decodePoints, encodePoints } from '../../../core/crypto/index.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../../core/election/formats/ballot-bytes.ts'
import {
  anyBallotJson,
  parseAnyBallot,
  parseUnsignedAnyBallot,
  unsignedAnyBallotJson,
} from '../../../core/election/formats/ballot-json.ts'
import { parseAnyElection } from '../../../core/election/formats/election-json.ts'
import { anyQuestionsJson, parseAnyQuestions } from '../../../core/election/formats/questions-json.ts'
import {
  anyDecryptionJson,
  anyResultJson,
  anyTallyJson,
  parseAnyDecryption,
  parseAnyResult,
  parseAnyTally,
} from '../../../core/election/formats/tally-json.ts'
import {
  decodeLongDecryption,
  decodeShuffle,
  encodeLongDecryption,
  encodeShuffle,
} from '../../../core/election/mixnet/bytes.ts'
import { parseShuffle, shuffleJson } from '../../../core/election/mixnet/shuffle.ts'
import { decodeNumbers } from '../../../core/election/numbers/points.ts'
import { unpack } from '../../support/election/archive-files.ts'
import { ofBytes, ofJson, ofText } from '../target.ts'
import type { Target } from '../types.ts'
import { archiveOf } from './boards.ts'

export function questionTypes(): readonly Target[] {
  const texts = unpack(archiveOf('every-type-of-question.bel')).map(({ text }) => text)
  const beginning = (start: string): readonly string[] => texts.filter((text) => text.startsWith(start))
  const [json = ''] = beginning('{"version":1,"description"')
  const { questions, publicKey } = unwrap(parseAnyElection(json))
  const shuffle = unwrap(parseShuffle(beginning('{"ciphertexts"')[0] ?? ''))
  const [rows, count] = [shuffle.ciphertexts.length, shuffle.ciphertexts[0]!.length]
  const decryption = unwrap(parseAnyDecryption(questions, beginning('{"decryption_factors"')[0] ?? ''))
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
          'core/election/formats/tally-json.ts parseAnyTally',
          'core/election/numbers/tally.ts decodeRow',
        ],
        samples: beginning('[[[{"alpha"'),
      },
      (text) => parseAnyTally(questions, text),
      (tally) => anyTallyJson(questions, tally),
    ),
    ofText(
      {
        name: 'decryption of any type',
        covers: 'core/election/formats/tally-json.ts parseAnyDecryption',
        samples: beginning('{"decryption_factors"'),
      },
      (text) => parseAnyDecryption(questions, text),
      (decryption) => anyDecryptionJson(questions, decryption),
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
