/** The page with the results of all ballot papers. One button recounts them all. */

import { currentRecords, type ElectionFigures, lacksPaperTotals } from '../../../../client/index.ts'
import {
  closingOf,
  countLeftOutBallots,
  type ElectionRecord,
  hasEndedWithoutResult,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { userText } from '../../../office/format/html.ts'
import { overviewPaper } from '../../../office/output/report/overview.ts'
import { votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { recountSeries } from '../../model/recount.ts'
import { afterwardsFile, isCurrent, loadFigures, stateOf } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import { statusText } from '../elections/poll.ts'
import { loadOverviewLocale } from '../ending/overview.ts'
import {
  actions,
  details,
  heading,
  lead,
  type PageContent,
  panel,
  paragraph,
  withLink,
} from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { drawDownloads } from '../results/archive-file.ts'
import { announcementHtml, beginRecount, isUnproven, onwardHtml } from '../results/result.ts'
import { noticeText, oneLine, resultHtml, resultsTableHtml } from '../results/tables.ts'

export const papersResultPage: DeskPage = electionPage({
  path: 'papers-result',
  show,
  submit: (request, election) => beginRecount(request, election, 'papers-result', recountSeries),
})

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { uuid, papers, progress } = election
  if (papers === undefined) return unknownElection(request)
  const { texts } = request
  const t = texts.afterwards.result
  const own = await votersTexts(request, progress.letters)
  const records = currentRecords(papers)
  const results = await Promise.all(records.map((record) => resultOf(request, own, record)))
  const words = await loadOverviewLocale(texts, records[0]!)
  const rows = results.map(({ figures }, i) => overviewPaper(records[i]!, words, figures))
  const counted = results.flatMap(({ figures }) => figures ?? [])
  const parts = counted.map(async (figures) =>
    details(userText(figures.name), await resultHtml(texts, figures)),
  )
  return {
    title: t.title,
    body: [
      counted.some(lacksPaperTotals) &&
        panel(withLink(t.paperMissing, linkTo('totals', { election: uuid }), texts.elections.tasks.totals)),
      resultsTableHtml(rows, words),
      counted.length > 0 && [
        await drawSeriesRecount(request, election, onwardHtml(texts, election)),
        heading(texts.ending.figures),
        await Promise.all(parts),
        announcementHtml(request, own, {
          parts: results.map(({ notice }) => notice),
          page: 'papers-result',
          query: { election: uuid },
        }),
      ],
    ],
  }
}

/** Offers the recount. After it, says how it ended, and shows `onward` and the downloads. */
export async function drawSeriesRecount(
  request: DeskPageRequest,
  election: DeskElection,
  onward?: PageContent,
): Promise<PageContent> {
  const { texts, folder } = request
  const t = texts.afterwards.result
  const { uuid } = election
  const records = recordsOf(election).filter(({ result }) => result !== undefined)
  const ballots = formatOf(texts).number(
    records.reduce((sum, one) => sum + one.ballots - countLeftOutBallots(one), 0),
  )
  const form = electionForm('papers-result', uuid, actions(button(t.recountNow({ ballots }), 'recount')))
  const kept = await Promise.all(
    records.map(({ draft }) => afterwardsFile(new ElectionFolder(folder, draft.uuid)).read()),
  )
  if (kept.some(({ record }) => record?.problem !== undefined))
    return [lead(t.isNotSound), paragraph(t.isNotSoundStory), await drawDownloads(request, election), form]
  const {
    calls = 0,
    callsInJointReport = 0,
    statesInJointReport,
  } = await afterwardsFile(election.folder).read()
  const isReported =
    calls === callsInJointReport &&
    records.every((one) => statesInJointReport?.[one.draft.uuid] === stateOf(one))
  if (!isReported || !kept.every((after, i) => isCurrent(after, records[i]!)))
    return [paragraph(statesInJointReport ? t.recountAgain : t.recountStory), form]
  const isOtherLanguage = kept.some(({ record }) => record?.language !== texts.tag)
  return [
    paragraph((records.some(isUnproven) ? t.isUnproven : t.isSound)({ ballots })),
    onward,
    await drawDownloads(request, election),
    isOtherLanguage &&
      electionForm('papers-result', uuid, actions(button(t.inThisLanguage, 'recount', 'plain'))),
  ]
}

/** Returns a paper's figures, and its part of the announcement in the voters' language `own`. */
async function resultOf(
  { folder, network }: DeskPageRequest,
  own: Texts,
  record: ElectionRecord,
): Promise<{ readonly figures?: ElectionFigures; readonly notice: string }> {
  const { uuid, name } = record.draft
  if (record.result === undefined) {
    const why = hasEndedWithoutResult(record) ? statusText(own, record) : own.afterwards.result.notYet
    return { notice: oneLine(`${name}: ${why}`) }
  }
  const figures = await loadFigures(new ElectionFolder(folder, uuid), record)
  const [page] = (await presentSettings({ folder, network })).page
  return {
    figures,
    notice: await noticeText(own, figures, formatOf(own).time(closingOf(record)), page),
  }
}
