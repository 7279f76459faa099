/** Defines the limits for e-mails to voters. */

/** Maximum number of e-mails sent over one connection, because many servers close it after some more. */
export const CONNECTION_MAILS_MAX = 10
/** How long a connection stays open between two e-mails. A busy Postfix closes it after ten seconds. */
export const CONNECTION_IDLE_MS = 5_000
/**
 * The default number of e-mails a minute. This is Microsoft 365's limit for one sender (learn.microsoft.com,
 * "SMTP submission improvements").
 */
export const MAILS_PER_MINUTE = 30
/** Maximum number of e-mails a minute: about as many as an office's small mail server can take. */
export const MAILS_PER_MINUTE_MAX = 6_000
/** Maximum length of an e-mail's subject. Phones and inbox lists cut off longer subjects. */
export const SUBJECT_LENGTH_MAX = 200
/** Maximum length of an e-mail's text: four pages. */
export const TEXT_LENGTH_MAX = 10_000
/**
 * How long to wait for a mail server's first answer. The timeout is short because a clerk is waiting for the
 * result of a test e-mail.
 */
export const CONNECT_TIMEOUT_MS = 20_000
/** How long a server may be silent while it reads an e-mail and scans it for viruses. */
export const REPLY_TIMEOUT_MS = 120_000
/** How long a mailing waits for a busy server that has just taken e-mails: its limit may be a minute's. */
export const BUSY_FIRST_WAIT_MS = 60_000
/** How long it waits if the server has taken none. Daily limits count the last 24 hours, and lift slowly. */
export const BUSY_WAIT_MS: number = 15 * 60_000
/** How long a command sends before it checks again that voting is open, and whose codes are valid. */
export const RECIPIENTS_VALID_MS: number = 5 * 60_000
/** How long voters have to report a ballot that they did not cast. That covers an e-mail sent on a Friday. */
export const COMPLAINT_DAYS = 4
/** How long before its end an access token is renewed, so that it lasts for the e-mail that is under way. */
export const TOKEN_MARGIN_MS: number = 5 * 60_000
/** Maximum size of an answer with an access token, which has a few kilobytes. */
export const TOKEN_RESPONSE_BYTES_MAX: number = 64 * 1024
/** How long the desk, when it shuts down, waits for an e-mail that is still being sent. */
export const STOP_TIMEOUT_MS = 5_000
/**
 * Maximum number of refused recipients in a row. After that many, the server is assumed to refuse the sender.
 */
export const REFUSED_IN_A_ROW_MAX = 10
/** Maximum number of broken connections in a row. After that many, the server is assumed to be faulty. */
export const LOST_IN_A_ROW_MAX = 3
/** Maximum stored length of a server's reason for a refusal. */
export const REASON_LENGTH_MAX = 300
/** Maximum size of an election's e-mail log (`mail-log.ts`): ten lines for each of 100,000 voters. */
export const MAIL_LOG_BYTES_MAX: number = 256 * 1024 * 1024
