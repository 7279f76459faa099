/** Converts counts to the plain numbers of the public API. */
import type { Counts } from '../../core/election/types.ts'
import type { PaperTotals } from '../../core/ledger/types.ts'
import type { PaperCount, Votes } from '../api.ts'

export function votesOf(counts: Counts): Votes {
  return counts.map((row) => row.map(Number))
}

export function paperOf({ ballots, counts }: PaperTotals): PaperCount {
  return { ballots, votes: votesOf(counts) }
}
