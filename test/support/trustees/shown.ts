/** Shows a standalone trustee any state that a dishonest quorum could certify. */

import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { TrusteeBoard } from '../../../node/trustee/board.ts'
import type { NodeChain } from '../node/node-chain.ts'
import { startTrusteeOn, type TrusteeChanges } from './on-chain.ts'

export interface ShownState extends TrusteeChanges {
  /** Transactions that peers send besides those of the chain. */
  readonly transactions?: readonly Transaction[]
  readonly board?: Partial<TrusteeBoard>
}

/** Starts a trustee, shows it these elections one after the other, and returns its submitted transactions. */
export async function responsesTo(
  on: NodeChain,
  name: string,
  views: readonly ElectionWithCeremony[],
  { transactions = [], board: changes, ...others }: ShownState = {},
): Promise<readonly Transaction[]> {
  const sent: Transaction[] = []
  let shown: readonly ElectionWithCeremony[] = []
  const trustee = startTrusteeOn(on, name, {
    ...others,
    adversary: ({ board }) => ({
      elections: async () => shown,
      batches: async () => [],
      chainTime: board.chainTime,
      checkTally: board.checkTally,
      transaction: async (id) =>
        transactions.find((one) => toHex(transactionId(one)) === toHex(id)) ?? (await board.transaction(id)),
      isWaiting: () => false,
      hasLeft: async () => false,
      submit: async (bytes) => {
        sent.push(unwrap(decodeTransaction(bytes)))
        return { code: 'accepted', detail: '' }
      },
      ...changes,
    }),
  })
  for (const view of views) {
    shown = [view]
    trustee.refreshDuties()
    await on.clock.settle()
  }
  await trustee.stop()
  return sent
}
