/**
 * Lets a voter open a ballot instead of casting it, to detect a device that shows one answer but encrypts
 * another (Benaloh, "Simple verifiable elections", 2006; T39).
 *
 * The device commits to a ballot before it learns whether the voter will cast it or open it. To open the
 * ballot, the device reveals all the random bytes that it used to encrypt. Any other device can then repeat
 * the encryption and compare the results. The random bytes used for the signature are never kept, because
 * they would reveal the voter's secret key.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { type Random, randomScalars } from '../../crypto/random.ts'
import { listAnswerStatements } from '../homomorphic/proofs.ts'
import { layOutLists } from '../lists/proofs.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import { choiceCount } from '../setup/questions.ts'

/**
 * The data that opens a ballot: the answers that the device claims to have encrypted, and all random bytes of
 * the encryption.
 */
export interface Opening {
  /**
   * One flat row per question. A row has a 0 or 1 for each choice, or for each list and candidate. For a
   * question with ranks or grades, it has a number for each answer.
   */
  readonly answers: readonly (readonly number[])[]
  /** The random bytes, as concatenated draws of {@link DRAW_BYTES} bytes each. */
  readonly randomness: Uint8Array
}

export const DRAW_BYTES = 64

/**
 * Returns the number of random bytes needed to encrypt a ballot. The number does not depend on the answers.
 */
export function encryptionBytes(questions: readonly AnyQuestion[]): number {
  return DRAW_BYTES * sumOf(questions, countDraws)
}

/**
 * Counts the random scalars needed to encrypt an answer: one for each ciphertext, two for each branch of a
 * proof, three for the proof that at least one candidate is chosen, and one for a proof of knowledge.
 */
function countDraws(question: AnyQuestion): number {
  if (isNumbers(question)) return 2

  const statements = isLists(question)
    ? layOutLists(question.answers.map((list) => list.length)).statements
    : listAnswerStatements(question)
  const branches = sumOf(statements.map(({ branches }) => branches.length))
  return choiceCount(question) + 2 * branches + (isLists(question) ? 3 : 0)
}

/** Returns the r of each ciphertext of each plain question. An answer draws these before those of its proofs. */
export function extractChoiceRandomness(
  questions: readonly AnyQuestion[],
  randomness: Uint8Array,
): readonly (readonly bigint[])[] {
  return questions.map((question, index) => {
    const drawn = randomness.subarray(encryptionBytes(questions.slice(0, index)))
    return randomScalars(replayRandom(drawn), choiceCount(question))
  })
}

/** Wraps a random source; `drawn` returns all bytes that the source has returned so far. */
export function recorded(random: Random): { readonly random: Random; readonly drawn: () => Uint8Array } {
  const draws: Uint8Array[] = []
  return {
    random: (length) => {
      const bytes = random(length)
      draws.push(bytes.slice())
      return bytes
    },
    drawn: () => concatAll(draws),
  }
}

export function replayRandom(bytes: Uint8Array): Random {
  let at = 0
  return (length) => {
    assert(at + length <= bytes.length, 'as much is drawn again as was recorded')
    at += length
    return bytes.subarray(at - length, at)
  }
}
