/** Words the e-mails of a mailing. */
import { closingOf, openingOf, provisionsOf } from '../../../../core/ledger/index.ts'
import { announcedEnd } from '../../../office/base/index.ts'
import { createTimeWriter, phrasesIn, shortenDescription } from '../../../office/documents/index.ts'
import {
  COMPLAINT_DAYS,
  disableFields,
  type Mailing,
  type MailText,
  quotedName,
} from '../../../office/mail/index.ts'
import { votersTexts } from '../../languages.ts'
import { type ElectionMail, isEarly, isInTime, showsVotes } from '../../model/mail.ts'
import type { DeskPageRequest } from '../page.ts'

/** Explains why nothing can be sent; undefined if sending is possible. */
export function obstacleText({ texts }: DeskPageRequest, { obstacle }: ElectionMail): string | undefined {
  if (obstacle === undefined) return undefined
  return obstacle === 'others' ? texts.mail.ofOthers : texts.elections.obstacles[obstacle]
}

/** Says what a mailing still waits for; undefined if its time has come or is over. */
export function notYetText(
  { texts }: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): string | undefined {
  if (isInTime(mails, mailing)) return undefined
  if (mailing === 'cast') return texts.mail.cast.notYet
  return isEarly(mails) ? texts.mail.notYet : undefined
}

/** Returns the text of a mailing. An invitation has the letters' notice about weights, whatever the clerk has written. */
export async function loadMailText(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): Promise<MailText> {
  const { subject, text } = await loadOwnText(request, mails, mailing)
  if (!isInvitation(mailing) || !(await showsVotes(mails.election))) return { subject, text }
  const notice = phrasesIn((await votersTexts(request, mails.election.progress.letters)).tag).weights
  return { subject, text: text.includes(notice) ? text : `${text}\n\n${notice}` }
}

function isInvitation(mailing: Mailing): boolean {
  return mailing === 'notice' || mailing === 'codes'
}

/** Returns the text that the clerk wrote for a mailing, or else the default text in the voters' language. */
async function loadOwnText(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): Promise<MailText> {
  const { election, settings, page, contact } = mails
  const written = settings.texts[mailing]
  if (written !== undefined) return written

  const record = election.slowest?.record
  const { timeZone } = election
  const texts = await votersTexts(request, election.progress.letters)
  const time = (ms = 0): string => createTimeWriter(texts, timeZone)(ms)
  const safePage = disableFields(page)
  const safeContact = disableFields(contact)
  const provisions = record && provisionsOf(record)
  const closes = time(record && announcedEnd(closingOf(record), timeZone))
  const facts = {
    election: quotedName(election.name),
    opens: time(record && openingOf(record)),
    closes:
      provisions?.closing && !provisions.opensByHand
        ? phrasesIn(texts.tag).movable({ time: closes })
        : closes,
    hasCode: mailing === 'codes',
    isAbsent: mailing === 'absent',
    days: COMPLAINT_DAYS,
    page: safePage,
    hasPage: safePage !== '',
    contact: safeContact,
    hasContact: safeContact !== '',
  }

  const { subject, text } = texts.mail.ready[mailing === 'absent' ? 'reminder' : mailing]
  const about = [
    election.papers ? texts.mail.papers : '',
    // Braces would be taken for fields.
    shortenDescription(record?.draft.description ?? '')
      .replaceAll('{', '(')
      .replaceAll('}', ')'),
  ]
  const body = [text(facts), ...(isInvitation(mailing) ? about : [])]
    .filter((part) => part !== '')
    .join('\n\n')
  return { subject: subject(facts), text: texts.mail.frame({ ...facts, body }) }
}

/** Returns the text as it is sent. In a practice, subject and body say so, whatever the clerk has written. */
export async function loadSentText(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): Promise<MailText> {
  const { subject, text } = await loadMailText(request, mails, mailing)
  if (!request.network?.isPractice) return { subject, text }
  const { title, notice } = (await votersTexts(request, mails.election.progress.letters)).practice
  return { subject: `[${title}] ${subject}`, text: `${notice}\n\n${text}` }
}
