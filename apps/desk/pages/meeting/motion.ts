/** The page on which the chair words a motion or a choice of persons, or rewords the one on the floor. */

import { isOnFloor, type MeetingMotion } from '../../../../client/queries/motions.ts'
import { countDistinct } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { loadTexts as loadResults } from '../../../locales/compiled/results.ts'
import {
  type Meeting,
  type MotionPlan,
  meetingOf,
  planMotion,
  planWording,
  signMotion,
  type WordingPlan,
} from '../../../office/acts/meeting/acts.ts'
import { buildMotionDraft, type MotionWording, writtenQuestion } from '../../../office/acts/meeting/drafts.ts'
import { viewReplaced, WORDING } from '../../../office/acts/meeting/view.ts'
import { type ApprovedPlan, coveredBy, hashOfPlan } from '../../../office/acts/plan.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { readRuled } from '../../../office/importing/drafts/rules.ts'
import { wholeIn } from '../../../office/importing/drafts/shares.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { loadMotionRoll } from '../../model/meeting.ts'
import { linesOf } from '../../store/draft.ts'
import { toFieldErrors } from '../draft/field-errors.ts'
import { drawShareFields, takeShare } from '../draft/share-fields.ts'
import type { SubmittedForm } from '../forms.ts'
import { largePanel } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { COUNT, electionForm, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, submitRow, withContentAbove } from '../frame/patterns.ts'
import { showPart } from '../frame/view.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { markedName } from '../practice/mark.ts'
import { type MeetingVisit, meetingPage, signMeetingAct } from './meeting-page.ts'

export const motionPage: DeskPage = meetingPage('motion', show, submit)

/** The names under which `toFieldErrors` reports the fields of the first question. */
const [MAJORITY, NEEDS, SEATS] = ['majority-1-1', 'needs-1', 'places-1'] as const

async function show(visit: MeetingVisit): Promise<PageResponse> {
  const {
    seat: { worded },
    query: { kind },
    keys,
    uuid,
  } = visit
  if (keys.administrator === undefined) return goToPage('meeting', uuid)

  const empty = {
    question: '',
    answers: [],
    quorum: worded?.quorum,
    seats: kind === 'persons' ? 1 : undefined,
  }
  return drawWording(visit, kind === 'again' ? (worded ?? empty) : empty)
}

async function drawWording(
  { texts, meeting, uuid }: MeetingVisit,
  wording: MotionWording,
  errors: FieldErrors = {},
  typedSeats = `${wording.seats}`,
): Promise<DeskScreen> {
  const { meeting: t, decision, draft } = texts
  const { question, description = '', answers, seats, majority: written, quorum } = wording
  const number = meeting.motions.length + 1
  const rule =
    seats === undefined
      ? drawShareFields(
          texts,
          { kind: 'majority', name: MAJORITY, label: decision.majority, written },
          errors,
        )
      : [
          field(
            {
              name: 'candidates',
              label: t.candidates,
              hint: draft.groupNamesHint,
              value: answers.join('\n'),
              lines: 5,
            },
            errors,
          ),
          field({ name: SEATS, label: draft.counted.seats, value: typedSeats, ...COUNT }, errors),
          drawShareFields(
            texts,
            { kind: 'optionalMajority', name: NEEDS, label: decision.needs, written, hasSeats: true },
            errors,
          ),
        ]

  return {
    title: (await loadResults(texts.tag)).hall.motion({ number }),
    back: [linkTo('meeting', uuid), texts.back],
    errors,
    body: electionForm('motion', uuid, [
      await showPart(texts, viewReplaced(meeting)),
      hidden('number', `${number}`),
      field({ name: 'question', label: draft.questionText, value: question, lines: 2 }, errors),
      field({ name: 'description', label: draft.description, value: description, lines: 2 }),
      rule,
      drawShareFields(
        texts,
        { kind: 'quorum', name: 'quorum', label: decision.quorum, written: quorum },
        errors,
      ),
      submitRow(translate(say.motion.word, texts.tag)),
    ]),
  }
}

