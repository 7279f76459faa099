/** Reads from the records whether a verdict depends on uncertain ballots. */
import { addFigures, recordFigures } from '../../../../client/index.ts'
import { decide } from '../../../../client/verdict/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'

/** Whether uncertain ballots withhold a verdict of an election, or of all electorates of a poll. */
export function isVerdictUncertain(contest: readonly ElectionRecord[]): boolean {
  const figures = contest.map(recordFigures)
  const { questions } = decide(figures.length === 1 ? figures[0]! : addFigures(figures)!)
  return questions.some(({ verdict }) => verdict.status === 'withheld' && verdict.gap === 'uncertain')
}
