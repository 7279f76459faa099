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

  const signal = AbortSignal.any([pause, stop])
  const pass = new Pass(job, stop)
  const pacer = new MailPacer(server, password)
  try {
    for (let i = 0; i < waiting.length;) {
      const connection = await pacer.nextTurn(signal)
      if (connection === undefined) return
      if ((await pass.send(connection, waiting[i]!)) !== 'lost') i++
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

/** One pass over the voters whose e-mails are waiting. */
class Pass {
  readonly #job: MailingJob
  readonly #stop: AbortSignal
  readonly #run = randomUUID()
  #refused = 0
  #lost = 0

  constructor(job: MailingJob, stop: AbortSignal) {
    this.#job = job
    this.#stop = stop
  }

  /** Sends an e-mail, unless another pass has claimed it first. */
  async send(
    connection: MailConnection,
    recipient: MailRecipient,
  ): Promise<DeliveryResult['what'] | undefined> {
    const { book, mailing, mailTo } = this.#job
    const { voter, address } = recipient
    const mail = await mailTo(recipient)
    if (!(await book.claim(mailing, voter, this.#run))) return undefined

    const outcome = await connection.send(address!, mail, this.#stop).catch(async (error: unknown) => {
      await book.note({ what: 'waiting', mailing, voter })
      throw error
    })

    if (outcome.what === 'handed') {
      await book.note({ what: 'handed', mailing, voter })
      this.#job.onHanded?.()
    } else if (outcome.what !== 'unknown') {
      // If the e-mail may or may not have been sent, it stays in the state `sending` until the clerk decides
      // what to do.
      const what = outcome.what === 'refused' ? 'refused' : 'waiting'
      await book.note({ what, mailing, voter, reason: outcome.reason })
    }
    this.#count(outcome)
    return outcome.what
  }

  /**
   * Counts consecutive failures. Throws, which ends the pass, if there are so many that the problem must lie
   * with the server rather than with individual addresses.
   */
  #count(outcome: DeliveryResult): void {
    const { host } = this.#job.server
    const isRefused = outcome.what === 'refused' || outcome.what === 'later'
    const isLost = outcome.what === 'lost' || outcome.what === 'unknown'
    this.#refused = isRefused ? this.#refused + 1 : 0
    this.#lost = isLost ? this.#lost + 1 : 0

    if (isRefused && this.#refused === REFUSED_IN_A_ROW_MAX)
      throw new Refusal(
        'mail-all-refused',
        say.mail.errors.allRefused({ host, count: REFUSED_IN_A_ROW_MAX, reason: outcome.reason }),
      )
    if (isLost && this.#lost === LOST_IN_A_ROW_MAX)
      throw new Refusal('mail-broken-off', say.mail.errors.brokenOff({ host, reason: outcome.reason }))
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
