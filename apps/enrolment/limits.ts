/** Size limits, rate limits and timeouts for enrolment servers and their evidence files. */

/** Maximum size of the settings file: a few dozen lines, and the texts of e-mails. */
export const SETTINGS_BYTES_MAX: number = 64 * 1024
/** Maximum size of an entry: enough for 64 tickets with a ballot of 2 kB each, and a long token. */
export const ENTRY_BYTES_MAX: number = 256 * 1024
/**
 * Maximum combined size of all large requests that are being read at one time. One IP address may use the
 * whole amount as long as no other address needs any of it.
 */
export const UNFINISHED_BYTES_MAX: number = 128 << 20
/**
 * Maximum size of a request that is exempt from {@link UNFINISHED_BYTES_MAX}. Together, the exempt requests
 * take at most 160 MB.
 */
export const SMALL_REQUEST_BYTES: number = 16 * 1024
/** Maximum length of a token. Some universities put long lists of groups into their tokens. */
export const TOKEN_LENGTH_MAX = 16_384
/** Maximum length of the address to which the browser is sent after a log-in. */
export const RETURN_LENGTH_MAX = 500
/** Maximum length of the parameter `state` at Japan's Digital Authentication App. */
export const STATE_LENGTH_MAX = 255
/** Maximum number of remembered return addresses that are too long for `state`. A page has one a language. */
export const LONG_RETURNS_MAX = 5_000
/** How long a log-in may take at the identity provider. People need time to find phones and passwords. */
export const LOG_IN_MS: number = 30 * 60_000
/**
 * How long a token can be fetched by its reference (`references.ts`). This must be long enough for a slow
 * device to load the page, or for a person to copy the URL by hand.
 */
export const REFERENCE_MS: number = 5 * 60_000
/**
 * Maximum number of tokens waiting to be fetched. They take at most 80 MB. Devices fetch them within seconds.
 */
export const REFERENCES_MAX = 5_000
/**
 * Maximum time from when a person authenticates until the token is issued. It allows for consent forms and
 * slow networks. A token from an older session is refused.
 */
export const FRESH_S: number = 10 * 60
/** How long before the true time Microsoft Entra ID dates its tokens (`iat`). */
export const BACKDATED_S = 300
/** How long after the log-in an entry is accepted. This lets a device retry an unreachable server. */
export const ENTRY_AGE_S: number = 24 * 3600
/** Maximum difference between two clocks. */
export const CLOCK_SKEW_S = 120
/** How long after the end of enrolment a person who logged in on time can still send an entry. */
export const LATE_ENTRY_MS: number = 15 * 60_000
/**
 * Maximum number of entries that are being verified or are queued. With a longer queue, a device would wait
 * for seconds, so it is told to try again.
 */
export const WAITING_MAX = 1_000
/** Maximum number of log-ins that wait for the provider's answer at once. */
export const LOG_INS_MAX = 500
/**
 * Maximum number of entries that one person can submit in a burst, and per hour. More entries would flood the
 * person's mailbox with notifications.
 */
export const PERSON_BURST = 10
export const PERSON_PER_HOUR = 10
/** Maximum number of people whose recent entries are remembered for the rate limit. */
export const RATE_LIMITED_PERSONS_MAX = 100_000
/** How long to wait for the identity provider's answer. The timeout is short because a voter is waiting. */
export const PROVIDER_TIMEOUT_MS = 10_000
/** How long to wait before the next request after the provider has failed to answer. */
export const PROVIDER_PAUSE_MS = 3_000
/** How often the provider's keys are read. Providers announce new keys some hours before they use them. */
export const KEYS_INTERVAL_MS: number = 15 * 60_000
/** Maximum number of keys taken from one answer of the provider. Most providers have three. */
export const PROVIDER_KEYS_MAX = 100
/** Maximum size of the provider's list of keys. */
export const PROVIDER_KEYS_BYTES_MAX: number = 256 * 1024
/**
 * Maximum number of open connections. There is no limit per IP address, because a whole office can share one.
 */
