/** Writes the ballots of an election's ranked or graded question, with all that a recount needs. */
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { publishedCount } from '../../../../client/verdict/json.ts'
import type { DecidedNumbers } from '../../../../client/verdict/types.ts'
import { indexesWhere } from '../../../../core/base/lists.ts'
import { KINDS } from '../../counting/ballots/kinds.ts'
import { type BallotsToWrite, formatBallotsBlt, formatBallotsCsv } from '../../counting/ballots/write.ts'

/** The function that writes each format, if the format can hold the ballots. */
export interface BallotWriters {
  readonly blt?: () => string
  readonly csv?: () => string
}

/**
 * Returns the writers for one of the questions of `figures`. A CSV file leaves out withdrawn answers, so that no
 * program elects them. Rankings would then have empty places, so they get no CSV file.
 */
export function createBallotWriters(
  decided: DecidedNumbers,
  figures: ElectionFigures,
  title: string,
): BallotWriters {
  const { question, ballots } = decided
  const standing = indexesWhere(
    question.answers,
    (_, i) => !decided.withdrawn.some(({ answer }) => answer === i),
  )
  const keepStanding = <T>(items: readonly T[]): readonly T[] => items.filter((_, i) => standing.includes(i))
  const columns = () => ({ answers: keepStanding(question.answers), ballots: ballots.map(keepStanding) })
  const counted = publishedCount(decided)
  if (counted === undefined) return { csv: () => formatBallotsCsv(columns()) }

  const content: BallotsToWrite = {
    ...counted,
    ballots,
    title,
    elections: [figures.uuid],
    ...(counted.lot && { hasLot: true }),
    ...(figures.gap === 'part-of-poll' && { lacks: [figures.gap] }),
  }
  const { withdrawn = [], tieOrder, seats = 1, ...rules } = counted.settings
  const settings = {
    ...rules,
    answers: standing.length,
    seats: Math.min(seats, standing.length),
    ...(tieOrder && { tieOrder: tieOrder.map((answer) => standing.indexOf(answer)).filter((at) => at >= 0) }),
  }

  const csv = (): string => formatBallotsCsv({ ...content, ...columns(), settings })
  if (KINDS[counted.method] !== 'places') return { csv }
  return { blt: () => formatBallotsBlt(content)!, ...(withdrawn.length === 0 && { csv }) }
}
