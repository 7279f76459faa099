/** The one list of a vote's tasks: the state, the turnout and the next step. Later and finished tasks are folded. */

import { storedCause, storedCauseText } from '../../../../client/causes/index.ts'
import { shortageOf } from '../../../../client/index.ts'
import { isUuid } from '../../../../core/election/index.ts'
import {
  closingOf,
  type ElectionRecord,
  hasEndedWithoutResult,
  isCancelledAfterCount,
  isUpcoming,
  madeChanges,
  statusOf,
  takesBallots,
} from '../../../../core/ledger/index.ts'
import { loadTexts as loadCauses } from '../../../locales/compiled/causes.ts'
import { type Html, html } from '../../../office/format/html.ts'
import { lineHtml } from '../../../office/output/report/custody.ts'
import { isolated } from '../../../office/output/report/locale.ts'
import { isChangeable } from '../../../office/plans/changes/subjects.ts'
import { takesVoterChanges } from '../../../office/plans/voters/code-change.ts'
import { READING_FRESH_MS } from '../../limits.ts'
import { finishFollowUp } from '../../model/follow-ups.ts'
import { type DeskElection, loadElection, takenId } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { GIVEN_UP, isAdministratorOf } from '../../model/tasks/correction.ts'
import { mayLogIn } from '../../model/tasks/enrolment.ts'
import { dueTasks, type TaskObstacle } from '../../model/tasks/index.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { type CurrentElection, type VoteTask, voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { followUpsFile } from '../../store/follow-ups.ts'
import { copyHtml } from '../changes/copy.ts'
import { courseHtml } from '../changes/parts.ts'
import { draftLinks } from '../draft/links.ts'
import {
  actions,
  block,
  details,
  heading,
  largePanel,
  link,
  linkButton,
  list,
  type PageContent,
  paragraph,
  remark,
  stack,
} from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { about } from '../frame/subject.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import { isPastMeeting, meetingDetour } from '../meeting/entries.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { tableLinks } from '../voters/table.ts'
import { dueHtml, taskName } from './due.ts'
import { unknownElection } from './election-page.ts'
import { correctionsHtml, papersHtml } from './papers.ts'
import { pollScreen } from './poll.ts'
import { standingHtml, standingTime } from './standing.ts'
import { addressOf, awaitedHtml, deadlineHtml, type NamedTimes, staleHtml } from './task-parts.ts'

/** The obstacles that the top of the page explains. */
const SAID_ABOVE: readonly TaskObstacle[] = ['held', 'too-few']
const PARTS = ['before', 'during', 'after'] as const

export const tasksPage: DeskPage = {
  path: 'election',
  show: async (request) => {
    const uuid = request.query.election ?? ''
    const pageUrl = linkTo('election', { election: uuid })
    const working = workingScreen(request, pageUrl)
    if (working !== undefined) return working
    const group = isUuid(uuid) ? (await request.network!.group(uuid)).value : undefined
    if (group?.kind === 'poll') return pollScreen(request, group)
    const roster = group?.kind === 'meeting' && group.members[0]?.read.record
    if (roster) return { goTo: linkTo('election', { election: roster.draft.uuid }) }

    const election = await loadVote(request, uuid)
    if (election === undefined) return unknownElection(request)
    const id = election.poll ?? election.voteId
    if (id !== uuid) return { goTo: linkTo('election', { election: id }) }
    const meeting = meetingDetour(election)
    // The members of a cancelled meeting must still be told, and the results of a past one declared.
    const isOwed = election.kind === 'meeting' && dueTasks(election.snapshot).length > 0
    if (meeting !== undefined && !isOwed) return meeting
    const screen = await about(request, election, (local) => screenOf(local, election))
    const taken = await takenId(request, election)
    return {
      ...screen,
      body: [workReport(request, pageUrl), screen.body],
      notices: taken ? [{ rank: 'act', content: errorHtml(request.texts, taken) }] : [],
    }
  },
  submit: async (request, form) => {
    const election = await loadElection(request, form.text('election'))
    if (election === undefined) return unknownElection(request)
    await finishFollowUp(request, election.snapshot, form.text('done'))
    const paper = recordsOf(election).find(
      (one) => hasEndedWithoutResult(one) && one.draft.uuid === form.text('cancelled'),
    )
    if (paper !== undefined)
      await followUpsFile(request.folder, paper.draft.uuid).change((file) => ({
        ...file,
        done: [...file.done, GIVEN_UP],
      }))
    return { goTo: linkTo('election', { election: election.uuid }) }
  },
}

async function screenOf(request: DeskPageRequest, election: CurrentElection): Promise<DeskScreen> {
  const { texts, now } = request
  const { uuid, name, reading, slowest, snapshot, corrections } = election
  const t = texts.elections
  const record = slowest?.record
  const title = name || t.unnamed
  const back = ['elections', t.title] as const
  const { due, others } = voteTasks(election)
  const named: NamedTimes = new Set([record && standingTime(election, record)])
  const first = await firstHtml(request, election, due, named)
  const papers = await papersHtml(request, election, corrections)
  if (record && hasEndedWithoutResult(record)) {
    const end =
      isPastMeeting(record) && statusOf(record) !== 'cancelled'
        ? paragraph(link(linkTo('meeting', { election: uuid }), texts.ending.toMeeting))
        : await (corrections.length > 0 && !isCancelledAfterCount(record)
            ? courseHtml(request, record)
            : abandoned(request, election, record))
    return { title, back, body: [first, end, papers] }
  }
  const changes = linkTo('changes', { election: uuid })
  const evidence = link(linkTo('enrolment', { election: uuid }), texts.enrolment.bringTitle)
  const canChange = record !== undefined && (isChangeable(record, now) || madeChanges(record).length > 0)
  return {
    title,
    back,
    body: [
      staleHtml(request, reading),
      record && (await standingHtml(request, election, record)),
      first,
      outdatedListHtml(texts, election),
      papers,
      othersHtml(request, election, others, named),
      mayLogIn(snapshot) && details(texts.draft.more, paragraph(evidence)),
      canChange && correctionsHtml(request, election, corrections),
      actions(
        snapshot.files.voters !== undefined && tableLinks(texts, uuid),
        canChange && [
          isRegistrar(snapshot) &&
            recordsOf(snapshot).some(takesVoterChanges) &&
            linkButton(linkTo('spares', { election: uuid }), texts.spares.title, 'secondary'),
          linkButton(changes, texts.plans.title, 'secondary'),
        ],
      ),
      draftLinks(texts, uuid, record),
    ],
  }
}

