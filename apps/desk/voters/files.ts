/** The links to what a registrar gives to the other registrars: the roll and its register. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { linkTo } from '../page.ts'

/** Offers the two files that the other registrars need. */
export function filesHtml({ codes: t }: Texts, uuid: string): Html {
  const roll = linkTo('roll', { election: uuid })
  const register = linkTo('roll', { election: uuid, register: 1 })
  return html`<p>${t.forOthers}</p><p><a class="button secondary" href="${roll}">${t.saveRoll}</a></p>
<p>${t.registerStory}</p><p><a class="button secondary" href="${register}">${t.saveRegister}</a></p>`
}
