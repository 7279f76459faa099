/** Draws the turnout of an election or a poll. */
import { type ElectionFigures, turnoutOf } from '../../../client/index.ts'
import type { ElementChild } from '../parts/element.ts'
import { type ObserverLocale, pairs } from './parts.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

/**
 * Draws the turnout and the quorum as sentences, and then the numbers behind them. `isOpened` says whether
 * voting has begun.
 */
export function turnoutParts(
  locale: ObserverLocale,
  figures: ElectionFigures,
  isOpened: boolean,
): readonly ElementChild[] {
  const { texts, format } = locale
  const { roll, voters, ballots, cast } = turnoutOf(figures)
  if (roll === undefined) return [quorumPart(locale, figures)]
  const people = (count: bigint): string => (count === 0n ? texts.nobody : format.number(count))
  const { electronic, paper = 0n, sum } = voters
  const rows: (readonly [string, ElementChild])[] = [[texts.voters, format.number(roll)]]
  if (isOpened)
    rows.push(
      [texts.voted, people(sum)],
      [texts.votedElectronically, paper > 0n && people(electronic)],
      [texts.votedOnPaper, paper > 0n && people(paper)],
      [texts.paperBallots, ballots.paper !== undefined && format.number(ballots.paper)],
      [texts.ballots, cast > electronic && format.number(cast)],
    )
  const hasTurnout = isOpened && sum > 0n
  return [
    hasTurnout ? drawnLater(locale, (drawer) => drawer.turnout(figures)) : quorumPart(locale, figures),
    pairs(rows),
  ]
}

/** States the quorum and the number of eligible voters, if the rules have them. */
export function quorumPart(locale: ObserverLocale, { rules }: ElectionFigures): ElementChild {
  if (rules?.quorum === undefined && rules?.eligible === undefined) return undefined
  return drawnLater(locale, (drawer) => drawer.quorum(rules))
}
