/** Writes drawings as HTML, for reports and for the clerk's desk. */

import { drawOverview } from '../../../../client/drawing/overview.ts'
import { drawProse } from '../../../../client/drawing/prose.ts'
import type { Drawing } from '../../../../client/drawing/tree.ts'
import { type OverviewPaper, overviewRows } from '../../../../client/verdict/overview.ts'
import type { Texts as ResultTexts } from '../../../locales/compiled/results.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { lineHtml } from './custody.ts'
import type { ReportLocale } from './locale.ts'

/** Writes a drawing. Escapes all texts and all values of attributes. */
export function drawingHtml(drawing: Drawing): Html {
  if (typeof drawing === 'string') return lineHtml(drawing)
  if ('foreign' in drawing) return userText(drawing.foreign)
  if (!('tag' in drawing)) return html`${drawing.map(drawingHtml)}`
  const { tag, attributes, children } = drawing
  const written = Object.entries(attributes).map(([name, value]) => html` ${name}="${value}"`)
  return html`<${tag}${written}>${drawingHtml(children)}</${tag}>`
}

/** Writes an administrator's text with its paragraphs, lists and links. */
export function proseHtml(text: string): Html {
  return drawingHtml(drawProse(text))
}

export interface OverviewLocale extends Pick<ReportLocale, 'verdicts'> {
  /** The words for the ballots that a chart's bars leave out. Reports have none. */
  readonly chart?: ResultTexts['chart']
}

export function overviewHtml(papers: readonly OverviewPaper[], { verdicts, chart }: OverviewLocale): Html {
  const rows = papers.flatMap((paper) => overviewRows(paper, verdicts, chart && { texts: chart }))
  return drawingHtml(drawOverview(rows, verdicts.verdict))
}
