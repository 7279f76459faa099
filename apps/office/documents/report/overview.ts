/** Writes the table of a vote as HTML, for reports and for the clerk's desk. */
import { type ChangeLocale, hasTurnout, stateText } from '../../../../client/changes/index.ts'
import { drawOverview } from '../../../../client/drawing/index.ts'
import { type ElectionFigures, recordFigures } from '../../../../client/index.ts'
import { decide, type OverviewPaper, overviewRows } from '../../../../client/verdict/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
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

/** Describes an election in any status. Pass `figures` if a recount may have found a fault in them. */
export function overviewPaper(
  record: ElectionRecord,
  { changes }: { readonly changes: ChangeLocale },
  figures: ElectionFigures = recordFigures(record),
): OverviewPaper {
  const decision = hasTurnout(record) ? decide(figures) : undefined
  return { name: record.draft.name, state: stateText(record, changes), decision }
}
