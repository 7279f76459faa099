/**
 * Decides how long to wait after failed attempts, so that the node stays within an authority's rate limits.
 */
import { HOUR_MS, MAX_HOURLY_FAILURES, MAX_RETRY_MS, RETRY_MS } from './limits.ts'
import type { FailedAttempt } from './store.ts'

/**
 * Returns the earliest time of the next attempt. The wait grows with `sinceStart`, the number of failures
 * since the node started. So an operator who has removed the cause can restart the node instead of waiting.
 */
export function computeNextAttemptTime(
  failures: readonly FailedAttempt[],
  sinceStart: number,
  now: number,
): number {
  // A failure in the future was recorded by a clock that has been corrected since.
  const past = failures.filter(({ at }) => at <= now + HOUR_MS)
  const last = past.at(-1)
  if (last === undefined) return 0

  const backOffMs = sinceStart === 0 ? 0 : Math.min(RETRY_MS * 2 ** (sinceStart - 1), MAX_RETRY_MS)
  const firstOfHour = past.at(-MAX_HOURLY_FAILURES)
  return Math.max(last.at + backOffMs, last.at + last.pauseMs, firstOfHour ? firstOfHour.at + HOUR_MS : 0)
}
