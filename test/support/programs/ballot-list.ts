/** Decodes all ballots that are prepared for a load test. */
import type { BallotList } from '../../../apps/cli/load/ballot-file.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'

export function arrayOf(list: BallotList): readonly OfferedTransaction[] {
  return Array.from({ length: list.length }, (_, index) => list.at(index)!)
}
