/**
 * Defines the life of an election: the moves between its phases, and when the clock makes them. No other file
 * changes a phase. docs/protocol.md draws the same table.
 */

import { assert, changed } from '../../base/index.ts'
import { encodePoint } from '../../crypto/index.ts'
import type { Counts } from '../../election/index.ts'
import { electionKey, emptyTally, nextEvent } from '../../election/index.ts'
import { cutReason, sentence } from '../reasons.ts'
import { electionWith } from '../record/belenios-election.ts'
import { closingOf } from '../record/course.ts'
import { awaitsTickets, lacksReturnKey, mixedQuestions } from '../record/needs.ts'
import { structureFault, trusteesOf } from '../record/trustees.ts'
import { listRoot } from '../trees/list-tree.ts'
import type { ElectionRecord, Mixing, Phase } from '../types.ts'
import type { ElectionState } from './election-state.ts'
import { setupHead } from './election-state.ts'
import { NO_RECENT_BALLOTS } from './recent-ballots.ts'
import { withCourse } from './update.ts'

export type Move = 'freeze' | 'open' | 'sort' | 'count' | 'tally' | 'cancel' | 'fail'

export const LIFE: Readonly<Record<Move, { readonly from: readonly Phase[]; readonly to: Phase }>> = {
  freeze: { from: ['draft'], to: 'frozen' },
  open: { from: ['frozen'], to: 'open' },
  sort: { from: ['open'], to: 'sorting' },
  count: { from: ['open', 'sorting'], to: 'decrypting' },
  tally: { from: ['decrypting'], to: 'tallied' },
  cancel: { from: ['draft', 'frozen', 'open', 'sorting'], to: 'abandoned' },
  fail: { from: ['draft', 'frozen', 'decrypting'], to: 'abandoned' },
}

function moved(election: ElectionState, move: Move, fields: Partial<ElectionRecord> = {}): ElectionState {
  const { from, to } = LIFE[move]
  assert(from.includes(election.record.phase), 'an election makes only the moves of its life')
  return changed(election, { record: changed(election.record, { ...fields, phase: to }) })
}

/** A move that the clock makes in the first block whose time is at least `at`. */
interface Turn {
  readonly at: number
  readonly move: 'open' | 'sort' | 'count' | 'fail'
}

/** Says what time does next to an election; undefined if only transactions can move it. */
function turnOf(record: ElectionRecord, hasKey: boolean): Turn | undefined {
  const { phase, draft, course } = record
  const opensByHand = course?.awaitsOpening === true
  switch (phase) {
    case 'draft':
      // If an election opens by hand, only its key must be ready at `opensAt`. Its roll can come later.
      return { at: opensByHand && hasKey ? closingOf(record) : draft.opensAt, move: 'fail' }
    case 'frozen':
      return opensByHand ? { at: closingOf(record), move: 'fail' } : { at: draft.opensAt, move: 'open' }
    case 'open': {
      const needsSorting = (record.paper?.withdrawn ?? 0) > 0 || awaitsTickets(record)
      return { at: course?.heldUntil ?? closingOf(record), move: needsSorting ? 'sort' : 'count' }
    }
    default:
      return undefined
  }
}

type Living = Pick<ElectionState, 'record' | 'ceremony'>

/** Returns the move that is due at `time`. None is due during a hold, which a block ends first (hold.ts). */
export function dueMove({ record, ceremony }: Living, time: number): Turn['move'] | undefined {
  if (record.course?.heldUntil !== undefined) return undefined
  const turn = turnOf(record, ceremony.step === 'done')
  return turn !== undefined && time >= turn.at ? turn.move : undefined
}

/** Returns an election's phase after the moves that are due at `time`, even if no block has made them yet. */
export function phaseAt(election: Living, time: number): Phase {
  const { record, ceremony } = election
  const move = dueMove(election, time)
  if (move === undefined) return record.phase
  return phaseAt({ record: { ...record, phase: LIFE[move].to }, ceremony }, time)
}

/** Returns the time of the clock's next move or hold, assuming that the key ceremony ends in time. */
export function nextTurnOf(record: ElectionRecord): number {
  return turnOf(record, true)?.at ?? Number.POSITIVE_INFINITY
}

/**
 * Freezes the election once its roll is accepted, its key ceremony is done, and any return codes have their
 * key. The ledger computes the election's key and hash itself (T16).
 */
export function frozen(election: ElectionState): ElectionState {
  const { roll, ceremony, record } = election
  if (roll === undefined || ceremony.step !== 'done' || lacksReturnKey(record)) return election
  const fault = structureFault(record.draft, ceremony)
  // Only colluding trustees can make the keys impossible to combine. Abandon the election instead of stopping
  // the network.
  if (fault !== undefined) return failed(election, fault)
  const publicKey = electionKey(trusteesOf(record.draft, ceremony))
  const computed = electionWith(record.draft, publicKey)
  return moved({ ...election, election: computed }, 'freeze', {
    electionKey: encodePoint(publicKey),
    electionHash: computed.hash,
  })
}

/** Opens the election, and starts its board with the Setup event. Its definition is now fixed (T12). */
export function opened(election: ElectionState): ElectionState {
  const tally = emptyTally(election.record.draft.questions)
  const mixing = newMixing(election)
  return moved({ ...election, tally }, 'open', { board: setupHead(election), ...(mixing && { mixing }) })
}

/** Returns the initial `mixing` field of an election's record, or undefined if no question needs a mixnet. */
function newMixing(election: ElectionState): Mixing | undefined {
  return mixedQuestions(election.record.draft) === 0
    ? undefined
    : {
        numbersRoot: listRoot(election.numbersHashes),
        turn: 0,
        deadline: 0,
        shuffles: [],
        faults: [],
        publications: [],
      }
}

/** Ends the voting, and starts the board anew, so that sorting.ts can leave ballots out. */
export function sortingBegun(election: ElectionState): ElectionState {
  return moved({ ...election, recent: NO_RECENT_BALLOTS }, 'sort', { board: setupHead(election) })
}

/** Hands the election to its trustees. From now on, the ballots that count are fixed. */
export function decryptingBegun(election: ElectionState): ElectionState {
  return moved({ ...election, recent: NO_RECENT_BALLOTS }, 'count')
}

/** Ends the election with its result. `file` is the hash of the result's JSON. */
export function tallied(election: ElectionState, result: Counts, file: Uint8Array): ElectionState {
  return moved(election, 'tally', { result, board: nextEvent(election.record.board, 'Result', file).head })
}

/** Ends the election at the wish of its officers, who state the reason. */
export function cancelled(election: ElectionState, reason: string, time: number): ElectionState {
  const ended = moved(election, 'cancel', { reason: sentence('cancelled', { reason }) })
  return withCourse(ended, { reopenUntil: undefined, heldUntil: undefined, cancelledAt: time })
}

/** Ends an election that cannot go on. `reason` is a sentence of reasons.ts. */
export function failed(election: ElectionState, reason: string): ElectionState {
  return moved(election, 'fail', { reason: cutReason(reason) })
}
