/** The renderer of the office's views for the desk. */

import type { VerdictLocale } from '../../../../client/verdict/texts.ts'
import { loadTexts as loadChanges } from '../../../locales/compiled/changes.ts'
import { loadTexts as loadCustody } from '../../../locales/compiled/custody.ts'
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import { loadTexts as loadResultTexts } from '../../../locales/compiled/results.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import { type Part, type ViewLocale, type WordedPart, wordParts } from '../../../office/acts/view.ts'
import { type Html, type HtmlPart, html, userText } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { drawingHtml } from '../../../office/documents/report/drawing.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { custodyLocale } from '../../../pages/parts/custody-locale.ts'
import {
  details,
  facts,
  heading,
  list,
  type PageContent,
  paragraph,
  sheet,
  strong,
  tableOf,
  tagged,
} from './components.ts'
import { formatOf, type LocalTexts, previewFormatOf } from './format.ts'
import { drawBallot } from './sheet.ts'

/** Loads the words of verdicts in the desk's language. */
export async function loadDeskVerdictLocale(
  texts: LocalTexts,
  name: (name: string) => string,
): Promise<VerdictLocale> {
  const words = await loadVerdictTexts(texts.tag)
  // "Leading" suggests that the count goes on. Reports keep the word, because their bytes are released.
  const overview = { ...words.verdict.overview, leading: words.verdict.overview.provisional }
  return { ...words, verdict: { ...words.verdict, overview }, format: formatOf(texts), name }
}

export async function loadViewLocale(texts: LocalTexts): Promise<ViewLocale> {
  const { tag, timeZone } = texts
  return {
    ...(await loadDeskVerdictLocale(texts, isolated)),
    office: ALL_TEXTS[tag],
    chart: (await loadResultTexts(tag)).chart,
    changes: await loadChanges(tag),
    custody: custodyLocale(tag, await loadCustody(tag)),
    format: previewFormatOf(texts),
    timeZone,
  }
}

/** Draws a part of a view on a page that signs nothing. */
export async function showPart(texts: LocalTexts, part: Part): Promise<PageContent> {
  return drawParts(wordParts(part, await loadViewLocale(texts)))
}

export function drawParts(parts: readonly WordedPart[]): PageContent {
  return parts.map((part) => {
    if (typeof part === 'string') return paragraph(lineHtml(part))
    if ('drawing' in part) return drawingHtml(part.drawing)
    if ('sheet' in part) return sheet(part.sheet.map(drawBallot))
    if ('changes' in part)
      return facts(
        part.changes.map(({ label, before, after }) => [
          label,
          before ? html`<del>${userText(before)}</del><br><ins>${userText(after)}</ins>` : after,
        ]),
      )
    if ('heading' in part) return heading(lineHtml(part.heading))
    if ('folded' in part) return details(lineHtml(part.folded), drawParts(part.parts))
    if ('facts' in part) return facts(part.facts.map(([label, value]) => [lineHtml(label), lineHtml(value)]))
    if ('table' in part) return numbersTable(part.table.map((row) => row.map(lineHtml)))

    const items = part.list.map((item) =>
      typeof item === 'string' ? lineHtml(item) : html`${lineHtml(item.text)} ${strong(item.mark)}`,
    )
    return list(items, part.isNumbered ? 'numbers' : 'bullets')
  })
}

/** Draws a table whose first row has the headings, and whose first column has the labels. */
export function numbersTable([head = [], ...rows]: readonly (readonly HtmlPart[])[]): Html {
  const [first, ...columns] = head
  const heads = columns.map((name) => tagged('th', name, { scope: 'col', class: 'number' }))
  const body = rows.map(([label, ...numbers]) => [
    tagged('th', label, { scope: 'row' }),
    numbers.map((number) => tagged('td', number, { class: 'number' })),
  ])
  return tableOf([tagged('th', first, { scope: 'col' }), heads], body)
}
