/**
 * Fetches the blocks again that are damaged on this node's disk (`../chain/stored-blocks.ts`). It asks one
 * peer after the other, and repeats that until a peer has the block. The highest block comes first, because
 * each block names the id of its parent.
 *
 * It runs apart from `block-fetcher.ts`, because an import can wait for a ballot in a damaged block.
 */
import { once } from 'node:events'
import {
  type CertifiedBlock,
  decodeCertifiedBlock,
  encodeBlocksRequest,
  NetworkError,
  type PeerName,
} from '../../network/index.ts'
import { type BlockImportOptions, verifyCertifiedBlock } from '../chain/block-import.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { sleep } from '../system/time/clock.ts'
import { BLOCKS_TIMEOUT_MS, MAX_MEND_PEERS, MEND_RETRY_MS } from './limits.ts'
import type { PeerHeights } from './peer-heights.ts'

interface Dependencies extends Pick<CommonDependencies, 'clock' | 'transport' | 'logger'> {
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
  while (!signal.aborted) {
    const changed = blocks.nextDamageChangeSignal()
    if (blocks.listDamagedHeights().length === 0) await waitForAbort(changed, signal)
    else {
      await refetchDamagedBlocks(options, dependencies, signal)
      await sleep(clock, MEND_RETRY_MS, changed, signal)
    }
  }
}

/** Asks for each damaged block once. A silent peer is not asked for the further ones. */
async function refetchDamagedBlocks(
  options: BlockImportOptions,
  dependencies: Dependencies,
  signal: AbortSignal,
): Promise<void> {
  const { blocks, peerHeights } = dependencies
  const silentPeers = new Set<PeerName>()
  for (const height of blocks.listDamagedHeights().toReversed()) {
    const peers = peerHeights.listPeersAbove(height - 1).filter(({ peer }) => !silentPeers.has(peer))
    if (peers.length === 0 || signal.aborted) continue
    const id = await blocks.readExpectedBlockId(height)
    if (id === undefined) continue

    for (const { peer } of peers.slice(0, MAX_MEND_PEERS)) {
      const response = await fetchBlock(peer, height, dependencies, signal)
      if (response === 'silent') silentPeers.add(peer)
      if (typeof response === 'string') continue
      // A wrong block gets no penalty, because an older release sends its own damaged blocks unchecked.
      const proven = verifyCertifiedBlock(response, options)
      if (!proven.ok || proven.value.id !== id) continue
      await blocks.replaceDamagedBlock(proven.value)
      break
    }
  }
}

async function fetchBlock(
  peer: PeerName,
  height: number,
  { clock, transport, logger }: Dependencies,
  signal: AbortSignal,
): Promise<CertifiedBlock | 'lacking' | 'silent'> {
  const requestEnd = createLinkedAbortController(signal)
  const timer = clock.setTimer(BLOCKS_TIMEOUT_MS, requestEnd.abort)

  try {
    const request = encodeBlocksRequest({ from: height, count: 1 })
    for await (const chunk of transport.request(peer, 'blocks', request, requestEnd.signal)) {
      const certified = decodeCertifiedBlock(chunk)
      return certified.ok ? certified.value : 'lacking'
    }
    return 'lacking'
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    logger.debug('a peer sent no blocks', { peer, code: error.code })
    return error.code === 'refused' ? 'lacking' : 'silent'
  } finally {
    timer.cancel()
    requestEnd.letGo()
  }
}

async function waitForAbort(...signals: readonly AbortSignal[]): Promise<void> {
  const { signal, letGo } = createLinkedAbortController(...signals)
  if (!signal.aborted) await once(signal, 'abort')
  letGo()
}
