/** Fills the gaps of the chain from their tops down, without executing a block. */
import { equalBytes } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { unwrap } from '../../core/base/result.ts'
import { blockId, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { beleniosElection } from '../../core/ledger/state/state.ts'
import type { Gap } from '../../storage/types.ts'
import { SYNC_BATCH_BLOCKS } from '../block-sync/limits.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import { createForkError } from '../chain/divergence.ts'
import { indexBlock } from '../chain/indexed-block.ts'
import { encodeKeptBlock, type OldBlock } from '../chain/old-block.ts'
import { MAX_BACKFILL_BYTES, MAX_WRITE_BYTES } from './limits.ts'
import type { FillContext } from './types.ts'

/**
 * Fills each gap as far as the peers have its blocks, the newest first, because live elections need them.
 * Returns whether a block has come. Rejects with `fork` if a gap does not lead to the chain below it.
 */
export async function fillGaps(context: FillContext): Promise<boolean> {
  let hasFetched = false
  for (const gap of context.store.missingHistory().gaps.toReversed())
    if ((await fillGap(gap, context)) < gap.to) hasFetched = true
  return hasFetched
}

/** Returns the highest height that the gap still lacks, or the one below the gap. */
async function fillGap(gap: Gap, context: FillContext): Promise<number> {
  const { store, blocks, peers, fetcher, signal } = context
  // After another state sync, its newer gap comes first.
  const installed = store.installed()
  // The first request is short, because a peer may have only the top of the gap.
  let [to, count] = [gap.to, 1]
  while (to >= gap.from && !signal.aborted && store.installed() === installed) {
    const id = await blocks.readExpectedBlockId(to)
    if (id === undefined) break

    const range = { from: Math.max(gap.from, to - count + 1), to, id }
    const fetched = await fetcher.fetch(range, peers.list(), (peer) => peers.noteFailure(peer), signal)
    if (fetched === undefined) break
    if (range.from === gap.from) await requireSameChain(fetched.at(-1)!, context)
    await storeBlocks(fetched, context)

    const fitting = Math.floor((fetched.length * MAX_BACKFILL_BYTES) / sumOf(fetched, measureBlock))
    count = Math.max(1, Math.min(2 * count, fitting, SYNC_BATCH_BLOCKS))
    to = range.from - 1
  }
  return to
}

/** Checks that the lowest block of a gap follows the stored block below it. A damaged one is mended by this id. */
async function requireSameChain(
  { block: { header } }: OldBlock,
  { chain, blocks }: FillContext,
): Promise<void> {
  const below = await catchDamagedBlock(blocks.loadBlock(header.height - 1))
  const id =
    header.height === 1 ? chain.state().networkId : below && blockId(unwrap(decodeHeaderOf(below.block)))
  if (id !== undefined && !equalBytes(id, header.parent)) throw createForkError(header.height - 1)
}

async function storeBlocks(fetched: readonly OldBlock[], context: FillContext): Promise<void> {
  const { chain, store, onProgress } = context
  for (let first = 0; first < fetched.length;) {
    let [end, bytes] = [first, 0]
    while (end < fetched.length && bytes < MAX_WRITE_BYTES) bytes += measureBlock(fetched[end++]!)

    const state = chain.state()
    const findElection = (uuid: string) => beleniosElection(state, uuid)
    await store.fillBlocks(
      fetched.slice(first, end).map((one) => indexBlock(encodeKeptBlock(state, one), findElection)),
    )
    onProgress()
    first = end
  }
}

function measureBlock({ block, certificate }: OldBlock): number {
  return certificate.length + sumOf(block.transactions, ({ length }) => length)
}
