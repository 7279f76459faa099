/** Draws the tasks that need action now: what must happen, who must act, by when, and one button. */

import { compact, mapAsync } from '../../../../core/base/lists.ts'
import { hasCountBegun, isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { wordAct } from '../../../office/acts/requests/overview.ts'
import { wordNotice } from '../../../office/acts/standing.ts'
import { type Html, type HtmlPart, html, userText } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import type { SignatureRequest } from '../../../office/network/queries/requests.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { folderOf } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { liveAmong } from '../../model/members.ts'
import { correctionStage } from '../../model/tasks/correction.ts'
import type { ClerkTask } from '../../model/tasks/index.ts'
import { groupOf } from '../../model/tasks/requests.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import type { CurrentElection, VoteTask } from '../../model/tasks/vote.ts'
import { editForm, editLinks, trusteesField } from '../changes/copy.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { actions, lead, link, linkButton, list, type PageContent, paragraph } from '../frame/components.ts'
import { button, electionForm, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import { type DeskPageRequest, linkTo } from '../page.ts'
import { buttonParagraph, foldedText, linkParagraph } from '../parts.ts'
import { recordName } from '../phrases.ts'
import { shortageChoices } from './standing.ts'
import { addressOf, awaitedHtml, deadlineHtml, type NamedTimes } from './task-parts.ts'

export async function dueHtml(
  request: DeskPageRequest,
  vote: CurrentElection,
  tasks: readonly VoteTask[],
  named: NamedTimes = new Set(),
): Promise<Html> {
  const rows = await mapAsync(tasks, async (task) => [
    await drawTask(request, { vote, tasks, named }, task),
    exitsHtml(request, task),
  ])
  return list(rows, 'rows', { id: 'due' })
}

/** The due tasks of a vote, and the times that the page has named. */
interface DueList {
  readonly vote: CurrentElection
  readonly tasks: readonly VoteTask[]
  readonly named: NamedTimes
}

async function drawTask(
  request: DeskPageRequest,
  { vote, tasks, named }: DueList,
  task: VoteTask,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.elections
  const { id, state, election, correction } = task
  const kind = task === tasks[0] ? undefined : 'secondary'
  const name = taskName(texts, vote, task)
  const address = id === 'spare-letter' ? linkTo('letters', election.uuid) : addressOf(election, task)
  const subject = await subjectOf(request, election, task)
  const stage = correction && paragraph(texts.correction.stages[correctionStage(correction, request.now)])
  const deadline =
    (state === 'todo' || isFollowUp(task)) && deadlineHtml(texts, election.snapshot, task, named)
  const title = lead(address ? link(address, subject ?? name) : (subject ?? name))
  if (isFollowUp(task)) return [title, deadline, await followUpHtml(request, election, task.request!, kind)]

  const choices = id === 'too-few' && vote.papers ? shortageChoices(texts, vote, vote.papers, tasks) : []
  if (choices.length > 0)
    return [
      actions(choices.map(([to, text], i) => linkButton(to, text, i === 0 ? kind : 'secondary'))),
      deadline,
    ]

  if (state === 'todo') {
    const isNext = task === tasks.find((due) => due.state === 'todo' && !isFollowUp(due))
    const start = await drawStart(request, task, isNext ? html`${t.next}: ${name}` : name, kind)
    return [subject && lead(subject), stage, start, deadline]
  }

  const awaited = awaitedHtml(request, { ...election, name: vote.name }, task, named)
  const hasFile = id === 'paper' || (id === 'signatures' && address !== undefined)
  return hasFile
    ? [lead(subject ?? name), stage, awaited, buttonParagraph(address!, t.sendFile, kind)]
    : [title, stage, awaited]
}

/** Whether a task follows an act that has all its signatures. */
export function isFollowUp({ request }: VoteTask): boolean {
  return request?.missing === 0
}

/** Draws the button that begins a task. If the task's page would only ask for another click, the button acts itself. */
async function drawStart(
  request: DeskPageRequest,
  task: VoteTask,
  label: HtmlPart,
  kind?: 'secondary',
): Promise<PageContent> {
  const { id, election, correction } = task
  const address = addressOf(election, task)
  const submit = submitRow(label, undefined, kind)
  if (id === 'provisional') return electionForm('result', election.uuid, submit)
  if (id === 'letters' && !election.progress.letters)
    return electionForm('letters', election.uuid, submitRow(label, 'propose', kind))

  if (!correction || address) return buttonParagraph(address!, label, kind)
  return editForm(correction.original.uuid, [correction.hasLapsed && trusteesField(request), submit])
}

/** Names a task, and its ballot paper if that has letters of its own. */
export function taskName(
  texts: Texts,
  { reissued }: CurrentElection,
  { id, state, election }: VoteTask,
): HtmlPart {
  // Nobody can be struck off once the count has begun.
  const isLate = id === 'paper' && state === 'todo' && hasCountBegun(election.snapshot.slowest)
  const name = isLate ? texts.paper.lateTask : texts.elections.tasks[id]
  return reissued.includes(election) ? html`${name}: ${userText(election.name)}` : name
}

/** Draws the ways to give up a correction. */
function exitsHtml(
  { texts, now }: DeskPageRequest,
  { correction, election, request }: VoteTask,
): PageContent {
  if (correction === undefined) return false
  const { uuid, snapshot } = election
  const stage = correctionStage(correction, now)
  if (stage === 'cancel')
    return (
      hasOwnKey(snapshot, request!.signed) &&
      linkParagraph(linkTo('request', uuid, { request: request!.id }), texts.plans.retract)
    )
  if (correction.edit !== undefined) return editLinks(texts, correction.edit)
  return (
    stage === 'publish' &&
    electionForm('election', uuid, [
      hidden('cancelled', correction.original.uuid),
      button(texts.correction.giveUp, undefined, 'plain'),
    ])
  )
}

/** Says what a task is about; undefined if its name says it all. */
export async function subjectOf(
  { texts }: DeskPageRequest,
  { uuid, snapshot: { files } }: DeskElection,
  { id, request, correction }: ClerkTask & Pick<VoteTask, 'correction'>,
): Promise<HtmlPart> {
  const t = texts.elections
  if (correction) return html`${texts.correction.title}: ${recordName(correction.original)}`
  if (id === 'paper') {
    const { step, atRisk: count } = files.paper ?? {}
    return count ? texts.paper[step === 'unclear' ? 'toFind' : 'atRisk']({ count }) : undefined
  }
  if (request === undefined || id === 'count-others') return undefined
  const { member, asked, kind } = request
  const { number, name, isProxy = false } = files.spareLetters?.get(request.id) ?? {}
  if (id === 'spare-letter')
    return number && name
      ? translate((all) => all.spares.handOut({ number, name, isProxy }), texts.tag)
      : undefined
  if (kind === 'unstrike') return html`${texts.plans.requests}: ${texts.unstrike.agreed}`
  if (asked === undefined)
    return member.uuid !== uuid && (kind === 'motion' || request.follows)
      ? html`${t.tasks[id]}: ${recordName(member)}`
      : undefined
  const change = lineHtml(wordAct(member, asked.change, await loadChangeLocale(texts, member)))
  if (id === 'requests') return html`${texts.plans.requests}: ${change}`
  return id === 'tell-voters' ? html`${t.tasks[id]}: ${change}` : change
}

/** The registrar who has published the roll is responsible, because that desk has the letters. */
async function followUpHtml(
  request: DeskPageRequest,
  election: DeskElection,
  made: SignatureRequest,
  kind?: 'secondary',
): Promise<PageContent> {
  const { uuid, snapshot } = election
  const t = request.texts.elections
  const text = made.follows === 'tell-voters' && (await messageOf(request, election, made))
  return [
    paragraph(t.responsible({ name: snapshot.nameOf(made.member.roll!.registrar) })),
    text && foldedText(request.texts, `message-${made.id}`, t.askThem, text),
    electionForm('election', uuid, [
      hidden('done', groupOf(made, snapshot)),
      submitRow(t.isDone, undefined, kind),
    ]),
  ]
}

/** Words a change for voters, in the language of their letters. */
async function messageOf(
  request: DeskPageRequest,
  { name, progress, members }: DeskElection,
  made: SignatureRequest,
): Promise<string> {
  const { member, asked } = made
  const own = await votersTexts(request, progress.letters)
  const t = own.elections
  const { time } = formatOf(own)
  const words = { ...(await loadChangeLocale(own, member)), name: String }
  const kind = asked?.change.kind
  // A corrected ballot paper has a folder of its own.
  const { needsLetters } = await folderOf(request, member.uuid).progress.read()
  const live = liveAmong(members)
  const changed = kind === 'move' ? live.filter(({ closesAt }) => closesAt === member.closesAt) : [member]
  const isForAll = live.length === 0 || (kind === 'move' && changed.length === live.length)
  const lines = compact([
    ...(isForAll ? [name] : changed.map(({ title }) => title)),
    ...(kind === undefined ? [t.correctedText, t.from({ time: time(member.opensAt) })] : []),
    ...wordNotice(made, words),
    isBeforeClosing(member) && t.until({ time: time(member.closesAt) }),
    kind === undefined && needsLetters && own.publish.letters({ areKept: false }),
  ])
  return publicText(request, own, lines.join('\n'))
}
