/** Builds participatory budgets of each kind of ballot. */
import { tabulate } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { buildBudgetQuestion } from '../../../core/election/rules/budget-question.ts'
import { parseRules } from '../../../core/election/rules/parse.ts'
import type { BudgetBallot, BudgetRule } from '../../../core/election/rules/types.ts'

const TITLE = 'Which projects shall the city pay for?'

/** Builds a checked budget of 1,000 EUR. Without `ballot`, voters tick any projects, or vote blank. */
export function aBudget(
  { costs = [600, 400.01, 300, 200, 100], ...more }: Partial<Omit<BudgetRule, 'ballot'>> = {},
  kind?: Omit<BudgetBallot, 'projects'>,
): BudgetQuestion {
  const projects = tabulate(costs.length, (i) => `Project ${i + 1}`)
  const ballot = kind && { ...kind, projects }
  const plain = { question: TITLE, answers: projects, blank: true, min: 1, max: projects.length }
  const question = ballot ? buildBudgetQuestion(TITLE, ballot) : plain

  const stated = {
    kind: 'budget',
    amount: 1000,
    currency: 'EUR',
    costs,
    tooCostly: 'skip',
    ...more,
    ...(ballot && { ballot }),
  }
  return {
    question,
    rule: unwrap(parseRules({ questions: [stated] }, [question])).questions[0] as BudgetRule,
  }
}
