/** Makes valid ballots with random choices, for practice and for load tests. */
import { tabulate } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import {
  encryptAnyBallot,
  encryptBallot,
  signAnyBallot,
  signBallot,
} from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { encodeMarks, listMarksFaults } from '../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { proveLimits } from '../../../core/election/budgets/prove-limits.ts'
import { isHomomorphic } from '../../../core/election/question-types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { say } from './diagnostics/message.ts'
import { Refusal } from './diagnostics/refusal.ts'
import { drawBelow, randomChoice } from './random-choice.ts'

/** Maximum number of random marks that are tried for one budget. Limits can leave very few valid ballots. */
const MARKS_TRIES_MAX = 2000

type BallotTransaction = TransactionOf<'ballot'> & { readonly accelerator?: Uint8Array }

/** Makes a ballot with random choices. The election must have its key. */
export function makeRandomBallot(record: ElectionRecord, secret: bigint, random: Random): BallotTransaction {
  const answers = record.draft.questions.map((question, index) => {
    const rule = companionOf(record).rules?.questions[index]
    const isLimited = rule?.kind === 'budget' && (rule.ballot ?? rule.spending ?? rule.categories)
    return isLimited ? drawBudgetAnswer({ rule, question }, random) : randomChoice([question], random)[0]!
  })
  return makeBallot(record, secret, answers, random)
}

/** Makes the transaction for these encoded answers. It has an accelerator if all questions are plain. */
export function makeBallot(
  record: ElectionRecord,
  secret: bigint,
  answers: readonly (readonly number[])[],
  random: Random,
): BallotTransaction {
  const election = electionOf(record)!
  const credential = publicCredential(secret)
  const recorder = recorded(random)
  const signed = isHomomorphic(election)
    ? signBallot(unwrap(encryptBallot(election, credential, answers, recorder.random)), secret, random)
    : {
        ballot: signAnyBallot(
          unwrap(encryptAnyBallot(election, credential, answers, recorder.random)),
          secret,
          random,
        ),
      }

  const limits = provedLimitsOf(record)
  if (limits.length === 0) return { kind: 'ballot', ...signed }
  const opened = { ballot: signed.ballot, answers, randomness: recorder.drawn() }
  return { kind: 'ballot', ...signed, limitProof: proveLimits(election, limits, opened, random) }
}

/** Adds random marks that exceed no limit, and sometimes stops as soon as the ballot is valid. */
function drawBudgetAnswer(budget: BudgetQuestion, random: Random): readonly number[] {
  const { costs, ballot } = budget.rule
  const empty = tabulate(costs.length, () => 0)
  let marks: readonly number[] = empty
  for (let tries = 1; tries <= MARKS_TRIES_MAX; tries++) {
    const project = drawBelow(costs.length, random)
    const more = marks.with(project, 1 + (ballot?.kind === 'ranks' ? Math.max(...marks) : marks[project]!))
    const faults = listMarksFaults(budget, more)
    if (faults.every(({ code }) => code === 'too-few' || code === 'under-limit')) marks = more
    else if (drawBelow(costs.length, random) === 0) marks = empty

    const isValid = listMarksFaults(budget, marks).length === 0
    if (isValid && (drawBelow(3, random) === 0 || tries > MARKS_TRIES_MAX / 2))
      return encodeMarks(budget, marks)
  }
  throw new Refusal('answers-invalid', say.practiceRun.noChoice({ question: budget.question.question }))
}
