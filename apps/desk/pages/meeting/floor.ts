/**
 * Draws the motion on the floor, and the buttons with which a registrar takes it to its next stage.
 *
 * If desks in different languages ask to open or close a vote at the same moment, their public reasons differ.
 * Their signatures then do not add up, and one clerk must press the button again.
 */

import { isOnFloor } from '../../../../client/queries/motions.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import {
  checkMotion,
  findOutdatedRoll,
  listRollSigners,
  type Meeting,
  type Motion,
  type MotionAct,
  planMotion,
  requestsFor,
} from '../../../office/acts/meeting/acts.ts'
import { countMotion, sayEffect, sayTurnout, viewWording } from '../../../office/acts/meeting/view.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { hashOfPlan } from '../../../office/acts/plan.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { wordCourse } from '../../../office/acts/requests/overview.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { includesBytes } from '../../../office/base/lists.ts'
import type { RollFile } from '../../../office/register/codes/roll.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { quorumText } from '../elections/standing.ts'
import {
  actions,
  block,
  details,
  lead,
  linkButton,
  type PageContent,
  paragraph,
  remark,
  reminder,
} from '../frame/components.ts'
import { drawMessage, errorText } from '../frame/errors.ts'
import { button, electionForm, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { isolatedParagraphs, submitRow } from '../frame/patterns.ts'
import { PLAN_FIELD } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { linkTo } from '../page.ts'
import { sideButton } from '../parts.ts'
import { resultHtml } from '../results/tables.ts'

/** Marks a button that works only after a moment, so that the chair cannot swap a motion under a click. */
const PAUSES = { 'data-pauses': true }

/** Draws the wording as the network has it, or the verdict. */
export async function drawMotion(texts: Texts, motion: Motion): Promise<PageContent> {
  const { stage, changes, questions } = motion
  if (stage === 'decided') return resultHtml(texts, countMotion(motion).figures)

  const reason = changes.find(({ request }) => request.change.kind === 'cancel')?.request.reason
  const wording = await showPart(texts, viewWording(motion))
  // After the signing, the wording is folded, so that turnout and buttons fit on a laptop's screen.
  return [
    stage === 'unsigned' ? wording : details(userText(questions[0]!.question), wording),
    reason !== undefined && paragraph(userText(reason)),
    await drawWait(texts, motion),
  ]
}

/** Says why the count of a motion waits or has failed, and leads to the registrars' remedy. */
async function drawWait(texts: Texts, motion: Motion): Promise<PageContent> {
  const { wait, failure } = wordCourse(motion, await loadChangeLocale(texts, motion))

  const remedy = hasTooFewBallots(motion)
    ? linkButton(
        linkTo('change', motion.uuid, { act: 'cancel' }),
        translate(say.motion.cancel, texts.tag),
        'secondary',
      )
    : sideButton('release', motion.uuid, texts.elections.tasks.release)
  return [isolatedParagraphs([...wait, ...failure]), motion.status === 'closed' && paragraph(remedy)]
}

/** Draws the turnout and the quorum, which the page updates without reloading. */
export function drawMotionTurnout(texts: Texts, motion: Motion): PageContent {
  const turnout = sayTurnout(motion)
  if (turnout === undefined) return undefined

  const { members = 0, voted: count } = countMotion(motion)
  const voted = translate(turnout, texts.tag)
  const quorum = quorumText(texts, {}, motion)
  const bar = html`<progress max="${members}" value="${count}" aria-label="${voted}"></progress>`
  return block({ id: 'turnout', 'data-live': true }, [
    lead(voted),
    paragraph(bar),
    quorum && paragraph(quorum),
  ])
}

/** A registrar in front of a motion. */
export interface MotionFloor {
  readonly texts: Texts
  readonly meeting: Meeting
  readonly motion: Motion
  readonly registrar: Uint8Array
  readonly roll: RollFile
}

export function drawMotionButtons(floor: MotionFloor): PageContent {
  const { texts, motion, registrar } = floor
  if (!isOnFloor(motion)) return undefined

  const cancel = translate(say.motion.cancel, texts.tag)
  const cancelling = (reason: string): PageContent => [
    drawEffect(floor, 'cancel'),
    drawActForm(floor, 'cancel', submitRow(cancel, 'cancel', 'secondary'), reason),
  ]

  const {
    signed,
    unsigned: [asked],
  } = requestsFor(motion, 'cancel', registrar, motion.time)
  return [
    drawNextStep(floor),
    asked === undefined
      ? signed.length === 0 && details(cancel, cancelling(texts.meeting.reasons.cancelled))
      : cancelling(asked.reason),
  ]
}

function drawEffect({ texts, motion, roll }: MotionFloor, act: MotionAct): PageContent {
  const effect = sayEffect(act, motion, roll)
  return effect && drawMessage(texts, effect)
}

/** Draws the button of an act, with the hash of its plan. */
function drawActForm(
  { texts, meeting, motion, roll }: MotionFloor,
  act: MotionAct,
  content: PageContent,
  reason: string = texts.meeting.reasons.usual,
): PageContent {
  return electionForm('meeting', meeting.roster.uuid, [
    hidden('number', `${motion.number}`),
    hidden('reason', reason),
    hidden(PLAN_FIELD, hashOfPlan(planMotion(meeting, motion, act, reason, roll))),
    content,
  ])
}

function drawNextStep(floor: MotionFloor): PageContent {
  const { texts, meeting, motion, registrar, roll } = floor
  const t = texts.meeting
  const { stage, time } = motion
  const waiting = paragraph(t.waits, { class: 'waiting' })

  const offer = (kind: 'open' | 'close'): PageContent => {
    const { signed, unsigned } = requestsFor(motion, kind, registrar, time)
    if (signed.length > 0 && unsigned.length === 0) return waiting
    return drawActForm(
      floor,
      kind,
      [drawEffect(floor, kind), submitRow(translate(say.motion[kind], texts.tag), kind)],
      unsigned[0]?.reason,
    )
  }

  const act = stage === 'open' ? 'close' : stage === 'unsigned' ? 'sign' : 'open'
  const checked = offerOf(() => checkMotion(act, meeting, { registrar }))
  const outdated = findOutdatedRoll(motion, roll)
  const warning = outdated && reminder(errorText(texts, outdated))
  if (act === 'close') return [warning, checked.ok ? offer(act) : remark(errorText(texts, checked.error))]
  if (!checked.ok) return reminder(errorText(texts, checked.error))
  if (act === 'open') return warning || offer(act)

  const signers = listRollSigners(motion, roll)
  if (includesBytes(signers, registrar)) return waiting
  const isLast = signers.length + 1 >= motion.registrarThreshold
  return [
    drawEffect(floor, 'sign'),
    actions(
      drawActForm(floor, 'sign', button(translate(say.motion.sign, texts.tag), 'sign', undefined, PAUSES)),
      isLast && drawActForm(floor, 'open', button(t.signAndOpen, 'open', 'secondary', PAUSES)),
    ),
  ]
}
