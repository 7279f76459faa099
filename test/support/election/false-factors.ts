/**
 * A trustee that sends false factors with proofs that Belenios accepts, and a ranked election that it
 * decrypts.
 */
import { invert } from '@noble/curves/abstract/modular.js'
import { unwrap } from '../../../core/base/result.ts'
import {
  encodePoint,
  GENERATOR,
  modOrder,
  multiply,
  ORDER,
  pointsToHex,
  pointToHex,
} from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { ownedDecryptionJson, payloadHash } from '../../../core/election/archive/events.ts'
import type { FactorProofs } from '../../../core/election/audit/proofs-file.ts'
import { anyDecryptionJson, anyResultJson } from '../../../core/election/formats/tally-json.ts'
import { shuffleJson } from '../../../core/election/mixnet/shuffle.ts'
import { encodeRow, replaceNumbersRows } from '../../../core/election/numbers/tally.ts'
import { proveFactors } from '../../../core/election/proofs/factor-proof.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import type { EncryptedTally, PartialDecryption } from '../../../core/election/types.ts'
import { aTalliedBoardOfAnyType } from './any-election.ts'
import { seeded } from './builders.ts'
import { computeAnyResult, createShuffle } from './plain-mixing.ts'

/**
 * Chooses each factor after its challenge, so that the proof of Belenios verifies although the factor is
 * false.
 */
export function aFalseDecryption(
  { fingerprint }: Pick<AnyElection, 'fingerprint'>,
  tally: EncryptedTally,
  key: bigint,
  random: Random,
  /** How many of each row's factors are false. */
  forged: number = Number.POSITIVE_INFINITY,
): PartialDecryption {
  const honest = createPartialDecryption({ fingerprint }, tally, key, seeded('true factors'))
  const prefix = `decrypt|${fingerprint}|${pointToHex(multiply(GENERATOR, key))}|`
  const rows = tally.ciphertexts.map((row, question) =>
    row.map(({ alpha }, i) => {
      if (i >= forged) return { factor: honest.factors[question]![i]!, proof: honest.proofs[question]![i]! }
      const [w, shift] = [randomScalar(random), multiply(GENERATOR, randomScalar(random))]
      const challenge = hashToScalar(
        prefix + pointsToHex([multiply(GENERATOR, w), multiply(alpha, w).add(shift)]).join(','),
      )
      const factor = encodePoint(multiply(alpha, key).add(multiply(shift, invert(challenge, ORDER))))
      return { factor, proof: { challenge, response: modOrder(w - key * challenge) } }
    }),
  )
  return {
    factors: rows.map((row) => row.map(({ factor }) => factor)),
    proofs: rows.map((row) => row.map(({ proof }) => proof)),
  }
}

export interface DecryptedRanking {
  readonly election: AnyElection
  /** After the shuffles. */
  readonly tally: EncryptedTally
  readonly keys: readonly bigint[]
  readonly decryptions: readonly PartialDecryption[]
  readonly archive: Uint8Array
  /** The archive before the second trustee decrypted. */
  readonly earlier: Uint8Array
}

/**
 * Runs an election in which all voters rank three answers alike and two trustees decrypt. Trustee number `cheat`
 * sends false factors for `forged` ballots.
 */
export function aDecryptedRanking(
  cheat?: number,
  {
    voters = 3,
    forged = voters,
    extra,
  }: { readonly voters?: number; readonly forged?: number; readonly extra?: string } = {},
): DecryptedRanking {
  const questions = [
    {
      type: 'NonHomomorphic',
      question: 'Which?',
      answers: ['Red', 'Green', 'Blue'],
      ...(extra && { extra }),
    },
  ] as const
  const votes = Array.from({ length: voters }, (_, voter) => ({ voter, answers: [[1, 2, 3]] }))
  const { board, election, trustees, keys, ...tallied } = aTalliedBoardOfAnyType({
    questions,
    voters,
    votes,
  })
  const random = seeded('the trustees of a ranking')
  let { tally } = tallied
  for (const owner of [1, 2]) {
    const shuffle = createShuffle(election, tally.ciphertexts.map(encodeRow), random)
    const json = shuffleJson(shuffle)
    board.append('Shuffle', json, ownedDecryptionJson(owner, payloadHash(json)))
    tally = replaceNumbersRows(tally, questions, shuffle.ciphertexts)!
  }
  board.append('EndShuffles')
  const decryptions = keys.map((key, i) =>
    i + 1 === cheat
      ? aFalseDecryption(election, tally, key, random, forged)
      : createPartialDecryption(election, tally, key, random),
  )
  const owned = decryptions.map((decryption, i) => ({ owner: i + 1, decryption }))
  const [earlier] = owned.map(({ owner, decryption }) => {
    const json = anyDecryptionJson(questions, decryption)
    board.append('PartialDecryption', json, ownedDecryptionJson(owner, payloadHash(json)))
    return writeArchive(0, board.entries)
  })
  board.append(
    'Result',
    anyResultJson(questions, unwrap(computeAnyResult(questions, trustees, tally, owned, BigInt(voters)))),
  )
  return { election, tally, keys, decryptions, earlier: earlier!, archive: writeArchive(0, board.entries) }
}

/** Returns the best proofs that the trustees can make for the factors that they sent. */
export function proofsOf({ election, tally, keys, decryptions }: DecryptedRanking): FactorProofs {
  const proofs = decryptions.map(({ factors }, i) => {
    return { owner: i + 1, proof: proveFactors(election, tally, factors, keys[i]!, seeded('proof')) }
  })
  return { uuid: election.uuid, electionHash: election.hash, proofs }
}
