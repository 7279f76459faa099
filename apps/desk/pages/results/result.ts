/**
 * The result page. It shows the result tables, a text for announcing the result, and the desk's recount of
 * the public record. Until there is a result, the page lists the trustees who still have to decrypt.
 */

import {
  currentRecords,
  type ElectionFigures,
  factorProofsOf,
  lacksPaperTotals,
} from '../../../../client/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import {
  agreedTotals,
  closingOf,
  countLeftOutBallots,
  type ElectionRecord,
  hasEndedWithoutResult,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { overviewPaper } from '../../../office/acts/index.ts'
import { type Html, html, userText } from '../../../office/base/index.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { ownRecord, recordsOf } from '../../model/members.ts'
import { recountElection, recountSeries } from '../../model/recount.ts'
import { areTotalsDue } from '../../model/tasks/after.ts'
import { findTask, isToDo, type TaskId, tasksOf } from '../../model/tasks/index.ts'
import { afterwardsFile, isCurrent, loadFigures, stateOf } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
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
import { electionForm, readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { callsOf } from '../return-codes/calls.ts'
import { drawDownloads, loadRecountProblem } from './archive-file.ts'
import { loadTableLocale, noticeText, oneLine, resultHtml, resultsTableHtml, summaryHtml } from './tables.ts'

export const resultPage: DeskPage = electionPage({
  path: 'result',
  show,
  submit: (request, election) => beginRecount(request, election, 'result'),
})

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { texts, query } = request
  const { uuid, snapshot, papers } = election
  const t = texts.afterwards.result
  const record = ownRecord(election)
  if (!papers && !record) return messageScreen(t.title, whyNoRecord(request, election))
  if (record && !record.result) {
    const task = findTask(snapshot, 'result')
    const why = task?.obstacle === undefined ? t.notYet : texts.elections.obstacles[task.obstacle]
    return { title: t.title, body: [paragraph(why), task && awaitedHtml(request, election, task)] }
  }
  if (query.file !== undefined) return goToPage('kept', uuid, { file: query.file })

  const records = papers ? currentRecords(papers) : [record!]
  const figures = await Promise.all(
    records.map(
      (paper) => paper.result && loadFigures(new ElectionFolder(request.folder, paper.draft.uuid), paper),
    ),
  )
  const voterTexts = await votersTexts(request, election.progress.letters)
  const { page } = await presentSettings(request)
  const notices = records.map((paper, i) => {
    if (figures[i])
      return noticeText(voterTexts, figures[i], formatOf(voterTexts).time(closingOf(paper)), page[0])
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
        await drawRecount(request, election, drawOnward(texts, election)),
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
  const counted = figures.filter((paper) => paper !== undefined)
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

/** Offers to recount the public records, or says how the recount ended. A sound result also gets `onward`. */
export async function drawRecount(
  request: DeskPageRequest,
  election: DeskElection,
  onward?: PageContent,
): Promise<PageContent> {
  const { texts, folder } = request
  const t = texts.afterwards.result
  const records = recordsOf(election).filter(({ result }) => result)
  const recounts = await Promise.all(
    records.map(({ draft }) => afterwardsFile(new ElectionFolder(folder, draft.uuid)).read()),
  )
  const ballots = formatOf(texts).number(
    records.reduce((sum, record) => sum + record.ballots - countLeftOutBallots(record), 0),
  )
  const drawButton = (text: string, kind?: 'secondary'): Html =>
    electionForm('result', election.uuid, submitRow(text, 'recount', kind))

  const isOutdated = !recounts.every((after, i) => isCurrent(after, records[i]!))
  const problem = await loadRecountProblem(request, records)
  if (problem !== undefined)
    return [
      section({ class: 'mistakes' }, [
        subheading(t.isNotSound),
        paragraph(t.isNotSoundStory),
        details(texts.details, paragraph(problem, { lang: 'en', class: 'exact' })),
      ]),
      await drawDownloads(request, election),
      isOutdated && paragraph(t.recountAgain),
      drawButton(t.recountNow({ ballots }), 'secondary'),
    ]

  const {
    calls = 0,
    callsInJointReport = 0,
    statesInJointReport,
  } = await afterwardsFile(election.folder).read()
  const lacksJointReport =
    election.papers &&
    (calls !== callsInJointReport ||
      records.some((record) => statesInJointReport?.[record.draft.uuid] !== stateOf(record)))
  // Printing the declaration also recounts.
  if (isOutdated && onward && isToDo(election.snapshot, 'declaration')) return onward
  if (lacksJointReport || isOutdated)
    return [
      paragraph(recounts.some(({ record }) => record) ? t.recountAgain : t.recountStory),
      drawButton(t.recountNow({ ballots })),
    ]

  return [
    paragraph((records.some(isUnproven) ? t.isUnproven : t.isSound)({ ballots })),
    onward,
    await drawDownloads(request, election),
    recounts.some(({ record }) => record!.language !== texts.tag) &&
      drawButton(t.inThisLanguage, 'secondary'),
  ]
}

/**
 * Whether rankings or grades lack factor proofs (docs/specification/counting.md), so that one trustee could
 * have falsified them. Votes that are simply added up are not affected.
 */
function isUnproven(record: ElectionRecord): boolean {
  const proven = factorProofsOf(record)?.proofs.length ?? 0
  return proven < record.decryptions.length && record.draft.questions.some(isNumbers)
}

/** Starts a recount, as the background work of the page at `path`. A meeting's report covers all its motions. */
export async function beginRecount(
  { network, work, texts, folder: desk }: DeskPageRequest,
  election: DeskElection,
  path: string,
): Promise<undefined> {
  const { uuid, folder, joint, kind } = election
  if (kind === 'election' && !ownRecord(election)?.result) return

  const run = kind === 'election' ? recountElection : recountSeries
  const poll = joint?.kind === 'poll' ? joint.id : undefined
  const recount = { desk, folder, language: texts.tag, calls: await callsOf(election), poll }
  await work.begin(linkTo(path, uuid), (reporter) =>
    network!.whileSending(reporter, async (connection) => run(recount, connection, reporter)),
  )
}
