/** Measures the points that a transaction costs (docs/specification/blocks.md, "Order and size"). */
import { checkArrangement } from '../../../core/ledger/blocks/capacity.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeWithId } from './plain-transactions.ts'

const BLOCK_POINTS = 1024
const KEY = new Uint8Array(32)

/** Returns the cost in the next block: the points that are not left for named tickets, which cost 1 each. */
export function pointsOf(state: State, transaction: Transaction): number {
  const measured = encodeWithId(transaction)
  const fitsBeside = (count: number): boolean => {
    const tickets = new Array<Uint8Array>(count).fill(KEY)
    const filler = { kind: 'ticketStrike', uuid: '', registrar: KEY, tickets, signature: KEY } as const
    return checkArrangement(state, [{ ...measured, transaction: filler }, measured]).ok
  }
  let left = 0
  for (let more = BLOCK_POINTS; more >= 1; more /= 2) if (fitsBeside(left + more)) left += more
  return BLOCK_POINTS - left
}
