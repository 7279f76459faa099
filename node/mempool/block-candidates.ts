/**
 * Chooses transactions from the mempool for the next block. The block's bytes are divided equally among the
 * elections and other parties (the "shares" of `shares.ts`). Bytes that one share leaves unused go to the
 * other shares. A chosen transaction is charged to its share even if the ledger then rejects it.
 */
import { blockRoom, type State } from '../../core/ledger/index.ts'
import type { MempoolEntry } from './entry.ts'
import type { MempoolSpace } from './space.ts'

const NO_BYTES: Uint8Array = new Uint8Array(0)

/**
 * Returns the transactions for a block, up to `maxTransactions` and `maxBytes`. The list ends with spare
 * transactions, which the block can take if the ledger rejects some of the chosen ones.
 */
export function candidatesOf(
  space: MempoolSpace,
  state: State,
  maxTransactions: number,
  maxBytes: number,
): readonly MempoolEntry[] {
  const { shares } = space
  const { withPoints, spares } = dividePoints(space, state)
  // Charge each transaction at least this many bytes. Otherwise one party's tiny transactions could use up
  // the block's limit on the number of transactions.
  const minCost = Math.floor(maxBytes / maxTransactions)
  const chosen: MempoolEntry[] = []
  // `lead` must come first in the block. The other nodes look at a block's first transaction to learn which
  // party has had its turn (`transaction-store.ts`).
  const [lead] = withPoints
  let left = maxBytes
  const inTurn = shares.inTurn({
    costOf: ({ bytes }) => Math.max(minCost, bytes.length),
    ends: ({ bytes }) => bytes.length > left,
    wants: (entry) => entry.transaction.kind === 'ballot' || withPoints.has(entry),
  })
  for (const entry of inTurn) {
    if (chosen.length >= maxTransactions) break
    if (entry.bytes.length > left) continue
    if (entry === lead) chosen.unshift(entry)
    else chosen.push(entry)
    left -= entry.bytes.length
  }
  return chosen.concat(spares.slice(0, maxTransactions - chosen.length))
}

/**
 * Chooses which non-ballot transactions go into a block, within the block's limit on elliptic-curve points.
 * That limit bounds the time needed to verify the block, and ballots do not count towards it. The parties
 * (`shares.ts`) take turns, one transaction at a time.
 */
function dividePoints(
  { shares, waiting }: MempoolSpace,
  state: State,
): {
  readonly withPoints: ReadonlySet<MempoolEntry>
  readonly spares: readonly MempoolEntry[]
} {
  const withPoints = new Set<MempoolEntry>()
  const spares: MempoolEntry[] = []
  if (waiting.count === waiting.ballots) return { withPoints, spares }
  const [room, spareRoom] = [blockRoom(state), blockRoom(state)]
  for (const entry of shares.inTurn({ ends: ({ transaction }) => transaction.kind === 'ballot' })) {
    if (room.takes(entry.transaction, NO_BYTES)) withPoints.add(entry)
    else if (spareRoom.takes(entry.transaction, entry.bytes)) spares.push(entry)
  }
  return { withPoints, spares }
}
