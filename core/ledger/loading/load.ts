/**
 * Rebuilds the state from its stored entries (image.ts). Every root is recomputed and compared with its
 * stored value. An election's roots are stored in its record, and the state root is stored in the entry for
 * the last block. If any root differs, loading fails with `state-damaged`.
 */

import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { convictionOf } from '../governance/evidence.ts'
import { genesisState, RELEASE } from '../kinds/release.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import type { Release } from '../protocol-version.ts'
import { ceremonyRoot } from '../record/ceremony-ssz.ts'
import { decodeAmendments } from '../state/amendments.ts'
import type { ElectionEntry, ElectionState } from '../state/election-state.ts'
import { canEvictElectionLists, withElectionListsRestored } from '../state/eviction.ts'
import { decodeConviction } from '../state/evidence-ssz.ts'
import { decodeGovernance } from '../state/governance-ssz.ts'
import { buildHeadRange, buildListRanges, buildNonListRanges, type KeyRange } from '../state/image.ts'
import {
  findElectionEntry,
  type State,
  stateRoot,
  withConviction,
  withElection,
  withOfficerRoots,
  withStateInternals,
} from '../state/state.ts'
import { iterateElements } from '../trees/vector.ts'
import type { Genesis } from '../types.ts'
import {
  DamagedImageError,
  decodeStoredCeremony,
  decodeStoredRecord,
  type ElectionParts,
  ImageParts,
  requireUndamaged,
  throwDamagedState,
} from './image-parts.ts'
import { rebuildElectionLists } from './load-lists.ts'
import { runInSlices } from './slices.ts'
import { restoreCachedElection, type StartCacheItem } from './start-cache.ts'

export type Loaded<T = State> = Result<T, CodedError<'state-damaged'>>

/** Reads the stored entries in a range. */
export type ReadImage = (range: KeyRange) => AsyncIterable<readonly [Uint8Array, Uint8Array]>

/**
 * Loads the state with its ended elections evicted (state/eviction.ts). It reads and checks every entry
 * except their lists. Errors thrown by `read` are not caught.
 */
export async function loadLiveState(
  genesis: Genesis,
  networkId: Uint8Array,
  read: ReadImage,
  release: Release = RELEASE,
  cache: readonly StartCacheItem[] = [],
): Promise<Loaded> {
  try {
    const { head } = await readStoredStateRanges([buildHeadRange()], read)
    const parts = await readStoredStateRanges(buildNonListRanges(head?.elections ?? 0), read)
    let state = rebuildState(
      genesisState(genesis, networkId, release),
      parts,
      createListlessElectionAdder(cache),
    )

    for (const entry of iterateElements(state.inside.elections)) {
      if (canEvictElectionLists(state, entry)) continue
      const lists = await loadElectionLists(state, entry.record.draft.uuid, read)
      if (!lists.ok) return lists
      state = withElectionListsRestored(state, lists.value)
    }
    return ok(state)
  } catch (error) {
    // A fault of the cache must not be taken for one of the database.
    if (error instanceof DamagedImageError && cache.length > 0)
      return loadLiveState(genesis, networkId, read, release)
    return toDamageRefusal(error)
  }
}

/**
 * Loads the lists of an election in `state`, and checks them against its record. Awaits `pause` after each
 * slice of the work. Errors thrown by `read` or `pause` are not caught.
 */
export async function loadElectionLists(
  state: State,
  uuid: string,
  read: ReadImage,
  pause?: () => Promise<void>,
): Promise<Loaded<ElectionState>> {
  const entry = findElectionEntry(state, uuid)
  assert(entry !== undefined, 'only an existing election has lists')
  try {
    const parts = await readStoredStateRanges(buildListRanges(entry.index), read)
    const work = rebuildElectionLists(entry, parts.ensureElectionParts(entry.index))
    return ok(await runInSlices(work, pause))
  } catch (error) {
    return toDamageRefusal(nameElectionInError(entry.index, error))
  }
}

