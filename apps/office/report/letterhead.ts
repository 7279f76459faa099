/** Heads a report with its organiser's name, logo and colour. */
import { accentsOf } from '../../../client/drawing/index.ts'
import { type Picture, pictureUrl } from '../../../core/election/files/index.ts'
import type { Organiser } from '../../../core/election/rules/index.ts'
import { type Html, html, userText } from '../html.ts'

export function letterheadHtml({ name }: Organiser, logo: Picture | undefined): Html {
  const picture = logo && html`<img src="${pictureUrl(logo)}" alt="">`
  return html`<p class="letterhead">${picture}${userText(name)}</p>`
}

/** Returns the style of the letterhead. Only headings and lines get the colour. */
export function letterheadStyle({ colour = '#111111' }: Organiser): string {
  const { light } = accentsOf(colour)
  return `.letterhead { display: flex; gap: 1em; align-items: center; margin: 0 0 1.4em; padding-bottom: .7em;
  border-bottom: 3pt solid; font-size: 13pt; font-weight: bold }
.letterhead img { max-height: 16mm; max-width: 40% }
.letterhead, h2 { color: ${light}; border-color: ${light} }
`
}
