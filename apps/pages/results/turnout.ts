/** Draws the turnout of an election or a poll. */
import { hasTurnout } from '../../../client/changes/status.ts'
import type { Member } from '../../../client/group/member.ts'
import { summariseTurnout } from '../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { turnoutOf } from '../../../client/result/model.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import { bold, type ElementChild, element } from '../parts/element.ts'
import { type ObserverLocale, pairs } from './parts.ts'
import { drawLater } from './verdict/lazy-drawer.ts'

/**
 * Draws how many people have voted in these elections, which must not share voters. Before the opening, it
 * draws how many may vote. Draws nothing while a roll is missing.
 */
export function drawTurnoutBar(
  { texts, format }: ObserverLocale,
  members: readonly Member[],
): readonly HTMLElement[] {
  const live = members
    .map(({ record }) => record)
    .filter((record) => hasTurnout(record) || !hasEndedWithoutResult(record))
  if (live.length === 0 || live.some(({ roll }) => roll === undefined)) return []

  const summaries = live.map(summariseTurnout)
  const all = sumOf(summaries, ({ voters }) => voters)
  const voted = sumOf(summaries, ({ electronic, paper }) => electronic + paper)
  if (!live.some(hasTurnout)) return [bold(texts.mayVote({ count: all }))]
  return [
    bold(texts.hall.voted({ voted: format.number(voted), all: format.number(all) })),
    element('progress', { max: all, value: voted, 'aria-hidden': 'true' }),
  ]
}

/**
 * Draws the turnout and the quorum as sentences, and then the numbers behind them. `isOpened` says whether
 * voting has begun.
 */
export function drawTurnout(
  locale: ObserverLocale,
  figures: ElectionFigures,
  isOpened: boolean,
): readonly ElementChild[] {
  const { texts, format } = locale
  const { roll, voters, ballots, cast } = turnoutOf(figures)
  if (roll === undefined) return [drawQuorum(locale, figures)]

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

  const hasVoters = isOpened && sum > 0n
  return [
    hasVoters ? drawLater(locale, (drawer) => drawer.turnout(figures)) : drawQuorum(locale, figures),
    pairs(rows),
  ]
}

/** States the quorum and the number of eligible voters, if the rules have them. */
export function drawQuorum(locale: ObserverLocale, { rules }: ElectionFigures): ElementChild {
  if (rules?.quorum === undefined && rules?.eligible === undefined) return undefined
  return drawLater(locale, (drawer) => drawer.quorum(rules))
}
