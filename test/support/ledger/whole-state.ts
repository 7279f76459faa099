/** Loads and reads a whole state at once. A node leaves the lists of ended elections on its disk. */
import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { ok } from '../../../core/base/result.ts'
import type { ArchiveEntry } from '../../../core/election/archive/archive.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { anyBallotJson } from '../../../core/election/formats/ballot-json.ts'
import { type AnyBallot, isHomomorphic } from '../../../core/election/question-types.ts'
import type { Election, EncryptedTally } from '../../../core/election/types.ts'
import { boardStream } from '../../../core/ledger/count/board.ts'
import { genesisState, RELEASE } from '../../../core/ledger/kinds/release.ts'
import { type ElectionParts, ImageParts } from '../../../core/ledger/loading/image-parts.ts'
import {
  decodeStoredElection,
  type Loaded,
  rebuildState,
  toDamageRefusal,
} from '../../../core/ledger/loading/load.ts'
import { rebuildElectionLists } from '../../../core/ledger/loading/load-lists.ts'
import type { SlicedWork } from '../../../core/ledger/loading/slices.ts'
import { buildTallyToDecrypt } from '../../../core/ledger/mixing/mixing.ts'
import type { LoadPiece } from '../../../core/ledger/mixing/review-job.ts'
import type { Release } from '../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { isDisposed } from '../../../core/ledger/record/disposal.ts'
import { summariseElection } from '../../../core/ledger/state/brief.ts'
import { hasElectionListsLoaded } from '../../../core/ledger/state/election-state.ts'
import { requireElectionLists, type State, withElection } from '../../../core/ledger/state/state.ts'
import { copyListValueAt, type ListTree } from '../../../core/ledger/trees/list-tree.ts'
import { iterateElements } from '../../../core/ledger/trees/vector.ts'
import type { ElectionRecord, Genesis } from '../../../core/ledger/types.ts'

/**
 * Loads the state from its stored entries. For each key, `entries` has the last value that a finalised block
 * wrote.
 */
export function loadState(
  genesis: Genesis,
  networkId: Uint8Array,
  entries: Iterable<readonly [Uint8Array, Uint8Array]>,
  release: Release = RELEASE,
): Loaded {
  const parts = new ImageParts()
  try {
    for (const [key, value] of entries) parts.addStoredKeyValue(key, value)
    return ok(rebuildState(genesisState(genesis, networkId, release), parts, addStoredElectionWithLists))
  } catch (error) {
    return toDamageRefusal(error)
  }
}

/**
 * Loads the state like {@link loadState}, from entries that arrive one by one, so that they are never all in
 * memory. Errors thrown by `entries` are not caught.
 */
export async function loadStateFrom(
  genesis: Genesis,
  networkId: Uint8Array,
  entries: AsyncIterable<readonly [Uint8Array, Uint8Array]>,
  release: Release = RELEASE,
): Promise<Loaded> {
  const parts = new ImageParts()
  try {
    for await (const [key, value] of entries) parts.addStoredKeyValue(key, value)
    return ok(rebuildState(genesisState(genesis, networkId, release), parts, addStoredElectionWithLists))
  } catch (error) {
    return toDamageRefusal(error)
  }
}

function addStoredElectionWithLists(state: State, index: number, parts: ElectionParts): State {
  const entry = decodeStoredElection(index, parts)
  return withElection(
    state,
    isDisposed(entry.record) ? entry : runSlicesWithoutPause(rebuildElectionLists(entry, parts)),
  )
}

export function listEvictedUuids({ inside }: State): readonly string[] {
  return [...iterateElements(inside.elections)].flatMap((entry) =>
    hasElectionListsLoaded(entry) ? [] : summariseElection(entry).uuid,
  )
}

/** Returns the ids of all ballots in board order, including those of voters struck off. */
export function boardIds(state: State, uuid: string): Iterable<Uint8Array> {
  const election = requireElectionLists(state, uuid)
  return election === undefined ? [] : iterateValues(election.ballots)
}

/**
 * Yields an election's whole board as archive entries. Yields nothing if the election has not opened yet. The
 * callback `ballot` loads a ballot by its id. `piece` is needed if the record has a `review`.
 */
export async function* boardEntries(
  state: State,
  uuid: string,
  ballot: (id: Uint8Array) => Promise<AnyBallot>,
  piece?: LoadPiece,
): AsyncIterable<ArchiveEntry> {
  const loadBallotJson = async (id: Uint8Array): Promise<string> => {
    const content = await ballot(id)
    assert(equalBytes(ballotId(content), id), `the ballot given is the one asked for: ${toHex(id)}`)
    return anyBallotJson(content)
  }

  for await (const entry of boardStream(state, uuid, loadBallotJson, piece))
    yield entry.kind === 'long'
      ? { kind: 'data', json: [...entry.texts].join('') }
      : { kind: entry.kind, json: entry.json }
}

export function* iterateValues(list: ListTree): IterableIterator<Uint8Array> {
  for (let index = 0; index < list.length; index++) yield copyListValueAt(list, index)
}

/**
 * Returns the tally that the trustees decrypt after the last shuffle, or undefined if the election has no
 * mixnet, mixing has not begun, or validators review the count.
 */
export function mixedTallyOf(state: State, uuid: string): EncryptedTally | undefined {
  const election = requireElectionLists(state, uuid)
  return election?.mixnet && buildTallyToDecrypt(election)
}

/**
 * Like {@link electionOf}, but returns undefined if a question has lists of candidates, rankings or grades.
 */
export function choiceElectionOf(record: ElectionRecord): Election | undefined {
  const election = electionOf(record)
  return election !== undefined && isHomomorphic(election) ? election : undefined
}

function runSlicesWithoutPause<T>(work: SlicedWork<T>): T {
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}
