/** Finds the rows of a result by the numbers that rules and verdicts give to answers and candidates. */

import { collect } from '../../core/base/lists.ts'
import type { Withdrawal } from '../../core/ledger/types.ts'
import type { VotesResult } from '../result/model.ts'
import type { ResultRow } from '../result/rows.ts'
import { answerNames, type QuestionAnswers } from '../rules/lines.ts'

/** Returns the row of each answer or list, in the order of the question. */
export function answerRows({ rows }: VotesResult): readonly ResultRow[] {
  return rows.filter(({ kind }) => kind === 'answer' || kind === 'list')
}

/** Returns the rows of a list's candidates, in the order of the list. */
export function candidateRows({ rows }: VotesResult, list: ResultRow): readonly ResultRow[] {
  return rows.filter((row) => row.kind === 'candidate' && row.list === list.choice)
}

/** Returns the names of a list's candidates. An answer to a plain question has none. */
export function candidateNames({ answers }: QuestionAnswers, list: number): readonly string[] {
  const names = answers[list]!
  return typeof names === 'string' ? [] : names.slice(1)
}

/** Returns the answers or whole lists among a question's withdrawals. */
export function withdrawnAnswers(withdrawn: readonly Withdrawal[]): readonly number[] {
  return withdrawn.filter(({ candidate }) => candidate === undefined).map(({ answer }) => answer)
}

export function withdrawnCandidates(withdrawn: readonly Withdrawal[], list: number): readonly number[] {
  return collect(
    withdrawn.filter(({ answer }) => answer === list),
    ({ candidate }) => candidate,
  )
}

export function withdrawnNames(
  question: QuestionAnswers,
  withdrawn: readonly Withdrawal[],
): readonly string[] {
  return withdrawn.map(({ answer, candidate }) =>
    candidate === undefined ? answerNames(question)[answer]! : candidateNames(question, answer)[candidate]!,
  )
}
