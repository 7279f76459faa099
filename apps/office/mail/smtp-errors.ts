/**
 * Sorts the failures that mail servers report, at once or in a returned e-mail. The reply code (RFC 5321) is
 * often the same for a wrong address and a blocked sender, so the status code (RFC 3463) decides. Words count
 * only if a service uses one status code for different causes.
 */
import { tabulate } from '../../../core/base/lists.ts'
import { REASON_LENGTH_MAX } from './limits.ts'

export interface SmtpFailure {
  /** What must change: the voter's address, the sender's settings, or only the time. */
  readonly cause: 'address' | 'sender' | 'later'
  /** Whether the e-mails to all other voters would fail in the same way. */
  readonly isGeneral: boolean
}

const ADDRESS: SmtpFailure = { cause: 'address', isGeneral: false }
const POLICY: SmtpFailure = { cause: 'sender', isGeneral: false }
const ACCOUNT: SmtpFailure = { cause: 'sender', isGeneral: true }
const DEFERRED: SmtpFailure = { cause: 'later', isGeneral: false }
const BUSY: SmtpFailure = { cause: 'later', isGeneral: true }

/** The first rule that fits decides. Each is tried on the status code, followed by the words. */
const RULES: readonly (readonly [RegExp, SmtpFailure])[] = [
  // The daily limits of a Google mailbox, a Microsoft 365 mailbox, and a Microsoft 365 tenant.
  [/^5\.(?:4\.5|1\.90|7\.23[236])\b/, BUSY],
  // Microsoft 365 uses 5.2.0 for other faults, too.
  [/SubmissionQuotaExceeded|^5\.2\.0\b(?!.*\b(?:mailbox|size)\b).*\blimit\b/i, BUSY],
  // A quota alone can be that of the recipient's mailbox.
  [/\b(?:sending|relay|(?:daily|hourly) message) (?:limit|quota)\b/i, BUSY],
  // The server is full or congested, or throttles the sender: Google with 4.7.28, Microsoft from 4.7.500 on.
  [/^4\.(?:3\.[12]|4\.5|7\.(?:28|[5-8]\d\d))\b/, BUSY],
  // Amazon SES, Postfix and Exim throttle without a status code of their own. 4.1 and 4.2 concern the recipient.
  [/^4\.[^12].*\b(?:throttl|rate.?limit|too (?:much mail|many (?:messages|connections)))/i, BUSY],
  [/^4/, DEFERRED],
  // Microsoft 365 takes no more e-mails from a sender whose own mailbox is full, or who keeps causing errors.
  [/^5\.2\.(?:2\b.*STOREDRV\.Submission|25[1-5]\b)/i, ACCOUNT],
  // The sender's address is wrong, banned, or not the account's own.
  [/^5\.(?:1\.[78]|7\.60)\b|SendAsDenied|Sender address rejected/i, ACCOUNT],
  // Some servers report a missing mailbox as a matter of policy.
  [/^5\.7\.(?:1[78]|50[45])\b|\b(?:no such user|user unknown|unknown user)\b/i, ADDRESS],
  // Authentication, spam and relaying. The rule can be that of one recipient's domain.
  [/^5\.7\./, POLICY],
  // The recipient's address is wrong, or its mailbox is closed or full.
  [/^5\.(?:1\.(?:[1-46]|10)|2\.[12])\b|^5\.2\.0\b.*\bmailbox\b.*\blimit\b/i, ADDRESS],
  // The message is too large, or its content is refused.
  [/^5\.(?:3\.4|6\.[0-5])\b/, POLICY],
  // Postfix, Exim and qmail refuse a sender only when they hear of a recipient, often without a status code.
  [/\b(?:Helo command|Client host) rejected|\bblocked using\b|\(#5\.7\.1\)/i, POLICY],
  [/^5\.0\.0 .*\b(?:sender verify failed|auth(?:entication)? (?:is )?required|STARTTLS)/i, POLICY],
  [/^5\.0\.0 .*\b(?:unable to relay|relay(?:ing| access)? (?:denied|not permitted))/i, POLICY],
]

/**
 * What a server has answered: the `recipient`, or the `message` after it took the recipient. `returned` means
 * that the answer stands in a returned e-mail, so the server has stopped trying.
 */
type Stage = 'recipient' | 'message' | 'returned'

/**
 * Sorts an answer such as `550 5.1.1 user unknown`. The reply code or the status code may be missing.
 */
export function classifyReply(answer: string, stage: Stage = 'recipient'): SmtpFailure {
  // A voter can choose an address with any words, so ignore the addresses that an answer quotes.
  const [, reply = '', status = '5.0.0', words = ''] =
    /^(?:(\d{3})[ -]*)?#?([45]\.\d+\.\d+)?(.*)/s.exec(answer.replace(/[^\s<>:;]+@[^\s<>:;]+/g, '')) ?? []
  // A server can close any connection with 421 (RFC 5321, 3.8).
  if (reply === '421') return BUSY

  // A temporary reply code overrules a lasting status code.
  const text = `${reply.startsWith('4') ? `4${status.slice(1)}` : status} ${words}`
  // Amazon SES and SendGrid refuse a sender after the message, and without a status code.
  const otherwise = stage === 'message' && reply !== '' ? POLICY : ADDRESS
  const fault = RULES.find(([pattern]) => pattern.test(text))?.[1] ?? otherwise
  // A mailbox that was full or out of reach for days would hold up the next e-mail just as long.
  return stage === 'returned' && fault === DEFERRED && /^4\.[124]\./.test(text) ? ADDRESS : fault
}

/** Returns an answer in one line that is short enough to store. */
export function reasonIn(answer: string): string {
  return answer.replace(/[\s\p{C}]+/gu, ' ').slice(0, REASON_LENGTH_MAX)
}

/** Whether Microsoft 365 refuses every log-in by SMTP to this mailbox, with a password or with a token. */
export function isSignInOff(answer: string): boolean {
  return /^5\d\d[ -]5\.7\.139\b.*(?:SmtpClientAuthentication is disabled|security defaults)/i.test(answer)
}

/** Whether a refused log-in would also fail with the account's correct password. */
export function isPasswordOff(answer: string): boolean {
  return /^504\b|^5\d\d[ -]5\.7\.(?:9|30|139\b.*\bdisabled)\b/.test(answer)
}

/** How many characters of a secret identify it. A server can cut or wrap the text that it repeats. */
const PIECE_LENGTH = 8

/** Returns the beginning of `text` in one line, and hides each word that contains a piece of a secret. */
export function redact(text: string, secrets: readonly string[]): string {
  const pieces = secrets.flatMap(splitPieces)
  return text
    .split(/[\s\p{C}]+/u, REASON_LENGTH_MAX)
    .map((word) => (pieces.some((piece) => word.includes(piece)) ? '[hidden]' : word))
    .join(' ')
    .slice(0, REASON_LENGTH_MAX)
}

/** A shorter secret has no pieces, because it would match ordinary words. */
function splitPieces(secret: string): readonly string[] {
  const length = secret.length - PIECE_LENGTH + 1
  return tabulate(length, (start) => secret.slice(start, start + PIECE_LENGTH))
}
