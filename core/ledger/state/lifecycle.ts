/**
 * Defines the lifecycle of an election: the moves between its statuses, and when the clock makes them. No
 * other file changes a status. docs/specification/life.md draws the same table.
 */

import { assert } from '../../base/assert.ts'
import { copyWith } from '../../base/copy-with.ts'
import { present } from '../../base/present.ts'
import { encodePoint } from '../../crypto/group.ts'
import { nextEvent } from '../../election/archive/events.ts'
import { electionKey } from '../../election/dkg/trustee-keys.ts'
import { emptyTally } from '../../election/tally/encrypted-tally.ts'
import type { Counts } from '../../election/types.ts'
import { applies } from '../protocol-version.ts'
import {
  type Cause,
  createFailureCause,
  formatCauseInEnglish,
  truncateCause,
  truncateReason,
} from '../reasons.ts'
import { createElectionWithKey } from '../record/belenios-election.ts'
import { closingOf, maxCountDurationMs } from '../record/course.ts'
import {
  awaitsTickets,
  countMixnetQuestions,
  findFatalBallotShortage,
  lacksReturnKey,
} from '../record/preconditions.ts'
import { type ElectionStatus, statusOf } from '../record/status.ts'
import { buildBeleniosTrustees, findTrusteeKeyConflict } from '../record/trustees.ts'
import { computeMerkleListRoot } from '../trees/list-tree.ts'
import type { Declaration, ElectionRecord, Mixing, Phase } from '../types.ts'
import {
  computeFirstBoardHead,
  type ElectionEntry,
  type ElectionState,
  withElectionRecordFields,
} from './election-state.ts'
import { NO_RECENT_BALLOTS } from './recent-ballots.ts'
import {
  dropMatchingRequests,
  withElectionCourseFields,
  withElectionEndingFields,
  withReconciliation,
} from './update.ts'

export type LifecycleMove =
  | 'freeze'
  | 'open'
  | 'close'
  | 'hold'
  | 'resume'
  | 'sort'
  | 'count'
  | 'tally'
  | 'unseal'
  | 'declare'
  | 'cancel'
  | 'void'
  | 'abandon'
  | 'fail'

/** `hold` belongs to protocol version 4. `close`, `declare` and `fail` came with 5, `void` with 6, `unseal` with 7. */
export const LIFECYCLE: Readonly<
  Record<LifecycleMove, { readonly from: readonly ElectionStatus[]; readonly to: ElectionStatus }>
> = {
  freeze: { from: ['draft'], to: 'frozen' },
  open: { from: ['frozen'], to: 'open' },
  close: { from: ['open'], to: 'closed' },
  hold: { from: ['open'], to: 'on-hold' },
  resume: { from: ['closed', 'on-hold'], to: 'open' },
  sort: { from: ['open', 'closed'], to: 'sorting' },
  count: { from: ['open', 'closed', 'sorting'], to: 'decrypting' },
  tally: { from: ['decrypting'], to: 'tallied' },
  unseal: { from: ['tallied'], to: 'sorting' },
  declare: { from: ['tallied'], to: 'declared' },
  cancel: { from: ['draft', 'frozen', 'open', 'closed', 'on-hold', 'sorting'], to: 'cancelled' },
  void: { from: ['tallied'], to: 'cancelled' },
  abandon: { from: ['draft', 'frozen', 'decrypting'], to: 'abandoned' },
  fail: { from: ['closed', 'sorting', 'decrypting'], to: 'failed' },
}

/** The phase that a record stores for each status. */
const PHASES: Readonly<Record<ElectionStatus, Phase>> = {
  draft: 'draft',
  frozen: 'frozen',
  open: 'open',
  'on-hold': 'open',
  closed: 'open',
  sorting: 'sorting',
  decrypting: 'decrypting',
  tallied: 'tallied',
  declared: 'tallied',
  cancelled: 'abandoned',
  abandoned: 'abandoned',
  failed: 'abandoned',
}

/** Makes a move. `update` sets the fields that tell the new status from others of its phase. */
function applyLifecycleMove<E extends ElectionEntry>(
  election: E,
  move: LifecycleMove,
  update: (election: E) => E = (same) => same,
): E {
  const { from, to } = LIFECYCLE[move]
  assert(from.includes(statusOf(election.record)), 'an election makes only the moves of its life')

  const updated = update(
    election.record.course?.heldUntil === undefined ? election : withoutCountWait(election),
  )
  const record = copyWith(updated.record, { phase: PHASES[to] })
  assert(statusOf(record) === to, 'a move leads to its status')
  return copyWith(updated, { record } as Partial<E>)
}

