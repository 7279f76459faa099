/**
 * Limits how many transactions a peer may send. An honest peer forwards the transactions of all parties (the
 * "groups" of `shares.ts`), so one party could use up the peer's whole rate limit and block the others. To
 * prevent that, a peer also has a small extra rate limit for each party.
 */
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { MAX_PEER_RATE_LIMITERS } from '../system/limits.ts'
import type { Clock } from '../system/time/clock.ts'
import { PEER_TRANSACTIONS_BURST, PEER_TRANSACTIONS_PER_SECOND } from './limits.ts'
import type { TransactionSender } from './unverified-quota.ts'

export class TransactionRateLimits {
  readonly #clock: Clock
  readonly #peerLimiter = new RateLimiter({
    perSecond: PEER_TRANSACTIONS_PER_SECOND,
    burst: PEER_TRANSACTIONS_BURST,
    keys: MAX_PEER_RATE_LIMITERS,
  })
  readonly #groupLimiter: RateLimiter

  /**
   * `minimum` is how many transactions of one group a peer may send each second beyond its main rate limit.
   */
  constructor(minimum: number, clock: Clock) {
    this.#clock = clock
    this.#groupLimiter = new RateLimiter({ perSecond: minimum, burst: minimum, keys: MAX_PEER_RATE_LIMITERS })
  }

  /** Charges transactions to their sender. Returns false and charges nothing if its rate limit is reached. */
  tryCharge(from: TransactionSender, count: number): boolean {
    return from === undefined || this.#peerLimiter.consume(from, count, this.#clock.monotonic())
  }

  /**
   * Charges one transaction to the sender's extra rate limit for a group. Returns false if that rate limit is
   * used up.
   */
  tryChargeGroupAllowance(from: TransactionSender, group: string): boolean {
    return this.#groupLimiter.consume(`${from}${group}`, 1, this.#clock.monotonic())
  }
}
