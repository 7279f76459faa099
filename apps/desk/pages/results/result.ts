/**
 * The result page. It shows the result tables, a text for announcing the result, and the desk's recount of
 * the public record. Until there is a result, the page lists the trustees who still have to decrypt.
 */

import { factorProofsOf } from '../../../../client/archive/proofs.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import { type ElectionFigures, lacksPaperTotals } from '../../../../client/result/figures.ts'
import { compact, mapAsync } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { closingOf, votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { overviewPaper } from '../../../office/acts/requests/overview.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { folderOf, presentSettings } from '../../model/desk.ts'
import { declaredAt } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { ownRecord, recordsIn } from '../../model/members.ts'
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
  const { uuid, snapshot, papers } = election
  const t = texts.afterwards.result
  const record = ownRecord(election)
  if (!papers && !record) return messageScreen(t.title, whyNoRecord(request, election))
  if (record && !record.result) {
    const task = findTask(snapshot, 'result')
    const why = describeObstacle(texts, task) ?? t.notYet
    return { title: t.title, body: [paragraph(why), task && awaitedHtml(request, election, task)] }
  }

  const records = papers ? currentRecords(papers) : [record!]
  const figures = await mapAsync(
    records,
    (paper) => paper.result && loadFigures(folderOf(request, paper.draft.uuid), paper),
  )
  const voterTexts = await votersTexts(request, election.progress.letters)
  const { page } = await presentSettings(request)
  const notices = records.map((paper, i) => {
    if (figures[i]) return noticeText(voterTexts, figures[i], timeText(voterTexts, closingOf(paper)), page[0])
    const why = hasEndedWithoutResult(paper)
      ? statusText(voterTexts, paper)
      : voterTexts.afterwards.result.notYet
    return oneLine(`${paper.draft.name}: ${why}`)
  })
  const parts = [
    ...(await Promise.all(notices)),
    ...(await loneWarnings(request, voterTexts, election.members)),
  ]

  return {
    title: t.title,
    body: [
      record
        ? [drawPaperGap(texts, election, record), await summaryHtml(texts, figures[0]!)]
        : await drawPapers(texts, uuid, records, figures),
      figures.some(Boolean) && [
        await drawRecount(request, election, 'result', drawOnward(texts, election)),
        announcementHtml(request, voterTexts, { parts, page: 'result', query: { election: uuid } }),
      ],
    ],
  }
}

/** Warns if the paper totals are missing, or differ from the number of strikes. */
function drawPaperGap(texts: Texts, { uuid, snapshot }: DeskElection, record: ElectionRecord): PageContent {
  const t = texts.afterwards.result
  const ballots = agreedTotals(record)?.ballots
  const struck = votersOnPaper(record)
  if (ballots !== undefined)
    return (
      ballots !== struck && panel(translate((all) => all.totals.otherNumber({ ballots, struck }), texts.tag))
    )

  const why = areTotalsDue(record, snapshot) ? t.paperMissing : t.paperNotAgreed
  return findTask(snapshot, 'totals') && panel(html`${why} ${taskLink(texts, 'totals', uuid)}`)
}

/** Draws the table of several ballot papers. A paper without a result has no figures. */
async function drawPapers(
  texts: Texts,
  uuid: string,
  records: readonly ElectionRecord[],
  figures: readonly (ElectionFigures | undefined)[],
): Promise<PageContent> {
  const words = await loadTableLocale(texts)
  const changes = await loadChangeLocale(texts, records[0]!)
  const counted = compact(figures)
  const parts = counted.map(async (paper) => details(userText(paper.name), await resultHtml(texts, paper)))
  return [
    counted.some(lacksPaperTotals) &&
      panel(html`${texts.afterwards.result.paperMissing} ${taskLink(texts, 'totals', uuid)}`),
    resultsTableHtml(
      records.map((record, i) => overviewPaper(record, changes, figures[i])),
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
  const records = recordsIn(vote.counted)
  const { recounts, isUpToDate, problem } = await loadRecountStanding(vote)
  const drawButton = (text: string, kind?: 'secondary'): Html =>
    electionForm(path, election.uuid, submitRow(text, 'recount', kind))

  if (records.some(isDisposed) && problem === undefined)
    return [paragraph(texts.disposal.noRecount), isUpToDate && (await drawDownloads(request, election))]
  if (problem !== undefined)
    return [
      section({ class: 'mistakes' }, [
        subheading(t.isNotSound),
        paragraph(t.isNotSoundStory),
        details(texts.details, paragraph(problem, { lang: 'en', class: 'exact' })),
      ]),
      await drawDownloads(request, election),
      !records.some(isDisposed) && [
        !isUpToDate && paragraph(t.recountAgain),
        drawButton(t.recountNow, 'secondary'),
      ],
    ]
  if (isUpToDate)
    return [
      paragraph(records.some(isUnproven) ? t.isUnproven : t.isSound),
      onward,
      await drawDownloads(request, election, query.opens),
      recounts.some(({ language }) => language !== texts.tag) && drawButton(t.inThisLanguage, 'secondary'),
    ]
  if (declaredAt(records) === 0)
    return [paragraph(recounts.length > 0 ? t.recountAgain : t.recountStory), drawButton(t.recountNow)]

  const downloads = actions(
    button(t.openReport, 'report.html', 'secondary'),
    button(texts.afterwards.putAway.saveAll, 'all', 'secondary'),
  )
  return [onward, electionForm(path, election.uuid, downloads)]
}

/**
 * Whether rankings or grades lack factor proofs (docs/specification/counting.md), so that one trustee could
 * have falsified them. Votes that are simply added up are not affected.
 */
function isUnproven(record: ElectionRecord): boolean {
  const proven = factorProofsOf(record)?.proofs.length ?? 0
  return proven < record.decryptions.length && record.draft.questions.some(isNumbers)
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
  if (vote.counted.length > 0 && !recordsIn(vote.counted).some(isDisposed))
    await work.begin(linkTo(path, uuid), (reporter) =>
      network!.whileSending(reporter, (connection) => recountVote(vote, options, connection, reporter)),
    )
  return goToPage(path, uuid, ['all', 'report.html'].includes(opens) ? { opens } : {})
}
