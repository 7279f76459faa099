/**
 * Reads a batch of transactions without the SSZ library, which would encode the batch again to check that it
 * is canonical. Speed matters here, because every ballot arrives in a batch.
 *
 * A batch is a list of offsets, followed by the entries. Each entry consists of two offsets, then the
 * transaction, then its accelerator.
 */
import * as limits from '../limits.ts'

/**
 * A transaction and its optional accelerator: data that speeds up verification, but is not part of the
 * transaction.
 */
export interface OfferedTransaction {
  readonly bytes: Uint8Array
  /** Data that speeds up the verification of a ballot. Absent for other transactions. */
  readonly accelerator?: Uint8Array | undefined
}

const OFFSET_BYTES = 4
const RECORD_HEAD_BYTES: number = 2 * OFFSET_BYTES

/**
 * Returns the transactions of a batch as views into `message`, or undefined if the batch is empty or
 * malformed.
 */
export function splitBatchIntoTransactions(message: Uint8Array): readonly OfferedTransaction[] | undefined {
  const { buffer, byteOffset, length } = message
  if (length < OFFSET_BYTES || length > limits.MAX_BATCH_BYTES) return undefined

  const view = new DataView(buffer, byteOffset, length)
  let from = view.getUint32(0, true)
  const count = from / OFFSET_BYTES
  if (!Number.isInteger(count) || count === 0 || count > limits.MAX_BATCH_TRANSACTIONS || from > length)
    return undefined

  const transactions: OfferedTransaction[] = []
  for (let next = 1; next <= count; next++) {
    const to = next === count ? length : view.getUint32(next * OFFSET_BYTES, true)
    const bytesFrom = from + RECORD_HEAD_BYTES
    if (bytesFrom > to || to > length || view.getUint32(from, true) !== RECORD_HEAD_BYTES) return undefined
    const acceleratorFrom = from + view.getUint32(from + OFFSET_BYTES, true)
    if (acceleratorFrom < bytesFrom || acceleratorFrom > to) return undefined
    if (
      acceleratorFrom - bytesFrom > limits.MAX_TRANSACTION_BYTES ||
      to - acceleratorFrom > limits.MAX_ACCELERATOR_BYTES
    )
      return undefined

    const bytes = new Uint8Array(buffer, byteOffset + bytesFrom, acceleratorFrom - bytesFrom)
    transactions.push(
      to === acceleratorFrom
        ? { bytes }
        : { bytes, accelerator: new Uint8Array(buffer, byteOffset + acceleratorFrom, to - acceleratorFrom) },
    )
    from = to
  }
  return transactions
}
