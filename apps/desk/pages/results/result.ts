/**
 * The result page. It shows the result tables, a text for announcing the result, and the desk's recount of
 * the public record. Until there is a result, the page lists the trustees who still have to decrypt.
 */

import type { Member } from '../../../../client/group/member.ts'
import { type ElectionFigures, lacksPaperTotals } from '../../../../client/result/figures.ts'
import { compact, mapAsync } from '../../../../core/base/lists.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { overviewPaper } from '../../../office/acts/requests/overview.ts'
import { isUnproven } from '../../../office/audit/verify.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { folderOf, presentSettings } from '../../model/desk.ts'
import { declaredAt } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { loadRecountStanding, recountVote, wholeVoteOf } from '../../model/recount.ts'
import { areTotalsDue } from '../../model/tasks/after.ts'
import { findTask, type TaskId, tasksOf } from '../../model/tasks/index.ts'
import { printsDigits } from '../../model/tasks/return-codes.ts'
import { loadFigures } from '../../store/afterwards.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { loneWarnings } from '../elections/custody.ts'
import { electionPage } from '../elections/election-page.ts'
import { statusText } from '../elections/poll.ts'
import { addressOf, awaitedHtml, taskLink } from '../elections/task-parts.ts'
import {
  actions,
  details,
  linkButton,
  type PageContent,
  panel,
  paragraph,
  section,
  subheading,
} from '../frame/components.ts'
import { button, electionForm, readyText } from '../frame/fields.ts'
import { textLanguageForm } from '../frame/language.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { describeObstacle, timeText } from '../phrases.ts'
import { drawDownloads } from './downloads.ts'
import { loadTableLocale, noticeText, oneLine, resultHtml, resultsTableHtml, summaryHtml } from './tables.ts'

export const resultPage: DeskPage = electionPage({
  path: 'result',
  show,
  readsAnew: true,
  submit: (request, election, form) => beginRecount(request, election, 'result', form.does),
})

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { texts } = request
  const { uuid, snapshot, single, members } = election
  const t = texts.afterwards.result
  if (members.length === 0) return messageScreen(t.title, whyNoRecord(request, election))
  if (single && !single.isCounted) {
    const task = findTask(snapshot, 'result')
    const why = describeObstacle(texts, task) ?? t.notYet
    return { title: t.title, body: [paragraph(why), task && awaitedHtml(request, election, task)] }
  }

  const figures = await mapAsync(members, (paper) =>
    paper.isCounted ? loadFigures(folderOf(request, paper.uuid), paper) : undefined,
  )
  const voterTexts = await votersTexts(request, election.progress.letters)
  const { page } = await presentSettings(request)
  const notices = members.map((paper, i) => {
    if (figures[i]) return noticeText(voterTexts, figures[i], timeText(voterTexts, paper.closesAt), page[0])
    const why = hasEndedWithoutResult(paper)
      ? statusText(voterTexts, paper)
      : voterTexts.afterwards.result.notYet
    return oneLine(`${paper.title}: ${why}`)
  })
  const parts = [...(await Promise.all(notices)), ...(await loneWarnings(request, voterTexts, members))]

  return {
    title: t.title,
    body: [
      single
        ? [drawPaperGap(texts, election, single, figures[0]!), await summaryHtml(texts, figures[0]!)]
        : await drawPapers(texts, uuid, members, figures),
      figures.some(Boolean) && [
        await drawRecount(request, election, 'result', drawOnward(texts, election)),
        announcementHtml(request, voterTexts, { parts, page: 'result', query: { election: uuid } }),
      ],
    ],
  }
}

/** Warns if the paper totals are missing, or differ from the number of strikes. */
function drawPaperGap(
  texts: Texts,
  { uuid, snapshot }: DeskElection,
  member: Member,
  { paper }: ElectionFigures,
): PageContent {
  const t = texts.afterwards.result
  const ballots = paper?.totals?.ballots
  const struck = member.votersOnPaper
  if (ballots !== undefined)
    return (
      ballots !== struck && panel(translate((all) => all.totals.otherNumber({ ballots, struck }), texts.tag))
    )

  const why = areTotalsDue(member, snapshot) ? t.paperMissing : t.paperNotAgreed
  return findTask(snapshot, 'totals') && panel(html`${why} ${taskLink(texts, 'totals', uuid)}`)
}

