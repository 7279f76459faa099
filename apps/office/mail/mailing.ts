/**
 * Plans and sends a mailing from a directory of voting codes, for commands and programs. The log lies beside the
 * register, so a mailing can be repeated after any interruption.
 *
 * A mail server cannot say later whether it took an e-mail whose answer was lost. So such an e-mail is sent again
 * only on request, and a mailing of codes fails until then. A mailing makes no code, so a repeated e-mail has the same one.
 */

import { setTimeout as wait } from 'node:timers/promises'
import type { GroupModel } from '../../../client/group/model.ts'
import { currentRecords } from '../../../client/queries/group.ts'
import { splitTelephone } from '../../../client/queries/telephone.ts'
import { setOf } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { isUpcoming } from '../../../core/ledger/record/status.ts'
import { electionName } from '../acts/requests/faults.ts'
import { type WordedView, wordView } from '../acts/view.ts'
import { ENGLISH_VIEWS } from '../acts/view-lines.ts'
import { say, someOf, textOf } from '../base/diagnostics/message.ts'
import { listProblems, type Problem } from '../base/diagnostics/problem.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../base/error.ts'
import { machineTimeZone } from '../base/format/local-time.ts'
import { readLanguage } from '../documents/letters/language.ts'
import type { NetworkConnection } from '../network/connection.ts'
import { labelOf } from '../register/codes/compare.ts'
import { registerIn } from '../register/codes/credentials-file.ts'
import { readRegisterFile } from '../register/codes/register.ts'
import { hasOtherRoll } from '../register/codes/roll.ts'
import { readPages } from '../register/codes/voters-page.ts'
import { type Audience, type AudienceOptions, fetchAudience, type MissedVoter, toMissed } from './audience.ts'
import { isMailingInTime } from './cast.ts'
import { createMailWriter, describeMembers, type MailContent } from './compose.ts'
import { RECIPIENTS_VALID_MS, STOP_TIMEOUT_MS } from './limits.ts'
import { locateMailLog, MailLog, type NewMailEntry } from './mail-log.ts'
import { viewMailing } from './preview.ts'
import { type MailRecipient, RecipientCodes } from './recipients.ts'
import type { MailRecord } from './record.ts'
import { type MailingJob, sendPatiently, waitingAmong } from './send.ts'
import type { MailServer } from './server.ts'
import { isInvitation, listMailFaults, type Mailing, type MailText } from './text.ts'

const MISSES: Readonly<Record<MissedVoter['state'], string>> = {
  waiting: 'not sent yet',
  sending: 'possibly sent',
  refused: 'refused',
  returned: 'returned',
  'no-address': 'no address',
  'spare-code': 'has a spare code',
}

export interface MailingInput extends AudienceOptions, Partial<MailText> {
  readonly server: MailServer
  readonly page?: string
  readonly contact?: string
  readonly language?: string
  /** Which reminder this is, from 1. */
  readonly round?: number
  /** Repeats the e-mail to `voter`, or else all e-mails that failed or may not have been sent. */
  readonly again?: boolean
}

export interface MailingOutcome {
  /** The number of e-mails that this run has handed to the mail server. */
  readonly sent: number
  /** The voters whose e-mail has failed, or may not have been sent. */
  readonly missed: readonly MissedVoter[]
  /** The voters to whom no mailing writes. */
  readonly skipped: readonly MissedVoter[]
}

export interface MailingPlan extends Pick<MailingOutcome, 'skipped'> {
  /** The number of e-mails to send. */
  readonly count: number
  readonly view: WordedView
  readonly problems: readonly Problem[]
  /** Warns of missed voters, unless {@link requireDelivered} fails for them. */
  send(password: string): Promise<MailingOutcome>
  /** Fails if a voter may lack a code that can still be sent. If that `isAccepted`, warns instead. */
  requireDelivered(outcome: MailingOutcome, isAccepted?: boolean): void
}

/** What a mailing will do, by the log as it was at the plan. */
interface Work {
  /** The public credentials of the voters who get the e-mail. */
  readonly due: ReadonlySet<string>
  /** The entries that begin a round, correct an address, or let an e-mail be repeated. */
  readonly entries: readonly NewMailEntry[]
  readonly stamps: ReadonlyMap<string, string>
  /** Whether a later round of this reminder has begun. */
  readonly isPast: boolean
  /** Whether a code goes to a second address. */
  readonly isCodeShared: boolean
  /** Whether a spare code goes to the mailbox that can have leaked the first code. */
  readonly isSpareToOld: boolean
}

