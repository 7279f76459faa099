/**
 * Takes transactions back that the peers had cut out of old blocks without a reason. That can happen only if the
 * node has reached too few validators (`../block-sync/old-blocks.ts`). A stub does not show whose it was, so the node
 * asks for each of its cut blocks again.
 */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { blockId, decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isCutBlock, mergeCutBlocks } from '../../core/ledger/blocks/cut-block.ts'
import { countDisposals, listDisposedPieces } from '../../core/ledger/disposal/subjects.ts'
import { REMOVED_PIECE } from '../../core/ledger/record/removals.ts'
import { iterateBoardIds } from '../../core/ledger/snapshot/unproved-voters.ts'
import type { ElectionState } from '../../core/ledger/state/election-state.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import { indexBlock } from '../chain/indexed-block.ts'
import { encodeKeptBlock } from '../chain/old-block.ts'
import type { FillContext } from './types.ts'

/** Returns the number of blocks that have gained a transaction. */
export async function mendCutBlocks(context: FillContext): Promise<number> {
  const { chain, clock, store, blocks, peers, fetcher, signal } = context
  let mended = 0
  for (let height = chain.height(); height >= 1 && !signal.aborted; height--) {
    await clock.pause()
    const stored = await catchDamagedBlock(blocks.loadBlock(height))
    const own = stored && unwrap(decodeBlock(stored.block))
    if (stored === undefined || own === undefined || !isCutBlock(own)) continue

    const range = { from: height, to: height, id: toHex(blockId(own.header)) }
    const [sent] = (await fetcher.fetch(range, peers.list(), (peer) => peers.noteFailure(peer), signal)) ?? []
    if (sent === undefined) continue
    const joined = { block: mergeCutBlocks(own, sent.block), certificate: stored.certificate }
    const state = chain.state()
    const kept = encodeKeptBlock(state, joined)
    if (equalBytes(kept.block, encodeKeptBlock(state, { ...stored, block: own }).block)) continue

    await store.replaceBlock(height, indexBlock(kept))
    blocks.forget()
    context.ballots.forget()
    mended++
  }
  return mended
}

/** Whether the index lacks a ballot or a file's piece of a kept election. The chain must have no gap. */
export async function hasWrongCut(
  election: ElectionState,
  { chain, store, signal }: FillContext,
): Promise<boolean> {
  const state = chain.state()
  if (countDisposals(state) === 0) return false

  const pieces = (election.record.pieces?.ids ?? [])
    .filter((id) => id !== undefined)
    .filter((id) => !equalBytes(id, REMOVED_PIECE) && !listDisposedPieces(state).has(toHex(id)))
  for (const ids of [pieces, iterateBoardIds(election)])
    for (const id of ids)
      if (signal.aborted || (await store.findTransactionLocations(id)).length === 0) return true
  return false
}
