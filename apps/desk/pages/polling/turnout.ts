/** Computes the turnout so far from the network's certified figures. */
import { type ElectionRecord, eligibleOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { formatOf } from '../frame/format.ts'

export interface TurnoutFigures {
  /** The number of voters with an electronic ballot that counts. */
  readonly electronic: number
  /** The number of voters who are struck off because they voted on paper. */
  readonly paper: number
  readonly voters: number
}

export function turnoutOf(
  record: Pick<ElectionRecord, 'roll' | 'voted' | 'paper' | 'course'>,
): TurnoutFigures {
  return {
    electronic: record.voted,
    paper: record.paper?.struck ?? 0,
    voters: eligibleOf(record)?.voters ?? 0,
  }
}

/** Formats the turnout, for example as `1,204 of 2,320 voters (51.9%)`. */
export function turnoutText(texts: Texts, { electronic, paper, voters }: TurnoutFigures): string {
  const voted = electronic + paper
  const percent = formatOf(texts).share(voted, voters)
  return texts.voting.share({
    part: formatOf(texts).number(voted),
    whole: formatOf(texts).number(voters),
    percent,
    hasPercent: percent !== '',
  })
}
