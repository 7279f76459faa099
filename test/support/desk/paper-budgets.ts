/** Builds closed budgets of each kind whose paper ballots wait to be counted. */
import { tabulate } from '../../../core/base/lists.ts'
import { encodeMarks, type ProjectMarks } from '../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { aBudget } from '../election/budgets.ts'
import * as b from '../ledger/ledger-builders.ts'
import { aBudgetDraft, aLimitedBallot } from '../ledger/limited-election.ts'
import { anAnyBallot } from '../ledger/mixing-builders.ts'
import { soon } from './ending.ts'

const GREEN = { name: 'Green', projects: [2, 3, 4] }

/** The five projects cost 600, 400.01, 300, 200 and 100 EUR. */
export const BUDGETS: Readonly<Record<'ticks' | 'points' | 'ranks' | 'approvals', BudgetQuestion>> = {
  ticks: aBudget({ spending: { min: 300, max: 1000 }, categories: [{ ...GREEN, choices: { max: 2 } }] }),
  points: aBudget({ categories: [GREEN] }, { kind: 'points', min: 3, max: 3, most: 3, blank: true }),
  ranks: aBudget({}, { kind: 'ranks', min: 1, max: 3, values: [3, 2, 1], blank: true }),
  approvals: aBudget(
    { spending: { max: 1000 }, equalShares: { completion: 'none' } },
    { kind: 'approvals', min: 1, max: 3 },
  ),
}

/** Closes a budget in which ten voters are struck off, and three others have cast the marks `online`. */
export function aPaperBudget(chain: b.TestChain, budget: BudgetQuestion, online?: ProjectMarks): string {
  const draft = aBudgetDraft([budget], soon(chain))
  const uuid = b.anOpenElection(chain, { voters: 13, draft })
  const vote = (voter: number): Transaction => {
    const answers = [encodeMarks(budget, online!)]
    return isNumbers(budget.question)
      ? b.cast(anAnyBallot(chain, uuid, voter, answers))
      : aLimitedBallot(chain, uuid, voter, answers).honest()
  }
  if (online) b.extend(chain, [10, 11, 12].map(vote))
  for (const name of ['registrar 1', 'registrar 2'])
    b.extend(chain, [
      b.aStrike(
        chain,
        uuid,
        name,
        tabulate(10, (i) => i),
      ),
    ])
  b.closeElection(chain, uuid)
  while (b.recordOf(chain, uuid).phase === 'sorting') b.extend(chain, [])
  return uuid
}
