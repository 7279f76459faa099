/** A mailing as its pages see it: the voters, what became of their e-mails, the text, and the server. */

import { parsePageAddress } from '../../../client/index.ts'
import { type Recipient, readRecipients } from '../../office/mail/recipients.ts'
import type { MailRecord } from '../../office/mail/record.ts'
import {
  MAILINGS,
  type Mailing,
  type MailText,
  quotedName,
  type RiskyMailing,
  withoutFields,
} from '../../office/mail/text.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { formatOf } from '../format.ts'
import { votersTexts } from '../languages.ts'
import type { Visit } from '../page.ts'
import { type Obstacle, tasksOf } from '../tasks/index.ts'
import { bookOf, type MailSettings, mailFile, type ServerSettings, serverFile } from './store.ts'

/** The room of e-mails of one election. */
export interface MailRoom {
  readonly election: ElectionVisit
  /** Why nothing can be sent; `others` if the letters and e-mails come from another desk. */
  readonly obstacle?: Obstacle | 'others' | undefined
  /** The voters in the order of the register, with the addresses that the clerk has corrected. */
  readonly recipients: readonly Recipient[]
  readonly record: MailRecord
  readonly settings: MailSettings
  readonly server: ServerSettings
  /** Where people vote, and who helps them, as the letters say it. */
  readonly page: string
  readonly contact: string
}

/** Reads the room. Returns undefined if there is no such election. */
export async function visitMail(visit: Visit, uuid: string): Promise<MailRoom | undefined> {
  const election = await visitElection(visit, uuid)
  if (election === undefined) return undefined
  const { folder, journal, situation } = election
  // E-mails announce or bring the codes, so they wait for the same things as letters.
  const task = tasksOf(situation).find(({ id }) => id === 'letters')
  const record = await bookOf(folder).read()
  const { page, contact } = await visit.folder.settings.read()
  return {
    election,
    record,
    obstacle: task === undefined ? 'others' : task.obstacle,
    // The register is destroyed after the election.
    recipients: await readRecipients(folder.credentials, record.addresses),
    settings: await mailFile(folder).read(),
    server: await serverFile(visit.folder).read(),
    page: journal.letters?.page ?? page[0] ?? '',
    contact: journal.letters?.contact ?? contact,
  }
}

/** Returns the mailing of this name. */
export function mailingOf(name: string): Mailing | undefined {
  return MAILINGS.find((one) => one === name)
}

/** Whether people cannot vote yet. */
export function isEarly({ election }: MailRoom): boolean {
  const phase = election.reading.value?.record.phase
  return phase === 'draft' || phase === 'frozen'
}

/** Whether a mailing makes sense now: reminders while people vote, the others until the voting ends. */
export function isInTime(room: MailRoom, mailing: Mailing): boolean {
  if (room.election.reading.value?.record.phase === 'open') return true
  return isEarly(room) && (mailing === 'notice' || mailing === 'codes')
}

/** Whether the clerk must read a warning first. */
export function needsWarning({ settings }: MailRoom, mailing: Mailing): mailing is RiskyMailing {
  return (mailing === 'codes' || mailing === 'absent') && !settings.agreed.includes(mailing)
}

/** Whether the desk can send a mailing now, as soon as the clerk says so. */
export function isReady(room: MailRoom, mailing: Mailing): boolean {
  const { obstacle, server, settings } = room
  const isPossible = obstacle === undefined && isInTime(room, mailing) && !needsWarning(room, mailing)
  return isPossible && server.isTested && settings.texts[mailing] !== undefined
}

/** Says in words why nothing can be sent; undefined if that is not so. */
export function obstacleText({ texts }: Visit, { obstacle }: MailRoom): string | undefined {
  if (obstacle === undefined) return undefined
  return obstacle === 'others' ? texts.mail.ofOthers : texts.elections.obstacles[obstacle]
}

/** Returns what the clerk has written, or the ready text in the voters' language. */
export async function textOf(visit: Visit, room: MailRoom, mailing: Mailing): Promise<MailText> {
  const { election, settings, page, contact } = room
  const written = settings.texts[mailing]
  if (written !== undefined) return written
  const draft = election.reading.value?.record.draft
  const { timeZone } = await election.folder.draft.read()
  const texts = await votersTexts(visit, election.journal.letters)
  const time = (ms = 0): string => formatOf(texts).timeInZone(ms, timeZone)
  const [safePage, safeContact] = [withoutFields(page), withoutFields(contact)]
  const facts = {
    election: quotedName(election.name),
    opens: time(draft?.opensAt),
    closes: time(draft?.closesAt),
    page: safePage,
    hasPage: safePage !== '',
    contact: safeContact,
    hasContact: safeContact !== '',
  }
  const { subject, text } = texts.mail.ready[mailing]
  return { subject: subject(facts), text: text(facts) }
}

/** Whether codes can go into links, because people vote at a web address. */
export function isWebPage({ page }: Pick<MailRoom, 'page'>): boolean {
  return parsePageAddress(page).ok
}
