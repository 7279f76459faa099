/** Offers transactions to the mempool of a node's chain, and makes blocks of what waits there. */
import { strict as assert } from 'node:assert'
import { MAX_BLOCK_BYTES } from '../../../core/ledger/limits.ts'
import type { Decoded } from '../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { NodeChain } from './node-chain.ts'

/** Offers a transaction as a peer does, and returns the mempool's code. */
export async function offer(on: NodeChain, transaction: Transaction, from = 'peer'): Promise<string> {
  return (await on.mempool.add(encodeTransaction(transaction), from, false)).code
}

/** Offers a transaction, and asserts that the mempool accepts it. */
export async function accept(on: NodeChain, transaction: Transaction): Promise<void> {
  assert.equal(await offer(on, transaction), 'accepted')
}

/** Adds a block as a proposer does. Returns the mempool's candidates, and those that the block took. */
export async function proposeOn(
  on: NodeChain,
  maxCount: number,
  maxBytes: number = MAX_BLOCK_BYTES,
): Promise<{ readonly candidates: readonly Decoded[]; readonly taken: readonly Decoded[] }> {
  const candidates = on.mempool.selectBlockTransactions(maxCount, maxBytes)
  const time = Math.max(on.clock.now(), on.chain.state().head.time + 1)
  const { block, rejected } = await on.chain.buildBlock(candidates, time)
  on.mempool.dropRejected(rejected)
  await on.extend(block.transactions.map(({ transaction }) => transaction))
  return { candidates, taken: block.transactions }
}
