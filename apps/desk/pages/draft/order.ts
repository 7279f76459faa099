/**
 * The buttons that add, remove and move questions and answers. The form numbers them from 1. A button only
 * changes the order in which these numbers are read, so all fields of a question or an answer stay together.
 */

import { clamp } from '../../../../core/base/collections.ts'
import { collect, compact, without } from '../../../../core/base/lists.ts'
import { answersOf, type DraftContent, profileOf } from '../../store/draft.ts'
import type { SubmittedForm } from '../forms.ts'
import type { FieldReader } from './numbered.ts'

/** Returns the numbers of the form's fields that are named `prefix-1`, `prefix-2` and so on. */
export function numbersIn({ names }: SubmittedForm, prefix: string): readonly number[] {
  const pattern = new RegExp(`^${prefix}-(\\d+)$`)
  return collect(names, (name) => pattern.exec(name)?.[1]).map(Number)
}

/** Whether the clerk has entered anything for an answer, such as `1-3`, or for one of its candidates. */
export function isRowUsed({ form, position }: FieldReader): boolean {
  const pattern = new RegExp(`^(?:answer|statement|picture|cost|category)-${position}(?:-\\d+)?$`)
  return form.names.some((name) => pattern.test(name) && form.text(name) !== '')
}

/** The pressed button, such as `up-answer-1-3`: what it does, and to which of the items named `prefix`. */
function findPressedButton(
  form: SubmittedForm,
  prefix: string,
): { verb: string; item: number; step: number } {
  const [, verb = '', item] = new RegExp(`^(up|down|remove)-${prefix}-(\\d+)$`).exec(form.does) ?? []
  return { verb, item: Number(item), step: verb === 'up' ? -1 : 1 }
}

/** Swaps an item with its neighbour; undefined if either is missing. */
function swapItems<T>(items: readonly T[], at: number, step: number): readonly T[] | undefined {
  const item = items[at]
  const neighbour = items[at + step]
  if (item === undefined || neighbour === undefined) return undefined
  return items.with(at, neighbour).with(at + step, item)
}

/**
 * Returns the numbers of answers in their new order. The parent is a question, or one of its party
 * lists. A new answer has no fields in the form. Unused rows go when the clerk goes on.
 */
export function orderAnswers(
  { form, position, nameOf, row }: FieldReader,
  language: string,
): readonly number[] {
  const prefix = nameOf('answer')
  const rows = numbersIn(form, prefix)
  if (form.does === nameOf('add-answer')) return [...rows, rows.length + 1]
  if (/^(?:check|step-\d)$/.test(form.does)) {
    const used = rows.filter((number) => isRowUsed(row(number)))
    // A question needs two answers, and a party list one candidate.
    return used.length >= (typeof position === 'number' ? 2 : 1) ? used : rows
  }
  if (form.does === nameOf('sort')) {
    const { compare } = new Intl.Collator(language, { numeric: true })
    return rows.toSorted((a, b) => compare(row(a).text('answer'), row(b).text('answer')))
  }

  const { verb, item, step } = findPressedButton(form, prefix)
  if (verb === 'remove') return without(rows, [item])
  return swapItems(rows, rows.indexOf(item), step) ?? rows
}

/** The questions of one ballot paper. */
export interface PaperOrder {
  /** The number of the question whose fields name the paper and its voters. */
  readonly head: number
  readonly questions: readonly number[]
}

/**
 * Returns the numbers of the questions in their new order, paper by paper. A question never leaves its paper,
 * because it would get other voters. At the edge of a paper, the whole paper moves.
 */
export function orderQuestions(form: SubmittedForm): readonly PaperOrder[] {
  const papers: { head: number; questions: readonly number[] }[] = []
  for (const number of numbersIn(form, 'question')) {
    const last = papers.at(-1)
    if (last && (form.text('lists') !== 'papers' || form.text(`joins-${number}`)))
      last.questions = [...last.questions, number]
    else papers.push({ head: number, questions: [number] })
  }
  const { verb, item, step } = findPressedButton(form, 'question')
  const at = papers.findIndex(({ questions }) => questions.includes(item))
  if (at < 0) return papers

  const { head, questions: before } = papers[at]!
  const questions =
    verb === 'remove' ? without(before, [item]) : swapItems(before, before.indexOf(item), step)
  return questions ? papers.with(at, { head, questions }) : (swapItems(papers, at, step) ?? papers)
}

/**
 * Returns the id of the element that gets the focus after a button. A button that moves something keeps the
 * focus, so that the Enter key moves it further.
 */
export function chooseFocus(form: SubmittedForm, { questions }: DraftContent): string | undefined {
  const { does } = form
  if (does.startsWith('restored-')) return does.replace('restored-', '')
  if (does === 'add-question') return `question-${questions.length}`
  if (/^(upload|drop)-(picture|document)/.test(does)) return `${does.replace(/^\w+-/, '')}-file`

  const number = Number(/\d+/.exec(does)?.[0])
  if (does.startsWith('remove-question')) return `question-${Math.min(number, questions.length)}`
  if (/^(up|down)-question/.test(does)) {
    const order = orderQuestions(form).flatMap((paper) => paper.questions)
    return does.replace(/\d+/, `${order.indexOf(number) + 1}`)
  }

  const question = questions[number - 1]
  if (question === undefined) return undefined
  const [, list] = /^(?:add-answer|paste)-\d+-(\d+)$/.exec(does) ?? /-\d+-(\d+)-\d+$/.exec(does) ?? []
  const prefix = compact(['answer', number, list]).join('-')
  const answers = answersOf(question)
  const count = list ? profileOf(answers[Number(list) - 1] ?? '').candidates?.length : answers.length
  if (count === undefined) return undefined

  const { verb, item, step } = findPressedButton(form, prefix)
  const rowAt = (row: number): string => `${prefix}-${row}`
  if (/^(add-answer|abstain)/.test(does)) return rowAt(count)
  if (verb === '') return rowAt(1)
  return verb === 'remove' ? rowAt(Math.min(item, count)) : `${verb}-${rowAt(clamp(item + step, 1, count))}`
}
