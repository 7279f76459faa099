/** Parts that the pages about e-mails share. */

import { isUpcoming } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { describeMembers, type MailContent } from '../../../office/mail/compose.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import { votersLanguage } from '../../languages.ts'
import { type ElectionMail, isInTime } from '../../model/mail.ts'
import type { SubmittedForm } from '../forms.ts'
import type { PageContent } from '../frame/components.ts'
import { electionFileForm, hidden } from '../frame/fields.ts'
import { buttonLine } from '../frame/patterns.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'

/** Draws a form for the page of a mailing. */
export function mailingForm({ election }: ElectionMail, mailing: Mailing, content: PageContent): Html {
  return electionFileForm('mailing', election.uuid, [hidden('mailing', mailing), content])
}

/** Draws the link to the mail server's settings, which the clerk must enter first. */
export function serverFirst(texts: Texts, { election }: ElectionMail): Html {
  return buttonLine('mail-server', election.uuid, texts.mail.setServer)
}

/** A mailing as its page shows it, with the form that was sent and its errors. */
export interface MailingView {
  readonly mails: ElectionMail
  readonly mailing: Mailing
  readonly errors: FieldErrors
  readonly form?: SubmittedForm | undefined
}

/** Explains why nothing can be sent; undefined if sending is possible. */
export function obstacleText({ texts }: DeskPageRequest, { obstacle }: ElectionMail): string | undefined {
  return obstacle === 'others' ? texts.mail.ofOthers : obstacle && texts.elections.obstacles[obstacle]
}

/** Says what a mailing still waits for; undefined if its time has come or is over. */
export function notYetText(
  { texts }: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): string | undefined {
  if (isInTime(mails, mailing)) return undefined
  if (mailing === 'cast') return texts.mail.cast.notYet
  return isUpcoming(mails.election.slowest) ? texts.mail.notYet : undefined
}

/** Returns what the e-mails of a mailing say, in the voters' language. */
export function contentOf(request: DeskPageRequest, mails: ElectionMail, mailing: Mailing): MailContent {
  const { election, settings, page, contact } = mails
  return {
    mailing,
    id: election.uuid,
    name: election.name,
    ...describeMembers(election, election.papers !== undefined),
    directory: election.folder.credentials,
    timeZone: election.timeZone,
    language: votersLanguage(request, election.progress.letters),
    page,
    contact,
    isPractice: request.network?.isPractice === true,
    own: settings.texts[mailing],
  }
}
