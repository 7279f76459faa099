/**
 * Takes the lists of ended elections out of a state, and puts them back for a reader. An *evicted* election
 * keeps its record and its key ceremony. Its lists stay on disk, and never change again.
 *
 * Execution never needs an evicted list, so no validation result depends on a node's memory, and no block
 * waits for a load. The acts on an ended election change only its record. There are two exceptions. A tallied
 * exchange, whose tickets can be opened (tickets/tickets.ts), keeps its lists until its election has ended. A
 * tallied election keeps them while its sealed ballots can be opened (mixing/sealing.ts).
 *
 * Only a node evicts. Executing a block keeps all lists, except those of an election that it disposes of.
 */
import { assert } from '../../base/assert.ts'
import { copyWith } from '../../base/copy-with.ts'
import { exchangeIn, exchangeUuidsWhile } from '../../election/exchange/exchange.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { canOpenOnlineBallots } from '../record/secrecy.ts'
import { hasEnded, hasResult } from '../record/status.ts'
import { elementAt, findChangedIndexes, withVectorElement } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'
import { summariseElection } from './brief.ts'
import { type ElectionEntry, type ElectionState, hasElectionListsLoaded } from './election-state.ts'
import { electionRecord, findElectionEntry, type State } from './state.ts'

/** Whether no later block can read or change an election's lists. */
export function canEvictElectionLists(state: State, entry: ElectionEntry): boolean {
  return !canReadElectionLists(entry, state.head.time, (uuid) => electionRecord(state, uuid))
}

/**
 * Whether a block after `time` can read an election's lists. `find` is asked only about an exchange's election.
 * The answer is part of the protocol, because it decides which older elections get a `votersRoot`.
 */
export function canReadElectionLists(
  entry: ElectionEntry,
  time: number,
  find: (uuid: string) => Pick<ElectionRecord, 'phase'> | undefined,
): boolean {
  const brief = summariseElection(entry)
  if (brief.isDisposed) return false
  const isSealed = brief.status === 'tallied' && brief.voted === 0 && brief.ballots > 0
  if (isSealed && canOpenOnlineBallots(entry.record, time)) return true
  if (!brief.isExchange || !hasResult(brief)) return !hasEnded(brief)

  const exchange = exchangeIn(entry.record.draft.questions)
  assert(exchange !== undefined, 'an exchange names its election')
  return !hasEnded(find(exchange.election))
}

/** Whether this election exists, and the state lacks its lists. */
export function areElectionListsEvicted(state: State, uuid: string): boolean {
  const entry = findElectionEntry(state, uuid)
  return entry !== undefined && !hasElectionListsLoaded(entry)
}

/** Evicts the elections that have ended between two states. Returns the later state, and their lists. */
export function evictEndedElectionLists(
  before: State,
  after: State,
): { readonly state: State; readonly evicted: readonly ElectionState[] } {
  let state = after
  const evicted: ElectionState[] = []
  const exists = (uuid: string): boolean => findElectionEntry(after, uuid) !== undefined
  for (const index of findChangedIndexes(before.inside.elections, after.inside.elections)) {
    const { record } = elementAt(after.inside.elections, index)
    if (!hasEnded(record)) continue

    for (const uuid of [record.draft.uuid, ...exchangeUuidsWhile(record.draft.uuid, exists)]) {
      const entry = findElectionEntry(state, uuid)
      assert(entry !== undefined, 'an ended election and its exchanges are in the state')
      if (!hasElectionListsLoaded(entry) || !canEvictElectionLists(state, entry)) continue
      evicted.push(entry)
      state = withElectionEntryReplaced(state, {
        index: entry.index,
        record: entry.record,
        ceremony: entry.ceremony,
        rolls: [],
      })
    }
  }
  return { state, evicted }
}

/** Puts an election's lists into a state. The state's own record stays, because it may be newer. */
export function withElectionListsRestored(state: State, lists: ElectionState): State {
  const { record } = elementAt(state.inside.elections, lists.index)
  return withElectionEntryReplaced(state, copyWith(lists, { record }))
}

function withElectionEntryReplaced(state: State, entry: ElectionEntry): State {
  const elections = withVectorElement(state.inside.elections, entry.index, entry)
  return copyWith(state, { inside: copyWith(state.inside, { elections }) })
}

/** About how many bytes of memory each part of the lists takes. */
const BYTES = { election: 32_768, voter: 64, ballot: 200, strike: 100, ticket: 1000, number: 128, mixed: 640 }

/** Estimates the memory that an election's lists take. */
export function estimateElectionListsMemory(record: ElectionRecord): number {
  const { draft, roll, ballots, paper, tickets, mixing, review, decryptions } = record
  const mixnetSteps = mixing === undefined || review ? 0 : 1 + mixing.shuffles.length + decryptions.length
  return (
    BYTES.election +
    BYTES.voter * (roll?.voters ?? 0) +
    BYTES.strike * (paper?.named ?? 0) +
    BYTES.ticket * (tickets?.named ?? 0) +
    ballots * (BYTES.ballot + countMixnetQuestions(draft) * (BYTES.number + BYTES.mixed * mixnetSteps))
  )
}