function wordingFrom(form: SubmittedForm, request: DeskPageRequest): MotionWording {
  const common = {
    question: markedName(request, linesOf(form.text('question')).join(' ')),
    description: form.text('description'),
    quorum: takeShare(form, 'quorum'),
  }
  if (!form.names.includes(SEATS))
    return {
      ...common,
      answers: [...request.texts.draft.yesNo, request.texts.meeting.abstain],
      majority: takeShare(form, MAJORITY),
    }

  const seats = wholeIn(form.text(SEATS)) ?? 0
  return { ...common, answers: linesOf(form.text('candidates')), seats, majority: takeShare(form, NEEDS) }
}

function findMistakes(wording: MotionWording, texts: Texts, { roster }: Meeting): FieldErrors {
  const { question, answers, seats = 1, quorum } = wording
  const isShort = answers.length < seats || countDistinct(answers, nameKey) < answers.length
  // With placeholders for what the chair types, the rules are checked even if the wording is wrong.
  const placeholders = { question: '?', ...(wording.seats !== undefined && { answers: ['1', '2'] }) }
  const ruled = readRuled({
    questions: [{ ...writtenQuestion({ ...wording, ...placeholders }), max: 1 }],
    quorum,
    weightScale: roster.rules?.weightScale,
  })

  return {
    ...(question === '' && { question: translate((t) => t.draft['questions-none'], texts.tag) }),
    ...(isShort && { candidates: texts.meeting.fewCandidates }),
    ...toFieldErrors(texts, ruled.ok ? [] : (ruled.error.problems ?? [])),
  }
}

async function submit(visit: MeetingVisit, form: SubmittedForm): Promise<PageResponse> {
  const { texts, meeting, seat } = visit
  const wording = wordingFrom(form, visit)
  const errors = findMistakes(wording, texts, meeting)
  if (hasErrors(errors)) return drawWording(visit, wording, errors, form.text(SEATS))

  try {
    buildMotionDraft(meeting, wording)
  } catch (error) {
    const screen = await drawWording(visit, wording)
    return withContentAbove(screen, largePanel(errorHtml(texts, error)))
  }

  seat.worded = wording
  // The clerk has typed the wording, and has seen only which number it gets.
  const reason = texts.meeting.reasons.reworded
  const shown = hashOfPlan(planWording(meeting, wording, reason, Number(form.text('number'))))
  return signMeetingAct(visit, 'administrator', {
    shown,
    plan: (fresh) => ({
      ...planWording(fresh, wording, reason),
      acts: planReplacements(fresh, reason).flatMap(({ acts = [] }) => acts),
    }),
    act: WORDING,
    onSigned: (motion, plan, session) => signAsRegistrar(visit, motion, plan, session),
    path: 'motion',
    form,
  })
}

/** Plans to cancel the signed motions that a new wording replaces. */
function planReplacements(meeting: Meeting, reason: string): MotionPlan[] {
  const replaced = meeting.motions.filter((motion) => isOnFloor(motion) && motion.roll !== undefined)
  return replaced.map((motion) => planMotion(meeting, motion, 'cancel', reason))
}

/** A chair who is also a registrar signs the drafted motion, and signs the cancellation of the earlier one. */
async function signAsRegistrar(
  visit: MeetingVisit,
  motion: MeetingMotion,
  plan: ApprovedPlan<WordingPlan>,
  session: SigningSession,
): Promise<void> {
  const { content } = plan
  const meeting = meetingOf(plan.meeting)
  const key = visit.keys.registrar
  if (key === undefined) return
  const roll = await loadMotionRoll(visit, meeting, motion)
  const acts = planReplacements(meeting, content.reason)
  if (roll !== undefined) acts.push(planMotion(meeting, motion, 'sign', content.reason, roll))
  // These acts follow from the approved wording alone.
  for (const act of acts) await signMotion(coveredBy(plan, act), { ...session, key })
}
