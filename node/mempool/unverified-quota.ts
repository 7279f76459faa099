/**
 * Counts the mempool space used by transactions that are being verified. The space is charged to the sending
 * peer, because an unverified transaction may name a forged author. A peer's quota is `ROOM_SHARE` times the
 * space that is still free.
 *
 * If the peer's quota is used up, a transaction can still use the space that is guaranteed to its claimed
 * author (the "minimum" of the author's group, see `space.ts`). Forged transactions can use up that minimum,
 * so each sending peer has a guaranteed minimum too. The total of these per-peer minimums is capped, because
 * anyone can create new peer ids.
 */
import { MAX_SUBMITTED_JOBS } from '../chain/verifier/limits.ts'
import { MAX_VERIFYING_BYTES } from './limits.ts'
import { fitsQuota } from './shares.ts'
import { isBelowSpaceLimit, MempoolUsage, type SpaceUsed } from './usage.ts'

/** The peer that sent a transaction; undefined if this node made the transaction. */
export type TransactionSender = string | undefined

const SENDERS_MINIMUMS: SpaceUsed = { count: MAX_SUBMITTED_JOBS, bytes: MAX_VERIFYING_BYTES }

export class UnverifiedQuota {
  readonly #total = new MempoolUsage<TransactionSender>()
  /**
   * How much guaranteed space (`space.ts`) is taken by transactions that are being verified, by group and by
   * sender.
   */
  readonly #byGroup = new MempoolUsage<string>()
  readonly #bySender = new MempoolUsage<TransactionSender>()

  get count(): number {
    return this.#total.count
  }

  get bytes(): number {
    return this.#total.bytes
  }

  /** Whether a transaction of this size fits into its sender's quota. */
  hasRoom(from: TransactionSender, size: number, free: SpaceUsed): boolean {
    return fitsQuota(this.#total.usedBy(from), size, free)
  }

  /** Whether the transaction's group (`shares.ts`) or its sender has guaranteed space left. */
  hasGuaranteedSpaceLeft(from: TransactionSender, group: string, minimum: SpaceUsed): boolean {
    if (isBelowSpaceLimit(this.#byGroup.usedBy(group), minimum)) return true
    return (
      isBelowSpaceLimit(this.#bySender.usedBy(from), minimum) &&
      isBelowSpaceLimit(this.#bySender, SENDERS_MINIMUMS)
    )
  }

  /**
   * Counts a transaction whose verification begins (`change` is 1) or ends (-1). If the transaction uses the
   * space that is guaranteed to its group (`space.ts`), `minimumGroup` names that group.
   */
  adjust(from: TransactionSender, minimumGroup: string | undefined, size: number, change: 1 | -1): void {
    this.#total.adjust(from, size, change)
    if (minimumGroup === undefined) return

    this.#byGroup.adjust(minimumGroup, size, change)
    this.#bySender.adjust(from, size, change)
  }
}
