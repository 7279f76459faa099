/**
 * Renders letters as one HTML file, with each letter on its own pages. The file has no scripts and no external
 * content, and its content security policy forbids both. Only a trial letter has a link. Names are untrusted
 * text and are escaped. A notice above the letters warns that they are private. The notice appears on screen
 * but is not printed.
 */

import { encodeQR } from 'qr'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { Html, html, pageHead, userText } from '../../base/format/html.ts'
import { formatAddressLines } from '../../importing/voters/addresses/address.ts'
import type { AddressColumns } from '../../importing/voters/addresses/address-roles.ts'
import type { PrivateCredential } from '../../register/codes/credentials-file.ts'
import { LETTERS_MARK } from '../../register/codes/forget.ts'
import type { VotersPages } from '../../register/codes/voters-page.ts'
import { bold, boldParagraph } from '../report/markup.ts'
import { BASE_STYLE } from '../report/style.ts'
import { BACK_STYLE, drawPagedLetter, type LetterBack, type LetterCheckNumbers } from './back.ts'
import type { LetterField } from './fields.ts'
import type { LetterLanguage } from './language.ts'
import { letterheadHtml, letterheadStyle, logoSymbol, type PrintedLetterhead } from './letterhead.ts'
import { estimateHeights, estimateSurplus, paginate } from './pagination.ts'
import { dropEmptyLines, type TemplateBlock, type TemplatePart } from './template.ts'
import { phrasesIn, textsIn } from './texts.ts'

/**
 * The notice above the letters: a heading and a paragraph. Its language can differ from that of the letters.
 */
export interface PrintNotice {
  readonly language: Pick<LetterLanguage, 'tag' | 'direction'>
  readonly heading: Html | string
  readonly text: string
}

/** The content that all letters share. */
export interface LetterContent {
  readonly language: LetterLanguage
  readonly template: readonly TemplateBlock[]
  readonly election: string
  readonly uuid: string
  readonly description?: string
  /** The voter's ballot papers. Until a voter is chosen, the longest such list. */
  readonly papers?: readonly string[]
  readonly isPractice?: true
  readonly isOneBallot?: boolean
  /** The opening and closing times, already formatted. */
  readonly opens: string
  readonly closes: string
  /** The text of `--where`. If it is empty, the letter shows the addresses in {@link pages} instead. */
  readonly where: string
  readonly pages?: VotersPages
  readonly contact?: string
  readonly head?: PrintedLetterhead | undefined
  /** Whether the letters have numbers in place of names, and so no greeting. */
  readonly isSpare?: boolean
  /** The questions beside which the letters have check numbers. Only with return codes. */
  readonly back?: LetterBack
  /**
   * The columns for the address block. Missing if the list has no addresses, or if the template places these
   * columns itself.
   */
  readonly address?: AddressColumns
  /**
   * The notice above the letters, shown only on screen. By default, an English warning that the file is
   * private.
   */
  readonly notice?: PrintNotice
  /**
   * Set if the file is a trial with one sample letter. The value is a heading that says so. In a trial, the
   * QR code is also a link.
   */
  readonly trial?: string
}

/** Returns the HTML before the first letter. `part` names the range of letters if there are several files. */
export function lettersHead(content: LetterContent, count: number, part = ''): string {
  const { language, election, pages, head, trial, notice = englishNotice(content, count, part) } = content
  const start = pageHead({
    language: language.tag,
    direction: language.direction,
    title: `Letters: ${election}`,
    style: [
      STYLE,
      pages && PAGES_STYLE,
      head && letterheadStyle(head),
      content.back && BACK_STYLE,
      trial && TRIAL_STYLE,
    ].join(''),
    hasPictures: head?.logo !== undefined,
  })

  const top = trial === undefined ? noticeHtml(notice) : html`<h1 class="trial">${trial}</h1>`
  return html`${start}
${new Html(LETTERS_MARK)}
<main>
${top}${head && logoSymbol(head)}
`.text
}

function noticeHtml({ language, heading, text }: PrintNotice): Html {
  return html`<header lang="${language.tag}" dir="${language.direction}"><h1>${heading}</h1>
<p>${text}</p></header>`
}