export const CONNECTIONS_MAX = 5_000
/** How long a request may take. */
export const REQUEST_TIMEOUT_MS = 30_000
/** How long to wait before trying a failing mail server again. */
export const MAIL_PAUSE_MS: number = 60_000
/**
 * How long to wait before resending an e-mail that the mail server deferred. Many mail servers defer the
 * first e-mail from an unknown sender for some minutes.
 */
export const MAIL_LATER_MS: number = 10 * 60_000
/** Maximum number of attempts to send an e-mail that the mail server defers. */
export const MAIL_TRIES_MAX = 12
/** Maximum size of `election.json`: enough for 256 exchanges of 1 kB each, and the registrars. */
export const FACTS_BYTES_MAX: number = 4 << 20
/**
 * Maximum size of the file of ballots copied from other servers' evidence. It is enough for about 100,000
 * voters.
 */
export const LONE_BALLOTS_BYTES_MAX: number = 400 << 20
/** How long to wait between two checks of whether the trustees have made their keys. */
export const FACTS_PAUSE_MS = 5_000
/**
 * Maximum number of warnings that the settings check gives about voters who can never be matched to a log-in.
 */
export const UNFINDABLE_MAX = 50
/** Maximum length of a line of evidence: an entry, or the terms with all exchanges and keys. */
export const EVIDENCE_LINE_MAX: number = 8 << 20
/** Maximum number of malformed entry lines in an evidence file. An honest enrolment server writes none. */
export const MALFORMED_LINES_MAX = 1_000
/**
 * Maximum number of entries that are verified per person in one evidence file. An honest enrolment server has
 * at most two per person, unless its list of voters has changed. A cheating server can make any number of
 * entries from one log-in, and verifying their proofs takes time.
 */
export const PERSON_ENTRIES_MAX = 8
/**
 * Maximum number of entries in one evidence file that are verified although they match no voter. These
 * entries never get on a roll.
 */
export const STRANGERS_MAX = 1_000
/** Maximum number of provider keys taken from one evidence file: a new key every hour for over a year. */
export const FILE_KEYS_MAX = 10_000
/**
 * Maximum number of provider keys tried for a token when there is only one evidence file. In that case all
 * keys come from one server, which could supply thousands. Honest files are not affected, because a real
 * identity provider with several keys names the right key in each token.
 */
export const LONE_FILE_TRIES_MAX = 16
/**
 * Maximum number of notes of each kind that a report gives about one evidence file. A cheating enrolment
 * server could otherwise trigger a note for every line.
 */
export const FILE_NOTES_MAX = 10
/**
 * Maximum number of separate notes about keys that two people claim. A cheating enrolment server could cause
 * a note for every voter.
 */
export const KEY_NOTES_MAX = 100
/** Maximum length of any text that a report quotes from an evidence file. */
export const QUOTE_LENGTH_MAX = 200
/**
 * Maximum number of an exchange's ballots that are submitted or looked up at the same time. With 200 ms for a
 * request, 250,000 ballots are submitted in a quarter of an hour.
 */
export const BALLOTS_AT_ONCE = 64
/** Maximum number of ballots that the client puts into one request. It sends further requests in turn. */
export const BALLOTS_IN_REQUEST = 8
/** How long to wait between two checks of the exchanges. An exchange is open for about an hour. */
export const CAST_PAUSE_MS = 10_000
/**
 * How long logging of request failures is suppressed after a request fails. Each new failure restarts this
 * period.
 */
export const FAILURE_LOG_MS: number = 10 * 60_000
/**
 * Maximum length of a claim that is matched against the list of voters. Normalising a long run of accents
 * takes quadratic time.
 */
export const CLAIM_LENGTH_MAX = 512
/**
 * Maximum number of JSON values in a request. An entry has 5 values for each ticket. Without a limit, an
 * attacker could send a body full of `[]`, each of which takes about 60 bytes of memory.
 */
export const ENTRY_VALUES_MAX = 2048

/** How long an enrolment server waits before it asks again whether its election is cancelled. */
export const CANCELLATION_PAUSE_MS = 60_000

/** Maximum number of replaced nonces that are kept for one person. Each took a log-in in that name. */
export const REPLACED_NONCES_MAX = 100
