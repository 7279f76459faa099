/** Tallies, shuffles and counts ciphertexts as objects. The product does the same with flat bytes. */
import { type CodedError, type Result, unwrap } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import type { AnyResult } from '../../../core/election/formats/tally-json.ts'
import { decodeShuffle } from '../../../core/election/mixnet/bytes.ts'
import { makeShuffle } from '../../../core/election/mixnet/create-shuffle.ts'
import { flatRow } from '../../../core/election/mixnet/rows.ts'
import type { Shuffle } from '../../../core/election/mixnet/shuffle.ts'
import {
  type AnyBallot,
  type AnyQuestion,
  isNumbers,
  isNumbersAnswer,
} from '../../../core/election/question-types.ts'
import { decryptTally, type OwnedDecryption } from '../../../core/election/tally/result.ts'
import type { EncodedCiphertext, EncryptedTally, TrusteeKind } from '../../../core/election/types.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'

/**
 * Collects the ballots' ciphertexts into one sorted row for each question with rankings or grades. Other
 * questions get an empty row.
 */
export function collectNumbersRows(
  questions: readonly AnyQuestion[],
  ballots: readonly AnyBallot[],
): readonly (readonly EncodedCiphertext[])[] {
  return questions.map((question, index) => {
    if (!isNumbers(question)) return []
    const row = ballots.flatMap(({ answers }) => {
      const answer = answers[index]!
      return isNumbersAnswer(answer) ? [answer.choices] : []
    })
    return sortedRow(row)
  })
}

/**
 * Sorts ciphertexts by alpha, as a tally requires. Ties are broken by beta. A tie occurs if two voters use
 * the same randomness.
 */
export function sortedRow(row: readonly EncodedCiphertext[]): readonly EncodedCiphertext[] {
  return [...row].sort((a, b) => compareCredentials(a.alpha, b.alpha) || compareCredentials(a.beta, b.beta))
}

/** Like {@link computeResult}, for questions of any type. Rankings and grades must have been shuffled. */
export function computeAnyResult(
  questions: readonly AnyQuestion[],
  trustees: readonly TrusteeKind[],
  tally: EncryptedTally,
  decryptions: readonly OwnedDecryption[],
  totalWeight: bigint,
): Result<AnyResult, CodedError<'not-enough-decryptions' | 'logarithm-not-found'>> {
  const describeNoCount = (question: number): string => `question ${question}: no count up to ${totalWeight}`
  return decryptTally(questions, trustees, tally, decryptions, totalWeight, describeNoCount)
}

/** Like {@link makeShuffle}, with an object for each ciphertext. */
export function createShuffle(
  election: Parameters<typeof makeShuffle>[0],
  rows: readonly (readonly EncodedCiphertext[])[],
  random: Random,
): Shuffle {
  const shuffled = rows.map((row) =>
    unwrap(decodeShuffle(makeShuffle(election, [flatRow(row)], random), 1, row.length)),
  )
  return {
    ciphertexts: shuffled.flatMap(({ ciphertexts }) => ciphertexts),
    proofs: shuffled.flatMap(({ proofs }) => proofs),
  }
}
