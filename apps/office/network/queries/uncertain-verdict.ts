/** Reads from the records whether a verdict depends on uncertain ballots. */
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'

/** Whether uncertain ballots withhold a verdict of an election, or of all electorates of a poll. */
export function isVerdictUncertain(
  contest: readonly ElectionRecord[],
  toFigures: (record: ElectionRecord) => ElectionFigures = recordFigures,
): boolean {
  const figures = contest.map(toFigures)
  const { questions } = decide(figures.length === 1 ? figures[0]! : addFigures(figures)!)
  return questions.some(({ verdict }) => verdict.status === 'withheld' && verdict.gap === 'uncertain')
}

/** Whether the sealed ballots alone would withhold that verdict. */
export function couldSealedBallotsDecide(contest: readonly ElectionRecord[]): boolean {
  return isVerdictUncertain(contest, withOnlySealedUncertain)
}

function withOnlySealedUncertain(record: ElectionRecord): ElectionFigures {
  const figures = recordFigures(record)
  if (figures.uncertain === undefined) return figures

  const { sealed, sealedWeight } = figures.uncertain
  const { ballots: missing = 0, weight = 0n } = record.secrecy?.sealedPaper ?? {}
  return { ...figures, uncertain: { surplus: 0, missing, weightDifference: -weight, sealed, sealedWeight } }
}
