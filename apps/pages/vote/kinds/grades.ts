/** The question type for grades. Each answer has a radio button for every grade, the best grade first. */
import type { Question } from '../../../../client/pages.ts'
import { indexesWhere } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { bold, element, legend, li, mistakeLine, styled, ul, userText } from '../../parts/element.ts'
import type { VoterChoice } from '../choices.ts'
import { background } from '../screens/parts.ts'
import { idOf } from './controls.ts'
import { drawRows, type MethodOf, type QuestionContext, type QuestionRenderer } from './kind.ts'

/** Returns the question type in which voters grade each answer. */
export function createGradesKind(texts: () => Texts, methodOf: MethodOf): QuestionRenderer {
  const gradesOf = (question: Question): readonly string[] => methodOf(question)?.grades ?? []
  return {
    hint: () => texts().grade,
    controls: (context) => {
      const grades = gradesOf(context.question).map((grade, i) => ({ value: i + 1, text: userText(grade) }))
      return drawGrades(context, grades, texts().noGrade)
    },
    below: () => background(texts().answersPublic),
    show: showGrades,
    mistake: (order, choice) => ({
      text: texts().noGrades,
      field: idOf(order.find((index) => gradeOf(choice, index) === 0) ?? 0),
    }),
    words: (question, choice) =>
      drawGradeList(question, (index) => userText(gradesOf(question)[gradeOf(choice, index) - 1] ?? '')),
    numbers: encodeGrades,
  }
}

/** Returns the grade or the points of an answer, or 0 if it has none. */
export const gradeOf = ({ grades }: VoterChoice, index: number): number => grades?.[index] ?? 0

/** Returns each answer's grade or points, as the numbers that go into the ballot. */
export const encodeGrades = ({ answers }: Question, choice: VoterChoice): readonly number[] =>
  answers.map((_, index) => gradeOf(choice, index))

/** One of the radio buttons of an answer. */
export interface GradeOption {
  readonly value: number
  readonly text: HTMLElement | string
}

/**
 * Draws each answer with a radio button for every grade. If the voter has tried to continue, shows the text
 * `missing` next to each answer that has no grade yet.
 */
export function drawGrades(
  context: QuestionContext,
  grades: readonly GradeOption[],
  missing?: string,
): readonly HTMLElement[] {
  const radio = (index: number, { value, text }: GradeOption, isFirst: boolean): HTMLElement =>
    element(
      'label',
      {},
      element('input', {
        id: isFirst ? idOf(index) : `${idOf(index)}-${value}`,
        type: 'radio',
        name: `grade-${index + 1}`,
        value,
        onchange: () => giveGrade(context, index, value),
      }),
      typeof text === 'string' ? text : text.cloneNode(true),
    )

  return drawRows(context, (answer, index) =>
    styled(
      'fieldset',
      'graded',
      legend(userText(answer)),
      context.isRefused &&
        missing !== undefined &&
        gradeOf(context.choice(), index) === 0 &&
        mistakeLine(missing),
      grades.map((grade, i) => radio(index, grade, i === 0)),
    ),
  )
}

/** Gives an answer a grade or points. */
export function giveGrade(context: QuestionContext, index: number, value: number): void {
  const grades = encodeGrades(context.question, context.choice()).with(index, value)
  const answers = indexesWhere(grades, (grade) => grade > 0)
  context.choose({ answers, grades, isBlank: false }, '')
}

/** Updates the radio buttons to match the voter's current choice. */
export function showGrades(context: QuestionContext, root: ParentNode): void {
  const choice = context.choice()
  for (const input of root.querySelectorAll<HTMLInputElement>('.graded input'))
    input.checked = Number(input.value) === gradeOf(choice, Number(input.name.replace('grade-', '')) - 1)
}

/** Lists each answer with its grade or points. */
export function drawGradeList(
  { answers }: Question,
  gradeText: (index: number) => HTMLElement | string,
): HTMLElement {
  return ul(answers.map((answer, index) => li(userText(answer), ': ', bold(gradeText(index)))))
}
