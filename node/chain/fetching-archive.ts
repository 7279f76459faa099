/**
 * Lets a node's own work read final transactions that lie in a gap, by fetching them from peers. Handlers of
 * `transactions` must not use it, or two nodes with gaps would ask each other for ever.
 */
import { toHex } from '../../core/base/bytes.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { BallotArchive, BoardArchive } from './ballot-archive.ts'
import { catchLackingHistory, LackingHistoryError } from './damaged-block.ts'

/** Returns the transactions that peers send, by their ids in hexadecimal (`../backfill/`). */
export type FetchTransactions = (ids: readonly Uint8Array[]) => Promise<ReadonlyMap<string, Transaction>>

/** Reads ballots of a board, and fetches all lacking ones together. Rejects with a {@link LackingHistoryError}. */
export async function loadBallots(
  ids: readonly Uint8Array[],
  archive: Pick<BallotArchive, 'loadBallot'>,
  fetch?: FetchTransactions,
): Promise<ReadonlyMap<string, AnyBallot>> {
  const ballots = new Map<string, AnyBallot>()
  const lacking: Uint8Array[] = []
  for (const id of ids) {
    const ballot = await catchLackingHistory(archive.loadBallot(id))
    if (ballot === undefined) lacking.push(id)
    else ballots.set(toHex(id), ballot)
  }

  const fetched = lacking.length === 0 ? undefined : await fetch?.(lacking)
  for (const id of lacking.map(toHex)) {
    const transaction = fetched?.get(id)
    if (transaction?.kind !== 'ballot') throw new LackingHistoryError(`the ballot ${id}`)
    ballots.set(id, transaction.ballot)
  }
  return ballots
}

/**
 * Returns an archive that fetches what is lacking. Its reader of a whole board does not, because a ballot's id does
 * not cover its limit proof.
 */
export function withFetching(archive: BoardArchive, fetch: FetchTransactions): BoardArchive {
  const fetchInstead = async (id: Uint8Array, error: unknown): Promise<Transaction> => {
    const transaction = error instanceof LackingHistoryError && (await fetch([id])).get(toHex(id))
    if (!transaction) throw error
    return transaction
  }
  return {
    ...archive,
    loadBallot: async (id) => (await loadBallots([id], archive, fetch)).get(toHex(id))!,
    loadTransaction: (id) =>
      archive.loadTransaction(id).catch(async (error) => encodeTransaction(await fetchInstead(id, error))),
    loadPiece: (id) =>
      archive.loadPiece(id).catch(async (error) => {
        const transaction = await fetchInstead(id, error)
        if (transaction.kind !== 'mixingPiece') throw error
        return transaction.content
      }),
  }
}
