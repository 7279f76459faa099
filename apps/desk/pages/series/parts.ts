/** The parts that the pages of an election get if it has several ballot papers. */

import type { GroupModel } from '../../../../client/group/model.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, type HtmlPart, userText } from '../../../office/base/format/html.ts'
import { type Allotment, audienceOf } from '../../../office/register/rolls/series/allot.ts'
import type { PublishedElection } from '../../model/members.ts'
import { heading, type PageContent, panelOf, rowLink, stack, table } from '../frame/components.ts'
import { linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { translateAll } from '../phrases.ts'

/** Whether an election is one ballot paper of a series, and no copy. */
export function isSinglePaper({ single, group }: PublishedElection): boolean {
  return single?.series !== undefined && group?.roster === undefined
}

export function audienceHtml(texts: Texts, series: PaperSeries, paper: number): HtmlPart {
  const audience = audienceOf(series, paper)
  if (audience === undefined) return texts.table.title
  if (choicesIn(series).includes(paper)) return texts.papers.chosen
  // A value can have a comma.
  const values = audience.values.map((value, i) => [i > 0 ? ' | ' : '', userText(value)])
  return [userText(audience.column), ' = ', values]
}

/** Shows how many voters of a list get each paper, and what is wrong or doubtful about that. */
export function allotmentHtml(
  texts: Texts,
  series: PaperSeries,
  { places, faults, doubts }: Allotment,
): Html {
  const t = texts.papers
  const rows = places.map((own, i) => [
    userText(series.papers[i]!),
    audienceHtml(texts, series, i),
    choicesIn(series).includes(i) ? '' : own.length,
  ])
  return stack([
    rows.length > 0 && table({ caption: t.title, columns: [t.name, t.audience, texts.voters.count], rows }),
    panelOf(translateAll(texts, [...faults, ...doubts])),
  ])
}

/** Links to each paper's list of the people who have voted. */
export function attendanceLinks(texts: Texts, { members }: GroupModel): PageContent {
  const rows = members.map(({ uuid, title }) =>
    rowLink(linkTo('attendance', uuid), userText(title), texts.attendance.title),
  )
  return listBelow(heading(texts.papers.title), rows, 'tasks')
}
