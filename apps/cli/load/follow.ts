/** Reads the blocks of a chain as they become final. */

import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { FinalisedBlock } from '../../../client/types.ts'
import type { PeerName } from '../../../network/types.ts'
import { computeBlockIntervalMs } from '../../../node/consensus/block-pacing.ts'
import { type Clock, sleep } from '../../../node/system/time/clock.ts'
import { OfficeError } from '../../office/base/error.ts'
import { LOAD_QUIET_MS, LOAD_RESPONSE_MS } from '../limits.ts'

export interface FollowOptions {
  readonly from: number
  /**
   * The network's minimum time between two blocks (it waits longer after a full block). After each block, the
   * client pauses its polling for most of this interval.
   */
  readonly blockIntervalMs: number
  readonly lookMs: number
}

/**
 * The fraction of the block interval during which the client does not poll. It polls in the rest of the
 * interval, because a block may come earlier than expected.
 */
const QUIET_SHARE = 0.6

/**
 * Calls `onBlock` with each block, in order, until the signal is aborted. Reads from one peer at a time, and
 * switches to another if that peer stops answering or has had no new block for `LOAD_QUIET_MS`. Throws if the
 * network has forked. If no peer answers, it keeps polling.
 */
export async function followBlocks(
  { from, blockIntervalMs, lookMs }: FollowOptions,
  { client, clock, signal }: { readonly client: Client; readonly clock: Clock; readonly signal: AbortSignal },
  onBlock: (block: FinalisedBlock, noticedAt: number) => void,
): Promise<void> {
  const quiet = new Set<PeerName>()
  let peer: PeerName | undefined
  const onAsk = (asked: PeerName): void => {
    peer = asked
  }
  let newsAt = clock.now()
  let next = from

  while (!signal.aborted) {
    const read = await asResult(client.blocks(next, { askedLast: quiet, onAsk, timeoutMs: LOAD_RESPONSE_MS }))
    const noticedAt = clock.now()
    if (!read.ok && read.error.code === 'fork') throw new OfficeError('fork', read.error.detail)
    const blocks = read.ok ? read.value : []
    for (const block of blocks) onBlock(block, noticedAt)
    next += blocks.length

    if (blocks.length > 0) newsAt = noticedAt
    else if (peer !== undefined && noticedAt - newsAt >= LOAD_QUIET_MS) {
      // This peer has no new blocks, so ask all other peers before asking it again.
      if (quiet.has(peer)) quiet.clear()
      quiet.add(peer)
      newsAt = noticedAt
    }
    const last = blocks.at(-1)
    const intervalMs = last
      ? computeBlockIntervalMs(last.transactions.length, {
          blockIntervalMs,
          heartbeatMs: Number.POSITIVE_INFINITY,
        })
      : 0
    await sleep(clock, Math.max(lookMs, QUIET_SHARE * intervalMs), signal)
  }
}
