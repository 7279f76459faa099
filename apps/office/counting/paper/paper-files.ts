/**
 * Reads a registrar's files with the rankings or grades on the paper ballots.
 *
 * A scanner's file does not record which answers got the same rank, so typed ballots can give other totals.
 * Registrars must sign the same totals, so either all of them or none should use a scanner's file.
 */

import type { Result } from '../../../../core/base/result.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import type { NumbersQuestion } from '../../../../core/election/question-types.ts'
import { budgetsOf } from '../../../../core/ledger/paper/budget-totals.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import { maxPaperPiles, pilesOf } from '../../../../core/ledger/record/piles.ts'
import type { ElectionRecord, PaperPile } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { catchRejection, orReject, reject } from '../../base/diagnostics/rejection.ts'
import { PAPER_DIFFERENCES_MAX } from '../../base/limits.ts'
import { readKnownBallots } from '../ballots/known.ts'
import type { BallotMapping } from '../ballots/mapping.ts'
import { describeFaulty, readProjectBallots } from './paper-projects.ts'

/** The paper ballots of one ranked or graded question, from a file. */
export interface PaperRankings {
  readonly piles: readonly PaperPile[]
  /** Number of further ballots in the file that are invalid, such as a scanner's overvotes. */
  readonly spoiled: number
  /** Says in English how the file was read, and what was left out. */
  readonly account: readonly string[]
  readonly warnings: readonly string[]
  /** Names the ballots that break the rule of a budget. */
  readonly faults?: readonly TranslatableMessage[]
}

/** Maximum number that a ballot can give an answer, because the ledger has one byte for it. */
export const PAPER_NUMBER_MAX = 255

/** Reads a ballot file for the ranked or graded question with this index, by its method and rule. */
export function readPaperRankings(
  bytes: Uint8Array,
  record: Pick<ElectionRecord, 'draft' | 'companion' | 'changes'>,
  index: number,
  mapping?: BallotMapping,
): Result<PaperRankings, RefusalData<string>> {
  const question = record.draft.questions[index] as NumbersQuestion
  const budget = budgetsOf(record)[index]
  return catchRejection(() => {
    const read = budget ? readBudgetPiles(bytes, budget) : readRankedPiles(bytes, record, index, mapping)
    const [count, most] = [read.piles.length, maxPaperPiles(question)]
    if (count > most)
      reject(refusal('totals-invalid', say.rankings.tooMany({ count: String(count), most: String(most) })))
    return read
  })
}

function readBudgetPiles(bytes: Uint8Array, budget: BudgetQuestion): PaperRankings {
  const { piles, faulty, account } = orReject(readProjectBallots(bytes, budget))
  const faults = describeFaulty(faulty, PAPER_DIFFERENCES_MAX)
  return { piles: pilesOf(piles), spoiled: faulty.length, account, warnings: [], faults }
}

function readRankedPiles(
  ...[bytes, record, index, mapping]: Parameters<typeof readPaperRankings>
): PaperRankings {
  const question = record.draft.questions[index] as NumbersQuestion
  // Schulze's method takes any numbers as they are, so it serves a question without a method.
  const { method = 'schulze', grades = [], settings } = statedMethod(question) ?? {}
  const rule = companionOf(record).rules?.questions[index]
  const withdrawals = withdrawalsOf(record).filter((withdrawal) => withdrawal.question === index)

  const read = readKnownBallots(bytes, {
    answers: question.answers,
    method,
    grades,
    mapping,
    withdrawn: withdrawals.map(({ answer }) => answer),
    points: settings?.most,
    mistakes: rule?.kind === 'ranked' ? rule.mistakes : undefined,
  })
  if (!read.ok) {
    const { code, detail, words = describeFault(detail) } = read.error
    reject({ ok: false, error: { code, detail: withoutOptions(detail), words, remedy: 'change-rankings' } })
  }

  const { ballots, spoiled, account, warnings } = read.value
  const piles = pilesOf(ballots.map((numbers) => ({ numbers, count: 1 })))
  const wrong = piles.flatMap(({ numbers }) => numbers).find((number) => number > PAPER_NUMBER_MAX)
  if (wrong)
    reject(refusal('totals-invalid', say.rankings.tooHigh({ number: String(wrong), most: PAPER_NUMBER_MAX })))
  return { piles, spoiled: spoiled.length, account, warnings: warnings.map(withoutOptions) }
}

/** Words a rare fault for a clerk, who has no options: it names the line, and the layout that is always understood. */
function describeFault(detail: string): TranslatableMessage {
  const line = /^line (\d+)/.exec(detail)?.[1] ?? 'none'
  return (t) => (t.tag === 'en' && !OPTION.test(detail) ? detail : t.rankings.unclear({ line }))
}

const OPTION = /(?:^| )--\w/

/** Rewords a reader's advice about options, because paper totals have none. A condition of the advice stays. */
function withoutOptions(message: string): string {
  const [finding, ...advice] = message.split(/(?=[.;] )/)
  const kept = advice.map((part) => part.replace(/^(\W+if .*), [^,]* --\w.*/i, '$1, change the file'))
  return finding + kept.filter((part) => !OPTION.test(part)).join('')
}