/** Draws the due tasks. During a correction the desks take turns, so the page then follows the network. */
async function firstHtml(
  request: DeskPageRequest,
  vote: CurrentElection,
  due: readonly VoteTask[],
  named: NamedTimes,
): Promise<Html> {
  const { texts, now } = request
  const { slowest, snapshot } = vote
  const canCopy = (one: ElectionRecord): boolean =>
    hasEndedWithoutResult(one) && now < closingOf(one) && isAdministratorOf(one, snapshot)
  const isIdle =
    !hasEndedWithoutResult(slowest?.record) &&
    !recordsOf(snapshot).some((one) => canCopy(one) || shortageOf(one))
  const turn = {
    id: 'turn',
    'data-version': due.map(({ id, state }) => `${id} ${state}`).join(),
    'data-follows':
      due.some((task) => task.correction && task.state === 'awaited') &&
      linkTo('election', { election: vote.voteId }),
    'data-every': READING_FRESH_MS,
  }
  return block(
    turn,
    due.length > 0 ? await dueHtml(request, vote, due, named) : isIdle && paragraph(texts.elections.nothing),
  )
}

/** Draws the tasks that are not due. Those of a later part of the vote are folded until the clerk can do them. */
function othersHtml(
  request: DeskPageRequest,
  vote: CurrentElection,
  tasks: readonly VoteTask[],
  named: NamedTimes,
): PageContent {
  const t = request.texts.elections
  const record = vote.slowest?.record
  const now =
    record === undefined || isUpcoming(record) ? 'before' : takesBallots(record) ? 'during' : 'after'
  const laterParts = PARTS.slice(PARTS.indexOf(now) + 1)
  const foldOf = ({ id, state, part }: VoteTask): string | undefined => {
    // The result stays in sight, because clerks return to it.
    if (state === 'done' || state === 'passed')
      return id === 'result' || id === 'provisional' ? undefined : t.finished
    return state !== 'todo' && id !== 'successor' && laterParts.includes(part) ? t.parts[part] : undefined
  }

  return [undefined, ...laterParts.map((part) => t.parts[part]), t.finished].map((fold) => {
    const own = tasks.filter((task) => foldOf(task) === fold)
    const rows = own.map((task) =>
      row(request, vote, task, own.find(({ obstacle }) => obstacle === task.obstacle) === task, named),
    )
    if (rows.length === 0) return false
    return fold === undefined ? [heading(t.others), list(rows, 'tasks')] : details(fold, list(rows, 'tasks'))
  })
}

function row(
  request: DeskPageRequest,
  vote: CurrentElection,
  task: VoteTask,
  isObstacleNew: boolean,
  named: NamedTimes,
): Html {
  const { texts } = request
  const t = texts.elections
  const { state, obstacle, isOptional, election } = task
  const address = addressOf(election, task)
  const isOffered = isOptional === true && state === 'todo'
  const [look, text] = isOffered ? ['optional', t.optional] : [state, t.states[state]]
  const label = taskName(texts, vote, task)
  const name = html`<span>${label}</span> <span class="state state-${look}">${text}</span>`
  return stack([
    address ? link(address, name) : paragraph(name),
    obstacle && isObstacleNew && !SAID_ABOVE.includes(obstacle) && remark(t.obstacles[obstacle]),
    state !== 'blocked' && deadlineHtml(texts, election.snapshot, task, named),
    awaitedHtml(request, election, task, named),
  ])
}

async function abandoned(
  request: DeskPageRequest,
  election: DeskElection,
  record: ElectionRecord,
): Promise<Html> {
  const { texts } = request
  const { uuid, snapshot } = election
  const stored = storedCause(record)
  const reason = storedCauseText(stored, { causes: await loadCauses(texts.tag), name: isolated })
  const t = texts.elections
  // If roll and election key were ready, only the key of the return codes can have been missing.
  const key = hasDigits(snapshot) && snapshot.slowest!.ceremony.step === 'done' ? 'returnKey' : 'key'
  const why = [
    paragraph(t.wasAbandoned),
    stored.cause?.code === 'notReady' && paragraph(texts.lapsed[record.roll === undefined ? 'roll' : key]),
    stored.cause?.code === 'notOpened' && paragraph(texts.lapsed.opening),
    details(texts.details, paragraph(lineHtml(reason))),
  ]
  return stack([
    statusOf(record) === 'abandoned' ? largePanel(why) : await courseHtml(request, record),
    await copyHtml(request, election, record),
    madeChanges(record).length > 0 &&
      paragraph(link(linkTo('changes', { election: uuid }), texts.plans.title)),
    snapshot.files.voters !== undefined &&
      paragraph(link(linkTo('put-away', { election: uuid }), t.tasks['put-away'])),
  ])
}
