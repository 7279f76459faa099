/** Relates a voter's choice to the marks and limits of a budget. `core/election/budgets/` has the rules themselves. */
import type { Question } from '../../../../client/pages.ts'
import { sumBigInts, sumOf } from '../../../../core/base/collections.ts'
import { listProjectLimits, type ProjectLimit } from '../../../../core/election/budgets/limits.ts'
import {
  listMarksFaults,
  type MarksFault,
  type ProjectMarks,
} from '../../../../core/election/budgets/marks.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { isSingle, NO_CHOICE, type VoterChoice } from '../choices.ts'

/** A budget without its blank vote, which is a choice of its own on the page. */
export interface ShownBudget {
  readonly rule: BudgetRule
  /** Its answers are the projects. `min` and `max` count projects or points. */
  readonly question: Pick<Question, 'question' | 'answers' | 'min' | 'max' | 'blank'>
  readonly kind: 'ticks' | 'points' | 'ranks'
}

export function toShownBudget(rule: BudgetRule, asked: Question): ShownBudget {
  if (rule.ballot === undefined) return { rule, question: { ...asked, blank: false }, kind: 'ticks' }
  const { blank, ...ballot } = rule.ballot
  const { projects, min, max, kind } = ballot
  return {
    rule: { ...rule, ballot },
    question: { question: asked.question, answers: projects, min, max, blank: false },
    kind: kind === 'approvals' ? 'ticks' : kind,
  }
}

/** Returns the question as the ordinary screens need it. Applying this twice changes nothing. */
export function toShownQuestion(rule: BudgetRule, asked: Question): Question {
  const budget = toShownBudget(rule, asked)
  const { answers, max } = budget.question
  const { blank = false } = rule.ballot ?? asked
  if (budget.kind === 'points') return { ...budget.question, blank, min: 1, max: answers.length }
  const least = listFaults(budget, NO_CHOICE).length > 0 ? 1 : 0
  return { ...budget.question, blank, min: Math.max(least, budget.question.min), max }
}

export function marksOf({ rule, kind }: ShownBudget, { answers, grades }: VoterChoice): ProjectMarks {
  return rule.costs.map((_, project) => {
    const place = answers.indexOf(project) + 1
    return kind === 'ranks' || place === 0 ? place : (grades?.[project] ?? 1)
  })
}

export function listFaults(budget: ShownBudget, choice: VoterChoice): readonly MarksFault[] {
  return listMarksFaults(budget, marksOf(budget, choice))
}

/** Returns the first upper limit that a choice exceeds. `malformed` means too many points for one project. */
export function findExcess(budget: ShownBudget, choice: VoterChoice): MarksFault | undefined {
  return listFaults(budget, choice).find(({ code }) => code !== 'too-few' && code !== 'under-limit')
}

/** Returns the choice in which a project has these points. 1 ticks it or ranks it last, and 0 removes it. */
export function withMark(
  budget: ShownBudget,
  choice: VoterChoice,
  project: number,
  points: number,
): VoterChoice {
  const { kind, question } = budget
  const isReplacing = kind !== 'points' && points > 0 && isSingle(question)
  const answers = isReplacing ? [] : choice.answers.filter((other) => other !== project)
  if (points > 0) answers.push(project)
  if (kind !== 'ranks') answers.sort((a, b) => a - b)
  const grades = kind === 'points' && marksOf(budget, choice).with(project, points)
  return { answers, ...(grades && { grades }), isBlank: false }
}

/** Counts the chosen projects, or the points that they got. */
export function countMarks({ kind }: ShownBudget, { answers, grades = [] }: VoterChoice): number {
  return kind === 'points' ? sumOf(grades) : answers.length
}

/** Whether all projects together would exceed a limit. */
export function canExceed({ weights, max }: ProjectLimit): boolean {
  return sumBigInts(weights) > max
}

/** Returns the limit on the cost of all chosen projects, if a voter can reach it. */
export function findSpendingLimit({ rule }: ShownBudget): ProjectLimit | undefined {
  return listProjectLimits(rule).find((limit) => limit.category === undefined && canExceed(limit))
}
