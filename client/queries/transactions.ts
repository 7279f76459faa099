/** Reads transactions by their ids. */
import { equalBytes } from '../../core/base/bytes.ts'
import { ok, refuse } from '../../core/base/result.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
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
