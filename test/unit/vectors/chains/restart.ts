/** Loads the state of a replayed chain as a node does when it starts, and then each evicted election. */
import { strict as assert } from 'node:assert'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { loadElectionLists, loadLiveState } from '../../../../core/ledger/loading/load.ts'
import {
  buildStartCache,
  decodeStartCache,
  encodeStartCache,
  type StartCacheItem,
} from '../../../../core/ledger/loading/start-cache.ts'
import { hasEnded } from '../../../../core/ledger/record/status.ts'
import { hasSnapshot, planElectionLists, planSnapshot } from '../../../../core/ledger/snapshot/plan.ts'
import { findChangedElections } from '../../../../core/ledger/state/differences.ts'
import { withElectionListsRestored } from '../../../../core/ledger/state/eviction.ts'
import { encodeTurnoutDbKey } from '../../../../core/ledger/state/image.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import { markHistory } from '../../../../node/chain/history.ts'
import { keepChanges, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { completePlan, loadImage, readerOf } from '../../../support/ledger/snapshots.ts'
import { listEvictedUuids } from '../../../support/ledger/whole-state.ts'
import type { ReplayedBlock } from './recording.ts'

/**
 * Checks a restart after each block that changes an ended election or a turnout, on the branch of the last
 * block. Also fetches each state as a snapshot, and the lists of each ended election. Loading compares the roots.
 */
export async function assertRestarts(blocks: readonly ReplayedBlock[]): Promise<void> {
  const branch: ReplayedBlock[] = []
  for (const one of blocks.toReversed())
    if (branch[0] === undefined || equalBytes(branch[0].header.parent, one.after.head.id)) branch.unshift(one)
  const image: TestChain['image'] = new Map()
  // Each start finds the cache of the previous one, in which the block's elections are outdated.
  let cache: readonly StartCacheItem[] = []
  const read = readerOf(image)
  for (const { header, before, after, changes } of branch) {
    for (const { key, history } of changes.map(markHistory))
      assert.ok(
        history !== 'new' || !image.has(toHex(key)),
        "the history's digest misses no overwritten entry",
      )
    keepChanges(image, changes)
    if (hasSnapshot(header)) unwrap(await loadImage(after, completePlan(planSnapshot(header), after).image))
    const changed = findChangedElections(before, after).map(({ uuid }) => uuid)
    const hasTurnout = changes.some(({ key }) => key[0] === encodeTurnoutDbKey(0)[0])
    if (!hasTurnout && !changed.some((uuid) => hasEnded(electionRecord(after, uuid)))) continue
    const state = unwrap(await loadLiveState(after.genesis, after.networkId, read, after.release, cache))
    assert.deepEqual(buildStartCache(state), buildStartCache(after))
    cache = unwrap(decodeStartCache(encodeStartCache(buildStartCache(after))))
    assert.deepEqual(listEvictedUuids(state), listEvictedUuids(after))
    for (const uuid of listEvictedUuids(state)) {
      const peer = withElectionListsRestored(state, unwrap(await loadElectionLists(state, uuid, read)))
      const fetched = completePlan(planElectionLists(state, uuid), peer)
      unwrap(await loadElectionLists(state, uuid, readerOf(fetched.image)))
    }
  }
}
