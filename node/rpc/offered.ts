/**
 * Answers a request for transactions by their ids. The response consists of batches, in which ballots come
 * with their accelerators (extra data that speeds up verification).
 */
import { encodeTransactionBatch, type OfferedTransaction } from '../../network/messages/transactions.ts'
import { MAX_GOSSIP_BATCH_BYTES } from '../gossip/limits.ts'

/** Yields batches of the requested transactions. Skips each id for which `find` returns undefined. */
export async function* streamTransactionBatches(
  ids: Iterable<Uint8Array>,
  find: (id: Uint8Array) => Promise<OfferedTransaction | undefined>,
): AsyncGenerator<Uint8Array> {
  let batch: OfferedTransaction[] = []
  let batchBytes = 0

  for (const id of ids) {
    const found = await find(id)
    if (found === undefined) continue

    const size = found.bytes.length + (found.accelerator?.length ?? 0)
    if (batch.length > 0 && batchBytes + size > MAX_GOSSIP_BATCH_BYTES) {
      yield encodeTransactionBatch(batch)
      batch = []
      batchBytes = 0
    }
    batch.push(found)
    batchBytes += size
  }

  if (batch.length > 0) yield encodeTransactionBatch(batch)
}
