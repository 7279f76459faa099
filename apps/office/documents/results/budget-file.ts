/** Writes the result of an election's budget question as a Pabulib file. */
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { turnoutOf } from '../../../../client/result/model.ts'
import { answerRows } from '../../../../client/verdict/rows.ts'
import type { DecidedQuestion, DecidedVotes } from '../../../../client/verdict/types.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { formatElectionBudget } from '../../counting/budgets/write.ts'

type DecidedBudget = DecidedVotes & { readonly rule: BudgetRule }

export function isBudget(decided: DecidedQuestion): decided is DecidedBudget {
  return decided.kind === 'votes' && decided.rule.kind === 'budget'
}

/** Returns the text of the file. `budget` is one of the questions of `figures`. */
export function formatBudgetFile(budget: DecidedBudget, figures: ElectionFigures): string {
  const { question, rule, verdict, marks, lot } = budget
  const { ballots, weights } = turnoutOf(figures)
  return formatElectionBudget({
    title: `${figures.name}: ${question.question}`,
    election: figures.uuid,
    answers: question.answers.flat(),
    rule,
    withdrawn: budget.withdrawn.map(({ answer }) => answer),
    votes: answerRows(budget).map(({ sum }) => sum),
    ballots: figures.voted + Number(ballots.paper ?? 0n),
    ...(marks && { marks }),
    ...(lot && { lot }),
    isWeighted: weights !== undefined,
    ...(verdict.kind === 'budget' && { verdict }),
  })
}
