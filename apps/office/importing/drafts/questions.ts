/**
 * Reads the questions in a draft file. A question can be in Belenios' own format, or in one of these short
 * forms:
 * - `{ question, answers, min, max, blank }`: voters choose some of the answers.
 * - `{ question, answers, method, ... }`: voters rank or grade the answers. `method` is one of the counting
 *   methods of `psephos count`. Some methods also take `seats`, `grades` or `points`.
 * - `{ question, lists: [{ name, candidates }] }`: voters choose a list, and then candidates from that list.
 *   Each ballot proves that it has one list and at least one candidate (`core/election/lists/`). So
 *   there is no blank vote, and no vote for a list alone.
 */

import type * as z from 'zod'
import { utf8 } from '../../../../core/base/bytes.ts'
import { throwJsonError } from '../../../../core/base/json/strict.ts'
import { present } from '../../../../core/base/present.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { parseAnyQuestions } from '../../../../core/election/formats/questions-json.ts'
import { methodExtra, statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { MAX_ANSWERS, MAX_NUMBERS, MAX_TEXT_BYTES } from '../../../../core/ledger/limits.ts'
import { nameKey } from '../voters/names.ts'
import type { DraftField } from './draft-field.ts'
import { CHOICE, LISTS, RANKED } from './schema.ts'

/** Maximum points that a voter can give an answer, unless the question sets `points`. */
const SCORE_POINTS = 10
const SEATED: readonly string[] = ['stv', 'scottish-stv']
/** Methods whose ballots have a grade for each answer. */
const GRADED: readonly string[] = ['majority-judgment', 'majority-judgment-belenios']

/** Reads the questions of a draft. Refuses empty texts, and answers that voters could not tell apart. */
export function checkQuestions(
  json: readonly unknown[],
  field: DraftField,
): readonly AnyQuestion[] | undefined {
  if (json.length === 0) return field.note('questions-none')
  const written = json.map((question, i) => {
    const belenios = toBeleniosForm(question, field.at(i))
    return typeof belenios === 'string' ? throwJsonError(field.at(i).where, belenios) : belenios
  })
  const questions = field.isValid ? field.take(parseAnyQuestions(written)) : undefined
  for (const [i, question] of questions?.entries() ?? []) checkWording(question, field.at(i))
  return field.isValid ? questions : undefined
}

/** Returns the number of the question to which a field belongs, counted from 1. */
function numberOf({ path }: DraftField): number {
  return Number(path[1]) + 1
}

/** Converts a question to Belenios' format. Returns an error message if its short form is invalid. */
function toBeleniosForm(question: unknown, field: DraftField): object | string | undefined {
  if (!isObject(question)) return question as undefined
  if ('projects' in question) return '"projects" cannot be imported here; write "answers" and "costs"'
  if ('method' in question) {
    if (/^equal.?shares/i.test(`${question.method}`))
      return 'Equal Shares is a rule of a budget; replace "method" by equalShares: {completion: add1}'
    if (!checkCount(question, 'seats', 1, field)) return undefined
    const read = RANKED.safeParse(question)
    return read.success ? toCountedForm(read.data, field) : describeIssue(read.error)
  }
  if (!('lists' in question)) {
    const { min } = question as { readonly min?: unknown }
    if (!checkCount(question, 'min', 0, field) || !checkCount(question, 'max', Number(min) || 1, field))
      return undefined
    const read = 'type' in question ? undefined : CHOICE.safeParse(question)
    return read?.error ? describeIssue(read.error) : question
  }

  if ('min' in question) return field.note('lists-need-candidate')
  const { data, error } = LISTS.safeParse(question)
  if (error) return describeIssue(error)
  if (data.blank) return field.note('lists-need-candidate')
  const answers = data.lists.map(({ name, candidates }) => [name, ...candidates])
  const empty = answers.findIndex(({ length }) => length === 1)
  if (empty >= 0) return field.at('lists', empty).note('lists-need-candidate')
  if (answers.length < 2) return field.note('answers-few', { number: numberOf(field) })
  return { type: 'Lists', value: { answers, question: data.question } }
}

/** Checks a number of choices or seats against the answers. The question's schema reports a missing field. */
function checkCount(question: object, key: 'min' | 'max' | 'seats', min: number, field: DraftField): boolean {
  const { answers, [key]: count } = question as Readonly<Record<string, unknown>>
  if (count === undefined || !Array.isArray(answers) || answers.length === 0) return true

  const at = field.at(key)
  if (!Number.isInteger(count) || Number(count) < min) at.note('count-invalid', { min })
  else if (Number(count) > answers.length)
    at.note('count-high', { count: count as number, answers: answers.length })
  return at.isValid
}

function toCountedForm(written: z.infer<typeof RANKED>, field: DraftField): object | string | undefined {
  const { question, answers, method, grades = [], seats, points, ties, tieOrder, lot, blank } = written
  if (written.grades && grades.length < 2)
    return field.at('grades').note('grades-few', { number: numberOf(field) })
  if (GRADED.includes(method) !== grades.length > 0)
    return grades.length > 0
      ? `the method ${method} has no grades`
      : `the method ${method} needs grades, best first, such as grades: [Excellent, Good, Fair, Poor]`
  if (points !== undefined && method !== 'score')
    return `the method ${method} has no "points"; leave them out, or use the method score`
  if (SEATED.includes(method) && seats === undefined)
    return `the method ${method} needs seats, such as seats: 3`
  if (method === 'instant-runoff' && (seats ?? 1) > 1)
    return `the method ${method} fills one seat; for ${seats} seats, use stv or scottish-stv`
  if (lot && tieOrder) return 'it has both "lot" and "tieOrder"; keep one of them'

  const settings = present({
    answers: answers.length,
    seats,
    most: method === 'score' ? (points ?? SCORE_POINTS) : undefined,
    looksBack: ties && true,
    tieOrder: tieOrder && checkTieOrder(tieOrder, field, answers),
  })
  const extra = methodExtra({ method, settings, grades, isBlankAllowed: blank, ...(lot && { hasLot: lot }) })
  if (!statedMethod({ type: 'NonHomomorphic', question, answers, extra }))
    return `the method ${method} does not have these seats, points or rules for ties`
  return { type: 'NonHomomorphic', value: { answers, question }, extra: JSON.parse(extra) as unknown }
}

/** Describes the first error, and an unknown field, which may be the missing one under another name. */
function describeIssue({ issues }: z.ZodError): string {
  const unknown = issues.find((issue) => issue.code === 'unrecognized_keys')
  const issue = issues.find((candidate) => candidate !== unknown)
  const fieldPath = issue?.path.map((key) => (typeof key === 'number' ? key + 1 : key)).join(' ')
  const message = issue?.message.replace(/^Invalid input: /, '') ?? ''
  const fault = /received (?:undefined|null)$/.test(message)
    ? `"${fieldPath}" is missing`
    : `"${fieldPath}": ${message}`
  if (!unknown) return fault
  return `unknown field "${unknown.keys[0]}"${issue ? `, and ${fault}` : ''}; the reference of drafts lists all fields`
}

/** Returns the index of the answer with this name. Call it only inside `checkedJson`. */
export function requireAnswer(name: unknown, where: string, names: readonly string[]): number {
  if (typeof name === 'string' && names.includes(name)) return names.indexOf(name)
  return throwJsonError(
    where,
    `the question has no answer ${JSON.stringify(name)}; write it exactly as there`,
  )
}

/** Reads the order in which the answers of a question win a tie. */
export function checkTieOrder(
  written: unknown,
  question: DraftField,
  names: readonly unknown[],
): readonly number[] | undefined {
  const order = [written].flat().map((name) => names.indexOf(name))
  const isComplete = order.length === names.length && names.every((_, k) => order.includes(k))
  return isComplete ? order : question.at('tieOrder').note('tie-order-invalid')
}

/** Checks the texts of a question. The ledger would accept empty and equal ones. */
function checkWording(asked: AnyQuestion, field: DraftField): void {
  if (asked.question.trim() === '') field.note('question-empty', { number: numberOf(field) })
  checkText(asked.question, field)
  const max = isNumbers(asked) ? MAX_NUMBERS : MAX_ANSWERS
  if (asked.answers.flat().length > max) field.note('answers-many', { max })

  const key = isLists(asked) ? 'lists' : 'answers'
  const seen = new Map<string, string>()
  for (const [k, answer] of asked.answers.entries()) {
    const [name = '', ...candidates] = [answer].flat()
    checkAnswer(name, `${k + 1}`, seen, field.at(key, k))
    // A candidate may have the name of a list, or of a candidate on another list (see `labels.ts`).
    const onList = new Map<string, string>()
    for (const [n, candidate] of candidates.entries())
      checkAnswer(candidate, `${k + 1}.${n + 1}`, onList, field.at(key, k, 'candidates', n))
  }
}

/** Checks one answer. `seen` has the number of each earlier name. */
function checkAnswer(name: string, number: string, seen: Map<string, string>, field: DraftField): void {
  const question = numberOf(field)
  const first = seen.get(nameKey(name))
  if (name.trim() === '') field.note('answer-empty', { question, answer: number })
  else if (first) field.note('answers-same', { question, first, second: number })
  else seen.set(nameKey(name), number)
  checkText(name, field)
}

/** Checks a text against the network's limit. That limit is in bytes, but the message counts characters. */
export function checkText(text: string, field: DraftField, maxBytes = MAX_TEXT_BYTES): void {
  // Count the characters that end past the limit. `encodeInto` of Node.js 26 can stop before one that fits.
  const over = utf8(text).subarray(maxBytes)
  const excess = over.filter((byte, i) => i === 0 || (byte & 0xc0) !== 0x80).length
  if (excess > 0) field.note('text-long', { count: excess })
  else if (/[^\P{Cc}\n\t\u0080-\u009f]/u.test(text)) field.note('text-unprintable')
}
