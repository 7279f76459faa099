/** Holds an election with budgets on a test's chain, up to its provisional result. */
import { batchesOf } from '../../../core/base/collections.ts'
import { encodeMarks, type ProjectMarks } from '../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aDraftWith } from './companions.ts'
import {
  anOpenElection,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { aLimitedBallot } from './limited-election.ts'
import { aLongDecryption, anAnyBallot, aShuffle } from './mixing-builders.ts'

/** Each ballot has marks for each budget. At least one budget must have packed ballots. Returns the uuid. */
export function aCountedBudget(
  chain: TestChain,
  budgets: readonly BudgetQuestion[],
  ballots: readonly (readonly ProjectMarks[])[],
  changes: Partial<ElectionDraft> = {},
): string {
  const draft = aDraftWith(
    { rules: { questions: budgets.map(({ rule }) => rule) }, provisions: { paper: false } },
    { ...changes, ...thresholdTrustees(2, 2), questions: budgets.map(({ question }) => question) },
  )
  const uuid = anOpenElection(chain, { voters: ballots.length, draft })
  const hasLimits = provedLimitsOf(recordOf(chain, uuid)).flat().length > 0
  const transactions = ballots.map((marks, voter) => {
    const answers = budgets.map((budget, i) => encodeMarks(budget, marks[i]!))
    return hasLimits
      ? aLimitedBallot(chain, uuid, voter, answers).honest()
      : cast(anAnyBallot(chain, uuid, voter, answers))
  })
  for (const block of batchesOf(transactions, 100)) extend(chain, block)

  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2'])
      for (const part of publish(chain, uuid, name)) extend(chain, [part])
  return uuid
}
