/**
 * The result page. It shows the result tables, a text for announcing the result, and the desk's recount of
 * the public record. Until there is a result, the page lists the trustees who still have to decrypt.
 */

import { factorProofsOf } from '../../../../client/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import {
  agreedTotals,
  closingOf,
  countLeftOutBallots,
  type ElectionRecord,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { textOf } from '../../../office/diagnostics/message.ts'
import { type Html, html } from '../../../office/format/html.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { ownRecord } from '../../model/members.ts'
import { recountElection } from '../../model/recount.ts'
import { areTotalsDue } from '../../model/tasks/after.ts'
import { findTask, type TaskId, tasksOf } from '../../model/tasks/index.ts'
import { afterwardsFile, type ClosingSteps, isCurrent, loadFigures } from '../../store/afterwards.ts'
import { loneWarnings } from '../elections/custody.ts'
import { electionPage } from '../elections/election-page.ts'
import { addressOf, awaitedHtml } from '../elections/task-parts.ts'
import {
  actions,
  details,
  link,
  linkButton,
  type PageContent,
  panel,
  paragraph,
  section,
  stack,
  subheading,
} from '../frame/components.ts'
import { button, electionForm, readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { callsOf } from '../return-codes/calls.ts'
import { drawDownloads } from './archive-file.ts'
import { noticeText, summaryHtml } from './tables.ts'

export const resultPage: DeskPage = electionPage({ path: 'result', show, submit })

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { texts } = request
  const { uuid, snapshot, folder } = election
  const t = texts.afterwards.result
  const record = ownRecord(election)
  if (record === undefined) return { title: t.title, body: paragraph(whyNoRecord(request, election)) }
  if (record.result === undefined) {
    const task = findTask(snapshot, 'result')
    const why = task?.obstacle === undefined ? t.notYet : texts.elections.obstacles[task.obstacle]
    return {
      title: t.title,
      body: [paragraph(why), task && awaitedHtml(request, election, task)],
    }
  }
  const { file } = request.query
  if (file !== undefined) return { goTo: linkTo('kept', { election: uuid, file }) }

  const after = await afterwardsFile(folder).read()
  const { page } = await presentSettings(request)
  const own = await votersTexts(request, election.progress.letters)
  const totals = findTask(snapshot, 'totals')
  const agreed = agreedTotals(record)
  const struck = votersOnPaper(record)
  const figures = await loadFigures(folder, record)
  const isPaperMissing = totals !== undefined && agreed === undefined
  const whyMissing = areTotalsDue(record, snapshot) ? t.paperMissing : t.paperNotAgreed
  const totalsLink = link(linkTo('totals', { election: uuid }), texts.elections.tasks.totals)
  const notice = await noticeText(own, figures, formatOf(own).time(closingOf(record)), page[0])
  const warnings = await loneWarnings(request, own, election.members)
  return {
    title: t.title,
    body: [
      isPaperMissing && panel(html`${whyMissing} ${totalsLink}`),
      agreed !== undefined &&
        agreed.ballots !== struck &&
        panel(textOf((all) => all.totals.otherNumber({ ballots: agreed.ballots, struck }), texts.tag)),
      await summaryHtml(texts, figures),
      await drawRecount(request, election, record, after),
      announcementHtml(request, own, {
        parts: [notice, ...warnings],
        page: 'result',
        query: { election: uuid },
      }),
      onwardHtml(texts, election),
    ],
  }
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
export function onwardHtml(texts: Texts, election: DeskElection): PageContent {
  const later: readonly TaskId[] = ['lot', 'declare', 'declaration', 'put-away']
  const task = tasksOf(election.snapshot).find(({ id, state }) => later.includes(id) && state === 'todo')
  return task && actions(linkButton(addressOf(election, task)!, texts.elections.tasks[task.id]))
}

/** Offers to fetch and recount the public record, or says how the recount ended. */
export async function drawRecount(
  request: DeskPageRequest,
  election: DeskElection,
  record: ElectionRecord,
  after: ClosingSteps,
): Promise<Html> {
  const { texts } = request
  const t = texts.afterwards.result
  const kept = after.record
  const number = formatOf(texts).number(record.ballots - countLeftOutBallots(record))
  const recounting = (text: string, kind?: 'secondary'): Html =>
    electionForm('result', election.uuid, actions(button(text, 'recount', kind)))
  if (kept === undefined || !isCurrent(after, record))
    return stack([
      paragraph(kept === undefined ? t.recountStory : t.recountAgain),
      recounting(t.recountNow({ ballots: number })),
    ])
  const links = await drawDownloads(request, election)
  const verdict = (isUnproven(record) ? t.isUnproven : t.isSound)({
    ballots: formatOf(texts).number(kept.ballots),
  })
  if (kept.problem === undefined)
    return stack([
      paragraph(verdict),
      links,
      kept.language !== texts.tag && recounting(t.inThisLanguage, 'secondary'),
    ])
  return stack([
    section({ class: 'mistakes' }, [
      subheading(t.isNotSound),
      paragraph(t.isNotSoundStory),
      details(texts.details, paragraph(kept.problem, { lang: 'en', class: 'exact' })),
    ]),
    links,
    recounting(t.recountNow({ ballots: number }), 'secondary'),
  ])
}

/**
 * Whether rankings or grades lack factor proofs (docs/specification/counting.md), so that one trustee could
 * have falsified them. Votes that are simply added up are not affected.
 */
export function isUnproven(record: ElectionRecord): boolean {
  const proven = factorProofsOf(record)?.proofs.length ?? 0
  return proven < record.decryptions.length && record.draft.questions.some(isNumbers)
}

async function submit(request: DeskPageRequest, election: DeskElection): Promise<undefined> {
  if (ownRecord(election)?.result) await beginRecount(request, election, 'result', recountElection)
}

/** Starts a recount, as the background work of the page at `path`. */
export async function beginRecount(
  { network, work, texts, folder: desk }: DeskPageRequest,
  election: DeskElection,
  path: string,
  run: (...args: Parameters<typeof recountElection>) => Promise<unknown>,
): Promise<undefined> {
  const { folder, joint } = election
  const poll = joint?.kind === 'poll' ? joint.id : undefined
  const recount = {
    desk,
    folder,
    language: texts.tag,
    calls: await callsOf(election),
    poll,
  }
  await work.begin(linkTo(path, { election: election.uuid }), (reporter) =>
    network!.whileSending(reporter, (connection) => run(recount, connection, reporter)),
  )
}