function englishNotice({ election, back }: LetterContent, count: number, part: string): PrintNotice {
  const how = back ? 'on both sides of the paper' : 'one page per letter'
  return {
    language: { tag: 'en', direction: 'ltr' },
    heading: html`PRIVATE: ${count} letters for ${userText(election)}${part}`,
    text: `Anybody who has this file can vote in place of all these voters. Print it, ${how}, then delete it. This notice is not printed.`,
  }
}

/** Returns the HTML of one letter. Without `digits`, any check numbers are zeros. */
export function drawLetter(
  content: LetterContent,
  voter: PrivateCredential,
  digits?: LetterCheckNumbers,
): string {
  const template = dropEmptyLines(content.template, { description: '', papers: [], ...content })
  const partHtml = (part: TemplatePart): Html => {
    if ('text' in part) return trustedText(part.text)
    if ('column' in part) return userText(voter.columns?.[part.column] ?? '')
    return fieldHtml(part.field, content, voter)
  }
  const line = (parts: readonly TemplatePart[]): Html => html`${parts.map(partHtml)}`
  const blocks = template.map(({ kind, lines }) =>
    kind === 'heading'
      ? html`<h2>${lines.map(line)}</h2>\n`
      : html`<p>${joinWithBreaks(lines.map(line))}</p>\n`,
  )

  const practice = content.isPractice && boldParagraph(phrasesIn(content.language.tag).practice)
  const { head, address, back } = content
  const top = html`${head && letterheadHtml(head, address !== undefined)}${addressHtml(content, voter)}${practice}`
  if (back === undefined) return html`<section>\n${top}${blocks}</section>\n`.text
  return drawPagedLetter(
    { ...content, back },
    { name: voter.name, front: paginateFront({ ...content, template }, top, blocks) },
    digits,
  ).text
}

/** Divides the front of a letter with check numbers into pages. It ends with a pointer to these numbers. */
function paginateFront(content: LetterContent, top: Html, blocks: readonly Html[]): readonly Html[] {
  const heights = estimateHeights(content)
  const pointer = html`${boldParagraph(textsIn(content.language.tag).back.turn)}\n`
  return paginate([
    { html: top, mm: heights.top + estimateSurplus(content) },
    ...blocks.map((block, i) => ({ html: block, mm: heights.blocks[i]! })),
    { html: pointer, mm: 7 },
  ]).map((blocks) => html`${blocks}`)
}

function addressHtml(
  { address, language }: LetterContent,
  { name, columns = {} }: PrivateCredential,
): Html | undefined {
  if (address === undefined) return undefined
  const lines = formatAddressLines(name, address, columns, language.tag)
  return html`<address>${joinWithBreaks(lines.map(userText))}</address>\n`
}

function joinWithBreaks(lines: readonly Html[]): Html {
  return new Html(lines.map(({ text }) => text).join('<br>'))
}

/** The HTML after the last letter. */
export const LETTERS_END = '</main>\n</body>\n</html>\n'

function fieldHtml(
  field: LetterField,
  content: LetterContent,
  { name, credential, namesakeId }: PrivateCredential,
): Html {
  switch (field) {
    case 'voter':
      return userText(name)
    case 'greeting': {
      const [before, after] = phrasesIn(content.language.tag).greeting({ voter: '{}' }).split('{}')
      const number = namesakeId && html` (${userText(namesakeId)})`
      return content.isSpare ? userText(name) : html`${before}${userText(name)}${number}${after}`
    }
    case 'credential':
      return html`<code class="credential" dir="ltr">${credential}</code>`
    case 'code': {
      if (content.pages === undefined) return drawQrCode(credential)
      const link = letterLink(content.pages.link, content.uuid, credential)
      const picture = drawQrCode(link)
      if (content.trial === undefined) return picture
      return html`<a href="${link}" target="_blank" rel="noopener" aria-label="${link}">${picture}</a>`
    }
    case 'uuid':
      return html`<code dir="ltr">${content.uuid}</code>`
    case 'opens':
    case 'closes':
      return trustedText(content[field])
    case 'page':
      return pagesHtml(content)
    case 'where':
      return content.where === '' ? pagesHtml(content) : userText(content.where)
    default:
      if (field === 'papers')
        return listHtml(content, 'conjunction', content.papers ?? [], (name) => bold(userText(name)))
      return userText(content[field] ?? '')
  }
}

/** Returns the addresses of the voters' page, joined by the language's word for "or". */
function pagesHtml(content: LetterContent): Html {
  const printed = content.pages?.printed ?? []
  return listHtml(
    content,
    'disjunction',
    printed,
    (page) => html`<span class="page" dir="ltr">${page}</span>`,
  )
}

