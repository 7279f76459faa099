/**
 * Sends a mailing to voters, one e-mail after the other. A pass over the voters can be stopped at any moment,
 * and the next pass continues with the unsent e-mails.
 */

import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { sortBy } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { isFailure, type OfficeError } from '../base/error.ts'
import { BUSY_FIRST_WAIT_MS, BUSY_WAIT_MS, LOST_IN_A_ROW_MAX, REFUSED_IN_A_ROW_MAX } from './limits.ts'
import type { MailLog } from './mail-log.ts'
import { MailPacer } from './pacer.ts'
import type { MailRecipient } from './recipients.ts'
import type { MailRecord } from './record.ts'
import { type DeliveryResult, MailConnection, type MailServer } from './server.ts'
import { classifyReply } from './smtp-errors.ts'
import type { Mailing, MailText } from './text.ts'

export interface MailingJob {
  readonly mailing: Mailing
  readonly book: MailLog
  /** The recipients. A recipient gets the e-mail only if its state is `waiting` ({@link waitingAmong}). */
  readonly recipients: readonly MailRecipient[]
  /**
   * Whether this job only resends the e-mail to individual voters. Such a job does not record the mailing as
   * begun.
   */
  readonly isSingle?: boolean
  /** Composes the e-mail for one recipient. */
  readonly mailTo: (recipient: MailRecipient) => Promise<MailText>
  readonly server: MailServer
  readonly password: string
  /** How long {@link sendPatiently} uses this job before it loads a new one. Default: to its end. */
  readonly validMs?: number
  readonly onHanded?: () => void
}

/** The signals that end a pass over the voters early. */
export interface StopSignals {
  /** Ends the pass once the current e-mail has been sent. */
  readonly pause: AbortSignal
  /** Ends the pass within seconds. Used when the program shuts down. */
  readonly stop: AbortSignal
}

/**
 * Returns the voters who have not got the mailing yet. Leaves out voters without an address, and voters whose
 * last e-mail failed.
 */
export function waitingAmong(
  recipients: readonly MailRecipient[],
  mailing: Mailing,
  record: MailRecord,
): readonly MailRecipient[] {
  return recipients.filter(
    ({ voter, address }) =>
      address !== undefined &&
      record.stateOf(mailing, voter).what === 'waiting' &&
      !record.failures.has(voter),
  )
}

/**
 * Sends the waiting e-mails. Fails if the mail server is faulty; the next call then sends the remaining
 * e-mails.
 */
export async function sendMailing(job: MailingJob, { pause, stop }: StopSignals): Promise<void> {
  const { mailing, book, recipients, server, password } = job
  const record = await book.read()
  // Addresses with the most failed attempts go last, because repeated failures can end the pass early.
  const waiting = sortBy(waitingAmong(recipients, mailing, record), (item) =>
    record.triesOf(mailing, item.voter),
  )
  if (job.isSingle !== true && waiting.length > 0)
    await book.note({ what: 'begun', mailing, voters: record.progressOf(mailing).settled + waiting.length })

  const run = randomUUID()
  const countFailures = createFailureCounter(server)
  const pacer = new MailPacer(server, password)
  const signal = AbortSignal.any([pause, stop])
  try {
    for (let i = 0; i < waiting.length; i++) {
      const connection = await pacer.nextTurn(signal)
      if (connection === undefined) return

      const { voter, address } = waiting[i]!
      const mail = await job.mailTo(waiting[i]!)
      // Another pass may have claimed the e-mail first.
      if (!(await book.claim(mailing, voter, run))) continue

      const outcome = await connection.send(address!, mail, stop).catch(async (error: unknown) => {
        await book.note({ what: 'waiting', mailing, voter })
        throw error
      })
      // An e-mail with an unknown outcome stays in the state `sending` until the clerk decides what to do.
      const { what } = outcome
      if (what === 'handed') {
        await book.note({ what, mailing, voter })
        job.onHanded?.()
      } else if (what !== 'unknown')
        await book.note({
          what: what === 'refused' ? what : 'waiting',
          mailing,
          voter,
          reason: outcome.reason,
        })
      countFailures(outcome)
      // After a lost connection, the same e-mail is tried again.
      if (what === 'lost') i--
    }
  } finally {
    pacer.hangUp()
  }
}

/**
 * Like {@link sendMailing}, but waits while the mail server is busy. A limit can last a day, so each pass gets a new
 * job from `loadJob`, which gets the server's refusal. `onWait` gets the controller that ends a wait early.
 */
export async function sendPatiently(
  loadJob: (busy?: OfficeError) => Promise<MailingJob>,
  ends: StopSignals,
  onWait: (retry: AbortController | undefined) => void,
): Promise<void> {
  for (let busy: OfficeError | undefined; ;) {
    const job = await loadJob(busy)
    const readHandedAt = async (): Promise<number> => (await job.book.read()).handedAt(job.mailing)
    const handedAt = await readHandedAt()
    try {
      const outdated = job.validMs === undefined ? [] : [AbortSignal.timeout(job.validMs)]
      await sendMailing(job, { ...ends, pause: AbortSignal.any([ends.pause, ...outdated]) })
      if (ends.pause.aborted || !outdated[0]?.aborted) return
      continue
    } catch (error) {
      if (!isFailure(error, 'mail-busy') || job.isSingle) throw error
      busy = error
    }

    const ms = (await readHandedAt()) === handedAt ? BUSY_WAIT_MS : BUSY_FIRST_WAIT_MS
    const retry = new AbortController()
    onWait(retry)
    await wait(ms, undefined, { signal: AbortSignal.any([ends.pause, ends.stop, retry.signal]) }).catch(
      ignoreError,
    )
    onWait(undefined)
    if (ends.pause.aborted || ends.stop.aborted) throw busy
  }
}

/** Returns a function that counts failures in a row. It throws after so many that the server must be at fault. */
function createFailureCounter({ host }: MailServer): (outcome: DeliveryResult) => void {
  let refused = 0
  let lost = 0
  return (outcome) => {
    refused = outcome.what === 'refused' || outcome.what === 'later' ? refused + 1 : 0
    lost = outcome.what === 'lost' || outcome.what === 'unknown' ? lost + 1 : 0
    if (outcome.what === 'handed') return

    const facts = { host, reason: outcome.reason }
    if (refused === REFUSED_IN_A_ROW_MAX)
      throw new Refusal('mail-all-refused', say.mail.errors.allRefused({ ...facts, count: refused }))
    if (lost === LOST_IN_A_ROW_MAX) throw new Refusal('mail-broken-off', say.mail.errors.brokenOff(facts))
  }
}

/** Sends one e-mail over a connection of its own. Fails unless the server takes it. */
export async function sendOne(
  server: MailServer,
  password: string,
  to: string,
  mail: MailText,
): Promise<void> {
  const connection = await MailConnection.open(server, password)
  const outcome = await connection.send(to, mail).finally(() => connection.close())
  if (outcome.what === 'handed') return

  const t = say.mail.errors
  const facts = { host: server.host, reason: outcome.reason }
  if (outcome.what === 'refused')
    throw new Refusal('mail-recipient-refused', t.recipientRefused({ ...facts, to }))
  if (outcome.what !== 'later') throw new Refusal('mail-unreachable', t.unreachable(facts))
  throw classifyReply(outcome.reason, 'message').cause === 'sender'
    ? new Refusal('mail-sender-refused', t.senderRefused({ ...facts, from: server.from }))
    : new Refusal('mail-busy', t.busy(facts))
}
