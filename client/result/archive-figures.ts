/** Derives the parts of an election's figures that need no record, and so do not load the ledger. */

import type { AuditReport } from '../../core/election/audit/report.ts'
import type { AnyResult } from '../../core/election/formats/tally-json.ts'
import { type AnyQuestion, isNumbers } from '../../core/election/question-types.ts'
import { type Companion, splitDescription } from '../../core/election/rules/companion.ts'
import type { ElectionFigures } from './figures.ts'

/**
 * Returns the rules that a companion states, and any reason why they give no verdict. Rankings and grades have
 * winners even without rules, so a part of a poll with such questions has that reason, too.
 */
export function statedRules(
  { description, questions }: Pick<ElectionFigures, 'description' | 'questions'>,
  companion: Companion | undefined,
  isPart: boolean,
): Pick<ElectionFigures, 'rules' | 'gap' | 'isPart'> {
  if (companion === undefined && splitDescription(description).hash !== undefined) return { gap: 'rules' }
  const rules = companion?.rules
  if (rules === undefined) return isPart && questions.some(isNumbers) ? { gap: 'part-of-poll' } : {}
  return isPart ? { rules, gap: 'part-of-poll', isPart } : { rules }
}

/** Splits a result into the summed votes (`result`) and the individual rankings and grades (`numbers`). */
export function splitVotes(
  questions: readonly AnyQuestion[],
  result: AnyResult | undefined,
): Pick<ElectionFigures, 'result' | 'numbers'> {
  if (result === undefined) return {}
  const hasNumbers = questions.some(isNumbers)
  return {
    result: result.map((row) => row.filter((votes) => typeof votes === 'bigint')),
    ...(hasNumbers && { numbers: result.map((row) => row.filter((votes) => typeof votes !== 'bigint')) }),
  }
}

/**
 * Returns the result that an archive claims, in the same format as `resultOf`. Undefined if the archive has
 * no result.
 */
export function claimedResult({ outcomes }: AuditReport): AnyResult | undefined {
  const rows = outcomes.flatMap(({ type, votes }) =>
    votes === undefined ? [] : [type === 'Lists' ? votes.flat() : votes],
  )
  return rows.length === 0 || rows.length < outcomes.length ? undefined : rows
}
