/**
 * The screens for a ballot that is being sent, was refused, or might not have arrived. The success screen is
 * in `done.ts`.
 */

import {
  button,
  type ElementChild,
  element,
  lead,
  PLAIN,
  paragraph,
  SECONDARY,
  waitingLead,
} from '../../parts/element.ts'
import { codeOf, errorDetails, errorText } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { drawAsOf, drawState, drawSubject } from '../answer.ts'
import { castNow } from '../casting.ts'
import { drawResuming } from '../outage.ts'
import { type BallotAnswer, forgetBallot, type VoterSession } from '../session.ts'
import { actions, drawReason, retryButton, secondaryAction, strong } from './parts.ts'

/** Shows the progress of casting the ballot, or why casting failed. */
export function drawCasting(session: VoterSession): PageScreen {
  const texts = session.texts()
  const { casting } = session.memory
  if (casting === undefined || casting.kind === 'under-way') {
    const progress = texts.steps[casting?.step ?? 'encrypting']
    return {
      title: texts.casting,
      body: [element('p', { id: 'progress', class: 'waiting lead' }, progress), paragraph(texts.stay)],
    }
  }

  const { error } = casting
  const cast = (): Promise<void> => castNow(session)
  const resuming = session.memory.mayResend && drawResuming(session, error, cast)
  const details = errorDetails(error)

  if (casting.kind === 'unknown')
    return {
      title: texts.unknown,
      body: [
        lead(texts.unknownWhy),
        paragraph(texts.unknownHow),
        resuming,
        actions(button(texts.lookAgain, cast)),
        session.digits?.reminder() || paragraph(texts.unknownHelp),
        details,
      ],
    }

  const code = codeOf(error)
  if (code === 'other-ballot') {
    const replace = button(texts.replaceOther, cast)
    const keep = button(texts.keepOther, () => keepOther(session), SECONDARY)
    return {
      title: texts.refused,
      body: [lead(errorText(error)), actions(replace, keep), details],
    }
  }

  const choices = button(texts.backToChoices, () => session.go({ name: 'check' }), PLAIN)
  return {
    title: texts.refused,
    body: [
      drawRefusal(session, error, casting.instead),
      casting.instead && drawSubject(session, casting.instead),
      resuming,
      code === 'already-voted' && session.digits?.reminder(),
      isFinal(error) ? secondaryAction(texts.toStart, session.restart) : actions(retryButton(cast), choices),
      details,
    ],
  }
}

/** Forgets the refused ballot, and says that the other one counts. In a meeting, the overview says so. */
function keepOther(session: VoterSession): unknown {
  if (session.guide !== undefined) return session.restart()
  forgetBallot(session.memory)
  session.memory.choices = []
  return session.replace({ name: 'standing' })
}

/** Whether another attempt would be refused, too. */
export function isFinal(error: unknown): boolean {
  return ['not-open', 'code-invalid', 'already-voted', 'board-full'].includes(codeOf(error) ?? '')
}

/** Explains a refusal, and says what counts instead. */
export function drawRefusal(
  session: VoterSession,
  error: unknown,
  instead: BallotAnswer | undefined,
): readonly ElementChild[] {
  if (codeOf(error) !== 'not-open') return [lead(errorText(error))]
  const { refusedClosed, refusedPaper, noBallot } = session.texts()
  if (instead === undefined) return [lead(refusedClosed)]

  const { election, state } = instead
  if (state === 'cancelled')
    return [drawState(session, instead), drawReason(session, election.cancelled?.reason)]
  const waiting = session.notices?.waiting(election)
  if (waiting && election.awaitsOpening) return waiting

  const mayTakePaper = !waiting && election.provisions?.paper !== false && instead.finality === 'pending'
  return [
    lead(refusedClosed),
    state === 'noBallot'
      ? [strong(noBallot), mayTakePaper && paragraph(refusedPaper)]
      : drawState(session, instead),
    drawAsOf(session, instead),
    // The notice's first line only says that the vote has ended.
    waiting?.slice(1),
  ]
}

/** Returns the screen that is shown after a reload, while the page looks for a sent ballot. */
export function drawLooking({ texts }: VoterSession): PageScreen {
  const { looking, checking } = texts()
  return { title: looking, body: [waitingLead(checking)] }
}
