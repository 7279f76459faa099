/**
 * Limits how many of one validator's statements this node processes, logs and forwards, no matter how
 * many peers deliver them.
 *
 * Any peer can send copies of an honest validator's messages, and vary their unsigned parts. So the limits
 * count statements instead of messages, and each statement counts against its signer's limit only once.
 */

import { MAX_ROUNDS_AHEAD, type Signed } from '../../consensus/index.ts'
import { LruMap, RateLimiter } from '../../core/base/index.ts'
import type { Clock } from '../system/time/clock.ts'
import { slotKey, statementKey } from './consensus-message.ts'
import {
  FAR_ROUND_INTERVAL_MS,
  FAR_ROUNDS_BURST,
  MAX_SEEN_MESSAGES,
  MAX_SIGNER_RATE_LIMITERS,
  REPEAT_INTERVAL_MS,
  SIGNER_FORWARDS_BURST,
  SIGNER_FORWARDS_PER_SECOND,
  SIGNER_STATEMENTS_BURST,
  SIGNER_STATEMENTS_PER_SECOND,
} from './limits.ts'

/**
 * How many of a validator's statements with the same height, round and kind are exempt from its rate limit.
 * Two are enough for a vote and a second, conflicting vote. So a validator cannot hide an equivocation by
 * using up its own rate limit.
 */
const FREE_PER_SLOT = 2

export class SignerRateLimits {
  readonly #clock: Pick<Clock, 'monotonic'>
  /** The admitted statements, and when each was last forwarded. */
  readonly #forwardedAt = new LruMap<number>(MAX_SEEN_MESSAGES)
  /** The number of admitted statements for each validator, height, round and kind. */
  readonly #inSlot = new LruMap<number>(MAX_SEEN_MESSAGES)
  /** The highest round of each validator at each height. */
  readonly #highest = new LruMap<number>(MAX_SIGNER_RATE_LIMITERS)
  readonly #unusual = rateLimiterOf(SIGNER_STATEMENTS_PER_SECOND, SIGNER_STATEMENTS_BURST)
  readonly #far = rateLimiterOf(1000 / FAR_ROUND_INTERVAL_MS, FAR_ROUNDS_BURST)
  readonly #forwards = rateLimiterOf(SIGNER_FORWARDS_PER_SECOND, SIGNER_FORWARDS_BURST)

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
  }

  /**
   * Whether an authentic statement may go to the consensus core. `ours` is this node's round at the
   * statement's height.
   */
  admits(signed: Signed, ours: number): boolean {
    const key = statementKey(signed)
    if (this.#forwardedAt.has(key)) return true
    const { kind, round } = signed.statement
    const now = this.#clock.monotonic()
    const signer = signerKey(signed)
    const highest = Math.max(round, this.#highest.get(signer) ?? 0)
    this.#highest.set(signer, highest)
    const earlier = this.#inSlot.get(slotKey(signed)) ?? 0
    if (kind === 'roundChange' && round > ours + MAX_ROUNDS_AHEAD) {
      // Drop a round change below the validator's highest round. Otherwise replayed old round changes could
      // use up the rate limit that the validator's latest round change needs.
      if (round < highest || !this.#far.consume(signer, 1, now)) return false
    } else if (earlier >= FREE_PER_SLOT || !isNear(signed, ours)) {
      if (!this.#unusual.consume(signer, 1, now)) return false
    }
    this.#inSlot.set(slotKey(signed), earlier + 1)
    this.#forwardedAt.set(key, Number.NEGATIVE_INFINITY)
    return true
  }

  wasForwarded(signed: Signed): boolean {
    return Number.isFinite(this.#forwardedAt.get(statementKey(signed)))
  }

  /**
   * Whether to forward a statement that the consensus core has just accepted (`new`) or already had
   * (`known`).
   */
  forwards(signed: Signed, outcome: 'new' | 'known', ours: number): boolean {
    const key = statementKey(signed)
    const now = this.#clock.monotonic()
    if (now - (this.#forwardedAt.get(key) ?? Number.NEGATIVE_INFINITY) < REPEAT_INTERVAL_MS) return false
    // An honest validator repeats only the statements of its last two rounds.
    const isOutdated = signed.statement.round < (this.#highest.get(signerKey(signed)) ?? 0) - 1
    if (outcome === 'known' && isOutdated) return false
    const isFree = outcome === 'new' && isNear(signed, ours)
    if (!isFree && !this.#forwards.consume(String(signed.validator), 1, now)) return false
    this.#forwardedAt.set(key, now)
    return true
  }
}

/** Whether a statement is at most one round from this node's round, as is usual for a working validator. */
function isNear({ statement }: Signed, ours: number): boolean {
  return Math.abs(statement.round - ours) <= 1
}

function signerKey({ statement, validator }: Signed): string {
  return `${statement.height}/${validator}`
}

function rateLimiterOf(perSecond: number, burst: number): RateLimiter {
  return new RateLimiter({ perSecond, burst, keys: MAX_SIGNER_RATE_LIMITERS })
}
