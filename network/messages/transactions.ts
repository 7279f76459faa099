/**
 * Messages for transactions that are not yet in a block: batches (the gossip topic `transactions` and the
 * `submit` request), the outcomes of submissions, and requests for transactions by id.
 */

import { utf8 } from '../../core/base/bytes.ts'
import { memoize } from '../../core/base/memoize.ts'
import { ok } from '../../core/base/result.ts'
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import {
  joinTransactionsIntoBatch,
  type OfferedTransaction,
  splitBatchIntoTransactions,
} from './batch-parts.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

export type { OfferedTransaction }

export const ACCELERATOR: ssz.SszSchema<Uint8Array | undefined> = ssz.converted(
  ssz.bytesUpTo(limits.MAX_ACCELERATOR_BYTES),
  (accelerator) => accelerator ?? new Uint8Array(),
  (bytes) => (bytes.length === 0 ? undefined : bytes),
)
/**
 * A batch of transactions: the message of the gossip topic `transactions`, the request of `submit`, and a
 * chunk of the response of `offered`. The caller must respect the limits MAX_BATCH_*. Decoded transactions
 * are views into the message's bytes.
 */
export const BATCH: MessageCodec<readonly OfferedTransaction[]> = defineMessageCodec(
  'batch of transactions',
  {
    reuseBytes: true,
    ...ssz.listOf(
      ssz.container<OfferedTransaction>({
        bytes: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES),
        accelerator: ACCELERATOR,
      }),
      limits.MAX_BATCH_TRANSACTIONS,
    ),
  },
  limits.MAX_BATCH_BYTES,
)
export const encodeTransactionBatch: ssz.SszEncode<readonly OfferedTransaction[]> = joinTransactionsIntoBatch
export const decodeTransactionBatch: ssz.SszDecode<readonly OfferedTransaction[]> = (bytes) => {
  const parts = splitBatchIntoTransactions(bytes)
  return parts === undefined ? BATCH.decode(bytes) : ok(parts)
}

/**
 * The request of the protocols `transactions` and `offered`: a list of 32-byte transaction ids. The response
 * of `transactions` has one chunk (an encoded transaction) for each id that the peer knows. The response of
 * `offered` has batches of transactions, with their accelerators.
 */
export const IDS: MessageCodec<readonly Uint8Array[]> = defineMessageCodec(
  'list of ids',
  ssz.listOf(ssz.BYTES32, limits.MAX_IDS_PER_REQUEST),
)
export const encodeIds: ssz.SszEncode<readonly Uint8Array[]> = IDS.encode
export const decodeIds: ssz.SszDecode<readonly Uint8Array[]> = IDS.decode

export interface SubmitOutcome {
  /**
   * `accepted`, `known` (already in the mempool or final), `busy` (try again later), or the ledger's
   * rejection code.
   */
  readonly code: string
  /** A human-readable sentence, truncated to MAX_DETAIL_BYTES. */
  readonly detail: string
}

const OUTCOME: ssz.SszSchema<SubmitOutcome> = ssz.container({
  code: ssz.textUpTo(limits.MAX_CODE_BYTES),
  detail: ssz.converted(ssz.textUpTo(limits.MAX_DETAIL_BYTES), truncateDetail, (detail) => detail),
})

/** Response of `submit`: one chunk with an outcome for each transaction, in order. */
export const OUTCOMES: MessageCodec<readonly SubmitOutcome[]> = defineMessageCodec(
  'list of outcomes',
  // Nearly all outcomes in a list are the same object, so cache that object's conversion to SSZ.
  ssz.listOf({ ...OUTCOME, toSsz: memoize(OUTCOME.toSsz) }, limits.MAX_BATCH_TRANSACTIONS),
)
export const encodeOutcomes: ssz.SszEncode<readonly SubmitOutcome[]> = OUTCOMES.encode
export const decodeOutcomes: ssz.SszDecode<readonly SubmitOutcome[]> = OUTCOMES.decode

/** Truncates a text to at most MAX_DETAIL_BYTES of UTF-8, without splitting a character. */
export function truncateDetail(text: string): string {
  // A UTF-16 code unit takes at most three bytes in UTF-8, so a text this short always fits.
  if (3 * text.length <= limits.MAX_DETAIL_BYTES) return text
  const bytes = utf8(text)
  if (bytes.length <= limits.MAX_DETAIL_BYTES) return text
  // With `stream`, the decoder leaves out an incomplete character at the end.
  return new TextDecoder().decode(bytes.subarray(0, limits.MAX_DETAIL_BYTES), { stream: true })
}
