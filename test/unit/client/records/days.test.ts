/** The ballots of an election by days: enough of them in a row, whoever asks and however quiet it was. */
import { strict as assert } from 'node:assert'
import { DAY_BALLOTS_MIN } from '../../../../client/limits.ts'
import type { BallotDays } from '../../../../client/records/types.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../../support/client/certified-peers.ts'
import { createClient } from '../../../support/client/client.ts'
import {
  aBallot,
  aChain,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
  recordOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'

const HOUR = 3_600_000
const DAY = 24 * HOUR
const MIDNIGHT = Date.UTC(2025, 0, 3)

/**
 * The rows of an election that opens at noon and in which so many vote on each day, in two blocks with quiet
 * ones around them.
 */
async function daysOf(
  votes: readonly number[],
  phase: 'open' | 'closed' = 'open',
): Promise<readonly BallotDays[]> {
  const chain = aChain()
  const voters = votes.reduce((sum, count) => sum + count, 0)
  const opensAt = MIDNIGHT + DAY / 2
  const closesAt = MIDNIGHT + votes.length * DAY - DAY / 4
  const uuid = anOpenElection(chain, { draft: { opensAt, closesAt }, voters })
  const election = beleniosOf(chain, uuid)
  let voter = 0
  for (const [day, count] of votes.entries()) {
    const ballots = Array.from({ length: count }, () => cast(aBallot(election, voter++, [[1, 0]])))
    const time = MIDNIGHT + day * DAY + 13 * HOUR
    extend(chain, ballots.slice(0, count >> 1), time)
    extend(chain, [], time + HOUR)
    extend(chain, ballots.slice(count >> 1), time + 2 * HOUR)
    extend(chain, [], time + 3 * HOUR)
  }
  if (phase === 'closed') extend(chain, [], closesAt)
  assert.equal(recordOf(chain, uuid).ballots, voters)
  const { hub, transport } = await aHub()
  const { address } = await aPeer(hub, 'peer', () => viewOf(chain), {})
  const client = createClient(
    { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [address] },
    { transport, random: seededRandom('client'), ...aSleepClock(), onWarning: () => undefined },
  )
  return (await client.records(uuid)).days
}

describe('the ballots of an election by days', () => {
  const many = DAY_BALLOTS_MIN + 2

  it('are counted from midnight to midnight', async () => {
    assert.deepEqual(await daysOf([many, many + 2, many], 'closed'), [
      { from: MIDNIGHT + DAY / 2, to: MIDNIGHT + DAY, ballots: many },
      { from: MIDNIGHT + DAY, to: MIDNIGHT + 2 * DAY, ballots: many + 2 },
      { from: MIDNIGHT + 2 * DAY, to: MIDNIGHT + 2.75 * DAY, ballots: many },
    ])
  })

  it('T34 never tell of few people: quiet days are told with those around them, and a quiet election has no days', async () => {
    const rows = await daysOf([many, 3, 0, many, 2])
    assert.deepEqual(
      rows.map(({ ballots }) => ballots),
      [many, many + 5],
    )
    assert.deepEqual(await daysOf([many, 3]), [])
    assert.deepEqual(await daysOf([5, 4, 5]), [])
  })
})
