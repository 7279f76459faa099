/** Limits of the e-mails to voters, each with its reason. */

/**
 * E-mails over one connection. Then comes a pause, so that the server has time for other people's e-mails.
 */
export const BATCH_MAILS = 10
/**
 * E-mails a minute, unless the clerk says otherwise: Microsoft 365 takes no more from one sender
 * (learn.microsoft.com, "SMTP submission improvements").
 */
export const MAILS_PER_MINUTE = 30
/** What a small mail server of an office can take. */
export const MAILS_PER_MINUTE_MAX = 6_000
/** Characters of a subject: more are cut off on telephones and in lists. */
export const SUBJECT_LENGTH_MAX = 200
/** Characters of a text: four pages. */
export const TEXT_LENGTH_MAX = 10_000
/** Characters of an e-mail address (RFC 5321, 4.5.3.1.3). */
export const ADDRESS_LENGTH_MAX = 254
/** Milliseconds until a server must have answered for the first time. A person waits for the test e-mail. */
export const CONNECT_TIMEOUT_MS = 20_000
/** Milliseconds that a server may be silent, as it reads an e-mail and looks for viruses. */
export const ANSWER_TIMEOUT_MS = 120_000
/** Milliseconds that the e-mail in flight gets when the desk stops. */
export const STOP_TIMEOUT_MS = 5_000
/**
 * So many refused voters, one after the other, show that the server refuses this desk and not single
 * addresses.
 */
export const REFUSED_IN_A_ROW_MAX = 10
/** So many broken connections, one after the other, show that the server is in trouble. */
export const LOST_IN_A_ROW_MAX = 3
/** Characters that are kept of a server's reason. */
export const REASON_LENGTH_MAX = 300
/** The book of all e-mails of an election: ten lines for each of 100,000 voters. */
export const BOOK_BYTES_MAX: number = 256 * 1024 * 1024
