/** The table of a whole vote, as a part of a view. */
import { type ChangeLocale, hasTurnout, stateText } from '../../../../client/changes/index.ts'
import { type Drawing, drawOverview } from '../../../../client/drawing/index.ts'
import { type ElectionFigures, recordFigures } from '../../../../client/index.ts'
import { decide, type OverviewPaper, overviewRows } from '../../../../client/verdict/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import type { ViewLocale } from '../view.ts'

/** Describes an election in any status. Pass `figures` if a recount may have found a fault in them. */
export function overviewPaper(
  record: ElectionRecord,
  changes: ChangeLocale,
  figures: ElectionFigures = recordFigures(record),
): OverviewPaper {
  const decision = hasTurnout(record) ? decide(figures) : undefined
  return { name: record.draft.name, state: stateText(record, changes), decision }
}

export function drawPapers(papers: readonly OverviewPaper[], locale: ViewLocale): Drawing {
  const rows = papers.flatMap((paper) => overviewRows(paper, locale, locale.chart && { texts: locale.chart }))
  return drawOverview(rows, locale.verdict)
}
