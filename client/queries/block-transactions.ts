/** Describes the transactions of a block, for the library and the HTTP API. */

import { toBase64, toHex } from '../../core/base/bytes.ts'
import { unique } from '../../core/base/lists.ts'
import { unwrap } from '../../core/base/result.ts'
import { ballotId, tracker } from '../../core/election/ballots/tracker.ts'
import { isStub } from '../../core/ledger/blocks/cut-block.ts'
import type { Transaction, TransactionKind } from '../../core/ledger/transactions/transaction.ts'
import {
  computeWrappedTransactionId,
  decodeTransaction,
  transactionId,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import type { FinalTransaction } from '../api.ts'
import { orThrow } from '../error.ts'
import { readBlock, requireHeight } from './blocks.ts'
import type { ChainReader } from './certified-reads.ts'

/** Reads the transactions of a block. Returns undefined if the peers have not reached its height. */
export async function readBlockTransactions(
  reader: ChainReader,
  height: number,
): Promise<readonly FinalTransaction[] | undefined> {
  requireHeight('height', height)
  if (height > reader.light.head().height && height > orThrow(await reader.light.sync()).head.height)
    return undefined
  return (await readBlock(reader, height)).transactions.map(describeTransaction)
}

/** Describes a transaction of a verified block. */
export function describeTransaction(
  bytes: Uint8Array,
): FinalTransaction & { readonly kind: TransactionKind | 'erased' } {
  if (isStub(bytes)) return { id: '', kind: 'erased', elections: [], bytes: toBase64(bytes) }

  const transaction = unwrap(decodeTransaction(bytes))
  const ballot = transaction.kind === 'ballot' ? ballotId(transaction.ballot) : undefined
  return {
    id: toHex(computeWrappedTransactionId(bytes) ?? ballot ?? transactionId(transaction)),
    kind: transaction.kind,
    elections: electionsNamedBy(transaction),
    ...(ballot && { tracker: tracker(ballot) }),
    bytes: toBase64(bytes),
  }
}

function electionsNamedBy(transaction: Transaction): readonly string[] {
  if (transaction.kind === 'draft') return [transaction.draft.uuid]
  if (transaction.kind === 'ballot') return [transaction.ballot.uuid]
  if (transaction.kind === 'request') return unique(transaction.request.parts.map(({ uuid }) => uuid))
  return 'uuid' in transaction ? [transaction.uuid] : []
}
