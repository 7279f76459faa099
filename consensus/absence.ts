/**
 * Decides which validators are absent, so that no round waits for their proposals [R24] [R25]. A skipped round is
 * an early timeout, and so a wrong answer costs time but never safety.
 */
import { PATIENCE_FACTOR, PATIENCE_TIMEOUT_SHARE } from './limits.ts'
import { proposerOf, quorum } from './quorum.ts'
import type { State } from './state.ts'
import type { Timing } from './types.ts'
import { votesOf } from './vote-counting.ts'

/** The signs of life of one validator. No peer's word alone makes it absent. */
export interface SignOfLife {
  /** Milliseconds since its last signed message arrived. */
  readonly silentMs: number
  /** Whether its last signed message says that it stops. */
  readonly hasLeft: boolean
  /** Whether all other validators have lost contact with its node [R25]. */
  readonly isCutOff: boolean
}

/**
 * Returns the indices of the absent validators. `quietMs` is how long a running validator may have had nothing to
 * sign. If no quorum seems to be left, this node is probably cut off, and so no validator counts as absent.
 */
export function findAbsentValidators(
  validators: readonly SignOfLife[],
  quietMs: number,
  { roundTimeoutMs }: Timing,
): readonly number[] {
  const absent = validators.flatMap(({ silentMs, hasLeft, isCutOff }, index) =>
    isCutOff || hasLeft || silentMs > quietMs + roundTimeoutMs ? [index] : [],
  )
  return validators.length - absent.length >= quorum(validators.length) ? absent : []
}

/**
 * [R25] Returns how long a connected proposer may leave a question unanswered. `slowestMs` is the longest time that
 * a recent round or one of its answers has taken.
 */
export function computePatienceMs(slowestMs: number, { roundTimeoutMs }: Timing): number {
  return Math.max(PATIENCE_TIMEOUT_SHARE * roundTimeoutMs, PATIENCE_FACTOR * slowestMs)
}

/** Whether our round is supported and has no proposal yet. That also holds before the height begins. */
export function awaitsProposal(state: State): boolean {
  return state.isSupported && votesOf(state, state.round).proposal === undefined
}

/**
 * Whether our round times out at once, because it only waits for an absent proposer. Rounds from n on are never
 * skipped, so validators that disagree about absence still meet in one of them.
 */
export function shouldSkipRound(state: State, absent: readonly number[]): boolean {
  const { height, round, n, isBegun } = state
  return isBegun && awaitsProposal(state) && round < n && absent.includes(proposerOf(height, round, n))
}
