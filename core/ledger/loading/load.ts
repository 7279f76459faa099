/**
 * Rebuilds the state from its stored entries (image.ts). Every root is recomputed and compared with its
 * stored value. An election's roots are stored in its record, and the state root is stored in the entry for
 * the last block. If any root differs, loading fails with `state-damaged`.
 */

import { assert, type CodedError, equalBytes, ok, type Result, refuse, toHex } from '../../base/index.ts'
import { convictionOf } from '../governance/evidence.ts'
import { genesisState, RELEASE } from '../kinds/release.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import type { Release } from '../protocol-version.ts'
import { ceremonyRoot } from '../record/ceremony-ssz.ts'
import { decodeAmendments } from '../state/amendments.ts'
import type { ElectionEntry, ElectionState } from '../state/election-state.ts'
import { isEvictable, withLists } from '../state/eviction.ts'
import { decodeConviction } from '../state/evidence-ssz.ts'
import { decodeGovernance } from '../state/governance-ssz.ts'
import { headRange, type KeyRange, listRanges, rangesBesideLists } from '../state/image.ts'
import { findEntry, type State, stateRoot, withConviction, withElection, withKeysAt } from '../state/state.ts'
import { iterateElements } from '../trees/vector.ts'
import type { Genesis } from '../types.ts'
import {
  DamagedImageError,
  decodeStoredCeremony,
  decodeStoredRecord,
  type ElectionParts,
  ImageParts,
  throwDamaged,
  unwrapOrDamaged,
} from './image-parts.ts'
import { rebuildLists } from './load-lists.ts'
import { runAtOnce, runInSlices } from './slices.ts'
import { restoreCachedEntry, type StartCacheItem } from './start-cache.ts'

type Loaded<T = State> = Result<T, CodedError<'state-damaged'>>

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
    for (const [key, value] of entries) parts.addEntry(key, value)
    return ok(rebuildState(genesisState(genesis, networkId, release), parts, addWithLists))
  } catch (error) {
    return refuseIfDamaged(error)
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
    for await (const [key, value] of entries) parts.addEntry(key, value)
    return ok(rebuildState(genesisState(genesis, networkId, release), parts, addWithLists))
  } catch (error) {
    return refuseIfDamaged(error)
  }
}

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
    const { head } = await readImageParts([headRange()], read)
    const parts = await readImageParts(rangesBesideLists(head?.elections ?? 0), read)
    let state = rebuildState(genesisState(genesis, networkId, release), parts, createAdderWithoutLists(cache))

    for (const entry of iterateElements(state.inside.elections)) {
      if (isEvictable(state, entry)) continue
      const lists = await loadLists(state, entry.record.draft.uuid, read)
      if (!lists.ok) return lists
      state = withLists(state, lists.value)
    }
    return ok(state)
  } catch (error) {
    // A fault of the cache must not be taken for one of the database.
    if (error instanceof DamagedImageError && cache.length > 0)
      return loadLiveState(genesis, networkId, read, release)
    return refuseIfDamaged(error)
  }
}

/**
 * Loads the lists of an election in `state`, and checks them against its record. Awaits `pause` after each
 * slice of the work. Errors thrown by `read` or `pause` are not caught.
 */
export async function loadLists(
  state: State,
  uuid: string,
  read: ReadImage,
  pause?: () => Promise<void>,
): Promise<Loaded<ElectionState>> {
  const entry = findEntry(state, uuid)
  assert(entry !== undefined, 'only an existing election has lists')
  try {
    const parts = await readImageParts(listRanges(entry.index), read)
    const work = rebuildLists(entry, parts.election(entry.index))
    return ok(pause === undefined ? runAtOnce(work) : await runInSlices(work, pause))
  } catch (error) {
    return refuseIfDamaged(withElectionPrefix(entry.index, error))
  }
}

async function readImageParts(ranges: readonly KeyRange[], read: ReadImage): Promise<ImageParts> {
  const parts = new ImageParts()
  for (const range of ranges) for await (const [key, value] of read(range)) parts.addEntry(key, value)
  return parts
}

