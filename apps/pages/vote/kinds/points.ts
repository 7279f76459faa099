/** The question type in which voters give points to each answer. */

import type { Question } from '../../../../client/pages.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { element, styled, userText } from '../../parts/element.ts'
import { background } from '../screens/parts.ts'
import { idOf } from './controls.ts'
import { drawGradeList, drawGrades, encodeGrades, giveGrade, gradeOf, showGrades } from './grades.ts'
import { drawRows, type MethodOf, type QuestionRenderer } from './kind.ts'

/**
 * Maximum number of points that voters choose with radio buttons. A question that allows more points per
 * answer uses drop-down lists.
 */
const RADIOS_MAX = 10

/** Returns the question type in which voters give points to each answer. */
export function createPointsKind(texts: () => Texts, methodOf: MethodOf): QuestionRenderer {
  const mostOf = (question: Question): number => methodOf(question)?.most ?? 0

  return {
    hint: (question) => texts().points({ most: mostOf(question) }),
    controls: (context) => {
      const most = mostOf(context.question)
      const points = tabulate(most + 1, (i) => most - i)
      const drawField = (answer: string, index: number): HTMLElement => {
        const id = idOf(index)
        const field = element(
          'select',
          { id, onchange: () => giveGrade(context, index, Number(field.value)) },
          points.toReversed().map((value) => element('option', {}, String(value))),
        )
        return styled('p', 'points', element('label', { for: id }, userText(answer)), field)
      }
      return most > RADIOS_MAX
        ? drawRows(context, drawField)
        : drawGrades(
            context,
            points.map((value) => ({ value, text: String(value) })),
          )
    },
    below: () => background(texts().answersPublic),
    show: (context, root) => {
      showGrades(context, root)
      for (const [i, field] of root.querySelectorAll<HTMLSelectElement>('.points select').entries())
        field.value = String(gradeOf(context.choice(), context.order[i]!))
    },
    mistake: ([first = 0]) => ({ text: texts().noPoints, field: idOf(first) }),
    words: (question, choice) => drawGradeList(question, (index) => String(gradeOf(choice, index))),
    numbers: encodeGrades,
  }
}
