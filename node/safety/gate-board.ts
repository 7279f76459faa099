/** Defines what the decryption gate reads of the chain. `keys/trustee/duty.ts` extends it. */

import type { TallyCheck, TallyCheckOptions } from '../../core/ledger/trustee/board-counter.ts'
import type { WeightFacts } from '../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord, ElectionWithCeremony, TicketBatch } from '../../core/ledger/types.ts'

/**
 * A batch of tickets that the trustees must decrypt (`core/ledger/tickets/ticket-batches.ts`), together with
 * the certified records of the batch's election and exchange.
 */
export interface OpenBatch {
  readonly election: ElectionRecord
  readonly batch: TicketBatch
  readonly exchange: ElectionWithCeremony
  /**
   * Whether the election accepts credentials from the batch's exchange (docs/guides/exchange.md). This can be
   * false because, before protocol version 4, the ledger also allows batches of tickets from other exchanges.
   */
  readonly isCounting: boolean
}

export interface GateBoard {
  /** Returns the time of the newest certified block that this machine has seen, or 0. */
  chainTime(): number
  /** Returns the trustee's unfinished elections, and possibly others. */
  live?(): readonly ElectionRecord[]
  /**
   * Whether this machine has executed all of an election's blocks itself. If so, a faulty quorum cannot forge
   * its record.
   */
  isExecuted?(uuid: string): boolean
  /**
   * Checks on this machine that the certified tally of a closed election matches the election's valid
   * ballots, and that each shuffle is a valid shuffle of the previous one's output.
   */
  checkTally(election: ElectionWithCeremony, options: TallyCheckOptions): Promise<TallyCheck>
  /** Reads the weights of a tally's ballots. Without it, each tally with weights waits for the operator. */
  loadWeightFacts?(record: ElectionRecord): Promise<WeightFacts>
}
