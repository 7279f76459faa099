/** The acts on a motion, and what their officers see: its wording as the network has it, its turnout and its requests. */

import { isOnFloor, type MeetingMotion, type MeetingProceedings } from '../../../../client/queries/motions.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { turnoutOf } from '../../../../client/result/model.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { openRequests } from '../../../../core/ledger/changes/allowed.ts'
import type { WithCompanion } from '../../../../core/ledger/record/companion.ts'
import { supportersOf } from '../../../../core/ledger/record/course.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import type { ChangeStatus } from '../../network/queries/request-status.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import { wordQuestions } from '../draft/ballot.ts'
import { asElection } from '../draft/preview.ts'
import { type Part, sayRegistrars, type UnreportedAct, type Viewer } from '../view.ts'
import { type MotionAct, type MotionPlan, signMotion, signWording, type WordingPlan } from './acts.ts'
import { buildMotionDraft } from './drafts.ts'

export const WORDING: UnreportedAct<WordingPlan, MeetingMotion> = {
  view({ meeting, content }) {
    const draft = buildMotionDraft(meeting, content.wording)
    return {
      title: say.motion.word,
      parts: [viewWording({ record: asElection(draft) }), viewReplaced(meeting)],
      canBeUndone: true,
    }
  },
  sign: signWording,
}

export const MOTION: UnreportedAct<MotionPlan, ChangeStatus | undefined> = {
  view: ({ act, motion, roll }, viewer) => ({
    title: say.motion[act],
    subject: [motion.record],
    parts: [
      viewWording(motion),
      sayTurnout(motion),
      viewMotionRequests(motion, viewer),
      sayEffect(act, motion, roll),
    ],
    // The effect says what is final.
    canBeUndone: true,
  }),
  sign: signMotion,
}

export function viewWording({ record: election }: { readonly record: WithCompanion }): Part {
  const description = readDescription(election.draft.description).text
  return (_, locale) => ({ sheet: [{ description, ...wordQuestions({ election }, locale) }] })
}

/** Names the motions that a new wording replaces. */
export function viewReplaced({ motions }: MeetingProceedings): Part {
  return motions.filter(isOnFloor).map(({ number }) => say.motion.replaces({ number }))
}

/** Returns the figures of a motion, with the number of members who may vote and who have voted. */
export function countMotion({ record }: MeetingMotion): {
  readonly figures: ElectionFigures
  readonly members: number | undefined
  readonly voted: number
} {
  const figures = recordFigures(record)
  const { roll: members, voters } = turnoutOf(figures)
  return { figures, members, voted: Number(voters.sum) }
}

export function sayTurnout(motion: MeetingMotion): TranslatableMessage | undefined {
  if (motion.stage !== 'open' && motion.stage !== 'counting') return undefined
  const { voted, members = 0 } = countMotion(motion)
  return say.motion.voted({ voted: `${voted}`, all: `${members}` })
}

/** Says what a registrar's act means. */
export function sayEffect(
  act: MotionAct,
  { stage }: MeetingMotion,
  roll: RollFile | undefined,
): TranslatableMessage | undefined {
  if (act === 'cancel') return say.motion.cancelStory
  if (act === 'close') return say.signing.finalLater
  return stage === 'unsigned' && roll ? say.motion.checked({ count: roll.voters }) : undefined
}

/** Names the registrars who ask to open, close or cancel a motion, with their reasons. */
export function viewMotionRequests({ record, time }: MeetingMotion, viewer: Pick<Viewer, 'genesis'>): Part {
  return openRequests(record, time).map((pending): Part => {
    const {
      change: { kind },
      reason,
    } = pending.request
    if (kind !== 'open' && kind !== 'close' && kind !== 'cancel') return undefined
    const keys = itemsAt(registrarsOf(record), supportersOf(pending))
    return (t, locale) =>
      `${t.motion.asks[kind]({ names: sayRegistrars(viewer, keys)(t, locale) })} (${keys.length}/${record.draft.registrarThreshold}, ${locale.name(reason)})`
  })
}
