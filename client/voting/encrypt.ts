/**
 * Encrypts a voter's answers. If the election has no questions with lists, rankings or grades, the ballot
 * gets an accelerator: extra data that lets nodes verify it faster.
 *
 * A ballot's length does not reveal the answers. Curve points have a fixed length, and scalars, which are
 * written in decimal, vary in length only at random.
 *
 * One timing leak remains. A ranking or a set of grades is encoded as a curve point, and the time to find
 * that point depends on the answers (`core/election/numbers/points.ts`). The time varies by microseconds with
 * the WebAssembly kernel, and by milliseconds in a page that could not load the kernel. If the voter casts
 * the ballot straight after encrypting it, an eavesdropper who sees when it is sent could measure that time.
 */
import type { Random } from '../../core/crypto/random.ts'
import {
  encryptAnyBallot,
  encryptBallot,
  signAnyBallot,
  signBallot,
} from '../../core/election/ballots/create-ballot.ts'
import {
  type AnyElection,
  isHomomorphic,
  type UnsignedAnyBallot,
} from '../../core/election/question-types.ts'
import type { ElectionRules } from '../../core/election/rules/types.ts'
import { awaitModule, orThrow, PsephosError } from '../error.ts'
import { hasUnknownMethod, uncountableIn } from '../queries/counting-method.ts'
import type { EncodedAnswers } from './budget-answers.ts'
import type { SignedBallot } from './signed-ballot.ts'

/**
 * An encrypted, unsigned ballot. The `secret` passed to `sign` must belong to the ballot's public credential.
 */
export interface EncryptedVote {
  readonly unsigned: UnsignedAnyBallot
  readonly sign: (secret: bigint, random: Random) => SignedBallot
}

/** Converts `Choice.answers` to the numbers to encrypt. Throws `answers-invalid` for a broken limit or an unknown method. */
export async function encodeAnswers(
  election: AnyElection,
  rules: ElectionRules | undefined,
  answers: readonly (readonly number[])[],
): Promise<EncodedAnswers> {
  const unknown = election.questions.findIndex(
    (question, index) => rules?.questions[index]?.kind !== 'budget' && hasUnknownMethod(question),
  )
  if (unknown >= 0)
    throw new PsephosError(
      'answers-invalid',
      `question ${unknown + 1} states a counting method that this psephos does not know; use a newer one`,
    )

  if (!rules?.questions.some((rule) => 'ballot' in rule || 'spending' in rule || 'categories' in rule))
    return { numbers: answers }
  return (await awaitModule(import('./budget-answers.ts'))).encodeBudgetAnswers(election, rules, answers)
}

/** Encrypts the numbers of {@link encodeAnswers}. Throws `answers-invalid` if the election does not allow them. */
export function encryptAnswers(
  election: AnyElection,
  credential: Uint8Array,
  answers: readonly (readonly number[])[],
  random: Random,
): EncryptedVote {
  if (isHomomorphic(election)) {
    const encrypted = orThrow(encryptBallot(election, credential, answers, random))
    return { unsigned: encrypted.unsigned, sign: (secret, chance) => signBallot(encrypted, secret, chance) }
  }

  const unsigned = orThrow(encryptAnyBallot(election, credential, answers, random))
  const uncountable = uncountableIn(election, answers)
  if (uncountable !== undefined) throw new PsephosError('answers-invalid', uncountable)
  return { unsigned, sign: (secret, chance) => ({ ballot: signAnyBallot(unsigned, secret, chance) }) }
}
