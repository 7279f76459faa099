/** An election's one page: its state and turnout, the next step, and the ways to its voters, changes and result. */

import type { Member } from '../../../../client/group/member.ts'
import { without } from '../../../../core/base/lists.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { loadTexts as loadCauses } from '../../../locales/compiled/causes.ts'
import { viewDisposalState } from '../../../office/acts/disposal/view.ts'
import { isChangeable } from '../../../office/acts/requests/subjects.ts'
import { describeEnd, findQuorum } from '../../../office/acts/standing.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { isTooOld } from '../../../office/network/require-version.ts'
import { READING_FRESH_MS } from '../../limits.ts'
import { finishFollowUp } from '../../model/follow-ups.ts'
import { type DeskElection, findTakenId, loadElection } from '../../model/load-election.ts'
import { GIVEN_UP, isAdministratorOf } from '../../model/tasks/correction.ts'
import { listHolderOffices } from '../../model/tasks/ending.ts'
import { mayLogIn } from '../../model/tasks/enrolment.ts'
import { dueTasks, type TaskObstacle } from '../../model/tasks/index.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { isRegistrar, jointMembers } from '../../model/tasks/task.ts'
import { type CurrentElection, type VoteTask, voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { markFollowUp } from '../../store/follow-ups.ts'
import { copyHtml } from '../changes/copy.ts'
import { courseHtml } from '../changes/parts.ts'
import { drawDraftLinks } from '../draft/links.ts'
import {
  actions,
  block,
  details,
  largePanel,
  list,
  type PageContent,
  paragraph,
  rowLink,
  stack,
  withDetail,
} from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { button, electionForm } from '../frame/fields.ts'
import { goToPage, linkLine } from '../frame/patterns.ts'
import { about } from '../frame/subject.ts'
import { showPart } from '../frame/view.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import { meetingDetour } from '../meeting/meeting-page.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { linkParagraph, listIfAny, sideButton } from '../parts.ts'
import { drawSearchField } from '../polling/search.ts'
import { drawOutdatedList } from '../voters/outdated-list.ts'
import { takesCalls } from '../voters/person.ts'
import { dueHtml, taskName } from './due.ts'
import { unknownElection } from './election-page.ts'
import { papersHtml } from './papers.ts'
import { drawPoll, drawWidgetLines } from './poll.ts'
import { standingHtml, standingTime } from './standing.ts'
import { addressOf, awaitedHtml, deadlineHtml, type NamedTimes, staleHtml, taskLink } from './task-parts.ts'

/** The obstacles that no step of this clerk removes. The page names them, although it lists no blocked task. */
const LASTING_OBSTACLES: readonly TaskObstacle[] = [
  'not-administrator',
  'exchange-abandoned',
  'other-roll',
  'other-desk',
  'no-successor',
]

export const tasksPage: DeskPage = {
  path: 'election',
  show: async (request) => {
    const uuid = request.query.election ?? ''
    const pageUrl = linkTo('election', uuid)
    const working = workingScreen(request, pageUrl)
    if (working !== undefined) return working

    const group = isUuid(uuid) ? (await request.network!.group(uuid)).value : undefined
    if (group?.addsUp) return drawPoll(request, group)
    if (group?.roster && !group.only) return goToPage('election', group.roster.uuid)

    const election = await loadVote(request, uuid)
    if (election === undefined) return unknownElection(request)
    const id = election.poll ?? election.voteId
    if (id !== uuid) return goToPage('election', id)
    const meeting = meetingDetour(election)
    // The members of an ended meeting must still be told, and the results of a past one declared.
    const isOwed = election.slowest?.isVotedOn === false && dueTasks(election.snapshot).length > 0
    if (meeting !== undefined && !isOwed) return meeting

    const screen = await about(request, election, (local) => drawElection(local, election))
    const taken = await findTakenId(request, election)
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

    const paper = election.members.find(
      (one) => hasEndedWithoutResult(one) && one.uuid === form.text('cancelled'),
    )
    if (paper !== undefined) await markFollowUp(request.folder, paper.uuid, GIVEN_UP)
    return goToPage('election', election.uuid)
  },
}

async function drawElection(request: DeskPageRequest, election: CurrentElection): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, name, reading, slowest: member, corrections } = election
  const t = texts.elections
  const title = name || t.unnamed
  const back = ['elections', t.title] as const
  const { due, others } = voteTasks(election)
  const named: NamedTimes = new Set([member && standingTime(election, member)])
  const first = await drawDue(request, election, due, named)
  const papers = await papersHtml(request, election, corrections)
  const offices = await request.network!.knownOffices()
  const disposal = await showPart(texts, viewDisposalState(jointMembers(election), offices))

  if (member && hasEndedWithoutResult(member)) {
    const end =
      !member.isVotedOn && member.roll
        ? [await courseHtml(request, member), linkLine('meeting', uuid, texts.ending.toMeeting)]
        : await (corrections.length > 0 && !member.isVoided
            ? courseHtml(request, member)
            : drawEnded(request, election, member))
    return { title, back, body: [disposal, first, end, papers] }
  }

  const isOpen = ({ state, isOptional, awaited }: VoteTask): boolean =>
    state === 'todo' ? !isOptional : awaited !== undefined
  const obstacles = LASTING_OBSTACLES.filter((one) => others.some(({ obstacle }) => obstacle === one))
  const listed = others.filter((task) => !isResult(task))
  const open = listed.filter(isOpen)
  return {
    title,
    back,
    body: [
      staleHtml(request, reading),
      member && isTooOld(member) && !member.isDisposalScheduled && paragraph(texts.errors['wrong-version']),
      member && (await standingHtml(request, election, member)),
      disposal,
      first,
      obstacles.map((obstacle) => paragraph(t.obstacles[obstacle])),
      drawOutdatedList(texts, election),
      papers,
      listIfAny(
        open.map((task) => drawOpenTask(request, election, task, named)),
        'tasks',
      ),
      drawWays(request, election, [...due, ...others]),
      drawOtherTasks(request, election, without(listed, open)),
      member && (await drawWidgetLines(request, election.voteId)),
    ],
  }
}

