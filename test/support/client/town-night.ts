/** A town's four ballot papers on a test chain. The mayor and the north ward are tied. */
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { soon, voted } from '../desk/ending.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { agreeOn, declaring, decryptBy, RELEASE, strikeOff } from '../ledger/endings.ts'
import { aDraft, extend, keyOf, type TestChain } from '../ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../ledger/mixing-builders.ts'
import { MOTION } from './ending-scenes.ts'

export interface TownNight {
  readonly id: string
  readonly uuids: readonly string[]
}

const SEAT = { kind: 'seats', seats: 1 } as const
const choice = (question: string, ...answers: string[]) => ({
  question,
  answers,
  blank: false,
  min: 1,
  max: 1,
})
const MAYOR = {
  type: 'NonHomomorphic',
  question: 'Mayor of Eastmere',
  answers: ['Katherine Voss', 'Omar Haddad', 'Lucy Chen'],
  extra: JSON.stringify({ type: 'PreferentialVoting', method: 'InstantRunoff', lot: true }),
} as const
const RANKINGS = [
  { numbers: [0, 1, 0], count: 3 },
  { numbers: [1, 0, 0], count: 2 },
  { numbers: [2, 0, 1], count: 1 },
]
const PAPERS: readonly (readonly [string, AnyQuestion, QuestionRule, votes: readonly bigint[]])[] = [
  ['Mayor', MAYOR, { kind: 'ranked', mistakes: 'invalid' }, []],
  ['North ward', choice('Councillor', 'Ada Birch', 'Ben Cole'), SEAT, [2n, 2n]],
  ['South ward', choice('Councillor', 'Cy Dunn', 'Eva Frost'), SEAT, [1n, 4n]],
  ['Referendum', choice('Shall the lido reopen?', 'Yes', 'No'), MOTION, [4n, 1n]],
]

/** Holds the vote up to its release. All ballots are on paper, and one of each paper is invalid. */
export function aClosedTown(chain: TestChain): TownNight {
  const terms = soon(chain)
  const papers = PAPERS.map(([name]) => name)
  const series: ElectionSeries = {
    kind: 'papers',
    name: 'Eastmere town elections',
    nonce: 'GnV4KBVfcnFcae',
    papers,
  }
  const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(terms), series)
  const provisions = { paper: true, release: true, reconcile: true, leastBallots: 3 } as const
  const appearance = { organiser: { name: 'Eastmere Town Council' } }
  const drafts = PAPERS.map(([name, question, rule], i) =>
    aDraftWith(
      { series, provisions, appearance, rules: { questions: [rule] } },
      { ...terms, uuid: memberUuid(id, i), name, questions: [question] },
    ),
  )
  const uuids = voted(chain, drafts, 0, 0)
  extend(chain, [], terms.closesAt)
  for (const [i, [, , , votes]] of PAPERS.entries()) {
    const ballots = i === 0 ? 7 : Number(votes[0]! + votes[1]!) + 1
    strikeOff(chain, uuids[i]!, ...Array(ballots).keys())
    const details = { weight: BigInt(ballots), invalid: [1n], numbers: [i === 0 ? RANKINGS : []] }
    agreeOn(chain, uuids[i]!, { kind: 'totals', totals: { ballots, counts: [votes], details } })
  }
  return { id, uuids }
}

/** Holds the vote up to its provisional results. */
export function aCountedTown(chain: TestChain): TownNight {
  const town = aClosedTown(chain)
  const [mayor, ...others] = town.uuids
  agreeOn(chain, town.uuids, RELEASE)
  extend(chain, [])
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, mayor!, name))
  for (const uuid of others) decryptBy(chain, uuid)
  return town
}

/** Declares all results. Voss and Birch win their lots. */
export function declareTown(chain: TestChain, { uuids }: TownNight): void {
  agreeOn(chain, uuids.slice(0, 2), declaring({ question: 0, order: [0, 1] }))
  agreeOn(chain, uuids.slice(2), declaring())
}
