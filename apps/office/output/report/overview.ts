/** Writes the table of a vote as HTML, for reports and for the clerk's desk. */
import { type ChangeLocale, hasTurnout, stateText } from '../../../../client/changes/index.ts'
import { drawOverview } from '../../../../client/drawing/index.ts'
import { type ElectionFigures, recordFigures } from '../../../../client/index.ts'
import { decide, type OverviewPaper, overviewRows } from '../../../../client/verdict/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import type { Html } from '../../format/html.ts'
import { drawingHtml } from './drawing.ts'
import type { ReportLocale } from './locale.ts'

export function overviewHtml(
  papers: readonly OverviewPaper[],
  { verdicts }: Pick<ReportLocale, 'verdicts'>,
): Html {
  const rows = papers.flatMap((paper) => overviewRows(paper, verdicts))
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
