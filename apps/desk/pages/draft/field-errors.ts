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
  const isAmong = (...keys: readonly string[]): boolean => keys.includes(`${key}`)
  if (isAmong('name', 'description', 'telephone', 'opensAt', 'closesAt')) return 'details'
  if (isAmong('questions', 'paperHeads', 'translations')) return 'ballot'
  return isAmong('electorates', 'exchange', 'quorum', 'eligible', 'weightScale') ? 'voters' : 'letters'
}

/** Returns the first message for each form field that has a problem. */
export function toFieldErrors(
  texts: Texts,
  problems: readonly Problem[],
  draft: Partial<DraftContent> = {},
): FieldErrors {
  const errors: Record<string, string> = {}
  for (const problem of problems) {
    const parts = [findLabel(texts, problem), translate(problem.message, texts.tag)]
    errors[findFieldName(problem, draft)] ??= parts.filter(Boolean).join(': ')
  }
  return errors
}

function listNumbers({ field = [] }: Problem): readonly number[] {
  return field.flatMap((key) => (typeof key === 'number' ? key + 1 : []))
}

function findFieldName(problem: Problem, draft: Partial<DraftContent>): string {
  const key = problem.field?.findLast((part) => typeof part === 'string') ?? ''
  const numbers = listNumbers(problem)
  const [number = 0] = numbers

  if (problem.code === 'reopening-invalid' && !draft.latestClosing) return 'has-latest'
  if (key in TIMES) {
    const time = key as keyof typeof TIMES
    const isDateRight = problem.code.startsWith('time-') && partsOf(textIn(draft[time])).date !== ''
    return `${TIMES[time]}-${isDateRight ? 'time' : 'date'}`
  }

  if (key === 'questions' && number === 0) return ''
  if (problem.code === 'amount-unclear') return `amounts-${number}`
  const ofBudget = findBudgetField(problem, draft)
  if (ofBudget) return ofBudget
  if (key === 'document') return `document-${number}-name`
  if (key === 'majority' && numbers.length === 1) return `needs-${number}`
  const question = draft.questions?.[number - 1]
  if (key === 'seats' && question && isCounted(bareOf(question))) return `seats-${number}`
  if (key !== 'tieOrder') return [NAMES[key] ?? key, ...numbers].join('-')
  return `${'budget' in (question ?? {}) ? 'budgetTies' : 'ties'}-${number}-order`
}

/** Finds the field of a budget's points, limits or categories. */
function findBudgetField(problem: Problem, draft: Partial<DraftContent>): string | undefined {
  const [root, key, ...inner] = (problem.field ?? []).filter((part) => typeof part === 'string')
  const numbers = listNumbers(problem)
  const [number = 0] = numbers
  if (root !== 'questions') return undefined

  const camel = (...parts: readonly unknown[]): string =>
    parts.join(' ').replace(/ ./g, (next) => next.trim().toUpperCase())
  const { budget, ballot, min } = fieldsIn(draft.questions?.[number - 1])
  if (ballot === 'points' && (key === 'min' || key === 'max')) return `${camel('points', key)}-${number}`
  if (key === 'min' && budget !== undefined && (min === 0 || min === 1)) return `leastProjects-${number}`
  if (key === 'equalShares') return `ballot-${number}`
  if (key !== 'spending' && key !== 'categories' && key !== 'exclusive') return undefined
  return inner.length === 0 || problem.code === 'ballot-unfit'
    ? `${key}-${number}`
    : [camel(key, ...inner), ...numbers].join('-')
}

/** Names a problem's field for the list of errors, unless its message does. */
function findLabel({ draft: t, decision }: Texts, problem: Problem): string | undefined {
  const { code, field: [key] = [] } = problem
  const numbers = listNumbers(problem)
  const isText = code.startsWith('text-')

  if (isText && (key === 'name' || key === 'description')) return t[key]
  if (code.startsWith('time-') && (key === 'opensAt' || key === 'closesAt'))
    return key === 'opensAt' ? t.opens : t.closes
  if (key !== 'questions' || numbers[0] === undefined || NUMBERED.includes(code)) return undefined
  if (code.startsWith('amount-') && ['budget', 'costs'].includes(`${problem.field![2]}`))
    return numbers[1] === undefined ? decision.budget : decision.cost({ number: numbers[1] })
  return isText && numbers.length > 1 && problem.field![2] !== 'categories'
    ? t.answer({ number: shownNumber(numbers) })
    : t.questionOf({ number: numbers[0] })
}
