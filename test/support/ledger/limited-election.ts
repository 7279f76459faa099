/** Opens a budget with a spending limit on a test's chain. */
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import type { OpenedBallot } from '../../../core/election/budgets/prove-limits.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aBudget } from '../election/budgets.ts'
import {
  anOpenedBallot,
  forgeWithFalseSum,
  forgeWithLargeDigit,
  withLimitProof,
} from '../election/limit-proofs.ts'
import { aDraftWith } from './companions.ts'
import { anyBeleniosOf, recordOf, secretOf, seededRandom, type TestChain } from './ledger-builders.ts'

/** Five projects, of which a ballot may choose 1,000 EUR. */
export const LIMITED_BUDGET: BudgetQuestion = aBudget({ spending: { max: 1000 } })
/** Ticks for exactly 1,000 EUR, and for 1,000.01 EUR. The blank vote comes first. */
export const AT_LIMIT: readonly number[] = [0, 1, 0, 1, 0, 1]
export const ONE_CENT_OVER: readonly number[] = [0, 1, 1, 0, 0, 0]

/** Builds the draft of these budgets. */
export function aBudgetDraft(
  budgets: readonly BudgetQuestion[] = [LIMITED_BUDGET],
  changes: Partial<ElectionDraft> = {},
): ReturnType<typeof aDraftWith> {
  const questions = budgets.map(({ question }) => question)
  return aDraftWith({ rules: { questions: budgets.map(({ rule }) => rule) } }, { ...changes, questions })
}

type LimitedCast = ReturnType<typeof withLimitProof>

/** The transactions that a voter can make for one ballot. Each call makes another proof. */
export interface LimitedVoter extends OpenedBallot {
  honest(): LimitedCast
  forged(): readonly LimitedCast[]
}

export function aLimitedBallot(
  chain: TestChain,
  uuid: string,
  voter: number,
  answers: OpenedBallot['answers'],
): LimitedVoter {
  const election = anyBeleniosOf(chain, uuid)
  const limits = provedLimitsOf(recordOf(chain, uuid))
  const random = seededRandom(`limited ballot ${voter} ${answers}`)
  const opened = anOpenedBallot(election, secretOf(voter), answers, random)
  return {
    ...opened,
    honest: () => withLimitProof(election, limits, opened, random),
    forged: () =>
      [forgeWithLargeDigit, forgeWithFalseSum].map((forge) => ({
        kind: 'ballot',
        ballot: opened.ballot,
        limitProof: forge(election, limits, opened, random),
      })),
  }
}
