/** Makes ballots with limit proofs, as honest and as cheating voters do. */
import { sumBigInts } from '../../../core/base/collections.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { encryptAnyBallot, signAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import type { ProvedLimit } from '../../../core/election/budgets/limit-statement.ts'
import { type OpenedBallot, proveDigits, proveLimits } from '../../../core/election/budgets/prove-limits.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'

type Answers = OpenedBallot['answers']

/** Makes a ballot that Belenios accepts, whatever the limits. */
export function anOpenedBallot(
  election: AnyElection,
  secret: bigint,
  answers: Answers,
  random: Random,
): OpenedBallot {
  const recorder = recorded(random)
  const unsigned = unwrap(encryptAnyBallot(election, publicCredential(secret), answers, recorder.random))
  return { ballot: signAnyBallot(unsigned, secret, random), answers, randomness: recorder.drawn() }
}

/** Makes the transaction of an honest voter. */
export function withLimitProof(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  opened: OpenedBallot,
  random: Random,
): TransactionOf<'ballot'> & { readonly limitProof: Uint8Array } {
  return { kind: 'ballot', ballot: opened.ballot, limitProof: proveLimits(election, limits, opened, random) }
}

/** Forges a proof whose sums are right, because its first digits are not 0 or 1. */
export function forgeWithLargeDigit(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  opened: OpenedBallot,
  random: Random,
): Uint8Array {
  const bits = limits.map(({ question, weights, min, digits }) => {
    const sum = sumBigInts(weights.filter((_, i) => opened.answers[question]![i] === 1))
    return digits.map((_, j) => (j === 0 ? sum - min : 0n))
  })
  return proveDigits(election, limits, opened, bits, random)
}

/** Forges a proof whose digits are 0 or 1, but add up to the maximum instead of the ballot's sum. */
export function forgeWithFalseSum(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  opened: OpenedBallot,
  random: Random,
): Uint8Array {
  const bits = limits.map(({ digits }) => digits.map(() => 1n))
  return proveDigits(election, limits, opened, bits, random)
}
