/**
 * Counts the pool space of transactions that are being verified. The space is charged to the sending peer,
 * because an unverified transaction may name a forged author. A peer has the same quota of the free space as
 * a share has (`shares.ts`).
 *
 * If the peer's quota is used up, a transaction can still use the guaranteed minimum of its group
 * (`space.ts`). Forged transactions can use up a group's minimum, so each sender has a minimum, too. Anyone
 * can create new peer ids, so the sum of the senders' minimums is limited.
 */
import { MAX_SUBMITTED_JOBS } from '../verifier/limits.ts'
import { MAX_VERIFYING_BYTES } from './limits.ts'
import { fits } from './shares.ts'
import { isBelow, type Space, Usage } from './usage.ts'

/** A peer's name; undefined for this node. */
export type Sender = string | undefined

const SENDERS_MINIMUMS: Space = { count: MAX_SUBMITTED_JOBS, bytes: MAX_VERIFYING_BYTES }

export class Arrivals {
  readonly #all = new Usage<Sender>()
  /** The transactions that use a guaranteed minimum, by group and by sender. */
  readonly #byGroup = new Usage<string>()
  readonly #bySender = new Usage<Sender>()

  get count(): number {
    return this.#all.count
  }

  get bytes(): number {
    return this.#all.bytes
  }

  /** Whether a sender may add one transaction of this size. */
  hasRoom(from: Sender, size: number, left: Space): boolean {
    return fits(this.#all.of(from), size, left)
  }

  /** Whether the guaranteed minimum of a transaction's group, or of its sender, has space left. */
  hasMinimum(from: Sender, group: string, minimum: Space): boolean {
    if (isBelow(this.#byGroup.of(group), minimum)) return true
    return isBelow(this.#bySender.of(from), minimum) && isBelow(this.#bySender, SENDERS_MINIMUMS)
  }

  /**
   * Counts a transaction whose verification begins (`change` is 1) or ends (-1). If the transaction uses a
   * guaranteed minimum, `minimumOf` names its group.
   */
  note(from: Sender, minimumOf: string | undefined, size: number, change: 1 | -1): void {
    this.#all.note(from, size, change)
    if (minimumOf === undefined) return
    this.#byGroup.note(minimumOf, size, change)
    this.#bySender.note(from, size, change)
  }
}
