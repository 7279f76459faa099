/** Words how an election stands, and draws the table of a whole vote. */

import { waitLines } from '../../../../client/changes/count.ts'
import {
  changeText,
  courseLines,
  failureLines,
  madeText,
  outageLines,
} from '../../../../client/changes/lines.ts'
import { hasTurnout, stateText } from '../../../../client/changes/status.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import { drawOverview } from '../../../../client/drawing/overview.ts'
import type { Drawing } from '../../../../client/drawing/tree.ts'
import type { Member } from '../../../../client/group/member.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { type OverviewPaper, overviewRows } from '../../../../client/verdict/overview.ts'
import type { WholeAct } from '../../../../core/ledger/types/requests.ts'
import { type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import { type AnyStatus, outcomeOf } from '../../network/queries/request-status.ts'
import type { ViewLocale } from '../view.ts'

/** Describes an election in any status. Pass `figures` if a recount may have found a fault in them. */
export function overviewPaper(
  election: MemberOrRecord,
  changes: ChangeLocale,
  figures?: ElectionFigures,
): OverviewPaper {
  const record = toRecord(election)
  const decision = hasTurnout(record) ? decide(figures ?? recordFigures(record)) : undefined
  return { name: record.draft.name, state: stateText(record, changes), decision }
}

export function drawPapers(papers: readonly OverviewPaper[], locale: ViewLocale): Drawing {
  const rows = papers.flatMap((paper) => overviewRows(paper, locale, locale.chart && { texts: locale.chart }))
  return drawOverview(rows, locale.verdict)
}

/** Words what has changed an election's course, why its count waits or has failed, and the network's outages. */
export function wordCourse(
  { record }: Member,
  words: ChangeLocale,
): Readonly<Record<'state' | 'wait' | 'failure' | 'outages', readonly string[]>> {
  return {
    state: courseLines(record, words),
    wait: waitLines(record, words),
    failure: failureLines(record, words),
    outages: outageLines(record, words),
  }
}

/** Says what an act does to an election. */
export function wordAct({ record }: Member, act: WholeAct, words: ChangeLocale): string {
  return changeText(act, record, words)
}

/** Returns the changes that are made, oldest first, each with its time and its sentence. */
export function listMadeChanges(
  { record, changes }: Member,
  words: ChangeLocale,
): readonly (AnyStatus & { readonly time: number; readonly text: string })[] {
  return changes.map((made) => ({
    ...outcomeOf({ record, request: made.request }),
    time: made.time,
    text: madeText(made, record, words),
  }))
}
