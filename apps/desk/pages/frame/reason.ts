/** Shows the reason for an error when its full text exists only in English. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { details } from './components.ts'

/**
 * Draws the English text `exact` if the desk's language is English. Otherwise draws `translated`, with
 * `exact` in a collapsed section below it.
 */
export function reasonHtml(texts: Texts, translated: Html, exact: Html): Html {
  return texts.tag === 'en' ? exact : html`${[translated, details(texts.details, exact)]}`
}
