/**
 * Draws the letterhead: logo, organiser, sender's address and date. On a letter with an address, it takes
 * only the space around the envelope's window.
 */
import { accentsOf } from '../../../../client/drawing/accents.ts'
import { pictureUrl } from '../../../../core/election/files/picture.ts'
import type { Picture } from '../../../../core/election/files/types.ts'
import { type Html, html, userText } from '../../base/format/html.ts'

export interface PrintedLetterhead {
  readonly name?: string | undefined
  /** A colour such as `#1d4f91`. */
  readonly colour?: string | undefined
  readonly logo?: Picture | undefined
  readonly sender?: string | undefined
  /** The date, already formatted. */
  readonly date?: string | undefined
}

/** Maximum width of name and address that leaves room for the usual type, in Latin letters. */
const ROOMY_WIDTH_MAX = 200
/** Maximum width of a name that is printed in large type. */
const SHORT_NAME_MAX = 44

/**
 * Stores the logo once for all letters of a file. It is not in the style sheet, because browsers print no
 * backgrounds by default, and `credentials forget` recognises letters only by the start of their file.
 */
export function logoSymbol({ logo }: PrintedLetterhead): Html | undefined {
  if (logo === undefined) return undefined
  const image = html`<image id="logo" width="${logo.width}" height="${logo.height}" href="${pictureUrl(logo)}"/>`
  return html`<svg class="stored" aria-hidden="true"><defs>${image}</defs></svg>`
}

export function letterheadHtml({ name, logo, sender, date }: PrintedLetterhead, hasAddress: boolean): Html {
  const isCrowded = widthOf(`${name}${sender}`) > ROOMY_WIDTH_MAX
  const picture =
    logo && html`<svg viewBox="0 0 ${logo.width} ${logo.height}" aria-hidden="true"><use href="#logo"/></svg>`
  const title =
    name &&
    html`<div class="name ${widthOf(name) > SHORT_NAME_MAX ? 'long' : 'short'}">${userText(name)}</div>`
  const from =
    (name || sender) &&
    html`<div class="${isCrowded ? 'sender crowded' : 'sender'}">${picture}<div>${title}${sender && userText(sender)}</div></div>`
  return html`<div class="${hasAddress ? 'head window' : 'head'}">${from}<div class="date">${date}</div></div>\n`
}

/** Returns the CSS. Japanese envelopes have their window at the top, so the letterhead stands beside it. */
export function letterheadStyle({ colour = '#111111' }: PrintedLetterhead): string {
  const ink = accentsOf(colour).light
  return `.stored { position: absolute; width: 0; height: 0 }
section { position: relative }
.head { margin-bottom: 3mm; font-size: 9pt; line-height: 1.25; overflow-wrap: anywhere }
.sender { display: flex; align-items: center; gap: 5mm; padding-bottom: 2mm; border-bottom: 1.5pt solid ${ink} }
.sender svg { flex: none; width: auto; max-width: 45mm; height: 15mm }
.crowded { font-size: 75% }
.name { color: ${ink}; font-weight: bold }
.name.short { font-size: 14pt }
.date { margin-top: 1.5mm; text-align: right }
@media print { .window { position: absolute; top: 0; right: 0; width: 100% }
  .window .date { position: absolute; top: 58mm; right: 0 }
  .window:lang(ja) { width: 72mm; font-size: 7.5pt }
  .window:lang(ja) .sender { gap: 2mm } .window:lang(ja) .sender svg { max-width: 22mm; height: 12mm }
  .window:lang(ja) .name.short { font-size: 11pt } .window:lang(ja) .date { position: static; font-size: 9pt }
  .window:lang(ja) + address { width: 92mm } }
`
}

/** Returns a text's width in Latin letters. East Asian characters are twice as wide. */
export function widthOf(text: string): number {
  return text.replace(/[\u2e80-\ud7ff\uff00-\uff60]/g, '..').length
}
