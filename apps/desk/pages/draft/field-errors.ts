/** Says at which form field, and in which step, a problem of a draft is shown. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Problem } from '../../../office/base/diagnostics/problem.ts'
import { bareOf, type DraftContent, fieldsIn, isCounted, textIn } from '../../store/draft.ts'
import { translate } from '../frame/message.ts'
import { partsOf } from '../frame/time-fields.ts'
import type { FieldErrors } from '../page.ts'
import type { FormStep } from './steps.ts'

/** The numbers of a question, of its answer or party list, and of that list's candidate. They count from 1. */
export type FieldPosition = readonly [number, ...number[]]

/** Returns the number of an answer within its question, such as "2", or "2.3" for a candidate. */
export const shownNumber = (position: readonly number[]): string => position.slice(1).join('.')

/** The form's names for the keys of a draft, where they differ. The numbers of the path follow the name. */
const NAMES: Readonly<Record<string, string>> = {
  questions: 'question',
  answers: 'answer',
  lists: 'answer',
  candidates: 'answer',
  seats: 'places',
  costs: 'cost',
  paperHeads: 'paper',
  electorates: 'groups',
  exchange: 'access',
  votingOnPaper: 'paper',
  maker: 'has-maker',
  leastVoters: 'leastBallots',
  weight: 'eligible-weight',
  translations: 'drop-translations',
}

const TIMES = { opensAt: 'opens', closesAt: 'closes', latestClosing: 'latest', earliestClosing: 'earliest' }

/** The problems whose messages name their question. */
const NUMBERED = ['question-empty', 'answer-empty', 'answers-same', 'answers-few', 'grades-few']

export function stepOf({ field: [key = 'questions'] = [] }: Problem): FormStep {
  const name = `${key}`
  if (['name', 'description', 'telephone', 'opensAt', 'closesAt'].includes(name)) return 'details'
  if (['questions', 'paperHeads', 'translations'].includes(name)) return 'ballot'
  return ['electorates', 'exchange', 'quorum', 'eligible', 'weightScale'].includes(name)
    ? 'voters'
    : 'letters'
}

/** Returns the first message for each form field that has a problem. */
export function toFieldErrors(
  texts: Texts,
  problems: readonly Problem[],
  draft: Partial<DraftContent> = {},
): FieldErrors {
  const errors: Record<string, string> = {}
  for (const problem of problems) {
    const numbers = (problem.field ?? []).flatMap((key) => (typeof key === 'number' ? key + 1 : []))
    const parts = [findLabel(texts, problem, numbers), translate(problem.message, texts.tag)]
    errors[findFieldName(problem, numbers, draft)] ??= parts.filter(Boolean).join(': ')
  }
  return errors
}

/** `numbers` are the positions in the problem's path. They count from 1. */
function findFieldName(
  { code, field = [] }: Problem,
  numbers: readonly number[],
  draft: Partial<DraftContent>,
): string {
  const keys = field.filter((part) => typeof part === 'string')
  const key = keys.at(-1) ?? ''
  const [number = 0] = numbers

  if (code === 'reopening-invalid' && !draft.latestClosing) return 'has-latest'
  if (key in TIMES) {
    const time = key as keyof typeof TIMES
    const isDateRight = code.startsWith('time-') && partsOf(textIn(draft[time])).date
    return `${TIMES[time]}-${isDateRight ? 'time' : 'date'}`
  }
  if (key === 'questions' && number === 0) return ''

  const ofQuestion = (name: string): string => `${name}-${number}`
  if (code === 'amount-unclear') return ofQuestion('amounts')
  const question = draft.questions?.[number - 1]

  const ofBudget =
    keys[0] === 'questions' && findBudgetField(code, keys.slice(1), numbers, fieldsIn(question))
  if (ofBudget) return ofBudget
  if (key === 'document') return `${ofQuestion(key)}-name`
  if (key === 'majority' && numbers.length === 1) return ofQuestion('needs')
  if (key === 'seats' && question && isCounted(bareOf(question))) return ofQuestion(key)
  if (key === 'tieOrder') return `${ofQuestion('budget' in fieldsIn(question) ? 'budgetTies' : 'ties')}-order`
  return [NAMES[key] ?? key, ...numbers].join('-')
}

/** Finds the field of a budget's points, limits or categories. `keys` are the names in its path below the question. */
function findBudgetField(
  code: string,
  keys: readonly string[],
  numbers: readonly number[],
  { budget, ballot, min }: Readonly<Record<string, unknown>>,
): string | undefined {
  const [key = '', inner] = keys
  const named = (words: readonly string[], depth = 1): string =>
    [words.join(' ').replace(/ ./g, (next) => next.trim().toUpperCase()), ...numbers.slice(0, depth)].join(
      '-',
    )

  if (ballot === 'points' && (key === 'min' || key === 'max')) return named(['points', key])
  if (key === 'min' && budget !== undefined && (min === 0 || min === 1)) return named(['leastProjects'])
  if (key === 'equalShares') return named(['ballot'])
  if (!['spending', 'categories', 'exclusive'].includes(key)) return undefined
  return inner && code !== 'ballot-unfit' ? named(keys, numbers.length) : named([key])
}

/** Names a problem's field for the list of errors, unless its message does. */
function findLabel(
  { draft: t, decision }: Texts,
  { code, field: [key, , setting] = [] }: Problem,
  numbers: readonly number[],
): string | undefined {
  const [number, answer] = numbers
  const isText = code.startsWith('text-')

  if (isText && (key === 'name' || key === 'description')) return t[key]
  if (code.startsWith('time-') && (key === 'opensAt' || key === 'closesAt'))
    return key === 'opensAt' ? t.opens : t.closes
  if (key !== 'questions' || !number || NUMBERED.includes(code)) return undefined
  if (code.startsWith('amount-') && (setting === 'budget' || setting === 'costs'))
    return answer ? decision.cost({ number: answer }) : decision.budget
  return isText && answer && setting !== 'categories'
    ? t.answer({ number: shownNumber(numbers) })
    : t.questionOf({ number })
}