/** Draws the table of several ballot papers. A paper without a result has no figures. */
async function drawPapers(
  texts: Texts,
  uuid: string,
  members: readonly Member[],
  figures: readonly (ElectionFigures | undefined)[],
): Promise<PageContent> {
  const words = await loadTableLocale(texts)
  const changes = await loadChangeLocale(texts, members[0]!)
  const counted = compact(figures)
  const parts = counted.map(async (paper) => details(userText(paper.name), await resultHtml(texts, paper)))
  return [
    counted.some(lacksPaperTotals) &&
      panel(html`${texts.afterwards.result.paperMissing} ${taskLink(texts, 'totals', uuid)}`),
    resultsTableHtml(
      members.map((member, i) => overviewPaper(member, changes, figures[i])),
      words,
    ),
    parts.length > 0 && details(texts.ending.figures, await Promise.all(parts)),
  ]
}

interface Announcement {
  /** The paragraphs, in the voters' language. */
  readonly parts: readonly string[]
  /** The path and query of the page that shows it. */
  readonly page: string
  readonly query: Readonly<Record<string, string>>
}

/** Draws the text for the public in the voters' language `own`. */
export function announcementHtml(
  request: DeskPageRequest,
  own: Texts,
  { parts, page, query }: Announcement,
): PageContent {
  const { texts } = request
  const content = [
    readyText(texts, 'notice', texts.afterwards.result.notice, publicText(request, own, parts.join('\n\n'))),
    textLanguageForm(texts, own, { page, id: 'notice', query }),
  ]
  return details(texts.afterwards.result.announce, content)
}

/** Draws the button of the next task after the count; nothing if none can start. */
function drawOnward(texts: Texts, election: DeskElection): PageContent {
  const later: readonly TaskId[] = ['lot', 'declare', 'declaration', 'put-away']
  const task = tasksOf(election.snapshot).find(({ id, state }) => later.includes(id) && state === 'todo')
  return task && actions(linkButton(addressOf(election, task)!, texts.elections.tasks[task.id]))
}

/**
 * Offers to recount the vote, or says how the recount ended, on the page at `path`. A declared result always has
 * its downloads, which recount first if they must. A declared or sound result also gets `onward`.
 */
export async function drawRecount(
  request: DeskPageRequest,
  election: DeskElection,
  path: string,
  onward?: PageContent,
): Promise<PageContent> {
  const { texts, query } = request
  const t = texts.afterwards.result
  const vote = wholeVoteOf(request, election)
  const { counted } = vote
  const isDisposed = counted.some((member) => member.isDisposed)
  const { recounts, isUpToDate, problem } = await loadRecountStanding(vote)
  const drawButton = (text: string, kind?: 'secondary'): Html =>
    electionForm(path, election.uuid, submitRow(text, 'recount', kind))

  if (isDisposed && problem === undefined)
    return [paragraph(texts.disposal.noRecount), isUpToDate && (await drawDownloads(request, election))]
  if (problem !== undefined)
    return [
      section({ class: 'mistakes' }, [
        subheading(t.isNotSound),
        paragraph(t.isNotSoundStory),
        details(texts.details, paragraph(problem, { lang: 'en', class: 'exact' })),
      ]),
      await drawDownloads(request, election),
      !isDisposed && [!isUpToDate && paragraph(t.recountAgain), drawButton(t.recountNow, 'secondary')],
    ]
  if (isUpToDate)
    return [
      paragraph(counted.some(isUnproven) ? t.isUnproven : t.isSound),
      onward,
      await drawDownloads(request, election, query.opens),
      recounts.some(({ language }) => language !== texts.tag) && drawButton(t.inThisLanguage, 'secondary'),
    ]
  if (declaredAt(counted) === 0)
    return [paragraph(recounts.length > 0 ? t.recountAgain : t.recountStory), drawButton(t.recountNow)]

  const downloads = actions(
    button(t.openReport, 'report.html', 'secondary'),
    button(texts.afterwards.putAway.saveAll, 'all', 'secondary'),
  )
  return [onward, electionForm(path, election.uuid, downloads)]
}

/** Starts a recount as the background work of the page at `path`, and leads there. `opens` names a download. */
export async function beginRecount(
  request: DeskPageRequest,
  election: DeskElection,
  path: string,
  opens = '',
): Promise<PageResponse> {
  const { network, work, texts } = request
  const { uuid, snapshot } = election
  const vote = wholeVoteOf(request, election)
  const options = { language: texts.tag, takesCalls: printsDigits(snapshot) }
  if (vote.counted.length > 0 && !vote.counted.some(({ isDisposed }) => isDisposed))
    await work.begin(linkTo(path, uuid), (reporter) =>
      network!.whileSending(reporter, (connection) => recountVote(vote, options, connection, reporter)),
    )
  return goToPage(path, uuid, ['all', 'report.html'].includes(opens) ? { opens } : {})
}
