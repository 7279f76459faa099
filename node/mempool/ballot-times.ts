/** Defines the times from which a ballot's wait is measured (`../monitoring/health/ballot-waits.ts`). */
import type { BallotOrigin } from '../system/meter.ts'

/** Times on the monotonic clock. The transactions of a batch share one record, which names no sender (T38). */
export interface BallotTimes {
  readonly origin: BallotOrigin
  /** When the node received the batch. A client's batch may then wait for a place in the mempool. */
  readonly receivedAt: number
  /** When the verification began. */
  readonly offeredAt: number
  /** When it ended. Infinity until then. */
  readonly verifiedAt: number
}
