/** Loads an election's recipients, their e-mails and the mail server, and says which mailing can be sent. */

import { toHex } from '../../../core/base/index.ts'
import { isUpcoming, takesBallots } from '../../../core/ledger/index.ts'
import { type Recipient, readRecipients } from '../../office/mail/recipients.ts'
import type { MailRecord } from '../../office/mail/record.ts'
import { MAILINGS, type Mailing, type RiskyMailing } from '../../office/mail/text.ts'
import { bookOf, type MailSettings, mailFile, type ServerSettings, serverFile } from '../store/mail.ts'
import type { Desk } from './desk.ts'
import type { DeskElection } from './situation.ts'
import { changedRegisterOf } from './spares.ts'
import { hasDigits } from './tasks/digits.ts'
import { findTask } from './tasks/index.ts'
import type { Obstacle } from './tasks/task.ts'

/** The data that the e-mail pages need about one election. */
export interface ElectionMail {
  readonly election: DeskElection
  /**
   * The reason why no e-mail can be sent, if any. `others` means that another desk sends the letters and
   * e-mails.
   */
  readonly obstacle?: Obstacle | 'others' | undefined
  /** The voters, in the order of the register. Their e-mail addresses include the clerk's corrections. */
  readonly recipients: readonly Recipient[]
  readonly record: MailRecord
  readonly settings: MailSettings
  readonly server: ServerSettings
  /**
   * The address of the voters' page, as printed in the letters. `contact` holds the election office's contact
   * details, also as printed there.
   */
  readonly page: string
  readonly contact: string
}

export async function loadMail(desk: Desk, election: DeskElection): Promise<ElectionMail> {
  const { folder, journal, situation } = election
  // E-mails announce or contain the voting codes, so whatever blocks the letters also blocks e-mails.
  const task = findTask(situation, 'letters')
  const record = await bookOf(folder).read()
  const { page, contact } = await desk.folder.settings.read()
  return {
    election,
    record,
    obstacle: task === undefined ? 'others' : task.obstacle,
    // This list is empty if the register has been deleted, which happens after the election.
    recipients: await withValidCodes(election, await readRecipients(folder.credentials, record.addresses)),
    settings: await mailFile(folder).read(),
    server: await serverFile(desk.folder).read(),
    page: journal.letters?.page ?? page[0] ?? '',
    contact: journal.letters?.contact ?? contact,
  }
}

/** Leaves out voters whose code is revoked, because e-mails contain that code or refer to it. */
async function withValidCodes(
  election: DeskElection,
  all: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const register = await changedRegisterOf(election)
  if (register === undefined) return all
  const changed = register.changes.flatMap(({ person }) => (person && register.find(person)) ?? [])
  const revoked = changed.filter((person) => register.status(person).revoked)
  const gone = new Set(revoked.map((person) => toHex(person.credentialOf())))
  return all.filter(({ voter }) => !gone.has(voter))
}

/** Returns an election's mailings. A voter who got the code by e-mail would have no check numbers. */
export function mailingsOf({ situation }: DeskElection): readonly Mailing[] {
  return MAILINGS.filter((one) => one !== 'codes' || !hasDigits(situation))
}

/** Returns the election's mailing with this name, or undefined if there is none. */
export function mailingOf(election: DeskElection, name: string): Mailing | undefined {
  return mailingsOf(election).find((one) => one === name)
}

/** Whether voting has not opened yet. */
export function isEarly({ election }: ElectionMail): boolean {
  return isUpcoming(election.slowest?.record)
}

/**
 * Whether a mailing may be sent now. Every mailing may be sent while voting is open. The `notice` and `codes`
 * mailings may also be sent before voting opens.
 */
export function isInTime(mails: ElectionMail, mailing: Mailing): boolean {
  if (takesBallots(mails.election.slowest?.record)) return true
  return isEarly(mails) && (mailing === 'notice' || mailing === 'codes')
}

/** Whether the clerk must accept a warning before sending this mailing. */
export function needsWarning({ settings }: ElectionMail, mailing: Mailing): mailing is RiskyMailing {
  return (mailing === 'codes' || mailing === 'absent') && !settings.agreed.includes(mailing)
}

/** Whether a mailing is ready to be sent. */
export function isReady(mails: ElectionMail, mailing: Mailing): boolean {
  const { obstacle, server, settings } = mails
  const isPossible = obstacle === undefined && isInTime(mails, mailing) && !needsWarning(mails, mailing)
  return isPossible && server.isTested && settings.texts[mailing] !== undefined
}
