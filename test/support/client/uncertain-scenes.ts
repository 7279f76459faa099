/** Counts elections whose verdicts need a decision of the registrars. */
import { paperTotals, soon, voted } from '../desk/ending.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { agreeOn, RELEASE, releaseAndCount, strikeOff } from '../ledger/endings.ts'
import { closeElection, extend, type TestChain } from '../ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../ledger/mixing-builders.ts'
import { MOTION } from './ending-scenes.ts'

const provisions = { paper: true, release: true } as const
type YesAndNo = readonly [number, number]

/**
 * Counts a motion of seven voters. The first ones vote online, and the last `struck` are struck off. `needs`
 * is a quorum of people.
 */
export function aCountedMotion(
  chain: TestChain,
  online: YesAndNo,
  paper: YesAndNo,
  struck: number,
  needs?: number,
): string {
  const quorum = needs === undefined ? {} : { quorum: { counts: 'people', needs } as const }
  // A lone online ballot stays sealed. All other counts are accepted by the draft.
  const terms = online[0] + online[1] === 1 ? { ...provisions, leastBallots: 2 } : provisions
  const draft = aDraftWith({ rules: { questions: [MOTION], ...quorum }, provisions: terms }, soon(chain))
  const { uuid } = draft
  voted(chain, [draft], ...online)
  if (struck > 0) strikeOff(chain, uuid, ...Array.from({ length: struck }, (_, i) => 6 - i))
  closeElection(chain, uuid)
  agreeOn(chain, uuid, { kind: 'totals', totals: paperTotals(...paper) })
  releaseAndCount(chain, uuid)
  return uuid
}

/** Two vote Yes and three No. The two also vote on paper, but their list is late, so the count is 4:3. */
export function aLateList(chain: TestChain): string {
  return aCountedMotion(chain, [2, 3], [2, 0], 0)
}

/** Counts six rankings on paper. Haddad leads the first round, and is tied with Voss in the second. */
export function aTiedRanking(chain: TestChain, lot = true, struck = [0, 1, 2, 3, 4, 5]): string {
  const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'InstantRunoff', lot })
  const question = {
    type: 'NonHomomorphic',
    question: 'Mayor?',
    answers: ['Voss', 'Haddad', 'Tanaka'],
    extra,
  } as const
  const draft = aDraftWith({ provisions }, { ...soon(chain), questions: [question] })
  const { uuid } = draft
  voted(chain, [draft], 0, 0)
  strikeOff(chain, uuid, ...struck)
  closeElection(chain, uuid)
  const piles = [
    { numbers: [0, 1, 0], count: 3 },
    { numbers: [1, 0, 0], count: 2 },
    { numbers: [2, 0, 1], count: 1 },
  ]
  const details = { weight: 6n, invalid: [0n], numbers: [piles] }
  agreeOn(chain, uuid, { kind: 'totals', totals: { ballots: 6, counts: [[]], details } })
  agreeOn(chain, uuid, RELEASE)
  extend(chain, [])
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, uuid, name))
  return uuid
}
