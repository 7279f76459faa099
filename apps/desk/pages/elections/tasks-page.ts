/**
 * The page of an election's tasks. What needs action comes first, and finished tasks are folded.
 */

import {
  type ElectionRecord,
  isPollId,
  isVoid,
  madeChanges,
  statusOf,
} from '../../../../core/ledger/index.ts'
import { type Html, html } from '../../../office/html.ts'
import { isChangeable } from '../../../office/plans/changes/scope.ts'
import { finishFollowUp } from '../../model/follow-ups.ts'
import { type DeskElection, loadElection, takenId } from '../../model/situation.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import { mayLogIn } from '../../model/tasks/enrolment.ts'
import { dueTasks, tasksOf } from '../../model/tasks/index.ts'
import { isRegistrar, type Task } from '../../model/tasks/task.ts'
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
  paragraph,
  remark,
  stack,
} from '../frame/components.ts'
import { problemHtml } from '../frame/problem.ts'
import { about } from '../frame/subject.ts'
import { isPastMeeting, toMeeting } from '../meeting/entries.ts'
import { linkTo, type Page, type PageRequest, type Screen } from '../page.ts'
import { paperLinks, seriesOfPaper } from '../series/parts.ts'
import { TASKS_OF_PAPER } from '../series/routes.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { tableLinks } from '../voters/table.ts'
import { dueHtml } from './due.ts'
import { unknownElection } from './election-page.ts'
import { pollScreen, statusText } from './poll.ts'
import { addressOf, awaitedHtml, deadlineHtml, staleHtml } from './task-parts.ts'

export const tasksPage: Page = {
  path: 'election',
  show: async (request) => {
    const uuid = request.query.election ?? ''
    const poll = isPollId(uuid) ? await pollScreen(request, uuid) : undefined
    if (poll !== undefined) return poll
    const election = await loadElection(request, uuid)
    if (election?.poll !== undefined) return { goTo: linkTo('election', { election: election.poll }) }
    if (election === undefined) return unknownElection(request)
    const meeting = toMeeting(election.slowest?.record)
    // The members of a cancelled meeting must still be told, and the results of a past one declared.
    const isOwed = election.kind === 'meeting' && dueTasks(election.situation).length > 0
    if (meeting !== undefined && !isOwed) return meeting
    const screen = await about(request, election, (local) => screenOf(local, election))
    const taken = await takenId(request, election)
    const { texts } = request
    const { situation } = election
    const content = taken ? problemHtml(texts, taken) : paragraph(texts.successor.removed)
    const when = taken !== undefined || (situation.isRemoved === true && isRegistrar(situation))
    return { ...screen, notices: [{ rank: 'act', when, content }] }
  },
  submit: async (request, form) => {
    const election = await loadElection(request, form.text('election'))
    if (election === undefined) return unknownElection(request)
    await finishFollowUp(request, election.situation, form.text('done'))
    return { goTo: linkTo('election', { election: election.uuid }) }
  },
}

async function screenOf(request: PageRequest, election: DeskElection): Promise<Screen> {
  const { texts, now } = request
  const { uuid, name, reading, slowest, situation } = election
  const t = texts.elections
  const record = slowest?.record
  const title = name || t.unnamed
  const back = ['elections', t.title] as const
  if (record && isVoid(record)) {
    const due = dueTasks(situation)
    const body = [
      due.length > 0 && (await dueHtml(request, election, due)),
      isPastMeeting(record) && statusOf(record) !== 'cancelled'
        ? paragraph(link(linkTo('meeting', { election: uuid }), texts.ending.toMeeting))
        : await abandoned(request, election, record),
    ]
    return { title, back, body }
  }
  const series = seriesOfPaper(election)
  const tasks = tasksOf(situation).filter(({ id }) => series === undefined || TASKS_OF_PAPER.includes(id))
  const due = dueTasks(situation, tasks)
  // The result stays in sight, because clerks return to it.
  const finished = tasks.filter(
    ({ id, state }) => ['done', 'passed'].includes(state) && id !== 'result' && id !== 'provisional',
  )
  const changes = linkTo('changes', { election: uuid })
  const evidence = link(linkTo('enrolment', { election: uuid }), texts.enrolment.bringTitle)
  const rowOf = (task: Task): Html => row(request, election, task)
  const parts = (['before', 'during', 'after'] as const).map((part) => {
    const own = tasks.filter((task) => task.part === part && !due.includes(task) && !finished.includes(task))
    return own.length > 0 && [heading(t.parts[part]), list(own.map(rowOf), 'tasks')]
  })
  return {
    title,
    back,
    body: [
      staleHtml(request, reading),
      record && statusOf(record) !== 'closed' && paragraph(statusText(texts, record)),
      due.length > 0 ? await dueHtml(request, election, due) : !series && paragraph(t.nothing),
      series !== undefined && paragraph(link(linkTo('election', { election: series }), texts.papers.toAll)),
      outdatedListHtml(texts, election),
      record && (await courseHtml(request, record)),
      parts,
      finished.length > 0 && details(t.finished, list(finished.map(rowOf), 'tasks')),
      mayLogIn(situation) && details(texts.draft.more, paragraph(evidence)),
      situation.files.voters !== undefined && tableLinks(texts, uuid),
      record &&
        (isChangeable(record, now) || madeChanges(record).length > 0) &&
        paragraph(linkButton(changes, texts.plans.title, 'secondary')),
      election.papers && paperLinks(texts, election.papers, 'election', (one) => statusText(texts, one)),
      draftLinks(texts, uuid, record),
    ],
  }
}

function row(request: PageRequest, election: DeskElection, task: Task): Html {
  const { texts } = request
  const t = texts.elections
  const { id, state, obstacle, isOptional } = task
  const address = addressOf(election, task)
  const isOffered = isOptional === true && state === 'todo'
  const [look, text] = isOffered ? ['optional', t.optional] : [state, t.states[state]]
  const name = html`<span>${t.tasks[id]}</span> <span class="state state-${look}">${text}</span>`
  return stack([
    address ? link(address, name) : paragraph(name),
    obstacle && remark(t.obstacles[obstacle]),
    state !== 'blocked' && deadlineHtml(texts, election.situation, task),
    awaitedHtml(request, election, task),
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
  const key = hasDigits(situation) && situation.slowest!.ceremony.step === 'done' ? 'returnKey' : 'key'
  const why = [
    paragraph(t.wasAbandoned),
    reason?.startsWith('not ready') && paragraph(texts.lapsed[record.roll === undefined ? 'roll' : key]),
    reason?.startsWith('not opened') && paragraph(texts.lapsed.opening),
    reason && details(texts.details, paragraph(reason, { lang: 'en', dir: 'ltr' })),
  ]
  return stack([
    statusOf(record) === 'abandoned' ? largePanel(why) : await courseHtml(request, record),
    await copyHtml(request, election, record),
    papers && paperLinks(texts, papers, 'election', (one) => statusText(texts, one)),
    madeChanges(record).length > 0 &&
      paragraph(link(linkTo('changes', { election: uuid }), texts.plans.title)),
    situation.files.voters !== undefined &&
      paragraph(link(linkTo('put-away', { election: uuid }), t.tasks['put-away'])),
  ])
}