async function readStoredStateRanges(ranges: readonly KeyRange[], read: ReadImage): Promise<ImageParts> {
  const parts = new ImageParts()
  for (const range of ranges)
    for await (const [key, value] of read(range)) parts.addStoredKeyValue(key, value)
  return parts
}

function nameElectionInError(index: number, error: unknown): unknown {
  return error instanceof DamagedImageError
    ? new DamagedImageError(`election ${index}: ${error.message}`)
    : error
}

export function toDamageRefusal(error: unknown): Loaded<never> {
  if (error instanceof DamagedImageError) return refuse('state-damaged', error.message)
  throw error
}

export function rebuildState(
  firstState: State,
  { head, elections, convictions, governance, amendments }: ImageParts,
  addElection: AddElection,
): State {
  let state = firstState
  if (head === undefined) {
    if (elections.size > 0 || convictions.size > 0 || governance !== undefined || amendments !== undefined)
      throwDamagedState('there are elections, convictions or motions and no head')
    return state
  }

  for (let index = 0; index < head.elections; index++) {
    const parts = elections.get(index) ?? throwDamagedState(`election ${index} is missing`)
    try {
      state = addElection(state, index, parts)
    } catch (error) {
      throw nameElectionInError(index, error)
    }
  }
  if (elections.size !== head.elections)
    throwDamagedState(`${elections.size} elections, not ${head.elections}`)

  const { height, id, time } = head
  if (amendments !== undefined)
    state = withStateInternals(state, {
      amendments: requireUndamaged('amendments', decodeAmendments(amendments)),
    })
  state = restoreConvictions(withOfficerRoots(state, height + 1), convictions)
  // Motions and approvals are not checked again, because the state root covers them.
  if (governance !== undefined)
    state = withStateInternals(state, {
      governance: requireUndamaged('governance', decodeGovernance(governance)),
    })

  if (height < 1 || time <= firstState.genesis.time) throwDamagedState('the head is not after the genesis')
  if (!equalBytes(stateRoot(state), head.stateRoot))
    throwDamagedState(`the state root is ${toHex(stateRoot(state))}, not ${toHex(head.stateRoot)}`)
  return { ...state, head: { height, id, time } }
}

/**
 * Adds the convictions without verifying the evidence again, because the state root covers them. A convicted
 * key may be in no amendment, because a decision can drop an accepted admission [M6].
 */
function restoreConvictions(state: State, stored: ReadonlyMap<number, Uint8Array>): State {
  if (stored.size > MAX_VALIDATORS) throwDamagedState(`there are ${stored.size} convictions`)

  let next = state
  for (let index = 0; index < stored.size; index++) {
    const bytes = stored.get(index) ?? throwDamagedState(`conviction ${index} is missing`)
    const conviction = requireUndamaged(`conviction ${index}`, decodeConviction(bytes))
    if (convictionOf(next, conviction.validator) !== undefined)
      throwDamagedState(`conviction ${index} is of a key that is convicted already`)
    next = withConviction(next, conviction)
  }
  return next
}

/** Decodes record and ceremony without verifying their content again, because the state root covers them. */
export function decodeStoredElection(index: number, parts: ElectionParts): ElectionEntry {
  const [record, ceremony] = [decodeStoredRecord(parts), decodeStoredCeremony(parts)]
  if (!equalBytes(ceremonyRoot(ceremony), record.ceremonyRoot))
    throwDamagedState('the ceremony has another root')
  return { index, record, ceremony, rolls: [] }
}

/** Adds the next election to a state. */
type AddElection = (state: State, index: number, parts: ElectionParts) => State

function createListlessElectionAdder(cache: readonly StartCacheItem[]): AddElection {
  const items = new Map(cache.map((item) => [item.index, item]))
  return (state, index, parts) => {
    const item = items.get(index)
    const entry = item && restoreCachedElection(item, parts)
    return item && entry
      ? withElection(state, entry, item.root)
      : withElection(state, decodeStoredElection(index, parts))
  }
}
