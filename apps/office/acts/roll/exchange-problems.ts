/** Finds what a registrar must know of an election's exchanges before signing a roll that is made at the signature. */

import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import { collect, compact, sortNumbers, unique } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { say } from '../../base/diagnostics/message.ts'
import { listProblems, type Problem } from '../../base/diagnostics/problem.ts'
import { briefTime, machineTimeZone } from '../../base/format/local-time.ts'
import { EXCHANGE_VOTERS_MIN } from '../../base/limits.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { canHaveResult } from '../../network/queries/records.ts'
import { isShortExchange } from '../../register/rolls/exchange/compare.ts'
import { groupsWithoutExchange, votesWithoutExchange } from '../../register/rolls/exchange/weights.ts'

/** The sizes of rolls that are made, but perhaps not accepted. */
type MadeRolls = readonly { readonly election: string; readonly voters: number }[]

function listExchanges(exchanges: readonly Member[], rolls: MadeRolls) {
  return exchanges.flatMap(({ uuid, questions, roll }) => {
    const stated = exchangeIn(questions)
    const voters = roll?.voters ?? rolls.find((made) => made.election === uuid)?.voters
    return stated === undefined ? [] : [{ ...stated, voters }]
  })
}

/** Warns if some voters belong to no exchange, or if an exchange has too few voters to hide who votes. */
export function findExchangeGaps(
  election: Member,
  all: readonly Member[],
  list: VoterList['voters'],
  rolls: MadeRolls = [],
): readonly Problem[] {
  const exchanges = listExchanges(all, rolls)
  if (exchanges.length === 0) return []

  const scale = statedScale(election.record)
  const weights = [
    ...votesWithoutExchange(exchanges, list, scale),
    ...groupsWithoutExchange(exchanges).map(({ weight }) => votesText(weight, scale)),
  ]
  const sizes = sortNumbers(unique(collect(exchanges, ({ voters }) => voters))).filter(
    (size) => size < EXCHANGE_VOTERS_MIN,
  )

  const t = say.roll.problems
  return listProblems({
    'without-exchange': weights.length > 0 && t['without-exchange']({ votes: weights.join(', ') }),
    'small-groups': sizes.length > 0 && t['small-groups']({ sizes: sizes.join(', ') }),
  })
}

/** Warns of the `held` exchanges that were short, lack ballots, or were abandoned. `all` includes their reserves. */
export function findExchangeLosses(
  held: readonly Member[],
  all: readonly Member[],
  rolls: MadeRolls = [],
): readonly Problem[] {
  const t = say.roll.problems
  const living = held.filter(canHaveResult)
  const short = living
    .filter(({ record }) => isShortExchange(record))
    .map(({ planned, timeZone: zone = machineTimeZone() }) => ({
      code: 'short-exchange',
      message: t['short-exchange']({
        from: briefTime(planned.opensAt, zone),
        to: briefTime(planned.closesAt, zone),
      }),
    }))
  const lost = listExchanges(held.filter(hasEndedWithoutResult), rolls).map(({ weight, group }): Problem => {
    const sizes = listExchanges(all, rolls).flatMap((other) =>
      other.weight === weight && other.group === group ? (other.voters ?? []) : [],
    )
    const enrolled = sizes.length > 0 && t.hadEnrolled({ enrolled: Math.max(...sizes) })
    const sentences = compact([t['exchange-lost']({ weight: Number(weight) }), enrolled])
    return { code: 'exchange-lost', message: (texts) => sentences.map((word) => word(texts)).join(' ') }
  })
  const lacksBallots = living.some(({ roll, voted }) => voted < (roll?.voters ?? 0))
  return [...short, ...listProblems({ 'not-exchanged': lacksBallots && t['not-exchanged'] }), ...lost]
}
