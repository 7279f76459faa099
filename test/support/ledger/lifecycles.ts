/** Takes an election through its whole life, and keeps a copy of the chain at each station. */
import { strict as assert } from 'node:assert'
import { MIN_BATCH_TICKETS } from '../../../core/ledger/limits.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import type { Phase } from '../../../core/ledger/types.ts'
import { aCopy } from '../client/certified-peers.ts'
import { aDraftWithFile } from './appearance.ts'
import { atSecond } from './changes.ts'
import { aDraftWith } from './companions.ts'
import {
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  type ElectionPreparation,
  extend,
  QUESTIONS,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from './mixing-builders.ts'
import { aReturnKey, returnKeyBy } from './return-codes.ts'
import { ALWAYS_REVIEWING, workInTurn } from './review-builders.ts'
import { holdExchange, nameTickets, openTickets, ELECTION as uuid } from './ticket-builders.ts'

/** A phase, or `held`: an election that is closed or on hold. */
export type LifecycleStation = Phase | 'held'

export interface Lifecycle {
  readonly draft: AccompaniedDraft
  readonly preparation: ElectionPreparation
  /** Lacks `held` before version 4, and `sorting` before version 3. */
  readonly stations: ReadonlyMap<LifecycleStation, TestChain>
}

const TIMES = { opensAt: atSecond(100), closesAt: atSecond(200) }
const CLOSING = { earliest: atSecond(150), latest: atSecond(900), reopenMs: 10_000, leastVoters: 3 }

function draftOf(version: number, isRanked: boolean): AccompaniedDraft {
  const questions = isRanked ? ALL_TYPES.slice(2) : QUESTIONS
  const fields = { ...TIMES, questions, ...thresholdTrustees(2, 2, isRanked ? [] : ['court']) }
  if (version < 4) return aDraft(fields)
  if (isRanked) return aDraftWith({ provisions: { closing: CLOSING } }, fields)
  return aDraftWithFile(fields, {
    provisions: { closing: CLOSING, withdrawals: true, oneBallot: true, returnCodes: true },
  })
}

/**
 * Holds an election of three voters, of whom voter 0 votes. The registrars name all tickets but that of voter
 * 0. As far as the version allows, validators review a ranked election. A plain one has a file, return codes,
 * the mandatory trustee `court`, and an open batch of tickets from `frozen` to `sorting`.
 */
export async function aLifecycle(version: number, isRanked: boolean): Promise<Lifecycle> {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2, protocolVersion: version }))
  const draft = draftOf(version, isRanked)
  const { mandatoryTrustees, trustees } = draft
  const names = [...mandatoryTrustees, ...trustees].map(({ name }) => name)
  const named = Array.from({ length: isRanked ? 1 : 2 * MIN_BATCH_TICKETS }, (_, i) => i + 1)
  if (version >= 3) holdExchange(chain, { voters: named.length + 1, draft: { mandatoryTrustees, trustees } })
  // The exchange is counted in blocks.
  chain.state = { ...chain.state, release: ALWAYS_REVIEWING }
  const stations = new Map<LifecycleStation, TestChain>()
  const keep = (station: LifecycleStation, from: TestChain = chain): void => {
    const { phase, course } = recordOf(from, uuid)
    assert.equal(course?.heldUntil === undefined ? phase : 'held', station)
    stations.set(station, aCopy(from))
  }

  const preparation = { ...aPreparation(chain.networkId, draft, aRoll(3)) }
  extend(chain, [preparation.draft])
  keep('draft')
  const unready = aCopy(chain)
  extend(unready, [], draft.opensAt)
  keep('abandoned', unready)
  extend(chain, [...preparation.keys, ...preparation.chunks, ...preparation.signatures])
  if (version >= 4 && !isRanked) extend(chain, [returnKeyBy(chain, uuid, aReturnKey(chain, uuid))])
  if (version >= 3) nameTickets(chain, named)
  extend(chain, [])
  keep('frozen')
  extend(chain, [], draft.opensAt)
  extend(chain, [cast(anAnyBallot(chain, uuid, 0, [isRanked ? [1, 2, 3] : [1, 0]]))])
  keep('open')
  // The gap before this block is a standstill.
  extend(chain, [], draft.closesAt)
  if (version >= 4) {
    keep('held')
    extend(chain, [], draft.closesAt + CLOSING.reopenMs)
  }
  if (version >= 3) keep('sorting')
  openTickets(chain, names)
  keep('decrypting')
  if (!isRanked) for (const name of names) extend(chain, [aDecryption(chain, uuid, name)])
  else if (version >= 4) await workInTurn({ chain, uuid }, [1, 2, 1, 2])
  else
    for (const publish of [aShuffle, aLongDecryption])
      for (const name of names) extend(chain, publish(chain, uuid, name))
  keep('tallied')
  return { draft, preparation, stations }
}
