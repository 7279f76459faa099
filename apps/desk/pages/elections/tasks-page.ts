/**
 * The page of an election's tasks. It shows the next task, the finished ones, and the people who still have
 * to act.
 */

import {
  closingOf,
  type ElectionRecord,
  isPollId,
  isVoid,
  madeChanges,
  statusOf,
} from '../../../../core/ledger/index.ts'
import { isChangeable } from '../../../office/changes/scope.ts'
import { type Html, html } from '../../../office/html.ts'
import { type DeskElection, loadElection, takenId } from '../../model/situation.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import { mayLogIn } from '../../model/tasks/enrolment.ts'
import { tasksOf } from '../../model/tasks/index.ts'
import type { Task, TaskId } from '../../model/tasks/task.ts'
import { copyHtml } from '../changes/copy.ts'
import { courseHtml } from '../changes/page.ts'
import { draftLinks } from '../draft/links.ts'
import {
  details,
  heading,
  largePanel,
  link,
  linkButton,
  list,
  panel,
  paragraph,
  remark,
  reminder,
  stack,
  withLink,
} from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { problemHtml } from '../frame/problem.ts'
import { about } from '../frame/subject.ts'
import { toMeeting } from '../meeting/entries.ts'
import { linkTo, type Page, type PageRequest, type Screen } from '../page.ts'
import { paperLinks, seriesOfPaper } from '../series/parts.ts'
import { TASKS_OF_PAPER } from '../series/routes.ts'
import { filesHtml } from '../voters/files.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { tableLinks } from '../voters/table.ts'
import { unknownElection } from './election-page.ts'
import { pollScreen, statusText } from './poll.ts'
import { deadlineHtml, TASK_PAGES } from './task-parts.ts'

export const tasksPage: Page = {
  path: 'election',
  show: async (request) => {
    const uuid = request.query.election ?? ''
    const poll = isPollId(uuid) ? await pollScreen(request, uuid) : undefined
    if (poll !== undefined) return poll
    const election = await loadElection(request, uuid)
    if (election?.poll !== undefined) return { goTo: linkTo('election', { election: election.poll }) }
    if (election === undefined) return unknownElection(request)
    const meeting = toMeeting(election.reading.value?.record)
    if (meeting !== undefined) return meeting
    const screen = await about(request, election, (local) => screenOf(local, election))
    const taken = await takenId(request, election)
    if (taken === undefined) return screen
    return {
      ...screen,
      body: [largePanel(problemHtml(request.texts, taken)), screen.body],
    }
  },
}

async function screenOf(request: PageRequest, election: DeskElection): Promise<Screen> {
  const { texts, now } = request
  const { uuid, name, reading, situation } = election
  const t = texts.elections
  const record = reading.value?.record
  const title = name || t.unnamed
  const back = ['elections', t.title] as const
  if (record && isVoid(record)) return { title, back, body: await abandoned(request, election, record) }
  const series = seriesOfPaper(record)
  const tasks = tasksOf(situation).filter(({ id }) => series === undefined || TASKS_OF_PAPER.includes(id))
  const next = tasks.find(({ state, isOptional }) => state === 'todo' && isOptional !== true)
  const to = linkTo('enrolment', { election: uuid })
  const changes = linkTo('changes', { election: uuid })
  const evidence = link(to, texts.enrolment.bringTitle)
  const parts = (['before', 'during', 'after'] as const).map((part) =>
    stack([
      heading(t.parts[part]),
      list(
        tasks.filter((task) => task.part === part).map((task) => row(request, election, task)),
        'tasks',
      ),
    ]),
  )
  return {
    title,
    back,
    body: [
      reading.problem &&
        panel(
          reading.readAt ? t.asOf({ time: formatOf(texts).recentTime(reading.readAt, now) }) : t.ownFiles,
        ),
      record && (await courseHtml(request, record)),
      tasks.some(({ id, state }) => id === 'requests' && state === 'todo') &&
        reminder(withLink(texts.plans.asked, changes, texts.plans.title)),
      outdatedListHtml(texts, election),
      series !== undefined && paragraph(link(linkTo('election', { election: series }), texts.papers.toAll)),
      next === undefined
        ? paragraph(t.nothing)
        : paragraph(
            linkButton(
              linkTo(TASK_PAGES[next.id]!, { election: uuid }),
              html`${t.next}: ${t.tasks[next.id]}`,
            ),
          ),
      mayLogIn(situation) && paragraph(html`${texts.enrolment.ifLogIn} ${evidence}`),
      parts,
      situation.files.voters !== undefined && tableLinks(texts, uuid),
      record &&
        (isChangeable(record, now) || madeChanges(record).length > 0) &&
        paragraph(linkButton(changes, texts.plans.title, 'secondary')),
      election.papers &&
        paperLinks(texts, election.papers, 'election', (one) => statusText(texts, { ...one, ...one.draft })),
      draftLinks(texts, uuid, record),
    ],
  }
}

