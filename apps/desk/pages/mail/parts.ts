/** Parts that the pages about e-mails share. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import type { ElectionMail } from '../../model/mail.ts'
import type { SubmittedForm } from '../forms.ts'
import type { PageContent } from '../frame/components.ts'
import { electionFileForm, hidden } from '../frame/fields.ts'
import { buttonLine } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'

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
