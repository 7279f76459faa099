/** Reads the figures of an election from its record, and adds up the figures of a poll's electorates. */

import { type AnyQuestion, addCounts, isNumbers } from '../../core/election/index.ts'
import type { AnyResult } from '../../core/election/internal.ts'
import {
  agreedTotals,
  type ElectionRecord,
  resultOf,
  undecidedStrikes,
  votersOnPaper,
} from '../../core/ledger/index.ts'
import { type Figures, hasPaperBallots, type PaperFigures } from '../result/figures.ts'
import type { CertifiedPoll } from '../types.ts'

/** Returns the figures that the validators certified. */
export function recordFigures(record: ElectionRecord): Figures {
  const { draft, roll, ballots, voted, votedWeight } = record
  const { uuid, name, description, questions } = draft
  const known = { ...splitVotes(questions, resultOf(record)), ...(roll && { roll }) }
  const paper = paperFigures(record)
  return {
    uuid,
    name,
    description,
    questions,
    ...known,
    ballots,
    voted,
    votedWeight,
    ...(paper && { paper }),
  }
}

/** Splits a result into the summed votes (`result`) and the individual rankings and grades (`numbers`). */
export function splitVotes(
  questions: readonly AnyQuestion[],
  result: AnyResult | undefined,
): Pick<Figures, 'result' | 'numbers'> {
  if (result === undefined) return {}
  const hasNumbers = questions.some(isNumbers)
  return {
    result: result.map((row) => row.filter((votes) => typeof votes === 'bigint')),
    ...(hasNumbers && { numbers: result.map((row) => row.filter((votes) => typeof votes !== 'bigint')) }),
  }
}

function paperFigures(record: ElectionRecord): PaperFigures | undefined {
  const { paper, phase } = record
  const struck = votersOnPaper(record)
  if (paper === undefined && struck === 0) return undefined
  const totals = agreedTotals(record)
  const isUnsorted = phase === 'open' || phase === 'sorting'
  const leftOut = (isUnsorted ? paper?.withdrawn : paper?.leftOut) ?? 0
  return { struck, undecided: undecidedStrikes(record), leftOut, ...(totals && { totals }) }
}

/**
 * Whether a result lacks the votes on paper, because the registrars have not agreed on the totals yet or
 * because a question is ranked or graded.
 */
export function lacksPaperVotes(figures: Pick<Figures, 'paper' | 'questions'>): boolean {
  return (
    hasPaperBallots(figures) && (figures.paper?.totals === undefined || figures.questions.some(isNumbers))
  )
}

/** Adds up the figures of elections with the same questions. The first election must have a result. */
export function addFigures([first, ...others]: readonly [Figures, ...Figures[]]): Figures {
  const all = [first, ...others]
  const add = (of: (figures: Figures) => number): number => all.reduce((sum, one) => sum + of(one), 0)
  const weigh = (of: (figures: Figures) => bigint): bigint => all.reduce((sum, one) => sum + of(one), 0n)
  return {
    ...first,
    result: others.reduce((sum, one) => addCounts(sum, one.result ?? []), first.result ?? []),
    // Pool the rankings and grades. Most counting methods need all ballots together, because partial results
    // cannot be added up.
    ...(first.numbers && {
      numbers: first.numbers.map((_, question) => all.flatMap(({ numbers }) => numbers?.[question] ?? [])),
    }),
    roll: {
      voters: add(({ roll }) => roll?.voters ?? 0),
      totalWeight: weigh(({ roll }) => roll?.totalWeight ?? 0n),
      isWeighted: all.some(({ roll }) => roll?.isWeighted === true),
    },
    ballots: add(({ ballots }) => ballots),
    voted: add(({ voted }) => voted),
    votedWeight: weigh(({ votedWeight }) => votedWeight ?? 0n),
    ...(all.some(({ paper }) => paper !== undefined) && { paper: addPaper(all) }),
  }
}

/** Adds up the figures of a poll's electorates that have a result; undefined if none has. */
export function pollFigures({ electorates }: CertifiedPoll): Figures | undefined {
  const counted = electorates.filter((one) => one.result !== undefined)
  const [first, ...others] = counted.map(({ read }) => recordFigures(read.record))
  return first && addFigures([first, ...others])
}

/**
 * Adds up a poll's figures like {@link pollFigures}, but also includes the paper totals of electorates that
 * have no result yet. The CSV and JSON outputs use these sums.
 */
export function publishedPollFigures(poll: CertifiedPoll): Figures | undefined {
  const figures = pollFigures(poll)
  if (figures === undefined || poll.paper === undefined) return figures
  return { ...figures, paper: { struck: 0, undecided: 0, leftOut: 0, ...figures.paper, totals: poll.paper } }
}

/**
 * Adds up the paper ballots of all elections. If an election has no paper totals yet, the sum shows fewer
 * paper ballots than struck-off voters.
 */
function addPaper(all: readonly Figures[]): PaperFigures {
  const papers = all.flatMap(({ paper }) => (paper === undefined ? [] : [paper]))
  const totals = papers.flatMap((paper) => (paper.totals === undefined ? [] : [paper.totals]))
  const [first] = totals
  return {
    struck: papers.reduce((sum, { struck }) => sum + struck, 0),
    undecided: papers.reduce((sum, { undecided }) => sum + undecided, 0),
    leftOut: papers.reduce((sum, { leftOut }) => sum + leftOut, 0),
    ...(first && {
      totals: {
        ballots: totals.reduce((sum, { ballots }) => sum + ballots, 0),
        counts: totals.slice(1).reduce((sum, { counts }) => addCounts(sum, counts), first.counts),
      },
    }),
  }
}
