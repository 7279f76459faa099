/**
 * The screen for the hall of a meeting: the motion, its turnout and then its verdict, in large type. It shows
 * only motions that the registrars have signed, so that the administrator alone cannot write on it.
 */

import { waitLines } from '../../../../client/changes/count.ts'
import { failureLines } from '../../../../client/changes/lines.ts'
import { STALE_AFTER_MS } from '../../../../client/limits.ts'
import {
  currentMotion,
  followMeeting,
  type MeetingMotion,
  type MeetingProceedings,
} from '../../../../client/queries/motions.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { canChange } from '../../../../client/queries/status.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import type { ElectionWatch } from '../../../../client/queries/watch.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { turnoutOf } from '../../../../client/result/model.ts'
import { shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { cancellationOf } from '../../../../core/ledger/record/course.ts'
import { hasEnded, hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import {
  type ElementChild,
  element,
  h1,
  li,
  paragraph,
  paragraphs,
  span,
  styled,
  userText,
} from '../../parts/element.ts'
import type { PageFrame, PageScreen } from '../../parts/frame.ts'
import type { DomNodes } from '../../parts/nodes.ts'
import { setTranslations } from '../../parts/original.ts'
import { prose } from '../../parts/prose.ts'
import { withLoneWarning } from '../lone.ts'
import { createElectionLetterhead, type ObserverNetwork } from '../network.ts'
import { linkTo, type ObserverLocale } from '../parts.ts'
import { drawQuorum } from '../turnout.ts'
import type { VerdictDrawer } from '../verdict/drawer.ts'
import { drawLater } from '../verdict/lazy-drawer.ts'

/** How long the screen waits at least before it asks the network again. */
const FOLLOW_MS = 300
/** How long it waits at most. Only a certified block shows that the network still runs. */
const READ_ANYWAY_MS = STALE_AFTER_MS / 3

export interface HallOptions {
  readonly words: () => ObserverLocale
  readonly frame: PageFrame
  readonly network: ObserverNetwork
  readonly id: string
  /** Whether the visitor is still on this screen. */
  readonly isShown: () => boolean
}

/** Shows a meeting and follows it until the visitor leaves. Throws only if the first reading fails. */
export async function showHall({ words: locale, frame, network, id, isShown }: HallOptions): Promise<void> {
  const { client, trust } = network
  let meeting = await followMeeting(client, id)
  const offices = await client.genesis()
  if (!isShown()) return

  // Count from the arrival of a block and not from its timestamp, because the device's clock may be wrong.
  let newest = { height: meeting.roster.height, seenAt: Date.now() }
  const isStale = (): boolean =>
    isRunning(meeting) && Date.now() - newest.seenAt > trust.genesis.parameters.heartbeatMs + STALE_AFTER_MS
  const letterhead = createElectionLetterhead(client, meeting.roster.record)
  const draw = (): PageScreen => {
    if (meeting.roster.record.roll !== undefined) frame.setLetterhead(letterhead)
    return withLoneWarning(drawHall(locale(), meeting, isStale()), locale(), offices, meeting.motions)
  }

  let drawn = ''
  const update = (): void => {
    const motion = findShownMotion(meeting)
    const voted = motion && turnoutOf(recordFigures(motion.record)).voters.sum
    const signature = [
      motion?.number,
      motion?.stage,
      motion && statusOf(motion.record),
      motion?.record.ending?.awaits,
      voted,
      statusOf(meeting.roster.record),
      isStale(),
      innerHeight,
    ].join()
    if (signature !== drawn && isShown()) frame.redraw()
    if (signature !== drawn || isTooTall()) {
      // Make the type smaller until a long motion fits, because a projector's picture cannot be scrolled.
      const hall = document.querySelector<HTMLElement>('.hall')
      for (const scale of [1, 0.9, 0.8, 0.7, 0.6, 0.5]) {
        hall?.style.setProperty('--scale', `${scale}`)
        if (!isTooTall()) break
      }
    }
    drawn = signature
  }

  frame.show(draw)
  // The warning must also appear while a question to the network hangs.
  const timer = setInterval(update, FOLLOW_MS)
  const watch = network.watch(meeting.roster.height)
  while (isShown()) {
    await watch.next({
      subjects: [id, ...meeting.motions.map(({ record }) => record.draft.uuid)],
      pauseMs: FOLLOW_MS,
      maxMs: READ_ANYWAY_MS,
      isDue: () => !isShown() || hasNews(meeting, watch),
    })
    meeting = await followMeeting(client, id, meeting).catch(() => {
      watch.release()
      return meeting
    })
    if (meeting.roster.height > newest.height) newest = { height: meeting.roster.height, seenAt: Date.now() }
    update()
  }

  watch.release()
  clearInterval(timer)
}

/** Whether a member of the meeting may have changed since it was read, or the next motion was drafted. */
function hasNews({ roster, motions, uuids }: MeetingProceedings, watch: ElectionWatch): boolean {
  const next = uuids[motions.length]
  if (next !== undefined && watch.changedAt(next) > roster.height) return true
  return [roster, ...motions].some(
    ({ record, height }) => canChange(record) && watch.changedAt(record.draft.uuid) > height,
  )
}

/** Whether news can still come. After a meeting the network rests, so an old block is no cause for alarm. */
function isRunning({ roster, motions }: MeetingProceedings): boolean {
  return [roster, ...motions].some(({ record }) => !hasEnded(record))
}

function isTooTall(): boolean {
  return document.documentElement.scrollHeight > innerHeight
}

function findShownMotion({ motions }: MeetingProceedings): MeetingMotion | undefined {
  return currentMotion(motions.filter(({ record }) => record.roll !== undefined))
}

function drawHall(locale: ObserverLocale, meeting: MeetingProceedings, isStale: boolean): PageScreen {
  const t = locale.texts.hall
  const { record, time } = meeting.roster
  const motion = findShownMotion(meeting)
  // The election that was read last may be an unsigned motion, whose translations must not appear.
  setTranslations(companionOf(motion?.record ?? record).translations ?? {})

  const isOver = hasEndedWithoutResult(record)
  const hall = styled(
    'div',
    'hall',
    isStale &&
      element('p', { class: 'panel', role: 'alert' }, t.stale({ time: locale.format.timeWithZone(time) })),
    styled(
      'p',
      'hall-top',
      linkTo(meeting.id, userText(record.draft.name)),
      motion && [isOver && span(t.over), span(t.motion({ number: motion.number }))],
    ),
    motion ? drawMotion(locale, motion) : h1(isOver ? t.over : t.none),
  )
  return { title: record.draft.name, body: [hall] }
}

/** Names the quorum once. Its rule was shown during the vote, and the verdict may have its figures. */
function drawVerdict(drawer: VerdictDrawer, figures: ElectionFigures): DomNodes {
  const result = drawer.result(figures)
  const textOf = (part: Node | string): string => (part instanceof Node ? part.textContent! : part)
  const said = [...result, ...(figures.rules ? drawer.quorum(figures.rules) : [])].map(textOf).join()
  return [...result, ...drawer.turnout(figures).filter((line) => !said.includes(textOf(line)))]
}

function drawMotion(locale: ObserverLocale, { record, stage }: MeetingMotion): readonly ElementChild[] {
  const { texts, format } = locale
  const figures = recordFigures(record)
  const question = record.draft.questions[0]!
  const wording = h1(userText(question.question))

  if (stage === 'decided') return [wording, drawLater(locale, (drawer) => drawVerdict(drawer, figures))]

  const staged = texts.hall.stages[stage === 'unsigned' || stage === 'keying' ? 'ready' : stage]
  const stageText = statusOf(record) === 'closed' ? locale.plans.changes.states.closed : staged
  const standing = element('p', { class: `hall-stage is-${stage}` }, stageText)
  const why = paragraphs([...failureLines(record, locale.plans), ...waitLines(record, locale.plans).slice(1)])

  if (statusOf(record) === 'failed') return [wording, standing, why]
  if (hasEndedWithoutResult(record))
    return [wording, standing, paragraph(userText(cancellationOf(record)?.request.reason ?? ''))]

  const { roll = 0, voters } = turnoutOf(figures)
  const voted = texts.hall.voted({ voted: format.number(voters.sum), all: format.number(roll) })
  const turnout = [
    styled('p', 'hall-turnout', voted),
    element('progress', { max: roll, value: voters.sum, 'aria-label': texts.turnout }),
  ]
  return [
    wording,
    prose(readDescription(record.draft.description).text),
    styled(
      'ul',
      'hall-answers',
      shownAnswers(question, figures.rules?.questions[0])
        .flat()
        .map((answer) => li(userText(answer))),
    ),
    standing,
    why,
    (stage === 'open' || stage === 'counting') && turnout,
    drawLater(locale, (drawer) => drawer.rule(question, figures.rules)),
    drawQuorum(locale, figures),
  ]
}
