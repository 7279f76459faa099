/** The question type for grades. Each answer has a radio button for every grade, the best grade first. */
import type { Question } from '../../../../client/pages.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { element, foreign } from '../../parts/element.ts'
import type { Choice } from '../choices.ts'
import { background } from '../screens/parts.ts'
import { type Asking, type Kind, type MethodOf, rowsOf } from './kind.ts'
import { idOf } from './place.ts'

/** Returns the question type in which voters grade each answer. */
export function gradesKind(texts: () => Texts, methodOf: MethodOf): Kind {
  const gradesOf = (question: Question): readonly string[] => methodOf(question)?.grades ?? []
  return {
    hint: () => texts().grade,
    controls: (asking) => {
      const grades = gradesOf(asking.question).map((grade, i) => ({ value: i + 1, text: foreign(grade) }))
      return graded(asking, grades, texts().noGrade)
    },
    below: () => [background(texts().answersPublic)],
    show: showGrades,
    mistake: (order, choice) => ({
      text: texts().noGrades,
      field: idOf(order.find((place) => gradeOf(choice, place) === 0) ?? 0),
    }),
    words: (question, choice) =>
      gradeList(question, (place) => foreign(gradesOf(question)[gradeOf(choice, place) - 1] ?? '')),
    numbers: gradeNumbers,
  }
}

/** Returns the grade or the points of an answer, or 0 if it has none. */
export const gradeOf = ({ grades }: Choice, place: number): number => grades?.[place] ?? 0

/** Returns each answer's grade or points, as the numbers that go into the ballot. */
export const gradeNumbers = ({ answers }: Question, choice: Choice): readonly number[] =>
  answers.map((_, place) => gradeOf(choice, place))

/** One of the radio buttons of an answer. */
export interface Grade {
  readonly value: number
  readonly text: HTMLElement | string
}

/**
 * Draws each answer with a radio button for every grade. If the voter has tried to continue, shows the text
 * `missing` next to each answer that has no grade yet.
 */
export function graded(asking: Asking, grades: readonly Grade[], missing?: string): readonly HTMLElement[] {
  const radio = (place: number, { value, text }: Grade, isFirst: boolean): HTMLElement =>
    element(
      'label',
      {},
      element('input', {
        id: isFirst ? idOf(place) : `${idOf(place)}-${value}`,
        type: 'radio',
        name: `grade-${place + 1}`,
        value,
        onchange: () => giveGrade(asking, place, value),
      }),
      typeof text === 'string' ? text : text.cloneNode(true),
    )
  return rowsOf(asking, (answer, place) =>
    element(
      'fieldset',
      { class: 'graded' },
      element('legend', {}, foreign(answer)),
      asking.isRefused &&
        missing !== undefined &&
        gradeOf(asking.choice(), place) === 0 &&
        element('p', { class: 'mistake' }, missing),
      ...grades.map((grade, i) => radio(place, grade, i === 0)),
    ),
  )
}

/** Gives an answer a grade or points. */
export function giveGrade(asking: Asking, place: number, value: number): void {
  const grades = gradeNumbers(asking.question, asking.choice()).map((grade, i) =>
    i === place ? value : grade,
  )
  const answers = grades.flatMap((grade, i) => (grade > 0 ? [i] : []))
  asking.choose({ answers, grades, isBlank: false }, '')
}

/** Updates the radio buttons to match the voter's current choice. */
export function showGrades(asking: Asking, root: ParentNode): void {
  const choice = asking.choice()
  for (const input of root.querySelectorAll<HTMLInputElement>('.graded input'))
    input.checked = Number(input.value) === gradeOf(choice, Number(input.name.replace('grade-', '')) - 1)
}

/** Lists each answer with its grade or points. */
export function gradeList(
  { answers }: Question,
  gradeText: (place: number) => HTMLElement | string,
): HTMLElement {
  return element(
    'ul',
    {},
    ...answers.map((answer, place) =>
      element('li', {}, foreign(answer), ': ', element('strong', {}, gradeText(place))),
    ),
  )
}
