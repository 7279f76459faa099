/**
 * Reads and writes a batch of transactions without the SSZ library, which makes several objects of each, and
 * encodes a decoded batch again to check that it is canonical. Every ballot travels in a batch.
 *
 * A batch is a list of offsets, followed by the entries. Each entry consists of two offsets, then the
 * transaction, then its accelerator.
 */
import { assert } from '../../core/base/assert.ts'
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
const NO_ACCELERATOR: Uint8Array = new Uint8Array()

/** Encodes a batch, which must be within all limits. */
export function joinTransactionsIntoBatch(transactions: readonly OfferedTransaction[]): Uint8Array {
  const count = transactions.length
  const length = transactions.reduce(
    (sum, { bytes, accelerator }) => sum + bytes.length + (accelerator?.length ?? 0),
    count * (OFFSET_BYTES + RECORD_HEAD_BYTES),
  )
  assert(
    count <= limits.MAX_BATCH_TRANSACTIONS && length <= limits.MAX_BATCH_BYTES,
    'a batch is within its limits',
  )

  const message = new Uint8Array(length)
  const view = new DataView(message.buffer)
  for (let i = 0, from = count * OFFSET_BYTES; i < count; i++) {
    const { bytes, accelerator = NO_ACCELERATOR } = transactions[i]!
    assert(
      bytes.length <= limits.MAX_TRANSACTION_BYTES && accelerator.length <= limits.MAX_ACCELERATOR_BYTES,
      'a transaction and its accelerator are within their limits',
    )
    const acceleratorAt = RECORD_HEAD_BYTES + bytes.length
    view.setUint32(i * OFFSET_BYTES, from, true)
    view.setUint32(from, RECORD_HEAD_BYTES, true)
    view.setUint32(from + OFFSET_BYTES, acceleratorAt, true)
    message.set(bytes, from + RECORD_HEAD_BYTES)
    message.set(accelerator, from + acceleratorAt)
    from += acceleratorAt + accelerator.length
  }
  return message
}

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
