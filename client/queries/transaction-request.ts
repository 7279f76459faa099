import { MAX_TRANSACTION_BYTES } from '../../core/ledger/limits.ts'
import { encodeIds } from '../../network/messages/transactions.ts'
import type { BufferedQuery } from '../rpc/query.ts'

/** Returns the request for one transaction. The caller adds the check of the response. */
export function transactionRequest(id: Uint8Array): BufferedQuery {
  return { protocol: 'transactions', request: encodeIds([id]), chunksMax: 1, bytesMax: MAX_TRANSACTION_BYTES }
}
