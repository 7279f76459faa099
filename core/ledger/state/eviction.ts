/**
 * Takes the lists of ended elections out of a state, and puts them back for a reader. An *evicted* election
 * keeps its record and its key ceremony. Its lists stay on disk, and never change again.
 *
 * Execution never needs an evicted list, so no validation result depends on a node's memory, and no block
 * waits for a load. The acts on an ended election change only its record. The exception is a tallied
 * exchange, whose tickets can be opened (tickets/tickets.ts). It keeps its lists until its election has
 * ended.
 *
 * Only a node evicts. Executing a block and `loadState` keep all lists.
 */
import { assert, copyWith } from '../../base/index.ts'
import { exchangeIn, exchangeUuidsWhile } from '../../election/internal.ts'
import { countMixedQuestions } from '../record/preconditions.ts'
import { hasEnded, hasResult } from '../record/status.ts'
import { elementAt, findChangedIndexes, iterateElements, withElement } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'
import { briefOf } from './brief.ts'
import { type ElectionEntry, type ElectionState, hasLists } from './election-state.ts'
import { electionRecord, findEntry, type State } from './state.ts'

/** Whether no later block can read or change an election's lists. */
export function isEvictable(state: State, entry: ElectionEntry): boolean {
  const brief = briefOf(entry)
  if (!brief.isExchange || !hasResult(brief)) return hasEnded(brief)

  const exchange = exchangeIn(entry.record.draft.questions)
  assert(exchange !== undefined, 'an exchange names its election')
  return hasEnded(electionRecord(state, exchange.election))
}

/** Whether this election exists, and the state lacks its lists. */
export function isEvicted(state: State, uuid: string): boolean {
  const entry = findEntry(state, uuid)
  return entry !== undefined && !hasLists(entry)
}

export function listEvictedUuids({ inside }: State): readonly string[] {
  return [...iterateElements(inside.elections)].flatMap((entry) =>
    hasLists(entry) ? [] : briefOf(entry).uuid,
  )
}

/** Evicts the elections that have ended between two states. Returns the later state, and their lists. */
export function evictEnded(
  before: State,
  after: State,
): { readonly state: State; readonly evicted: readonly ElectionState[] } {
  let state = after
  const evicted: ElectionState[] = []
  const exists = (uuid: string): boolean => findEntry(after, uuid) !== undefined
  for (const index of findChangedIndexes(before.inside.elections, after.inside.elections)) {
    const { record } = elementAt(after.inside.elections, index)
    if (!hasEnded(record)) continue

    for (const uuid of [record.draft.uuid, ...exchangeUuidsWhile(record.draft.uuid, exists)]) {
      const entry = findEntry(state, uuid)
      assert(entry !== undefined, 'an ended election and its exchanges are in the state')
      if (!hasLists(entry) || !isEvictable(state, entry)) continue
      evicted.push(entry)
      state = withEntry(state, {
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
export function withLists(state: State, lists: ElectionState): State {
  const { record } = elementAt(state.inside.elections, lists.index)
  return withEntry(state, copyWith(lists, { record }))
}

function withEntry(state: State, entry: ElectionEntry): State {
  const elections = withElement(state.inside.elections, entry.index, entry)
  return copyWith(state, { inside: copyWith(state.inside, { elections }) })
}

/** About how many bytes of memory each part of the lists takes. */
const BYTES = { election: 32_768, voter: 64, ballot: 200, strike: 100, ticket: 1000, number: 128, mixed: 640 }

/** Estimates the memory that an election's lists take. */
export function estimateListBytes(record: ElectionRecord): number {
  const { draft, roll, ballots, paper, tickets, mixing, review, decryptions } = record
  const mixnetSteps = mixing === undefined || review ? 0 : 1 + mixing.shuffles.length + decryptions.length
  return (
    BYTES.election +
    BYTES.voter * (roll?.voters ?? 0) +
    BYTES.strike * (paper?.named ?? 0) +
    BYTES.ticket * (tickets?.named ?? 0) +
    ballots * (BYTES.ballot + countMixedQuestions(draft) * (BYTES.number + BYTES.mixed * mixnetSteps))
  )
}
