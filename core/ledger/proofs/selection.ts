/**
 * Selects the elections that a client needs at first, so that its first read does not grow with the network's
 * age. The state root covers no selection, so clients merge those of two peers. Reads only records.
 */
import { exchangeIn, exchangeUuidsWhile } from '../../election/exchange/exchange.ts'
import { companionOf } from '../record/companion.ts'
import { listElectorateUuids } from '../record/poll.ts'
import { pollIdIn } from '../record/poll-id.ts'
import { memberUuids, seriesIdIn } from '../record/series.ts'
import { summariseElection } from '../state/brief.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { createElectionFinder, findElectionEntry, type State } from '../state/state.ts'
import { elementAt } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'

// These limits decide only what a node lists, so they are not part of the protocol's `limits.ts`.
/** How long an ended election stays recent: it may get a corrected copy, and people look for its result. */
export const RECENT_MS: number = 30 * 86_400_000
/** Maximum length of a list that is recent as a whole. Its proofs have about 80 kB. */
export const SHORT_LIST_MAX = 32
/** Maximum number of elections, from the end of the list, that one request makes a node look through. */
const RECENT_SCANNED_MAX = 12_288
/** Maximum number of newest elections that a request can ask for. Finding their relatives takes hashes. */
export const NEWEST_MAX = 1024

/** Returns the indexes of the live elections, of the originals that they correct, and of their exchanges. */
export function selectLiveElections(state: State): readonly number[] {
  return addRelatedElections(state, state.inside.live, (record) => listLinkedUuids(state, record))
}

/**
 * Returns the indexes of the live elections, the last `newest` of the list, and those that have ended lately
 * or await their declaration. A series or poll is never cut.
 */
export function selectRecentElections(state: State, newest: number): readonly number[] {
  const { elections, live } = state.inside
  const { length } = elections
  const firstNewest = length <= SHORT_LIST_MAX ? 0 : length - Math.min(newest, NEWEST_MAX)
  const indexes = [...live]
  for (let index = Math.max(0, length - RECENT_SCANNED_MAX); index < length; index++)
    if (index >= firstNewest || isElectionRecent(elementAt(elections, index), state.head.time))
      indexes.push(index)

  const seenGroups = new Set<string>()
  return addRelatedElections(state, indexes, (record) => {
    const { uuid } = record.draft
    const id = seriesIdIn(uuid) ?? pollIdIn(uuid)
    if (id === undefined || seenGroups.has(id)) return listLinkedUuids(state, record)
    seenGroups.add(id)
    const { series } = companionOf(record)
    const members =
      series === undefined ? listElectorateUuids(id, createElectionFinder(state)) : memberUuids(id, series)
    return [...listLinkedUuids(state, record), id, ...members]
  })
}

function isElectionRecent(election: ElectionEntry, now: number): boolean {
  const { status, isExchange, endsAt } = summariseElection(election)
  const awaitsDeclaration = status === 'tallied' && !isExchange && election.record.ending !== undefined
  return awaitsDeclaration || endsAt >= now - RECENT_MS
}

/** Returns the uuids of an election's original, copy and exchanges, or of an exchange's election. */
function listLinkedUuids(state: State, record: ElectionRecord): readonly (string | undefined)[] {
  const { draft, course } = record
  return [
    companionOf(record).corrects,
    course?.successor,
    exchangeIn(draft.questions)?.election,
    ...exchangeUuidsWhile(draft.uuid, (uuid) => findElectionEntry(state, uuid) !== undefined),
  ]
}

/** Adds related elections until none is missing, and sorts the indexes. */
function addRelatedElections(
  state: State,
  indexes: readonly number[],
  listRelatedUuids: (record: ElectionRecord) => readonly (string | undefined)[],
): readonly number[] {
  const found = new Set(indexes)
  for (const index of found)
    for (const uuid of listRelatedUuids(elementAt(state.inside.elections, index).record)) {
      const entry = uuid === undefined ? undefined : findElectionEntry(state, uuid)
      if (entry !== undefined) found.add(entry.index)
    }
  return [...found].sort((a, b) => a - b)
}
