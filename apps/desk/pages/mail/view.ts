/**
 * Loads the data that the e-mail pages need: the voters, the state of each voter's e-mails, the texts and the
 * mail server's settings.
 */
import { parsePageAddress } from '../../../../client/index.ts'
import {
  closingOf,
  isUpcoming,
  openingOf,
  provisionsOf,
  takesBallots,
} from '../../../../core/ledger/index.ts'
import { timeWriter } from '../../../office/letters/language.ts'
import { phrasesIn } from '../../../office/letters/texts.ts'
import { announcedEnd } from '../../../office/local-time.ts'
import { type Recipient, readRecipients } from '../../../office/mail/recipients.ts'
import type { MailRecord } from '../../../office/mail/record.ts'
import {
  MAILINGS,
  type Mailing,
  type MailText,
  quotedName,
  type RiskyMailing,
  withoutFields,
} from '../../../office/mail/text.ts'
import { votersTexts } from '../../languages.ts'
import { peopleOf } from '../../model/paper/people.ts'
import type { DeskElection } from '../../model/situation.ts'
import { recordsOf } from '../../model/spares.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import { type Obstacle, tasksOf } from '../../model/tasks/index.ts'
import { bookOf, type MailSettings, mailFile, type ServerSettings, serverFile } from '../../store/mail.ts'
import type { PageRequest } from '../page.ts'

/** The data that the e-mail pages need about one election. */
export interface MailVisit {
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

export async function visitMail(request: PageRequest, election: DeskElection): Promise<MailVisit> {
  const { folder, journal, situation } = election
  // E-mails announce or contain the voting codes, so whatever blocks the letters also blocks e-mails.
  const task = tasksOf(situation).find(({ id }) => id === 'letters')
  const record = await bookOf(folder).read()
  const { page, contact } = await request.folder.settings.read()
  return {
    election,
    record,
    obstacle: task === undefined ? 'others' : task.obstacle,
    // This list is empty if the register has been deleted, which happens after the election.
    recipients: await withValidCodes(election, await readRecipients(folder.credentials, record.addresses)),
    settings: await mailFile(folder).read(),
    server: await serverFile(request.folder).read(),
    page: journal.letters?.page ?? page[0] ?? '',
    contact: journal.letters?.contact ?? contact,
  }
}

/** Leaves out voters whose code is revoked, because e-mails contain that code or refer to it. */
async function withValidCodes(
  election: DeskElection,
  all: readonly Recipient[],
): Promise<readonly Recipient[]> {
  if (!recordsOf(election).some((record) => provisionsOf(record).spares)) return all
  const { people = [] } = (await peopleOf(election)) ?? {}
  const gone = new Set(people.filter(({ revoked }) => revoked).map(({ credential }) => credential))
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
export function isEarly({ election }: MailVisit): boolean {
  return isUpcoming(election.reading.value?.record)
}

/**
 * Whether a mailing may be sent now. Every mailing may be sent while voting is open. The `notice` and `codes`
 * mailings may also be sent before voting opens.
 */
export function isInTime(mails: MailVisit, mailing: Mailing): boolean {
  if (takesBallots(mails.election.reading.value?.record)) return true
  return isEarly(mails) && (mailing === 'notice' || mailing === 'codes')
}

/** Whether the clerk must accept a warning before sending this mailing. */
export function needsWarning({ settings }: MailVisit, mailing: Mailing): mailing is RiskyMailing {
  return (mailing === 'codes' || mailing === 'absent') && !settings.agreed.includes(mailing)
}

/** Whether a mailing is ready to be sent. */
export function isReady(mails: MailVisit, mailing: Mailing): boolean {
  const { obstacle, server, settings } = mails
  const isPossible = obstacle === undefined && isInTime(mails, mailing) && !needsWarning(mails, mailing)
  return isPossible && server.isTested && settings.texts[mailing] !== undefined
}

/** Explains why nothing can be sent; undefined if sending is possible. */
export function obstacleText({ texts }: PageRequest, { obstacle }: MailVisit): string | undefined {
  if (obstacle === undefined) return undefined
  return obstacle === 'others' ? texts.mail.ofOthers : texts.elections.obstacles[obstacle]
}

/** Returns the text that the clerk wrote for a mailing, or else the default text in the voters' language. */
export async function textOf(request: PageRequest, mails: MailVisit, mailing: Mailing): Promise<MailText> {
  const { election, settings, page, contact } = mails
  const written = settings.texts[mailing]
  if (written !== undefined) return written
  const record = election.reading.value?.record
  const { timeZone } = election
  const texts = await votersTexts(request, election.journal.letters)
  const time = (ms = 0): string => timeWriter(texts, timeZone)(ms)
  const [safePage, safeContact] = [withoutFields(page), withoutFields(contact)]
  const provisions = record && provisionsOf(record)
  const closes = time(record && announcedEnd(closingOf(record), timeZone))
  const facts = {
    election: quotedName(election.name),
    opens: time(record && openingOf(record)),
    closes:
      provisions?.closing && !provisions.opensByHand
        ? phrasesIn(texts.tag).movable({ time: closes })
        : closes,
    page: safePage,
    hasPage: safePage !== '',
    contact: safeContact,
    hasContact: safeContact !== '',
  }
  const { subject, text } = texts.mail.ready[mailing]
  return { subject: subject(facts), text: text(facts) }
}

/**
 * Whether the setting `page` is a web address instead of free text. Only then can e-mails contain a link with
 * the voting code.
 */
export function isWebPage({ page }: Pick<MailVisit, 'page'>): boolean {
  return parsePageAddress(page).ok
}

/** Returns the text as it is sent. In a practice, subject and body say so, whatever the clerk has written. */
export async function sentTextOf(
  request: PageRequest,
  mails: MailVisit,
  mailing: Mailing,
): Promise<MailText> {
  const { subject, text } = await textOf(request, mails, mailing)
  if (!request.network?.trust.genesis.practice) return { subject, text }
  const { title, notice } = (await votersTexts(request, mails.election.journal.letters)).practice
  return { subject: `[${title}] ${subject}`, text: `${notice}\n\n${text}` }
}
