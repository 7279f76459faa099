/** Parts that the pages of the room of e-mails share. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import type { Mailing } from '../../office/mail/text.ts'
import { field, hidden } from '../frame/parts.ts'
import { linkTo, type Mistakes } from '../page.ts'
import type { MailRoom } from './view.ts'

/** What a form says about its own mailing. */
export function hiddenFields({ election }: MailRoom, mailing: Mailing): Html {
  return html`${hidden('election', election.uuid)}${hidden('mailing', mailing)}`
}

/** Asks for the password of the mail server. If the desk knows it already, the field can stay empty. */
export function passwordField(texts: Texts, isKnown: boolean, mistakes: Mistakes): Html {
  const { password: label, passwordHint, passwordKnown } = texts.mail
  return field(
    { name: 'password', label, hint: isKnown ? passwordKnown : passwordHint, type: 'password' },
    mistakes,
  )
}

/** Leads to the settings of the mail server. */
export function serverFirst(texts: Texts, { election }: MailRoom): Html {
  const t = texts.mail
  return html`<p>${t.serverFirst}</p><p><a class="button" href="${linkTo('mail-server', { election: election.uuid })}">${t.setServer}</a></p>`
}