/** Whether a task leads to a result that exists. */
function isResult({ id, state }: VoteTask): boolean {
  return (id === 'result' || id === 'provisional') && (state === 'todo' || state === 'done')
}

/** Draws the buttons for the voters, the changes and the result. While voters can call, it also draws their search. */
function drawWays(
  { texts, now }: DeskPageRequest,
  election: CurrentElection,
  tasks: readonly VoteTask[],
): PageContent {
  const { uuid, slowest: member, snapshot } = election

  const hasVoters = snapshot.files.voters !== undefined || member?.roll !== undefined
  const canChange =
    member !== undefined && !isTooOld(member) && (isChangeable(member, now) || member.changes.length > 0)
  const search = block({ class: 'sides search' }, [
    block({}, drawSearchField({ name: 'search', label: texts.voting.name }, {})),
    button(texts.voting.find, undefined, 'secondary'),
  ])
  const ways = actions(
    hasVoters && sideButton('all-voters', uuid, texts.table.open),
    canChange && sideButton('changes', uuid, texts.plans.title),
    tasks.some(isResult) && sideButton('result', uuid, texts.afterwards.result.title),
  )
  return [isRegistrar(snapshot) && takesCalls(election) && electionForm('all-voters', uuid, search), ways]
}

/** Draws the due tasks. During a correction the desks take turns, so the page then follows the network. */
async function drawDue(
  request: DeskPageRequest,
  vote: CurrentElection,
  due: readonly VoteTask[],
  named: NamedTimes,
): Promise<Html> {
  const { slowest, snapshot } = vote
  const canCopy = (member: Member): boolean =>
    hasEndedWithoutResult(member) && request.now < member.closesAt && isAdministratorOf(member, snapshot)
  const lacksQuorum = (member: Member): boolean => {
    const quorum = findQuorum(vote.joint, member)
    return quorum !== undefined && quorum.reached < quorum.needed
  }
  const isIdle =
    !hasEndedWithoutResult(slowest) &&
    !snapshot.members.some((one) => canCopy(one) || one.shortage || lacksQuorum(one))

  const turn = {
    id: 'turn',
    'data-version': due.map(({ id, state }) => `${id} ${state}`).join(),
    'data-follows':
      due.some((task) => task.correction && task.state === 'awaited') && linkTo('election', vote.voteId),
    'data-every': READING_FRESH_MS,
  }
  return block(
    turn,
    due.length > 0
      ? await dueHtml(request, vote, due, named)
      : isIdle && paragraph(request.texts.elections.nothing),
  )
}

