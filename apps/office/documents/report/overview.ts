/** Writes the table of a vote as HTML, for reports and for the clerk's desk. */
import { drawOverview } from '../../../../client/drawing/overview.ts'
import { type OverviewPaper, overviewRows } from '../../../../client/verdict/overview.ts'
import type { Texts as ResultTexts } from '../../../locales/compiled/results.ts'
import type { Html } from '../../base/format/html.ts'
import { drawingHtml } from './drawing.ts'
import type { ReportLocale } from './locale.ts'

export interface OverviewLocale extends Pick<ReportLocale, 'verdicts'> {
  /** The words for the ballots that a chart's bars leave out. Reports have none. */
  readonly chart?: ResultTexts['chart']
}

export function overviewHtml(papers: readonly OverviewPaper[], { verdicts, chart }: OverviewLocale): Html {
  const rows = papers.flatMap((paper) => overviewRows(paper, verdicts, chart && { texts: chart }))
  return drawingHtml(drawOverview(rows, verdicts.verdict))
}
