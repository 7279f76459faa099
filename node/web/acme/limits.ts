/** Limits of getting a certificate by ACME. The rate limits are those of Let's Encrypt. */

export const HOUR_MS = 3_600_000
/** The share of a certificate's lifetime after which it is renewed. */
export const RENEWAL_SHARE: number = 2 / 3
/** How long a certificate must live for that share to apply. Others are renewed halfway. */
export const SHORT_LIFETIME_MS: number = 10 * 24 * HOUR_MS
/** How long to wait before asking the authority again whether to renew early. */
export const RENEWAL_INFO_MS: number = 12 * HOUR_MS
/** Maximum number of failed attempts in an hour, however often the node restarts. */
export const MAX_HOURLY_FAILURES = 5
/** How long to wait after the first failure. The wait doubles with each failure, up to `MAX_RETRY_MS`. */
export const RETRY_MS = 120_000
export const MAX_RETRY_MS: number = 4 * HOUR_MS
/** How long to wait after getting a useless certificate. An authority issues five a week for one name. */
export const REISSUE_MS: number = 36 * HOUR_MS
/** How long an unfinished order is taken up again, so that one that never ends cannot block new ones. */
export const OPEN_ORDER_MS: number = REISSUE_MS
/** Maximum wait that an authority can demand: the longest period of its rate limits. */
export const MAX_DEMANDED_MS: number = 7 * 24 * HOUR_MS
/** How long one request to the authority may stay silent. */
export const AUTHORITY_SILENCE_MS = 30_000
/** How long the requests of one attempt may take. */
export const ATTEMPT_MS = 300_000
/** Maximum bytes of a response of the authority. A chain of certificates has about 4 KiB. */
export const MAX_RESPONSE_BYTES: number = 64 * 1024
/** Maximum length of a failure's reason, which quotes the authority. */
export const MAX_REASON_LENGTH = 600
/** Maximum time between two looks at the wall clock. */
export const MAX_SLEEP_MS = 60_000