function withElectionPrefix(index: number, error: unknown): unknown {
  return error instanceof DamagedImageError
    ? new DamagedImageError(`election ${index}: ${error.message}`)
    : error
}

function refuseIfDamaged(error: unknown): Loaded<never> {
  if (error instanceof DamagedImageError) return refuse('state-damaged', error.message)
  throw error
}

function rebuildState(
  firstState: State,
  { head, elections, convictions, governance, amendments }: ImageParts,
  addElection: AddElection,
): State {
  let state = firstState
  if (head === undefined) {
    if (elections.size > 0 || convictions.size > 0 || governance !== undefined || amendments !== undefined)
      throwDamaged('there are elections, convictions or motions and no head')
    return state
  }

  for (let index = 0; index < head.elections; index++) {
    const parts = elections.get(index) ?? throwDamaged(`election ${index} is missing`)
    try {
      state = addElection(state, index, parts)
    } catch (error) {
      throw withElectionPrefix(index, error)
    }
  }
  if (elections.size !== head.elections) throwDamaged(`${elections.size} elections, not ${head.elections}`)

  const { height, id, time } = head
  if (amendments !== undefined)
    state = withInside(state, { amendments: unwrapOrDamaged('amendments', decodeAmendments(amendments)) })
  state = restoreConvictions(withKeysAt(state, height + 1), convictions)
  // Motions and approvals are not checked again, because the state root covers them.
  if (governance !== undefined)
    state = withInside(state, { governance: unwrapOrDamaged('governance', decodeGovernance(governance)) })

  if (height < 1 || time <= firstState.genesis.time) throwDamaged('the head is not after the genesis')
  if (!equalBytes(stateRoot(state), head.stateRoot))
    throwDamaged(`the state root is ${toHex(stateRoot(state))}, not ${toHex(head.stateRoot)}`)
  return { ...state, head: { height, id, time } }
}

function withInside(state: State, changes: Partial<State['inside']>): State {
  return { ...state, inside: { ...state.inside, ...changes } }
}

/**
 * Adds the convictions without verifying the evidence again, because the state root covers them. A convicted
 * key may be in no amendment, because a decision can drop an accepted admission [M6].
 */
function restoreConvictions(state: State, stored: ReadonlyMap<number, Uint8Array>): State {
  if (stored.size > MAX_VALIDATORS) throwDamaged(`there are ${stored.size} convictions`)

  let next = state
  for (let index = 0; index < stored.size; index++) {
    const bytes = stored.get(index) ?? throwDamaged(`conviction ${index} is missing`)
    const conviction = unwrapOrDamaged(`conviction ${index}`, decodeConviction(bytes))
    if (convictionOf(next, conviction.validator) !== undefined)
      throwDamaged(`conviction ${index} is of a key that is convicted already`)
    next = withConviction(next, conviction)
  }
  return next
}

/** Decodes record and ceremony without verifying their content again, because the state root covers them. */
function decodeEntry(index: number, parts: ElectionParts): ElectionEntry {
  const [record, ceremony] = [decodeStoredRecord(parts), decodeStoredCeremony(parts)]
  if (!equalBytes(ceremonyRoot(ceremony), record.ceremonyRoot)) throwDamaged('the ceremony has another root')
  return { index, record, ceremony, rolls: [] }
}

/** Adds the next election to a state. */
type AddElection = (state: State, index: number, parts: ElectionParts) => State

function addWithLists(state: State, index: number, parts: ElectionParts): State {
  return withElection(state, runAtOnce(rebuildLists(decodeEntry(index, parts), parts)))
}

function createAdderWithoutLists(cache: readonly StartCacheItem[]): AddElection {
  const items = new Map(cache.map((item) => [item.index, item]))
  return (state, index, parts) => {
    const item = items.get(index)
    const entry = item && restoreCachedEntry(item, parts)
    return item && entry
      ? withElection(state, entry, item.root)
      : withElection(state, decodeEntry(index, parts))
  }
}
