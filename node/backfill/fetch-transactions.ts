/**
 * Fetches single transactions of blocks that the node lacks, so that it takes part before its gap is filled. An id
 * covers all bytes of its transaction, so a peer cannot send another one. Nothing is stored.
 */

import { toHex } from '../../core/base/bytes.ts'
import { batchesOf } from '../../core/base/collections.ts'
import { decodeWithId } from '../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { MAX_IDS_PER_REQUEST } from '../../network/limits.ts'
import { encodeIds } from '../../network/messages/transactions.ts'
import type { PeerName } from '../../network/types.ts'
import { collectResponse } from '../block-sync/collect-response.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { sleep } from '../system/time/clock.ts'
import { LOOKUP_HEDGE_MS, LOOKUP_TIMEOUT_MS } from './limits.ts'
import type { PeerOrder } from './peer-order.ts'

interface Dependencies extends Pick<CommonDependencies, 'transport' | 'clock'> {
  readonly peers: PeerOrder
}

/** Returns the transactions that the peers have sent, by their ids in hexadecimal. */
export async function fetchTransactionsById(
  ids: readonly Uint8Array[],
  dependencies: Dependencies,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Transaction>> {
  const { clock, peers } = dependencies
  const wanted = new Map(ids.map((id) => [toHex(id), id]))
  const found = new Map<string, Transaction>()
  const done = createLinkedAbortController(signal)

  const ask = async (peer: PeerName): Promise<void> => {
    const askedAt = clock.monotonic()
    for (const batch of batchesOf([...wanted.values()], MAX_IDS_PER_REQUEST)) {
      const query = { protocol: 'transactions', request: encodeIds(batch) } as const
      const limits = { chunks: batch.length, idleMs: LOOKUP_TIMEOUT_MS }
      const { chunks, error } = await collectResponse(peer, query, limits, dependencies, done.signal)
      for (const chunk of chunks) {
        const decoded = decodeWithId(chunk)
        if (!decoded.ok) break
        if (wanted.delete(decoded.value.id)) found.set(decoded.value.id, decoded.value.transaction)
      }
      if (error !== undefined && error !== 'refused') break
    }
    const isLate = done.signal.aborted && clock.monotonic() - askedAt >= LOOKUP_HEDGE_MS
    if (wanted.size > 0 || isLate) peers.noteFailure(peer)
    if (wanted.size === 0) done.abort()
  }

  const asking: Promise<void>[] = []
  try {
    for (const peer of peers.list()) {
      if (done.signal.aborted) break
      const answered = new AbortController()
      const answer = ask(peer).finally(() => answered.abort())
      asking.push(answer)
      await Promise.race([answer, sleep(clock, LOOKUP_HEDGE_MS, answered.signal, done.signal)])
    }
    await Promise.all(asking)
    return found
  } finally {
    done.abort()
    done.letGo()
  }
}