/** Checks a mailing, and says who gets it. Sends and writes nothing. */
export async function planMailing(
  { client, trust }: NetworkConnection,
  id: string,
  input: MailingInput,
  reporter: Reporter,
): Promise<MailingPlan> {
  const { mailing, directory, server } = input
  const log = MailLog.at(locateMailLog(directory, id))
  const fetchNow = async (): Promise<Audience> => fetchAudience(client, id, input, await log.read(), reporter)
  let audience = await fetchNow()
  await requireAcceptedCodes(id, directory, audience.group)
  const content = { ...readContent(audience, input), isPractice: trust.genesis.practice === true }
  const work = selectWork(audience.recipients, input, await log.read())
  const count = work.due.size
  if (work.isPast) reporter.warn('a later round of this reminder has begun, so this one is over')
  if (count > 0 || mailing === 'cast') requireInTime(mailing, audience)

  const hasSpare = audience.recipients.some(({ first }) => first !== undefined)
  const codes =
    count > 0 && mailing === 'codes' ? await RecipientCodes.open(id, directory, hasSpare) : undefined
  const isUrgent = (): boolean => mailing === 'codes' && isMailingInTime(mailing, audience.group.slowest, [])

  const send = async (password: string): Promise<MailingOutcome> => {
    let sent = 0
    const signal = reporter.signal()
    const progress = throttleProgress(reporter)
    const onHanded = (): void => {
      sent++
      progress(() => `sent ${sent} of ${count} e-mails`, sent / count)
    }
    const mailTo = await createMailWriter(content, codes)
    const loadJob = async (): Promise<MailingJob> => {
      audience = await fetchNow()
      requireInTime(mailing, audience)
      const recipients = audience.recipients.filter(({ voter }) => work.due.has(voter))
      const isSingle = input.voter !== undefined
      return {
        mailing,
        book: log,
        server,
        password,
        onHanded,
        isSingle,
        mailTo,
        recipients,
        validMs: RECIPIENTS_VALID_MS,
      }
    }

    if (count > 0) {
      for (const entry of work.entries) await log.note(entry)
      await sendPatiently(loadJob, { pause: signal, stop: signal }, (retry) => {
        if (retry) reporter.warn('the mail server takes no e-mails now; the mailing waits, and then goes on')
      })
    }
    if (signal.aborted)
      throw new OfficeError('interrupted', `stopped after ${sent} e-mails; repeat the mailing`)

    const missed = work.isPast ? [] : await loadMissed(log, mailing, audience.recipients, work)
    if (missed.length > 0 && !isUrgent()) reporter.warn(describeMissed(missed))
    return { sent, missed, skipped: audience.skipped }
  }

  const { skipped, specimen } = audience
  const view = await viewMailing({ content, server, specimen, count, isCountExact: true })
  return {
    count,
    skipped,
    view: wordView(
      view,
      { genesis: await client.genesis(), publicKey: undefined, now: Date.now() },
      ENGLISH_VIEWS,
    ),
    problems: listRisks(mailing, work, skipped),
    send,
    requireDelivered: ({ missed }, isAccepted) => {
      if (missed.length === 0 || !isUrgent()) return
      if (isAccepted) reporter.warn(describeMissed(missed))
      else
        throw new OfficeError('mail-incomplete', describeMissed(missed)).withRemedy('mail-again', { missed })
    },
  }
}

function selectWork(recipients: readonly MailRecipient[], input: MailingInput, record: MailRecord): Work {
  const { mailing, voter, address, again } = input
  const current = record.roundOf(mailing) + 1
  const { round = voter === undefined ? 1 : current } = input
  if (input.round !== undefined && (isInvitation(mailing) || voter !== undefined))
    throw usageError('only a reminder to many voters has a round')
  if (round > current + 1) throw usageError(`the next round of this reminder is ${current + 1}`)

  const stamps = new Map(recipients.map((one) => [one.voter, record.stampOf(mailing, one.voter)]))
  const moved = recipients.filter(
    (one) => address && one.address !== (record.addresses.get(one.voter) ?? one.email),
  )
  const repeated = recipients.filter(
    (one) => moved.includes(one) || (again && (voter || isStuck(record, mailing, one))),
  )
  const fresh =
    round > current
      ? recipients.filter((one) => !record.failures.has(one.voter))
      : waitingAmong(recipients, mailing, record)
  const due = round < current ? [] : [...fresh, ...repeated]
  const coded = mailing === 'codes' ? due : []
  const isMoved = (one: MailRecipient): boolean => moved.includes(one) || record.addresses.has(one.voter)
  return {
    due: setOf(due, (one) => one.voter),
    entries: compact([
      round > current && ({ what: 'anew', mailing, round: current } as const),
      ...moved.map((one) => ({ what: 'address', voter: one.voter, address: one.address! }) as const),
      ...repeated.map(
        (one) => ({ what: 'waiting', mailing, voter: one.voter, seen: stamps.get(one.voter) }) as const,
      ),
    ]),
    stamps,
    isPast: round < current,
    isCodeShared: coded.some((one) => record.hasCodeElsewhere(one.voter, moved.includes(one))),
    isSpareToOld: coded.some((one) => (one.first ?? one.letter) && !isMoved(one)),
  }
}

