/**
 * The question type in which voters give points to each answer. If the maximum is one point (approval
 * voting), the answers have checkboxes.
 */

import type { Question } from '../../../../client/pages.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { element, styled, userText } from '../../parts/element.ts'
import { encodeTicks } from '../choices.ts'
import { background } from '../screens/parts.ts'
import { idOf } from './controls.ts'
import { drawGradeList, drawGrades, encodeGrades, giveGrade, gradeOf, showGrades } from './grades.ts'
import { drawRows, type MethodOf, type QuestionContext, type QuestionRenderer } from './kind.ts'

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
      return most > RADIOS_MAX
        ? drawRows(context, (answer, index) => drawPointsField(context, answer, index, points))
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

function drawPointsField(
  context: QuestionContext,
  answer: string,
  index: number,
  points: readonly number[],
): HTMLElement {
  const field = element(
    'select',
    { id: idOf(index), onchange: () => giveGrade(context, index, Number(field.value)) },
    points.toReversed().map((value) => element('option', {}, String(value))),
  )
  return styled('p', 'points', element('label', { for: idOf(index) }, userText(answer)), field)
}

/** Returns the question type in which voters tick the answers that they approve of. */
export function createApprovalKind(texts: () => Texts): QuestionRenderer {
  return {
    hint: () => texts().approve,
    below: () => background(texts().answersPublic),
    numbers: encodeTicks,
  }
}
