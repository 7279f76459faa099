/**
 * Limits how many of one validator's statements this node processes, logs and forwards, no matter how
 * many peers deliver them.
 *
 * Any peer can send copies of an honest validator's messages, and vary their unsigned parts. So the limits
 * count statements instead of messages, and each statement counts against its signer's limit only once.
 */

import { MAX_ROUNDS_AHEAD } from '../../consensus/limits.ts'
import type { Signed } from '../../consensus/types.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { signedStatementKey, signerAndSlotKey } from '../chain/validators/consensus-message.ts'
import type { Clock } from '../system/time/clock.ts'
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
  readonly #countBySlot = new LruMap<number>(MAX_SEEN_MESSAGES)
  /** The highest round of each validator at each height. */
  readonly #highestRounds = new LruMap<number>(MAX_SIGNER_RATE_LIMITERS)
  readonly #unusualLimiter = createRateLimiter(SIGNER_STATEMENTS_PER_SECOND, SIGNER_STATEMENTS_BURST)
  readonly #farRoundLimiter = createRateLimiter(1000 / FAR_ROUND_INTERVAL_MS, FAR_ROUNDS_BURST)
  readonly #forwardingLimiter = createRateLimiter(SIGNER_FORWARDS_PER_SECOND, SIGNER_FORWARDS_BURST)

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
  }

  /**
   * Charges an authentic statement to its signer's limits, and returns whether it may go to the consensus
   * core. `ourRound` is this node's round at the statement's height.
   */
  tryChargeStatement(signed: Signed, ourRound: number): boolean {
    const key = signedStatementKey(signed)
    if (this.#forwardedAt.has(key)) return true

    const { kind, round } = signed.statement
    const now = this.#clock.monotonic()
    const signer = heightAndSignerKey(signed)
    const highestRound = Math.max(round, this.#highestRounds.get(signer) ?? 0)
    this.#highestRounds.set(signer, highestRound)

    const countInSlot = this.#countBySlot.get(signerAndSlotKey(signed)) ?? 0
    if (kind === 'roundChange' && round > ourRound + MAX_ROUNDS_AHEAD) {
      // Drop a round change below the validator's highest round. Otherwise replayed old round changes could
      // use up the rate limit that the validator's latest round change needs.
      if (round < highestRound || !this.#farRoundLimiter.consume(signer, 1, now)) return false
    } else if (countInSlot >= FREE_PER_SLOT || !isNearOwnRound(signed, ourRound)) {
      if (!this.#unusualLimiter.consume(signer, 1, now)) return false
    }

    this.#countBySlot.set(signerAndSlotKey(signed), countInSlot + 1)
    this.#forwardedAt.set(key, Number.NEGATIVE_INFINITY)
    return true
  }

  wasForwarded(signed: Signed): boolean {
    return Number.isFinite(this.#forwardedAt.get(signedStatementKey(signed)))
  }

  /**
   * Whether to forward a statement that the consensus core has just accepted (`new`) or already had
   * (`known`).
   */
  tryChargeForwarding(signed: Signed, outcome: 'new' | 'known', ourRound: number): boolean {
    const key = signedStatementKey(signed)
    const now = this.#clock.monotonic()
    if (now - (this.#forwardedAt.get(key) ?? Number.NEGATIVE_INFINITY) < REPEAT_INTERVAL_MS) return false

    // An honest validator repeats only the statements of its last two rounds.
    const isOutdated = signed.statement.round < (this.#highestRounds.get(heightAndSignerKey(signed)) ?? 0) - 1
    if (outcome === 'known' && isOutdated) return false

    const isFree = outcome === 'new' && isNearOwnRound(signed, ourRound)
    if (!isFree && !this.#forwardingLimiter.consume(String(signed.validator), 1, now)) return false
    this.#forwardedAt.set(key, now)
    return true
  }
}

/** Whether a statement is at most one round from this node's round, as is usual for a working validator. */
function isNearOwnRound({ statement }: Signed, ourRound: number): boolean {
  return Math.abs(statement.round - ourRound) <= 1
}

function heightAndSignerKey({ statement, validator }: Signed): string {
  return `${statement.height}/${validator}`
}

function createRateLimiter(perSecond: number, burst: number): RateLimiter {
  return new RateLimiter({ perSecond, burst, keys: MAX_SIGNER_RATE_LIMITERS })
}
