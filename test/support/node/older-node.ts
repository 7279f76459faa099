/** Plays a proposer of an older release, whose mempool takes transactions that today's mempool refuses. */
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeWithId } from '../ledger/plain-transactions.ts'
import type { NodeNetwork } from './node-network.ts'

/**
 * Puts a transaction into a node's next proposal, bypassing its mempool, and waits until all nodes have the
 * block.
 */
export async function throughOlderNode(
  network: NodeNetwork,
  index: number,
  transaction: Transaction,
): Promise<void> {
  const { mempool, chain } = network.running.get(index)!.node
  const decoded = encodeWithId(transaction)
  const { selectBlockTransactions } = mempool
  let height = Number.POSITIVE_INFINITY
  mempool.selectBlockTransactions = () => [decoded]
  chain.onCommit((committed) => {
    if (committed.block.transactions.some(({ id }) => id === decoded.id))
      height = Math.min(height, committed.height)
  })
  const isEverywhere = (): boolean =>
    [...network.running.keys()].every((one) => network.height(one) >= height)
  await network.runUntil(isEverywhere, 30_000, `the ${transaction.kind} of an older node`)
  mempool.selectBlockTransactions = selectBlockTransactions
}
