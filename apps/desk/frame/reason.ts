/** Shows reasons whose exact text exists only in English. */
import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { details } from './components.ts'

/** Draws `exact` for a clerk who reads English. Other clerks get `translated`, with `exact` folded below. */
export function reasonHtml(texts: Texts, translated: Html, exact: Html): Html {
  return texts.tag === 'en' ? exact : html`${translated}${details(texts.details, exact)}`
}