function listHtml(
  { language }: LetterContent,
  kind: Intl.ListFormatType,
  items: readonly string[],
  draw: (item: string) => Html,
): Html {
  if (items.length === 1) return draw(items[0]!)
  const parts = new Intl.ListFormat(language.tag, { type: kind }).formatToParts(items)
  return html`${parts.map(({ type, value }) => (type === 'element' ? draw(value) : trustedText(value)))}`
}

const DIRECTION_MARK = /([\u200e\u200f])/

/** Escapes trusted text, but keeps the direction marks that Arabic and Hebrew texts need. */
function trustedText(text: string): Html {
  const parts = text.split(DIRECTION_MARK).map((part) => (DIRECTION_MARK.test(part) ? new Html(part) : part))
  return html`${parts}`
}

/**
 * Draws a QR code that stays readable if a fold or a stain destroys a quarter of it. Adjacent dark squares in
 * a row are drawn as one rectangle.
 */
function drawQrCode(text: string): Html {
  const rows = encodeQR(text, 'raw', { ecc: 'quartile', border: 4 })
  const runs: string[] = []
  for (const [y, row] of rows.entries())
    for (let x = row.indexOf(true); x !== -1;) {
      // The border ends each run.
      const end = row.indexOf(false, x)
      runs.push(`M${x} ${y}h${end - x}v1h-${end - x}z`)
      x = row.indexOf(true, end)
    }
  const size = rows.length
  return html`<svg viewBox="0 0 ${size} ${size}" aria-hidden="true"><path d="${runs.join('')}"/></svg>`
}

/**
 * The CSS of the letters. It places the address 55 to 85 mm below the top and 25 mm from the left, even in
 * right-to-left letters, to fit the envelope windows of DIN 680 and BS 4264. Japanese addresses are placed
 * higher, because Japanese envelopes have the window near the top.
 */
const STYLE = `
@page { margin: 20mm 22mm 15mm }
${BASE_STYLE}main { max-width: 46rem; margin: 0 auto; padding: 1.25rem }
header { border: 1.5pt solid #111; padding: 0 1em }
section { padding: 2rem 0; border-bottom: 1pt dashed #555 }
h1 { font-size: 13.5pt }
h2 { font-size: 11.5pt; margin: 1.5em 0 .4em; break-after: avoid }
h2:first-child, .head + h2, address + h2 { font-size: 17pt; line-height: 1.2; margin-top: 0 }
h1, h2, p { overflow-wrap: anywhere }
:lang(ja) { word-break: auto-phrase }
p { margin: .6em 0 }
svg { width: 38mm; height: 38mm; vertical-align: middle; shape-rendering: crispEdges }
address { font-style: normal; margin-bottom: 1.5em }
code { font: 9.5pt "Liberation Mono", Consolas, monospace }
.credential { font-size: 15pt; font-weight: bold; white-space: nowrap }
@media print { main { max-width: none; padding: 0 } header { display: none } section { padding: 0; border: 0 }
  address { height: 67mm; padding: 35mm 0 0 3mm; margin: 0 }
  .head ~ p { font-size: 10pt; line-height: 1.35 }
  address ~ p, .window ~ p { margin: .45em 0; font-size: 9.5pt; line-height: 1.27 }
  address ~ h2:not(address + h2) { margin: 1.1em 0 .3em } address ~ p svg { width: 32mm; height: 32mm }
  :lang(ja) address { height: 42mm; padding-top: 0 }
  [dir=rtl] address { width: 85mm; margin-inline-start: auto }
  section + section { break-before: page } }
`

/**
 * Extra CSS for letters that give the address of a voters' page. It keeps a web address on one line if
 * possible. If a QR code is alone in its paragraph, the following paragraphs flow beside it, up to the next
 * heading.
 */
const PAGES_STYLE = `.page { display: inline-block; max-width: 100%; font-weight: bold }
svg:only-child { float: left; margin-inline-end: 2mm }
[dir=rtl] svg:only-child { float: right }
h2 { clear: both }
`

/** The CSS for a trial letter. The heading that marks the trial appears in print as well as on screen. */
const TRIAL_STYLE = `
.trial { padding: 2mm 4mm; border: 1.5pt dashed #111; font-size: 15pt; text-align: center }
a { float: inline-start }
`
