/**
 * Creates proofs for the list of a network's elections. Each election is proved by an outline
 * (outline.ts), whose Merkle branch also proves the election's position and the length of the list. So a peer
 * cannot leave out an election unnoticed, and clients can read the list in pages. If the network has no
 * elections, the proof shows that the set of uuids is empty.
 *
 * The state root does not cover the set of live elections (those neither tallied nor abandoned). So a peer
 * that lists only live elections can prove each of them, but not that its list is complete.
 */
import { type State, sumLiveElectionAgendas } from '../state/state.ts'
import { elementAt } from '../trees/vector.ts'
import { proveNoElection } from './absence.ts'
import { type ElectionSummary, proveOutline, SUMMARY_FIELDS } from './outline.ts'
import type { SummaryProof } from './queries.ts'
import { NEWEST_MAX, selectLiveElections, selectRecentElections } from './selection.ts'

export interface Listed {
  readonly length: number
  readonly election?: ElectionSummary
  /** The key of the election's administrator. */
  readonly administrator?: Uint8Array
}

/**
 * To list only live elections, a client adds this number to the start position in its request. Nodes of
 * earlier releases refuse such a request.
 */
export const LIVE_FROM: number = 2 ** 32

/**
 * Returns the number to add to the start position to ask for a selection (selection.ts): the current
 * elections if `newest` is 0, and otherwise the recent ones. Nodes of earlier releases refuse such a request.
 */
export function encodeListingFilter(newest: number): number {
  return (2 + newest) * LIVE_FROM
}

/** The number to add to ask for the elections whose disposal is scheduled. Earlier releases list the recent ones. */
export const SCHEDULED_FROM: number = /* @__PURE__ */ encodeListingFilter(NEWEST_MAX + 1)

/**
 * Yields a proof for each election from position `from` on, or one proof that the network has no elections.
 * Yields nothing if `from` is past the last election.
 */
export function* proveListing(state: State, from: number): Generator<SummaryProof> {
  const { elections } = state.inside
  const absence = elections.length === 0 ? proveNoElection(state, '') : undefined
  if (absence !== undefined) yield { absence }

  for (const index of iterateListedIndexes(state, from)) {
    const outline = proveOutline(state, elementAt(elections, index).record.draft.uuid, SUMMARY_FIELDS)
    if (outline !== undefined) yield { outline }
  }
}

/**
 * Yields the positions of the elections to list. A selection always ends with the network's last election,
 * even if that election is not selected. This tells the client that the answer ends there.
 */
function* iterateListedIndexes(state: State, from: number): Generator<number> {
  const last = state.inside.elections.length - 1
  const selection = Math.floor(from / LIVE_FROM)
  if (selection === 0) {
    for (let index = from; index <= last; index++) yield index
    return
  }

  const start = from % LIVE_FROM
  const beforeLast = filterElections(state, selection).filter((index) => index < last)
  yield* [...beforeLast, last].filter((index) => index >= start)
}

/**
 * `selection` is the multiple of `LIVE_FROM` that the client has added; see
 * {@link encodeListingFilter}.
 */
function filterElections(state: State, selection: number): readonly number[] {
  if (selection === 1) return state.inside.live
  if (selection === SCHEDULED_FROM / LIVE_FROM) return sumLiveElectionAgendas(state).scheduled
  return selection === 2 ? selectLiveElections(state) : selectRecentElections(state, selection - 2)
}
