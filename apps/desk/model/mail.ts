/** Loads an election's recipients, their e-mails and the mail server, and says which mailing can be sent. */

import { splitTelephone } from '../../../client/queries/telephone.ts'
import type { Problem } from '../../office/base/diagnostics/problem.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { isMailingInTime } from '../../office/mail/cast.ts'
import { COMPLAINT_DAYS } from '../../office/mail/limits.ts'
import type { MailLog } from '../../office/mail/mail-log.ts'
import {
  indexChanged,
  loadRecipients,
  type MailRecipient,
  readRecipients,
} from '../../office/mail/recipients.ts'
import type { MailRecord } from '../../office/mail/record.ts'
import { MAILINGS, type Mailing } from '../../office/mail/text.ts'
import { findContact } from '../store/letters.ts'
import { type DeskMailSettings, mailFile, mailLogOf, type ServerSettings, serverFile } from '../store/mail.ts'
import { type Desk, presentSettings } from './desk.ts'
import { unlessFailed } from './failures.ts'
import type { DeskElection } from './load-election.ts'
import { loadChangedRegister } from './spares.ts'
import { findTask } from './tasks/index.ts'
import { cast } from './tasks/mail.ts'
import { hasDigits } from './tasks/return-codes.ts'
import type { TaskObstacle } from './tasks/task.ts'
import { findStoredRegister } from './voters/stored-register.ts'

/** The data that the e-mail pages need about one election. */
export interface ElectionMail {
  readonly election: DeskElection
  /**
   * The reason why no e-mail can be sent, if any. `others` means that another desk sends the letters and
   * e-mails.
   */
  readonly obstacle?: TaskObstacle | 'others' | undefined
  /** The voters, in the order of the register. Their e-mail addresses include the clerk's corrections. */
  readonly recipients: readonly MailRecipient[]
  /** The file of the log, and what it had when it was read. */
  readonly book: MailLog
  readonly log: MailRecord
  readonly settings: DeskMailSettings
  readonly server: ServerSettings
  /**
   * The address of the voters' page, as printed in the letters. `contact` holds the election office's contact
   * details, also as printed there. For the mailing `cast`, it is this desk's own e-mail address, because
   * complaints must not go to the maker of the codes.
   */
  readonly page: string
  readonly contact: string
}

export async function loadMail(desk: Desk, election: DeskElection): Promise<ElectionMail> {
  const { folder, progress, snapshot } = election
  const book = mailLogOf(folder)
  const log = await book.read()
  const server = await serverFile(desk.folder).read()
  const common = { election, book, log, server, settings: await mailFile(folder).read() }

  if (checksMaker(election)) {
    // The kept register has the names and addresses of this desk's own list.
    const { added } = (await loadChangedRegister(election)) ?? {}
    const recipients = await loadRecipients(findStoredRegister(election) ?? '', log.addresses, added)
    return { ...common, recipients, page: '', contact: server.replyTo || server.from }
  }

  // E-mails announce or contain the voting codes, so whatever blocks the letters also blocks e-mails.
  const task = findTask(snapshot, 'letters')
  const { page, contact } = await presentSettings(desk)
  const changed = indexChanged(await loadChangedRegister(election))
  const { telephone } = splitTelephone(election.slowest?.description ?? '')
  return {
    ...common,
    obstacle: task === undefined ? 'others' : task.obstacle,
    // E-mails contain a voter's first code, or refer to it. This list is empty if the register is deleted.
    recipients: (await readRecipients(folder.credentials, log.addresses)).filter(
      ({ voter, letter }) => !changed.has(voter) && letter === undefined,
    ),
    page: progress.letters?.page || (page[0] ?? ''),
    contact: findContact(folder, progress, telephone) ?? contact,
  }
}

/** Whether this desk sends the mailing `cast`. It then has no codes, and sends no other mailing. */
export function checksMaker({ snapshot }: DeskElection): boolean {
  return cast(snapshot) !== undefined
}

/**
 * Warns before a declaration if this desk could send the mailing `cast` and has not, or has only just. Each
 * electorate of a poll has its own mailing, so the warning then names one. An unsent mailing comes first.
 */
export async function castMailWarning(
  desk: Desk,
  elections: readonly DeskElection[],
): Promise<Problem | undefined> {
  let recent: Problem | undefined
  for (const election of elections.filter(checksMaker)) {
    const mails = await unlessFailed(loadMail(desk, election))
    if (mails?.recipients.every(({ address }) => address === undefined)) continue
    const where = elections.length > 1 ? `${oneLine(election.name)}: ` : ''
    if (!election.snapshot.files.mails?.isCastTold)
      return { code: 'cast-unsent', message: (t) => where + t.cast.unsent }
    const handedAt = (await mailLogOf(election.folder).read()).handedAt('cast')
    if (desk.now < handedAt + COMPLAINT_DAYS * 86_400_000)
      recent ??= { code: 'cast-recent', message: (t) => where + t.cast.recent({ days: COMPLAINT_DAYS }) }
  }
  return recent
}

/** Returns an election's mailings. A voter who got the code by e-mail would have no check numbers. */
export function mailingsOf(election: DeskElection): readonly Mailing[] {
  if (checksMaker(election)) return ['cast']
  return MAILINGS.filter((mailing) => mailing !== 'cast' && (mailing !== 'codes' || !hasDigits(election)))
}

/** One mailing of an election. */
export interface ElectionMailing extends ElectionMail {
  readonly mailing: Mailing
}

/** Whether a mailing may be sent now. */
export function isInTime({ election }: ElectionMail, mailing: Mailing): boolean {
  return isMailingInTime(mailing, election.slowest, election.members)
}

/** Whether a mailing's recipients depend on who has voted, which the desk looks up only when it sends. */
export function isForSome(mailing: Mailing): mailing is 'absent' | 'cast' {
  return mailing === 'absent' || mailing === 'cast'
}

/** Whether the clerk must accept a warning before sending a mailing. */
export function needsWarning({ settings, mailing }: ElectionMailing): boolean {
  return (mailing === 'codes' || isForSome(mailing)) && !settings.agreed.includes(mailing)
}

/** Whether a mailing is ready to be sent. */
export function isReady(mails: ElectionMailing): boolean {
  const { obstacle, server, settings, mailing } = mails
  const isPossible = obstacle === undefined && isInTime(mails, mailing) && !needsWarning(mails)
  return isPossible && server.isTested && settings.texts[mailing] !== undefined
}
