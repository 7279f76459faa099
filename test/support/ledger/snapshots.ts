/** Fetches snapshots from a state in memory, and loads images as a starting node does. */
import { strict as assert } from 'node:assert'
import { compareBytes, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type Loaded, loadLiveState, type ReadImage } from '../../../core/ledger/loading/load.ts'
import type { SnapshotPlan } from '../../../core/ledger/snapshot/plan.ts'
import { proveSnapshotPiece } from '../../../core/ledger/snapshot/prove.ts'
import type { SnapshotRequest } from '../../../core/ledger/snapshot/request.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import { keepChanges, type TestChain } from './ledger-builders.ts'

export type Image = TestChain['image']

export interface FetchedSnapshot {
  readonly pieces: readonly { readonly request: SnapshotRequest; readonly bytes: Uint8Array }[]
  readonly image: Image
}

/** Completes a plan with the pieces of an honest peer that has this state. */
export function completePlan(plan: SnapshotPlan, state: State): FetchedSnapshot {
  const pieces = []
  const image: Image = new Map()
  for (const request of plan.missing()) {
    const bytes = proveSnapshotPiece(state, request)
    assert.ok(bytes, `the state has no ${request.kind} ${request.number}`)
    const changes = unwrap(plan.accept(request, bytes))
    for (const { key, value } of changes) assert.ok(value && !image.has(toHex(key)), 'each key comes once')
    keepChanges(image, changes)
    pieces.push({ request, bytes })
  }
  assert.ok(plan.isComplete())
  return { pieces, image }
}

export function readerOf(image: Image): ReadImage {
  return async function* ({ from, to }) {
    for (const entry of image.values())
      if (compareBytes(entry[0], from) >= 0 && (to === undefined || compareBytes(entry[0], to) < 0))
        yield entry
  }
}

/** Loads an image of the network to which a state belongs. */
export function loadImage({ genesis, networkId, release }: State, image: Image): Promise<Loaded> {
  return loadLiveState(genesis, networkId, readerOf(image), release)
}