function withoutCountWait<E extends ElectionEntry>(election: E): E {
  return withElectionEndingFields(withElectionCourseFields(election, { heldUntil: undefined }), {
    awaits: undefined,
    calmAt: undefined,
  })
}

/** A move that the clock makes in the first block whose time is at least `at`. */
interface Transition {
  readonly at: number
  readonly move: 'open' | 'sort' | 'count' | 'abandon' | 'fail'
}

/** Says what time does next to an election; undefined if only transactions can move it. */
function findTimedMove(record: ElectionRecord, hasKey: boolean): Transition | undefined {
  const { phase, draft, course } = record
  const opensByHand = course?.awaitsOpening === true
  switch (phase) {
    case 'draft':
      // If an election opens by hand, only its key must be ready at `opensAt`. Its roll can come later.
      return { at: opensByHand && hasKey ? closingOf(record) : draft.opensAt, move: 'abandon' }
    case 'frozen':
      return opensByHand ? { at: closingOf(record), move: 'abandon' } : { at: draft.opensAt, move: 'open' }
    case 'open':
      // The deadline of a member that is ready may have passed. Only the turns of the others matter then.
      if (record.ending?.awaits === 'others') return undefined
      if (record.ending?.awaits === 'release' && record.reconciliation?.hasNoDeadline) return undefined
      return { at: course?.heldUntil ?? closingOf(record), move: chooseCountMove(record) }
    case 'sorting':
    case 'decrypting':
      return record.ending?.count && { at: record.ending.count.failsAt, move: 'fail' }
    default:
      return undefined
  }
}

/** Says how a count begins. One that will fail for lack of ballots opens no tickets first. */
export function chooseCountMove(record: ElectionRecord): 'sort' | 'count' {
  const needsSorting = (record.paper?.withdrawn ?? 0) > 0 || awaitsTickets(record)
  return needsSorting && findFatalBallotShortage(record) === undefined ? 'sort' : 'count'
}

type ClockedElection = Pick<ElectionState, 'record' | 'ceremony'>

/** Returns the move that is due at `time`. None is due while a count waits: see closed.ts and hold.ts. */
export function findDueLifecycleMove(
  { record, ceremony }: ClockedElection,
  time: number,
): Transition['move'] | undefined {
  if (record.course?.heldUntil !== undefined) return undefined
  const transition = findTimedMove(record, ceremony.step === 'done')
  return transition !== undefined && time >= transition.at ? transition.move : undefined
}

/** Returns an election's phase after the moves that are due at `time`, even if no block has made them yet. */
export function predictElectionPhaseAt(election: ClockedElection, time: number): Phase {
  const { record, ceremony } = election
  const move = findDueLifecycleMove(election, time)
  if (move === undefined) return record.phase
  return predictElectionPhaseAt({ record: { ...record, phase: PHASES[LIFECYCLE[move].to] }, ceremony }, time)
}

/** Returns the time of the clock's next move or hold, assuming that the key ceremony ends in time. */
export function nextTurnOf(record: ElectionRecord): number {
  return findTimedMove(record, true)?.at ?? Number.POSITIVE_INFINITY
}

/**
 * Freezes the election once its roll is accepted, its key ceremony is done, and any return codes have their
 * key. The ledger computes the election's key and hash itself (T16).
 */
export function freezeIfReady(election: ElectionState): ElectionState {
  const { roll, ceremony, record } = election
  if (roll === undefined || ceremony.step !== 'done' || lacksReturnKey(record)) return election

  const error = findTrusteeKeyConflict(record.draft, ceremony)
  // Only colluding trustees can make the keys impossible to combine. Abandon the election instead of stopping
  // the network.
  if (error !== undefined) return failOrAbandonElection(election, error)

  const publicKey = electionKey(buildBeleniosTrustees(record.draft, ceremony))
  const beleniosElection = createElectionWithKey(record.draft, publicKey)
  const fields = { electionKey: encodePoint(publicKey), electionHash: beleniosElection.hash }
  return applyLifecycleMove(
    withElectionRecordFields({ ...election, election: beleniosElection }, fields),
    'freeze',
  )
}

/** Opens the election, and starts its board with the Setup event. Its definition is now fixed (T12). */
export function beginVoting(election: ElectionState): ElectionState {
  const tally = emptyTally(election.record.draft.questions)
  const mixing = createInitialMixingState(election)
  const board = computeFirstBoardHead(election)
  const fields = mixing === undefined ? { board } : { board, mixing }
  return applyLifecycleMove(withElectionRecordFields({ ...election, tally }, fields), 'open')
}

