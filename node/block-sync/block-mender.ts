/**
 * Fetches the blocks again that are damaged on this node's disk (`../chain/stored-blocks.ts`). It asks one
 * peer after the other, and repeats that until a peer has the block. The highest block comes first, because
 * each block names the id of its parent.
 *
 * It runs apart from `block-fetcher.ts`, because an import can wait for a ballot in a damaged block.
 */
import { once } from 'node:events'
import type { PeerName } from '../../network/types.ts'
import type { BlockImportOptions } from '../chain/block-import.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { sleep } from '../system/time/clock.ts'
import { MAX_MEND_PEERS, MEND_RETRY_MS } from './limits.ts'
import { OldBlockFetcher, type PeerFailure } from './old-blocks.ts'
import type { PeerHeights } from './peer-heights.ts'

interface Dependencies extends Pick<CommonDependencies, 'chain' | 'clock' | 'transport' | 'logger'> {
  readonly blocks: StoredBlocks
  readonly peerHeights: PeerHeights
}

/** Mends blocks until the signal is aborted. Rejects if the disk fails. */
export async function keepRefetchingDamagedBlocks(
  options: BlockImportOptions,
  dependencies: Dependencies,
  signal: AbortSignal,
): Promise<void> {
  const { blocks, clock } = dependencies
  const fetcher = new OldBlockFetcher(options, dependencies)
  while (!signal.aborted) {
    const changed = blocks.nextDamageChangeSignal()
    if (blocks.listDamagedHeights().length === 0) await waitForAbort(changed, signal)
    else {
      await refetchDamagedBlocks(fetcher, dependencies, signal)
      await sleep(clock, MEND_RETRY_MS, changed, signal)
    }
  }
}

/** Asks for each damaged block once. A silent peer is not asked for the further ones. */
async function refetchDamagedBlocks(
  fetcher: OldBlockFetcher,
  { blocks, peerHeights }: Dependencies,
  signal: AbortSignal,
): Promise<void> {
  const silentPeers = new Set<PeerName>()
  const noteFailure = (peer: PeerName, failure: PeerFailure): void => {
    if (failure === 'silent') silentPeers.add(peer)
  }
  for (const height of blocks.listDamagedHeights().toReversed()) {
    const peers = peerHeights
      .listPeersAbove(height - 1)
      .flatMap(({ peer }) => (silentPeers.has(peer) ? [] : peer))
    if (peers.length === 0 || signal.aborted) continue
    const id = await blocks.readExpectedBlockId(height)
    if (id === undefined) continue

    const range = { from: height, to: height, id }
    const [mended] = (await fetcher.fetch(range, peers.slice(0, MAX_MEND_PEERS), noteFailure, signal)) ?? []
    if (mended !== undefined) await blocks.replaceDamagedBlock(mended)
  }
}

async function waitForAbort(...signals: readonly AbortSignal[]): Promise<void> {
  const { signal, letGo } = createLinkedAbortController(...signals)
  if (!signal.aborted) await once(signal, 'abort')
  letGo()
}
