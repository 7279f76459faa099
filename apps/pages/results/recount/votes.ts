/** Draws the votes that a recount found, for questions of any type. */
import {
  claimedResult,
  hasPaperBallots,
  recordFigures,
  splitVotes,
  voteRows,
} from '../../../../client/index.ts'
import type { AuditReport } from '../../../../core/election/audit/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import { countPlace } from '../counting/place.ts'
import { type Column, voteTable } from '../result.ts'
import type { Words } from '../words.ts'

/**
 * Draws a table for each question, with the recounted votes next to the certified ones. For a question with
 * rankings or grades, draws an explanation of the count instead, based on the ballots that the recount found.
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
  const counts = [
    [recount.recounted, result],
    [recount.certified, certified],
  ] as const
  if (result === undefined && certified === undefined) return []
  return questions.flatMap((question, i) => {
    if (isNumbers(question)) {
      const ballots = numbers?.[i]
      return ballots === undefined ? [] : countPlace(words, { kind: 'numbers', question, ballots, hasPaper })
    }
    const columns = counts.flatMap(([heading, votes]): Column | [] =>
      votes === undefined ? [] : { heading, votesOf: ({ choice }) => votes[i]?.[choice] ?? 0n },
    )
    return voteTable(words, { kind: 'votes', question, rows: voteRows(question) }, columns)
  })
}
