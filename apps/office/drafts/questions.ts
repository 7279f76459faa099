/**
 * Reads the questions in a draft file. A question can be in Belenios' own format, or in one of these short
 * forms:
 * - `{ question, answers, min, max, blank }`: voters choose some of the answers.
 * - `{ question, answers, method, ... }`: voters rank or grade the answers. `method` is one of the counting
 *   methods of `psephos count`. Some methods also take `seats`, `grades` or `points`.
 * - `{ question, lists: [{ name, candidates }] }`: voters choose a list, and then candidates from that list.
 */
import * as z from 'zod'
import { type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { METHODS } from '../../../core/election/counting/index.ts'
import { type AnyQuestion, isLists, parseAnyQuestions } from '../../../core/election/index.ts'
import { methodExtra, type NumbersQuestion, statedMethod } from '../../../core/election/internal.ts'
import { APPORTIONMENTS } from '../../../core/election/rules/index.ts'
import { count } from '../text.ts'
import { nameKey } from '../voters/names.ts'

const COUNTED = z.strictObject({
  question: z.string(),
  answers: z.array(z.string()),
  method: z.enum(METHODS, { error: `a method is one of ${[...METHODS, ...APPORTIONMENTS].join(', ')}` }),
  seats: z.int().min(1).optional(),
  grades: z.array(z.string()).min(2).optional(),
  points: z.int().min(1).max(255).optional(),
  ties: z.literal('earlier-rounds').optional(),
  tieOrder: z.array(z.string()).optional(),
  blank: z.boolean().default(true),
})
/** The short form of a question in which voters give each answer a number. */
type CountedQuestion = z.infer<typeof COUNTED>

const LISTS = z.strictObject({
  question: z.string(),
  lists: z.array(z.strictObject({ name: z.string(), candidates: z.array(z.string()).min(1) })).min(2),
})

const PLAIN_FIELDS: readonly string[] = ['question', 'answers', 'min', 'max', 'blank']

/** Maximum points that a voter can give an answer, unless the question sets `points`. */
const SCORE_POINTS = 10
const SEATED: readonly string[] = ['stv', 'scottish-stv']
/** Methods whose ballots have a grade for each answer. */
const GRADED: readonly string[] = ['majority-judgment', 'majority-judgment-belenios']

/** Reads the questions of a draft. Refuses empty texts, and answers that voters could not tell apart. */
export function readQuestions(
  json: readonly unknown[],
): Result<readonly AnyQuestion[], Refusal<'draft-invalid'>> {
  const written: unknown[] = []
  for (const [i, question] of json.entries()) {
    const belenios = beleniosForm(question)
    if (typeof belenios === 'string') return refuse('draft-invalid', `question ${i + 1}: ${belenios}`)
    written.push(belenios)
  }
  const questions = parseAnyQuestions(written)
  if (!questions.ok) return refuse('draft-invalid', questions.error.detail)
  const fault = faultOfTexts(questions.value)
  return fault === undefined ? questions : refuse('draft-invalid', fault)
}

/** Converts a question to Belenios' format. Returns an error message if its short form is invalid. */
function beleniosForm(question: unknown): object | string | undefined {
  if (typeof question !== 'object' || question === null) return question as undefined
  if ('method' in question) {
    const read = COUNTED.safeParse(question)
    return read.success ? countedForm(read.data) : issueOf(read.error)
  }
  if (!('lists' in question)) {
    const unknown = 'answers' in question && Object.keys(question).find((key) => !PLAIN_FIELDS.includes(key))
    return unknown && !('type' in question)
      ? `unknown field "${unknown}"; see psephos election draft --help`
      : question
  }
  const read = LISTS.safeParse(question)
  if (!read.success) return issueOf(read.error)
  const answers = read.data.lists.map(({ name, candidates }) => [name, ...candidates])
  return { type: 'Lists', value: { answers, question: read.data.question } }
}

function countedForm(written: CountedQuestion): object | string {
  const { question, answers, method, grades = [], seats, points, ties, tieOrder, blank } = written
  if (GRADED.includes(method) !== grades.length > 0)
    return grades.length > 0
      ? `the method ${method} has no grades`
      : `the method ${method} needs grades, best first, such as grades: [Excellent, Good, Fair, Poor]`
  if (points !== undefined && method !== 'score')
    return `the method ${method} has no "points"; leave them out, or use the method score`
  if (SEATED.includes(method) && seats === undefined)
    return `the method ${method} needs seats, such as seats: 3`
  if (seats !== undefined && seats > answers.length)
    return `${count(seats, 'seat')}, but ${count(answers.length, 'answer')}; add answers, or lower "seats"`
  if (method === 'instant-runoff' && (seats ?? 1) > 1)
    return `the method ${method} fills one seat; for ${seats} seats, use stv or scottish-stv`
  const order = tieOrder?.map((name) => answers.indexOf(name))
  if (order && (order.length !== answers.length || new Set(order).size < order.length || order.includes(-1)))
    return '"tieOrder" must have each answer once, as it is written in "answers"'
  const settings = {
    answers: answers.length,
    ...(seats !== undefined && { seats }),
    ...(method === 'score' && { most: points ?? SCORE_POINTS }),
    ...(ties && { looksBack: true }),
    ...(order && { tieOrder: order }),
  }
  const extra = methodExtra({ method, settings, grades, isBlankAllowed: blank })
  const draft: NumbersQuestion = { type: 'NonHomomorphic', question, answers, extra }
  if (statedMethod(draft) === undefined)
    return `the method ${method} does not have these seats, points or rules for ties`
  return { type: 'NonHomomorphic', value: { answers, question }, extra: JSON.parse(extra) as unknown }
}

function issueOf({ issues }: z.ZodError): string {
  const [issue] = issues
  const place = issue?.path.join('.') ?? ''
  const message = issue?.message.replace(/^Invalid input: /, '') ?? 'malformed'
  return place === '' ? message : `"${place}": ${message}`
}

/**
 * Finds empty texts, and answers that voters could not tell apart. The ledger would accept both, and a draft
 * cannot be corrected afterwards.
 */
function faultOfTexts(questions: readonly AnyQuestion[]): string | undefined {
  for (const [i, asked] of questions.entries()) {
    const place = `question ${i + 1}`
    if (asked.question.trim() === '') return `${place} has no text`
    const answers = asked.answers.flat()
    const empty = answers.findIndex((answer) => answer.trim() === '')
    if (empty >= 0) return `${place}: answer ${empty + 1} has no text`
    // Candidates on different lists may have the same name, because their lists tell them apart.
    const groups = isLists(asked) ? [asked.answers.map(([list = '']) => list), ...asked.answers] : [answers]
    const [first, second] = groups.flatMap(sameNames)
    if (first !== undefined)
      return `${place}: the answers "${first}" and "${second}" are the same; voters could not tell them apart`
  }
  return undefined
}

/** Returns the first two names that read the same, or none. */
function sameNames(names: readonly string[]): readonly string[] {
  const seen = new Map<string, string>()
  for (const name of names) {
    const earlier = seen.get(nameKey(name))
    if (earlier !== undefined) return [earlier, name]
    seen.set(nameKey(name), name)
  }
  return []
}