function row(request: PageRequest, election: DeskElection, task: Task): Html {
  const { texts } = request
  const t = texts.elections
  const { id, state, obstacle, isOptional } = task
  const page = TASK_PAGES[id]
  const isOffered = isOptional === true && state === 'todo'
  const [look, text] = isOffered ? ['optional', t.optional] : [state, t.states[state]]
  const name = html`<span>${t.tasks[id]}</span> <span class="state state-${look}">${text}</span>`
  const isOpen = page !== undefined && state !== 'blocked'
  return stack([
    isOpen ? link(linkTo(page, { election: election.uuid }), name) : paragraph(name),
    obstacle && remark(t.obstacles[obstacle]),
    deadlineHtml(texts, election.situation, task),
    awaitedHtml(request, election, task),
  ])
}

/** Names the people who still have to act for a task, with a message that the clerk can send them. */
export function awaitedHtml(
  { texts }: PageRequest,
  { uuid, name, situation }: DeskElection,
  { id, awaited }: Task,
): Html | undefined {
  if (awaited === undefined) return undefined
  const t = texts.elections
  const { names, needed, mandatory = 0, until } = awaited
  const time = until === 0 ? '' : formatOf(texts).time(until)
  if (names.length === 0) {
    if (id === 'result') return undefined
    if (id === 'exchange') return remark(texts.enrolment.exchangeUntil({ time }))
    const isClosing = until === closingOf(situation.election!.record)
    return remark(isClosing ? t.until({ time }) : t.from({ time }))
  }
  const messages: Partial<Record<TaskId, string>> = {
    codes: t.codesText({ election: name, until: time }),
    signatures: t.signText({ election: name, until: time }),
    enrolment: t.signText({ election: name, until: time }),
    exchanged: t.signText({ election: name, until: time }),
    exchange: t.keyText({ election: name, until: time }),
    key: t.keyText({ election: name, until: time }),
    'return-key': texts.digits.key.message({ election: name, until: time }),
    totals: texts.paperTotals.message({ election: name }),
  }
  // Include the id, because another administrator can draft an election with the same name.
  const text = `${messages[id] ?? t.resultText({ election: name })}\n\n${t.id}: ${uuid}`
  const files = id === 'signatures' && situation.files.roll !== undefined ? filesHtml(texts, uuid) : undefined
  const sentence = (some: readonly string[], count: number): Html | undefined => {
    if (some.length === 0) return undefined
    const who = { names: formatOf(texts).names(some), needed: count, isSome: count < some.length }
    return remark(t.awaits({ ...who, until: time, hasUntil: time !== '' }))
  }
  const apart = needed < names.length ? mandatory : 0
  return stack([
    sentence(names.slice(0, apart), apart),
    sentence(names.slice(apart), needed - apart),
    details(t.askThem, html`${readyText(texts, `text-${id}`, t.askThem, text)}${files}`),
  ])
}

async function abandoned(
  request: PageRequest,
  election: DeskElection,
  record: ElectionRecord,
): Promise<Html> {
  const { texts } = request
  const { uuid, situation, papers } = election
  const { reason } = record
  const t = texts.elections
  // If roll and election key were ready, only the key of the return codes can have been missing.
  const key = hasDigits(situation) && situation.election!.ceremony.step === 'done' ? 'returnKey' : 'key'
  const why = [
    paragraph(t.wasAbandoned),
    reason?.startsWith('not ready') && paragraph(texts.lapsed[record.roll === undefined ? 'roll' : key]),
    reason?.startsWith('not opened') && paragraph(texts.lapsed.opening),
    reason && details(texts.details, paragraph(reason, { lang: 'en', dir: 'ltr' })),
  ]
  return stack([
    statusOf(record) === 'cancelled' ? await courseHtml(request, record) : largePanel(why),
    await copyHtml(request, election, record),
    papers && paperLinks(texts, papers, 'election', (one) => statusText(texts, { ...one, ...one.draft })),
    madeChanges(record).length > 0 &&
      paragraph(link(linkTo('changes', { election: uuid }), texts.plans.title)),
    situation.files.voters !== undefined &&
      paragraph(link(linkTo('put-away', { election: uuid }), t.tasks['put-away'])),
  ])
}
