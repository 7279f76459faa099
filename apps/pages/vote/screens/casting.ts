/**
 * The screens for a ballot that is being sent, was refused, or might not have arrived. The success screen is
 * in `done.ts`.
 */
import type { Election } from '../../../../client/pages.ts'
import { button, type ElementChild, element } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { codeOf, errorDetails, errorText } from '../../parts/errors.ts'
import { castNow } from '../casting.ts'
import { forgetBallot, type VoterSession } from '../session.ts'
import { actions, lead, paragraph, reasonLine } from './parts.ts'

/** Shows the progress of casting the ballot, or why casting failed. */
export function castingScreen(visit: VoterSession): PageScreen {
  const texts = visit.texts()
  const { casting } = visit.memory
  if (casting === undefined || casting.kind === 'under-way') {
    const progress = texts.steps[casting?.step ?? 'encrypting']
    return {
      title: texts.casting,
      body: [element('p', { id: 'progress', class: 'waiting lead' }, progress), paragraph(texts.stay)],
    }
  }
  const { kind, error } = casting
  const again = button(kind === 'unknown' ? texts.lookAgain : visit.common().tryAgain, () => castNow(visit))
  const details = errorDetails(error, visit.common())
  const choices = button(texts.backToChoices, () => visit.go({ name: 'check' }), { class: 'plain' })
  if (casting.kind === 'unknown')
    return {
      title: texts.unknown,
      body: [
        lead(texts.unknownWhy),
        paragraph(texts.unknownHow),
        actions(again),
        visit.digits?.reminder() || paragraph(texts.unknownHelp),
        details,
      ],
    }
  const code = codeOf(error)
  if (code === 'other-ballot') {
    const replace = button(texts.replaceOther, () => castNow(visit))
    const keep = button(texts.keepOther, () => keepOther(visit), { class: 'secondary' })
    return {
      title: texts.refused,
      body: [lead(errorText(error, visit.common())), actions(replace, keep), details],
    }
  }
  const restart = button(texts.toStart, visit.restart, { class: 'secondary' })
  return {
    title: texts.refused,
    body: [
      ...whyRefused(visit, error, casting.ended),
      code === 'already-voted' && visit.digits?.reminder(),
      isFinal(error) ? actions(restart) : actions(again, choices),
      details,
    ],
  }
}

/** Forgets the refused ballot, and says that the other one counts. In a meeting, the overview says so. */
function keepOther(visit: VoterSession): unknown {
  if (visit.guide !== undefined) return visit.restart()
  forgetBallot(visit.memory)
  visit.memory.choices = []
  return visit.replace({ name: 'standing' })
}

/** Whether another attempt would be refused, too. */
export function isFinal(error: unknown): boolean {
  return ['not-open', 'code-invalid', 'already-voted', 'board-full'].includes(codeOf(error) ?? '')
}

/** Explains a refusal. `election` was read after it. */
export function whyRefused(visit: VoterSession, error: unknown, election: Election | undefined): readonly ElementChild[] {
  if (codeOf(error) !== 'not-open') return [lead(errorText(error, visit.common()))]
  const { cancelled, cancelledHelp, refusedClosed, refusedPaper } = visit.texts()
  if (election?.cancelled !== undefined)
    return [lead(cancelled), paragraph(cancelledHelp), reasonLine(visit, election.cancelled.reason)]
  return (election && visit.notices?.waiting(election)) ?? [lead(refusedClosed), paragraph(refusedPaper)]
}

/** Returns the screen that is shown after a reload, while the page looks for a sent ballot. */
export function lookingScreen({ texts }: VoterSession): PageScreen {
  const { looking, checking } = texts()
  return { title: looking, body: [element('p', { class: 'waiting lead' }, checking)] }
}
