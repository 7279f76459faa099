/** Turns a voter's marks into the numbers to encrypt, and proves the limits. Pages load it only for a city's budget. */
import type { Random } from '../../core/crypto/random.ts'
import { listProvedLimits } from '../../core/election/budgets/limit-statement.ts'
import { encodeMarks, listMarksFaults, type MarksFault } from '../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../core/election/budgets/project-votes.ts'
import { type OpenedBallot, proveLimits } from '../../core/election/budgets/prove-limits.ts'
import type { AnyElection } from '../../core/election/question-types.ts'
import type { ElectionRules } from '../../core/election/rules/types.ts'
import type { Question } from '../../core/election/types.ts'
import { PsephosError } from '../error.ts'

/** The answers as a ballot encrypts them. */
export interface EncodedAnswers {
  readonly numbers: readonly (readonly number[])[]
  /** Makes the ballot's limit proof. Missing if the election needs none. */
  readonly prove?: (opened: OpenedBallot, random: Random) => Uint8Array
}

/** Encodes answers in the format of `Choice.answers`. Throws `answers-invalid` if they break a budget's rule. */
export function encodeBudgetAnswers(
  election: AnyElection,
  rules: ElectionRules,
  answers: readonly (readonly number[])[],
): EncodedAnswers {
  const numbers = answers.map((answer, index) => {
    const rule = rules.questions[index]
    if (rule?.kind !== 'budget') return answer

    const budget = { rule, question: election.questions[index]! }
    const fault = findBudgetFault(budget, answer)
    if (fault) throw new PsephosError('answers-invalid', `question ${index + 1}: ${fault}`)
    return rule.ballot ? encodeMarks(budget, answer) : answer
  })

  const limits = listProvedLimits(election.questions, rules)
  if (limits.length === 0) return { numbers }
  return { numbers, prove: (opened, random) => proveLimits(election, limits, opened, random) }
}

/** Says how an answer in the format of `Choice.answers` breaks a budget's rule; undefined if it keeps it. */
export function findBudgetFault(
  { rule, question }: BudgetQuestion,
  answer: readonly number[],
): string | undefined {
  const hasBlank = !rule.ballot && (question as Question).blank
  // A ballot without ticks must reach the minimums, too, unless it is marked as blank.
  const budget = { rule, question: hasBlank ? { ...question, blank: answer[0] === 1 } : question }
  const faults = listMarksFaults(budget, hasBlank ? answer.slice(1) : answer)
  // The encryption checks ticks, apart from their limits.
  const fault = faults.find((fault) => rule.ballot ?? 'limit' in fault)
  return fault && describeFault(budget, fault)
}

function describeFault({ rule }: BudgetQuestion, fault: MarksFault): string {
  const { kind, most } = rule.ballot ?? {}
  if (fault.code === 'malformed') {
    const wanted = kind === 'ranks' ? 'its place or 0, without gaps' : `a number from 0 to ${most ?? 1}`
    return `each of the ${rule.costs.length} projects needs ${wanted}`
  }

  const side = fault.code === 'too-few' || fault.code === 'under-limit' ? 'at least' : 'at most'
  if ('bound' in fault)
    return `${fault.reached} ${kind === 'points' ? 'points' : 'projects'}, allowed are ${side} ${fault.bound}`

  const { limit, reached } = fault
  const format = (sum: bigint): string =>
    limit.kind === 'spending'
      ? `${(Number(sum) / 100).toFixed(sum % 100n === 0n ? 0 : 2)} ${rule.currency}`
      : `${sum} projects`
  const where = limit.category === undefined ? '' : ` in "${rule.categories![limit.category]!.name}"`
  const bound = fault.code === 'under-limit' ? limit.min : limit.max
  return `${format(reached)} chosen${where}, allowed are ${side} ${format(bound)}`
}