function listRisks(mailing: Mailing, work: Work, skipped: readonly MissedVoter[]): readonly Problem[] {
  const isDue = work.due.size > 0
  const risks = listProblems({
    'codes-by-mail': isDue && mailing === 'codes' && say.mail.warnings.codes,
    'who-voted': isDue && (mailing === 'absent' || mailing === 'cast') && say.mail.warnings[mailing],
    'code-elsewhere':
      work.isCodeShared &&
      (() =>
        "The earlier address has got this code. If that mailbox is not the voter's, replace the code first."),
    'spare-to-old-address':
      work.isSpareToOld &&
      (() =>
        'The spare code goes to the address of the revoked one. If somebody else reads that mailbox, give another address.'),
  })
  const misses = [...Map.groupBy(skipped, ({ state }) => state)].map(
    ([code, people]): Problem => ({
      code,
      message: (t) => `Voters who get no e-mail (${MISSES[code]}): ${someOf(t, people, labelOf)}.`,
    }),
  )
  return [...risks, ...misses]
}

/** Returns the voters whose e-mail has failed. Waits a little for an e-mail that another run may be sending. */
async function loadMissed(
  log: MailLog,
  mailing: Mailing,
  recipients: readonly MailRecipient[],
  { stamps }: Work,
): Promise<readonly MissedVoter[]> {
  for (const deadline = performance.now() + STOP_TIMEOUT_MS; ; await wait(100)) {
    const record = await log.read()
    const isInFlight = ({ voter }: MailRecipient): boolean =>
      record.stateOf(mailing, voter).what === 'sending' &&
      record.stampOf(mailing, voter) !== stamps.get(voter)
    if (performance.now() > deadline || !recipients.some(isInFlight))
      return recipients.flatMap((one) => findMiss(record, mailing, one))
  }
}

function describeMissed(missed: readonly MissedVoter[]): string {
  const names = textOf((t) => someOf(t, missed, (one) => `${labelOf(one)}: ${MISSES[one.state]}`))
  return `These voters may not have got the e-mail: ${names}.`
}

/** Whether only a request makes the mailing write to this voter. */
function isStuck(record: MailRecord, mailing: Mailing, { voter }: MailRecipient): boolean {
  const { what } = record.stateOf(mailing, voter)
  return what === 'waiting' ? record.failures.has(voter) : what !== 'handed'
}

function findMiss(record: MailRecord, mailing: Mailing, recipient: MailRecipient): readonly MissedVoter[] {
  const own = record.stateOf(mailing, recipient.voter)
  const failure = record.failures.get(recipient.voter)
  if (own.what === 'handed' || failure?.isReached) return []
  // A voter whose earlier e-mail has failed gets no further one.
  const { what, reason } = own.what === 'waiting' ? (failure?.state ?? own) : own
  return [toMissed(recipient, what as MissedVoter['state'], reason)]
}

function requireInTime(mailing: Mailing, { group: { slowest, members } }: Audience): void {
  if (isMailingInTime(mailing, slowest, members)) return
  throw new OfficeError(
    'wrong-phase',
    `${electionName(slowest)} is ${slowest.status}, so this e-mail is not sent now`,
  )
}

/** Fails unless the directory has the accepted roll, and an unchanged register. Only then are its codes the valid ones. */
async function requireAcceptedCodes(id: string, directory: string, group: GroupModel): Promise<void> {
  const records = currentRecords(group)
  if (records.some((record) => !record.roll && isUpcoming(record)))
    throw new OfficeError(
      'wrong-phase',
      `the roll of ${id} is not accepted yet, so its codes may never be valid`,
    )
  if (await hasOtherRoll(id, directory, records))
    throw new OfficeError(
      'roll-differs',
      `${id} has accepted another roll, so no code in ${directory} is valid`,
    )

  const register = await registerIn(directory)
  const { hasSeal, proven } = await readRegisterFile(id, register)
  if (hasSeal && proven() === undefined)
    throw new OfficeError('register-differs', `${register} was changed after it was sealed; restore it`)
}

/** Fails if the e-mails would lack the code or the place to vote, or be in another language than was asked. */
function readContent({ group }: Audience, input: MailingInput): Omit<MailContent, 'isPractice'> {
  const { mailing, directory, server, subject, text, page, language = 'en' } = input
  if (text === undefined && page === undefined && mailing !== 'cast')
    throw usageError("give the address of the voters' page, or your own text that says where to vote")
  if (readLanguage(language).templates === undefined && (text === undefined || subject === undefined))
    throw usageError(`psephos has no e-mails in "${language}"; give your own subject and text`)

  const { id, name, slowest } = group
  const faults = listMailFaults(
    mailing,
    { subject: subject ?? '-', text: text ?? (mailing === 'codes' ? '{code}' : '-') },
    name,
  )
  for (const [part, fault] of faults) throw usageError(`correct the ${part}: ${textOf(fault)}`)

  return {
    mailing,
    id,
    name,
    ...describeMembers(group.members, !group.only),
    directory,
    timeZone: slowest.timeZone ?? machineTimeZone(),
    language,
    page: page === undefined ? '' : readPages([page]).link,
    // Complaints about a ballot must not go to the maker of the codes.
    contact:
      input.contact ??
      (mailing === 'cast'
        ? server.replyTo || server.from
        : (splitTelephone(slowest.description).telephone ?? '')),
    own: present({ subject, text }),
  }
}
