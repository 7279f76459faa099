/** Reads transactions by their ids. */
import { equalBytes, ok, refuse } from '../../core/base/index.ts'
import { decodeTransaction, type Transaction, transactionId } from '../../core/ledger/index.ts'
import { READ_PEERS } from '../limits.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import { type ChainReader, credibleResponses } from './certified-reads.ts'
import { transactionRequest } from './transaction-request.ts'

/**
 * Reads a finalised or pending transaction, and verifies its bytes against the id. Undefined if none of the
 * peers asked has it.
 */
export async function readTransaction(reader: ChainReader, id: Uint8Array): Promise<Transaction | undefined> {
  const query: PeerQuery<Transaction | undefined> = {
    ...transactionRequest(id),
    settles: (found) => found.some(Boolean),
    check: ([chunk]) => {
      const transaction = chunk === undefined ? ok(undefined) : decodeTransaction(chunk)
      if (!transaction.ok || transaction.value === undefined) return transaction
      return equalBytes(transactionId(transaction.value), id)
        ? transaction
        : refuse('bad-proof', 'answers with another transaction than the one asked for')
    },
  }
  return credibleResponses(reader, await reader.peers.query(query, READ_PEERS)).find(Boolean)
}
