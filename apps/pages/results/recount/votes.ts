/** The votes that a recount found, for questions of any type. */
import { claimedResult, hasPaperBallots, recordFigures, splitVotes } from '../../../../client/index.ts'
import type { AuditReport } from '../../../../core/election/audit/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import { countPlace } from '../counting/place.ts'
import { type Column, columnsOf, voteTables } from '../result.ts'
import type { Words } from '../words.ts'

/**
 * A table for each question, with the recounted votes beside the certified ones. Rankings and grades are
 * counted from the recounted record.
 */
export function recountedVotes(
  words: Words,
  report: AuditReport,
  record: ElectionRecord | undefined,
): readonly HTMLElement[] {
  const certified = record?.result
  const hasPaper = record && hasPaperBallots(recordFigures(record))
  const { recount } = words.texts
  const questions = report.outcomes.map(({ question }) => question)
  const { result, numbers } = splitVotes(questions, claimedResult(report))
  const columns: readonly Column[] = [
    ...(result === undefined ? [] : [[recount.recounted, result] as const]),
    ...(certified === undefined ? [] : [[recount.certified, certified] as const]),
  ]
  if (columns.length === 0) return []
  return questions.flatMap((question, i) => {
    if (!isNumbers(question)) return voteTables(words, [question], columnsOf(columns, i))
    const ballots = numbers?.[i]
    return ballots === undefined ? [] : [countPlace(words, question, ballots, hasPaper)]
  })
}
