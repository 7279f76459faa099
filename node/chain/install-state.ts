/** Replaces the stored state by a later one that a state sync has fetched. */
import { unwrap } from '../../core/base/result.ts'
import { decodeBlock } from '../../core/ledger/blocks/block.ts'
import { listDisposedElections } from '../../core/ledger/disposal/subjects.ts'
import { canEvictElectionLists } from '../../core/ledger/state/eviction.ts'
import { buildListRanges, buildNonListRanges } from '../../core/ledger/state/image.ts'
import { findElectionEntry, listElectionBriefs, type State } from '../../core/ledger/state/state.ts'
import type { Change } from '../../core/ledger/types.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import type { ChainStore, StateChange } from '../../storage/types.ts'
import { markHistory, markRemoval } from './history.ts'
import { indexBlock } from './indexed-block.ts'
import { encodeKeptBlock } from './old-block.ts'

export interface FetchedState {
  /** The state that `loadLiveState` has made of `image`. */
  readonly state: State
  /** All entries of the state, apart from the lists of ended elections. */
  readonly image: Iterable<Change>
  /** The verified block that certifies the state. It may be cut. */
  readonly head: CertifiedBlock
}

/**
 * Stores a state and its block in one atomic step. `before` is the stored state, and no commit may run meanwhile.
 * Its blocks stay, and so do the lists of its ended elections, which never change. The store notes all other
 * history as missing.
 */
export async function installFetchedState(
  store: Pick<ChainStore, 'stateEntries' | 'missingHistory' | 'installState'>,
  before: State,
  { state, image, head }: FetchedState,
): Promise<void> {
  const [endedBefore, ended] = [listEndedElections(before), listEndedElections(state)]
  const kept = endedBefore.intersection(ended).difference(store.missingHistory().lists)

  const count = listElectionBriefs(before).length
  const replaced = Array.from({ length: count }, (_, index) => index).filter((index) => !kept.has(index))
  const changes: StateChange[] = []
  for (const range of [...buildNonListRanges(count), ...replaced.flatMap((index) => buildListRanges(index))])
    for await (const [key] of store.stateEntries(range)) changes.push(markRemoval(key))
  for (const change of image) changes.push(markHistory(change))

  const disposed = new Set(listDisposedElections(state).map(({ index }) => index))
  const missing = ended.difference(kept).difference(disposed)
  const block = encodeKeptBlock(state, { ...head, block: unwrap(decodeBlock(head.block)) })
  await store.installState({ ...indexBlock(block), changes }, listElectionBriefs(state).length, missing)
}

/** Returns the numbers of the elections whose lists no later block reads or changes. */
function listEndedElections(state: State): ReadonlySet<number> {
  const ended = new Set<number>()
  for (const { uuid } of listElectionBriefs(state)) {
    const entry = findElectionEntry(state, uuid)
    if (entry !== undefined && canEvictElectionLists(state, entry)) ended.add(entry.index)
  }
  return ended
}