/** Returns the initial `mixing` field of an election's record, or undefined if no question needs a mixnet. */
function createInitialMixingState(election: ElectionState): Mixing | undefined {
  if (countMixnetQuestions(election.record.draft) === 0) return undefined
  return {
    numbersRoot: computeMerkleListRoot(election.numbersHashes),
    turn: 0,
    deadline: 0,
    shuffles: [],
    faults: [],
    publications: [],
  }
}

/** Ends the voting, and lets the count wait until `heldUntil` at the latest. May also move that time. */
export function closeAndHold(election: ElectionState, heldUntil: number): ElectionState {
  const { course, ending } = election.record
  if (course?.heldUntil === heldUntil) return election

  const setHeldUntil = (entry: ElectionState): ElectionState => withElectionCourseFields(entry, { heldUntil })
  return course?.heldUntil === undefined
    ? applyLifecycleMove(election, ending ? 'close' : 'hold', setHeldUntil)
    : setHeldUntil(election)
}

/** Ends the wait of a count, if it waits. The closing then decides whether the election takes ballots. */
export function reopenHeldElection(election: ElectionState): ElectionState {
  return election.record.course?.heldUntil === undefined ? election : applyLifecycleMove(election, 'resume')
}

/** Ends the voting, and starts the board anew, so that sorting.ts can leave ballots out. */
export function beginSortingOutBallots(election: ElectionState, time: number): ElectionState {
  return applyLifecycleMove(
    withElectionRecordFields(withCountBegun(election, time), { board: computeFirstBoardHead(election) }),
    'sort',
  )
}

/** Hands the election to its trustees. From now on, the ballots that count are fixed. */
export function beginDecrypting(election: ElectionState, time: number): ElectionState {
  return applyLifecycleMove(withCountBegun(election, time), 'count')
}

function withCountBegun(election: ElectionState, time: number): ElectionState {
  const { record } = election
  const count = record.ending?.count ?? { begunAt: time, failsAt: time + maxCountDurationMs(record) }
  return withElectionEndingFields({ ...election, recent: NO_RECENT_BALLOTS }, { count })
}

/** Gives the election its result. `file` is the hash of the result's JSON. */
export function recordResult(election: ElectionState, result: Counts, file: Uint8Array): ElectionState {
  const board = nextEvent(election.record.board, 'Result', file).head
  const next = applyLifecycleMove(withElectionRecordFields(election, { result, board }), 'tally')
  // A signature for a cancellation must not help to void a result that its signer has not seen.
  return applies('reconciliation', next.record)
    ? dropMatchingRequests(next, ({ kind }) => kind === 'cancel')
    : next
}

/** Takes an election whose ballots were sealed back to the moment before its tally. The count gets its time anew. */
export function undoEmptyCount(election: ElectionState, time: number): ElectionState {
  const { record } = election
  const count = { begunAt: record.ending!.count!.begunAt, failsAt: time + maxCountDurationMs(record) }
  const unmixed = withElectionRecordFields(election, present({ mixing: createInitialMixingState(election) }))
  return applyLifecycleMove(unmixed, 'unseal', (entry) => withElectionEndingFields(entry, { count }))
}

/** Makes the result final. */
export function declareResultFinal<E extends ElectionEntry>(
  election: E,
  declaration: Declaration,
  isAccepted?: true,
): E {
  const noted = isAccepted ? withReconciliation(election, () => ({ isAccepted })) : election
  return applyLifecycleMove(noted, 'declare', (entry) => withElectionEndingFields(entry, { declaration }))
}

/** Ends the election at the wish of its officers, who state the reason. */
export function cancelElection<E extends ElectionEntry>(election: E, reason: string, time: number): E {
  const move = election.record.phase === 'tallied' ? 'void' : 'cancel'
  return applyLifecycleMove(
    withElectionEndCause(election, createFailureCause('cancelled', { reason })),
    move,
    (entry) => withElectionCourseFields(entry, { reopenUntil: undefined, cancelledAt: time }),
  )
}

/** Ends an election that cannot go on. If it has an ending and has opened, it is its count that fails. */
export function failOrAbandonElection<E extends ElectionEntry>(election: E, cause: Cause): E {
  const { phase, ending } = election.record
  const ended = withElectionEndCause(election, cause)
  const hasOpened = phase === 'open' || phase === 'sorting' || phase === 'decrypting'
  if (ending === undefined || !hasOpened) return applyLifecycleMove(ended, 'abandon')
  return applyLifecycleMove(ended, 'fail', (entry) => withElectionEndingFields(entry, { failedIn: phase }))
}

function withElectionEndCause<E extends ElectionEntry>(election: E, cause: Cause): E {
  return election.record.ending === undefined
    ? withElectionRecordFields(election, { reason: truncateReason(formatCauseInEnglish(cause)) })
    : withElectionEndingFields(election, { cause: truncateCause(cause) })
}
