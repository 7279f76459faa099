/**
 * Defines the JSON for tables that have one row per question, such as tallies, decryptions and results.
 *
 * In JSON, the row of a `Lists` question has a nested array for each list. In memory, every row is flat: the
 * lists and their candidates follow one another. This lets the same code add up and decrypt answers of all
 * types.
 */

import { MAX_CHOICES, MAX_QUESTIONS, MAX_ROLL_ENTRIES } from '../limits.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import { arrayShape, mappedShape, type Shape } from './json.ts'
import { tupleShape } from './tuples.ts'

type Rows<T> = readonly (readonly T[])[]

/**
 * Builds the shape of a table for these questions. A row has at most MAX_CHOICES elements. For a question
 * with rankings or grades, a row has one element per ballot instead.
 */
export function rowsShape<T>(
  questions: readonly AnyQuestion[],
  elementOf: (question: AnyQuestion) => Shape<T>,
): Shape<Rows<T>> {
  return tupleShape<Rows<T>>(questions.map((question) => rowShape(question, elementOf(question))))
}

/** Builds the shape of one question's row. */
export function rowShape<T>(question: AnyQuestion, element: Shape<T>): Shape<readonly T[]> {
  if (isNumbers(question)) return arrayShape(element, MAX_ROLL_ENTRIES)
  if (!isLists(question)) return arrayShape(element, MAX_CHOICES)
  const lengths = question.answers.map((list) => list.length)
  return mappedShape(
    arrayShape(arrayShape(element, MAX_CHOICES), MAX_CHOICES),
    `lists of ${lengths.join(', ')} elements`,
    (lists) => (lists.map((list) => list.length).join() === lengths.join() ? lists.flat() : undefined),
    (row) => byList(question.answers, row),
  )
}

/** Splits the flat row of a `Lists` question into one array per list. */
export function byList<T>(lists: readonly (readonly unknown[])[], row: readonly T[]): Rows<T> {
  let from = 0
  return lists.map(({ length }) => {
    from += length
    return row.slice(from - length, from)
  })
}

/** Returns the shape of a table within the limits: a row for each question, a cell for each choice. */
export function tableShape<T>(element: Shape<T>): Shape<Rows<T>> {
  return arrayShape(arrayShape(element, MAX_CHOICES), MAX_QUESTIONS)
}
