/** Formats the turnout for the desk's pages. */
import type { TurnoutSummary } from '../../../../client/queries/record-figures.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { formatOf } from '../frame/format.ts'

/** Formats the turnout, for example as `1,204 of 2,320 voters (51.9%)`. */
export function formatTurnout(texts: Texts, { electronic, paper, voters }: TurnoutSummary): string {
  const voted = electronic + paper
  const { share, number } = formatOf(texts)
  const percent = share(voted, voters)
  return texts.voting.share({
    part: number(voted),
    whole: number(voters),
    percent,
    hasPercent: percent !== '',
  })
}
