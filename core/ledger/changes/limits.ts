/** The limits on changes of plans. */
import { MAX_SPARES } from '../../election/rules/index.ts'

/** Maximum size, in UTF-8, of the reason for a change. That is 100 Japanese characters. */
export const MAX_CHANGE_REASON_BYTES = 300
/** How long a request may wait for signatures: over a long weekend. */
export const MAX_REQUEST_MS: number = 4 * 86_400_000
/** Maximum number of one registrar's waiting requests about voters. Every voter's device reads them. */
export const MAX_PENDING_REQUESTS = 64
/** Maximum number of its other waiting requests. A queue of voters must not block a cancellation. */
export const MAX_OTHER_REQUESTS = 16
/** Maximum number of times that registrars move one closing. */
export const MAX_MOVES = 32
/** Maximum number of candidates that withdraw from one election. */
export const MAX_WITHDRAWALS = 64
/** Maximum number of changes: spares, removals, moves, a closing after each, withdrawals, and single acts. */
export const MAX_MADE_CHANGES: number = 2 * MAX_SPARES + 3 * MAX_MOVES + MAX_WITHDRAWALS + 8
/** Maximum number of a registrar's signatures under changes, beside those for spares. Records list each. */
export const MAX_CHANGE_ACTS = 256
/** Maximum number of further signatures for each spare: to give it out, to remove a voter, and to retry. */
export const CHANGE_ACTS_PER_SPARE = 4
/** How long voting goes on after registrars close it by hand, so that ballots on their way still arrive. */
export const CLOSING_NOTICE_MS = 1000
/** How long a block must be overdue for a standstill. One failed proposer does not delay a block so long. */
export const MIN_STANDSTILL_MS = 15_000
/** Maximum number of standstills that a record lists. */
export const MAX_STANDSTILLS = 256
