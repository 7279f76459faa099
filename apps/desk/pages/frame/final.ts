/** The one notice that stands before each step that the clerk cannot take back. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, type Part } from '../../../office/html.ts'
import { paragraph } from './components.ts'

/** When a step becomes final: at once, or when enough registrars have signed. */
export type Finality = 'now' | 'signed'

/** Says that a step is final. `story` names the consequences. */
export function finalNote(texts: Texts, when: Finality = 'now', story?: Part): Html {
  const rest = story === undefined ? undefined : html` ${story}`
  return paragraph(html`<strong>${texts.final[when]}</strong>${rest}`, { class: 'panel final' })
}
