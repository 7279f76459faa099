/**
 * The screens for a ballot that is being sent, was refused, or might not have arrived. The success screen is
 * in `done.ts`.
 */
import { button, type Child, element } from '../../parts/element.ts'
import type { Screen } from '../../parts/frame.ts'
import { codeOf, errorDetails, errorText } from '../../parts/problem.ts'
import { castNow } from '../casting.ts'
import type { Visit } from '../visit.ts'

/** Shows the progress of casting the ballot, or why casting failed. */
export function castingScreen(visit: Visit): Screen {
  const texts = visit.texts()
  const { casting } = visit.memory
  if (casting === undefined || casting.kind === 'under-way') {
    const progress = texts.steps[casting?.step ?? 'encrypting']
    return {
      title: texts.casting,
      body: [element('p', { id: 'progress', class: 'waiting lead' }, progress), element('p', {}, texts.stay)],
    }
  }
  const { kind, error } = casting
  const again = button(kind === 'unknown' ? texts.lookAgain : texts.castAgain, () => castNow(visit))
  const details = errorDetails(error, visit.common())
  const choices = button(texts.backToChoices, () => visit.go({ name: 'check' }), { class: 'plain' })
  if (kind === 'unknown')
    return {
      title: texts.unknown,
      body: [
        element('p', { class: 'lead' }, texts.unknownWhy),
        element('p', {}, texts.unknownHow),
        element('div', { class: 'actions' }, again),
        element('p', {}, texts.unknownHelp),
        details,
      ],
    }
  const isOver = codeOf(error) === 'not-open'
  const actions: readonly Child[] = isOver
    ? [element('p', {}, texts.refusedPaper), element('div', { class: 'actions' }, restart(visit))]
    : [element('div', { class: 'actions' }, again, choices)]
  const why = isOver ? texts.refusedClosed : errorText(error, visit.common())
  return { title: texts.refused, body: [element('p', { class: 'lead' }, why), ...actions, details] }
}

/** Returns the screen that is shown after a reload, while the page looks for a sent ballot. */
export function lookingScreen({ texts }: Visit): Screen {
  const { looking, checking } = texts()
  return { title: looking, body: [element('p', { class: 'waiting lead' }, checking)] }
}

function restart(visit: Visit): HTMLElement {
  return button(visit.texts().toStart, () => visit.begin(visit.election?.uuid), { class: 'secondary' })
}
