/**
 * Limits how many transactions a peer may send. An honest peer forwards the transactions of all parties (the
 * "groups" of `shares.ts`), so one party could use up the peer's whole budget and block the others. To
 * prevent that, a peer also has a small extra budget for each party.
 */
import { Budget } from '../../core/base/index.ts'
import type { Clock } from '../clock.ts'
import { MAX_PEER_BUDGETS } from '../limits.ts'
import type { Sender } from './arrivals.ts'
import { PEER_TRANSACTIONS_BURST, PEER_TRANSACTIONS_PER_SECOND } from './limits.ts'

export class Rates {
  readonly #clock: Clock
  readonly #ofPeers = new Budget({
    perSecond: PEER_TRANSACTIONS_PER_SECOND,
    burst: PEER_TRANSACTIONS_BURST,
    keys: MAX_PEER_BUDGETS,
  })
  readonly #ofGroups: Budget

  /** `minimum` is how many transactions of one group a peer may send each second beyond its main budget. */
  constructor(minimum: number, clock: Clock) {
    this.#clock = clock
    this.#ofGroups = new Budget({ perSecond: minimum, burst: minimum, keys: MAX_PEER_BUDGETS })
  }

  /** Charges transactions to their sender. Returns false and charges nothing if its budget is too small. */
  take(from: Sender, count: number): boolean {
    return from === undefined || this.#ofPeers.take(from, count, this.#clock.monotonic())
  }

  /**
   * Charges one transaction to the sender's extra budget for a group. Returns false if that budget is used
   * up.
   */
  takeMinimum(from: Sender, group: string): boolean {
    return this.#ofGroups.take(`${from}${group}`, 1, this.#clock.monotonic())
  }
}
