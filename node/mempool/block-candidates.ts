/**
 * Chooses transactions from the mempool for the next block. The block's bytes are divided equally among the
 * elections and other parties (the "shares" of `shares.ts`). Bytes that one share leaves unused go to the
 * other shares. A chosen transaction is charged to its share even if the ledger then rejects it.
 */
import { blockRoom } from '../../core/ledger/blocks/capacity.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { MempoolEntry } from './entry.ts'
import type { MempoolSpace } from './space.ts'

const NO_BYTES: Uint8Array = new Uint8Array(0)

/**
 * Returns the transactions for a block, up to `maxTransactions` and `maxBytes`. The list ends with spare
 * transactions, which the block can take if the ledger rejects some of the chosen ones.
 */
export function selectBlockTransactions(
  space: MempoolSpace,
  state: State,
  maxTransactions: number,
  maxBytes: number,
): readonly MempoolEntry[] {
  const { selected: nonBallots, spares } = selectNonBallots(space, state)
  // `lead` must come first in the block. The other nodes look at a block's first transaction to learn which
  // party has had its turn (`transaction-store.ts`).
  const [lead] = nonBallots

  // Charge each transaction at least this many bytes. Otherwise one party's tiny transactions could use up
  // the block's limit on the number of transactions.
  const minCost = Math.floor(maxBytes / maxTransactions)
  let freeBytes = maxBytes
  const entries = space.shares.iterateFairly({
    costOf: ({ bytes }) => Math.max(minCost, bytes.length),
    endsShare: ({ bytes }) => bytes.length > freeBytes,
    isWanted: (entry) => entry.transaction.kind === 'ballot' || nonBallots.has(entry),
  })

  const chosen: MempoolEntry[] = []
  for (const entry of entries) {
    if (chosen.length >= maxTransactions) break
    if (entry.bytes.length > freeBytes) continue
    if (entry === lead) chosen.unshift(entry)
    else chosen.push(entry)
    freeBytes -= entry.bytes.length
  }

  return chosen.concat(spares.slice(0, maxTransactions - chosen.length))
}

/**
 * Chooses which non-ballot transactions go into a block, within the block's limit on elliptic-curve points.
 * That limit bounds the time needed to verify the block, and ballots do not count towards it. The parties
 * (`shares.ts`) take turns, one transaction at a time.
 */
function selectNonBallots(
  { shares, waitingTotals }: MempoolSpace,
  state: State,
): {
  readonly selected: ReadonlySet<MempoolEntry>
  readonly spares: readonly MempoolEntry[]
} {
  const selected = new Set<MempoolEntry>()
  const spares: MempoolEntry[] = []
  if (waitingTotals.count === waitingTotals.ballots) return { selected, spares }

  const [room, spareRoom] = [blockRoom(state), blockRoom(state)]
  for (const entry of shares.iterateFairly({
    endsShare: ({ transaction }) => transaction.kind === 'ballot',
  })) {
    if (room.takes(entry.transaction, NO_BYTES)) selected.add(entry)
    else if (spareRoom.takes(entry.transaction, entry.bytes)) spares.push(entry)
  }
  return { selected, spares }
}
