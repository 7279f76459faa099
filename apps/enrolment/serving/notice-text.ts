/**
 * Writes the e-mail that tells a person that somebody has enrolled in their name. The e-mail has no link, so
 * that voters do not get used to following links in such e-mails.
 */

import { present } from '../../../core/base/present.ts'
import { type MailText, writeMail } from '../../office/mail/text.ts'
import { MAIL_PAUSE_MS } from '../limits.ts'
import type { MailerOptions } from './confirmation-mailer.ts'
import type { ConfirmationSettings } from './mail-settings.ts'

/** The facts that the e-mail mentions. */
export interface NoticeFacts {
  readonly electionName: string
  readonly registrar: string
  readonly contact?: string | undefined
  readonly password?: string | undefined
  readonly acceptsSessions?: boolean | undefined
}

/**
 * Maximum number of e-mails per minute. If the mail server's own limit is lower, the extra e-mails wait.
 */
const PACE = 600

/**
 * Returns the mail server's settings and the e-mail's text. Returns undefined if people are notified by
 * letter instead.
 */
export function buildMailerOptions(
  confirmation: ConfirmationSettings | 'post',
  facts: NoticeFacts,
): MailerOptions | undefined {
  if (confirmation === 'post') return undefined

  const { host, port, encryption, oauth, from, name, subject, text, replacedText = REPLACED } = confirmation
  const user = confirmation.user || (oauth === undefined ? '' : from)
  const mail = { ...writeStandardMail(facts), ...present({ subject, text }) }
  const withWarning = { ...mail, text: `${replacedText}\n\n${mail.text}` }

  return {
    server: { host, port, encryption, user, oauth, from, name, replyTo: '', pace: PACE },
    password: facts.password ?? '',
    pauseMs: MAIL_PAUSE_MS,
    mailTo: (voter, hasReplaced) => writeMail(hasReplaced ? withWarning : mail, { voter }),
  }
}

/** Goes before the text. The e-mail about the earlier entry may never have been sent. */
const REPLACED = `Important: there has been more than one enrolment in your name.
If you logged in to enrol only once, another person may be able to vote in your place.
Then tell us at once, whatever the page or the text below says.`

const LOG_OUT = `
In both cases, log out of your account on every device that other people use.
While you are logged in there, they can enrol in your name and replace your key.
`

function writeStandardMail({ electionName, registrar, contact, acceptsSessions }: NoticeFacts): MailText {
  const ending = contact === undefined ? '.' : `: ${contact}`
  return {
    subject: `You are enrolled: ${electionName}`,
    text: `Dear {voter},

somebody has logged in with your account and enrolled to vote in your name: ${electionName}.

If it was you, and the page then showed your name or said that you are enrolled,
${acceptsSessions ? 'keep your key' : 'there is nothing to do'}.
Otherwise tell us at once, and change the password of your account${ending}
${acceptsSessions ? LOG_OUT : ''}
${registrar}
`,
  }
}
