/**
 * The question type in which voters give points to each answer. If the maximum is one point (approval
 * voting), the answers have checkboxes.
 */
import type { Question } from '../../../../client/pages.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { element, foreign } from '../../parts/element.ts'
import { background } from '../screens/parts.ts'
import { giveGrade, graded, gradeList, gradeNumbers, gradeOf, showGrades } from './grades.ts'
import { type Asking, type Kind, type MethodOf, rowsOf } from './kind.ts'
import { idOf } from './place.ts'

/**
 * Maximum number of points that voters choose with radio buttons. A question that allows more points per
 * answer uses drop-down lists.
 */
const RADIOS_MAX = 10

/** Returns the question type in which voters give points to each answer. */
export function pointsKind(texts: () => Texts, methodOf: MethodOf): Kind {
  const mostOf = (question: Question): number => methodOf(question)?.most ?? 0
  return {
    hint: (question) => texts().points({ most: mostOf(question) }),
    controls: (asking) => {
      const most = mostOf(asking.question)
      const points = Array.from({ length: most + 1 }, (_, i) => most - i)
      return most > RADIOS_MAX
        ? rowsOf(asking, (answer, place) => pointsField(asking, answer, place, points))
        : graded(
            asking,
            points.map((value) => ({ value, text: String(value) })),
          )
    },
    below: () => [background(texts().answersPublic)],
    show: (asking, root) => {
      showGrades(asking, root)
      for (const [i, field] of root.querySelectorAll<HTMLSelectElement>('.points select').entries())
        field.value = String(gradeOf(asking.choice(), asking.order[i]!))
    },
    mistake: ([first = 0]) => ({ text: texts().noPoints, field: idOf(first) }),
    words: (question, choice) => gradeList(question, (place) => String(gradeOf(choice, place))),
    numbers: gradeNumbers,
  }
}

function pointsField(asking: Asking, answer: string, place: number, points: readonly number[]): HTMLElement {
  const field = element(
    'select',
    { id: idOf(place), onchange: () => giveGrade(asking, place, Number(field.value)) },
    ...points.toReversed().map((value) => element('option', {}, String(value))),
  )
  return element('p', { class: 'points' }, element('label', { for: idOf(place) }, foreign(answer)), field)
}

/** Returns the question type in which voters tick the answers that they approve of. */
export function approvalKind(texts: () => Texts): Kind {
  return {
    hint: () => texts().approve,
    below: () => [background(texts().answersPublic)],
    numbers: ({ answers }, choice) => answers.map((_, place) => (choice.answers.includes(place) ? 1 : 0)),
  }
}