/** Draws a task that must still be done, by this clerk or by others, but is not the next one. */
function drawOpenTask(
  request: DeskPageRequest,
  vote: CurrentElection,
  task: VoteTask,
  named: NamedTimes,
): PageContent {
  const { texts } = request
  const { election } = task
  const name = taskName(texts, vote, task)
  const address = addressOf(election, task)
  const state = texts.elections.states[task.state === 'todo' ? 'todo' : 'awaited']
  return [
    address ? rowLink(address, name, state) : paragraph(withDetail(html`<span>${name}</span>`, state)),
    deadlineHtml(texts, election.snapshot, task, named),
    awaitedHtml(request, election, task, named),
  ]
}

/** Folds the links to optional and finished tasks away. Tasks on the same page share one link. */
function drawOtherTasks({ texts }: DeskPageRequest, vote: CurrentElection, tasks: readonly VoteTask[]): Html {
  const { uuid, slowest, snapshot } = vote
  const t = texts.elections
  const rows = new Map<string, Html>()
  for (const task of tasks) {
    const address = addressOf(task.election, task)
    if (address !== undefined)
      rows.set(
        address,
        rowLink(address, taskName(texts, vote, task), task.state === 'done' ? t.states.done : ''),
      )
  }

  const content = [
    rows.size > 0 && list([...rows.values()], 'tasks'),
    mayLogIn(snapshot) && linkLine('enrolment', uuid, texts.enrolment.bringTitle),
    slowest &&
      isRegistrar(snapshot) &&
      linkParagraph(linkTo('register', uuid, { view: 'plain' }), texts.plainFiles),
    drawDraftLinks(texts, uuid, slowest),
  ]
  return block({ id: 'others' }, details(t.others, content))
}

async function drawEnded(request: DeskPageRequest, election: DeskElection, member: Member): Promise<Html> {
  const { texts } = request
  const { uuid, snapshot } = election
  const { code, reason } = describeEnd(member, { causes: await loadCauses(texts.tag), name: isolated })
  // If roll and election key were ready, only the key of the return codes can have been missing.
  const key = hasDigits(snapshot) && snapshot.slowest!.ceremony.step === 'done' ? 'returnKey' : 'key'
  const why = [
    paragraph(texts.elections.wasAbandoned),
    code === 'notReady' && paragraph(texts.lapsed[member.roll === undefined ? 'roll' : key]),
    code === 'notOpened' && paragraph(texts.lapsed.opening),
    details(texts.details, paragraph(lineHtml(reason))),
  ]
  return stack([
    member.status === 'abandoned' ? largePanel(why) : await courseHtml(request, member),
    await copyHtml(request, election, member),
    member.changes.length > 0 && linkLine('changes', uuid, texts.plans.title),
    snapshot.files.voters !== undefined && paragraph(taskLink(texts, 'put-away', uuid)),
    listHolderOffices(snapshot).length > 0 && paragraph(taskLink(texts, 'disposal', uuid)),
  ])
}
