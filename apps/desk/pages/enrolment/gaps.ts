/**
 * Warns a registrar who is about to sign a roll if some voters belong to no exchange, or if an exchange has
 * too few voters to hide who votes.
 */

import { votesText } from '../../../../client/format/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { EXCHANGE_VOTERS_MIN, type Problem } from '../../../office/base/index.ts'
import { statedScale } from '../../../office/importing/index.ts'
import { groupsWithoutExchange, votesWithoutExchange } from '../../../office/register/index.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { viewList } from '../../model/voters/list.ts'
import type { MadeRoll } from '../../store/enrolment.ts'
import { listProblems } from '../voters/signing.ts'

/** Returns the problems of the election's exchanges. `rolls` are those that the registrar is about to sign. */
export async function findExchangeGaps(
  { enrolment: t }: Texts,
  { snapshot, folder, progress }: DeskElection,
  rolls: readonly MadeRoll[] = [],
): Promise<readonly Problem[]> {
  const exchanges = (snapshot.exchanges ?? []).flatMap(({ record: { draft, roll } }) => {
    const stated = exchangeIn(draft.questions)
    const voters = roll?.voters ?? rolls.find((made) => made.election === draft.uuid)?.voters
    return stated === undefined ? [] : [{ ...stated, voters }]
  })
  if (exchanges.length === 0) return []

  const list = progress.voters && (await viewList(folder, progress.voters)).list
  const scale = snapshot.slowest && statedScale(snapshot.slowest.record)
  const weights = [
    ...votesWithoutExchange(exchanges, list?.ok ? list.value.voters : [], scale),
    ...groupsWithoutExchange(exchanges).map(({ weight }) => votesText(weight, scale)),
  ]
  const small = exchanges.flatMap(({ voters = EXCHANGE_VOTERS_MIN }) =>
    voters < EXCHANGE_VOTERS_MIN ? [voters] : [],
  )
  const sizes = [...new Set(small)].sort((a, b) => a - b)

  return listProblems({
    'without-exchange': weights.length > 0 && t.withoutExchange({ votes: weights.join(', ') }),
    'small-groups': sizes.length > 0 && t.smallGroups({ sizes: sizes.join(', ') }),
  })
}
