/** Limits of enrolment desks, each with its reason. */

/** The file with the settings: some dozen lines, and texts of e-mails. */
export const SETTINGS_BYTES_MAX: number = 64 * 1024
/** An entry: 64 tickets, each with a ballot of two kilobytes, and a token with many claims. */
export const ENTRY_BYTES_MAX: number = 256 * 1024
/** Bytes of large requests that are still being read. One address may use all of them, until others ask. */
export const UNFINISHED_BYTES_MAX: number = 128 << 20
/** Requests up to this size do not count for that, so they are never refused: 160 MB at most. */
export const SMALL_REQUEST_BYTES: number = 16 * 1024
/** Characters of a token. Universities put long lists of groups into it. */
export const TOKEN_LENGTH_MAX = 16_384
/** Characters of the address to which a log-in returns. */
export const RETURN_LENGTH_MAX = 500
/** How long a log-in may take at the provider. People look for their telephones and passwords. */
export const LOG_IN_MS: number = 30 * 60_000
/**
 * How long a token waits for its reference. A slow device loads the page meanwhile, and some people copy the
 * address by hand.
 */
export const REFERENCE_MS: number = 5 * 60_000
/** Maximum number of tokens that wait: 80 MB at most. Devices take them within seconds. */
export const REFERENCES_MAX = 5_000
/**
 * Seconds between the moment at which a person proves who they are and the token: forms of consent, slow
 * networks. An older session is no log-in.
 */
export const FRESH_S: number = 10 * 60
/**
 * Seconds for which an entry can be handed in after the log-in. A device tries again when a desk was away.
 */
export const ENTRY_AGE_S: number = 24 * 3600
/** Seconds that two clocks may differ. */
export const CLOCK_SKEW_S = 120
/** Milliseconds after the end of enrolment in which a person who logged in before it can still hand in. */
export const LATE_ENTRY_MS: number = 15 * 60_000
/**
 * Entries whose proofs are verified at the same time or wait for it. Others are told to try again: the last
 * one would wait for some seconds.
 */
export const WAITING_MAX = 1_000
/** Log-ins for which the desk waits for the provider. */
export const LOG_INS_MAX = 500
/** Entries of one person: so many at once, and then so many an hour. More would fill their letter box. */
export const PERSON_BURST = 10
export const PERSON_PER_HOUR = 10
/** People whose last entries count for that. */
export const PERSONS_REMEMBERED = 100_000
/** Milliseconds until the provider must have answered. A person waits for it. */
export const PROVIDER_TIMEOUT_MS = 10_000
/** Milliseconds until a provider that did not answer is asked again. */
export const PROVIDER_PAUSE_MS = 3_000
/** How often the provider's keys are read. Providers announce new ones some hours before they use them. */
export const KEYS_INTERVAL_MS: number = 15 * 60_000
/** Keys of a provider in the course of an election. Most have three. */
export const PROVIDER_KEYS_MAX = 100
/** Bytes of the provider's list of keys. */
export const PROVIDER_KEYS_BYTES_MAX: number = 256 * 1024
/** Connections at once. A whole office can come from one address, so there is no limit for one. */
export const CONNECTIONS_MAX = 5_000
/** Milliseconds that a request may take. */
export const REQUEST_TIMEOUT_MS = 30_000
/** How often a renewed certificate is looked for. */
export const CERTIFICATE_LOOK_MS: number = 10 * 60_000
/** Milliseconds until a mail server in trouble is tried again. */
export const MAIL_PAUSE_MS: number = 60_000
/** Milliseconds between two e-mails at most, whatever the pace is. */
export const MAIL_IDLE_MS = 10_000
/**
 * Milliseconds until an e-mail that the server did not want yet is sent again. Many servers refuse the first
 * e-mail of a stranger for some minutes.
 */
export const MAIL_LATER_MS: number = 10 * 60_000
/** Times that a server may say so. */
export const MAIL_TRIES_MAX = 12
/** What a desk knows of its election: 256 exchanges of a kilobyte, and the registrars. */
export const FACTS_BYTES_MAX: number = 4 << 20
/**
 * Maximum size of the ballots that a desk takes from other desks' evidence: those of about 100,000 voters.
 */
export const LONE_BALLOTS_BYTES_MAX: number = 400 << 20
/** Milliseconds between two looks at whether the trustees have made their keys. */
export const FACTS_PAUSE_MS = 5_000
/** Groups of people whom no log-in finds that a trial names. */
export const UNFINDABLE_MAX = 50
/** Characters of a line of evidence: an entry, or the terms with all exchanges and keys. */
export const EVIDENCE_LINE_MAX: number = 8 << 20
/**
 * Maximum number of lines in a desk's file that do not have the form of an entry. An honest desk writes none.
 */
export const MALFORMED_LINES_MAX = 1_000
/**
 * Maximum number of one person's entries that count in one file. An honest desk has two at most, unless its
 * list has changed. A cheating one can make any number from one log-in, and each needs proofs to be verified.
 */
export const PERSON_ENTRIES_MAX = 8
/**
 * Maximum number of entries in one file that are verified although they name no person on the list. None
 * counts.
 */
export const STRANGERS_MAX = 1_000
/** Maximum number of the provider's keys that count in one file: a new one every hour, for over a year. */
export const FILE_KEYS_MAX = 10_000
/**
 * Maximum number of keys that are tried for a token if there is only one file, whose desk then chooses all
 * keys. A provider with several keys names the right one in each token.
 */
export const LONE_FILE_TRIES_MAX = 16
/**
 * Maximum number of notes of one kind about a desk's file. A cheating desk could cause one with each line.
 */
export const DESK_NOTES_MAX = 10
/** Maximum number of shared keys with a note of their own. A cheating desk could cause one for each voter. */
export const KEY_NOTES_MAX = 100
/** Maximum length of a text from a desk's file in a report. */
export const QUOTE_LENGTH_MAX = 200
/** Ballots of an exchange that are handed in together. */
export const BALLOTS_AT_ONCE = 64
/** Milliseconds between two looks at the exchanges. Each is open for an hour or so. */
export const CAST_PAUSE_MS = 10_000
/** Milliseconds without failed requests, after which the log mentions the next one. */
export const FAILURE_LOG_MS: number = 10 * 60_000
/**
 * Maximum length of a claim that can find a person. Normalising a long run of accents takes quadratic time.
 */
export const CLAIM_LENGTH_MAX = 512
/**
 * Maximum values in a request. An entry has 5 for each ticket; each empty list takes about 60 bytes of
 * memory.
 */
export const ENTRY_VALUES_MAX = 2048
