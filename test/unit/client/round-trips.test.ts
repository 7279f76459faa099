/** How long a voter waits for the network, and how much the network has to answer. */
import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { aSlowNetwork, oneAfterTheOther } from '../../support/network/slow-network.ts'

const election = VOTERS_UUID

/** What a page does: it shows the election, and casts the ballot. */
async function vote(voter: Voter): Promise<void> {
  await voter.election(election)
  await voter.cast({ election, credential: CREDENTIALS[0]!, answers: [[1, 0]] })
}

describe('a voter who is far from all peers', () => {
  it('waits for seven questions, one after the other, while others vote', async () => {
    const network = await aSlowNetwork(aVotersElection(), { finalAfterMs: 300, blockEveryMs: 100 })
    const { ms, asked } = await network.run(vote)
    assert.deepEqual(oneAfterTheOther(asked), [
      // The questions and the key, certified. Two peers answer at the same time.
      'election',
      // The two peers have different heads: do these belong to one chain?
      'light',
      // The credential is on the roll, and the election is open and still the same one.
      'ballot',
      // The new heads, compared again before anything is sent.
      'light',
      // The ballot goes to all peers at once. A slow one delays nothing.
      'submit',
      // Not final yet: nothing depends on this head, so it is not compared.
      'ballot',
      // Final, with the proofs for the receipt. Its head is compared at the same time.
      'ballot',
    ])
    assert.ok(
      asked.at(-1)?.protocol === 'light' || asked.at(-2)?.protocol === 'light',
      'the head is compared',
    )
    assert.ok(ms <= 1000, `${ms} ms`)
  })

  it('waits for five questions if nobody else votes', async () => {
    const network = await aSlowNetwork(aVotersElection(), { finalAfterMs: 300 })
    const { ms, asked } = await network.run(vote)
    assert.deepEqual(oneAfterTheOther(asked), ['election', 'ballot', 'submit', 'ballot', 'ballot'])
    assert.ok(ms <= 800, `${ms} ms`)
  })

  it('asks again before the first answer is there, on another continent', async () => {
    const network = await aSlowNetwork(aVotersElection(), { finalAfterMs: 300, roundTripMs: 600 })
    const { ms, asked } = await network.run(vote)
    // Final 600 ms after it was sent. The next question leaves at most 250 ms later, and its answer takes
    // half a round trip.
    assert.ok(ms <= 2 * 600 + 600 + 250 + 600, `${ms} ms`)
    assert.ok(asked.filter(({ protocol }) => protocol === 'ballot').length <= 2 + 4)
  })

  it('asks less and less often while the ballot waits', async () => {
    const network = await aSlowNetwork(aVotersElection(), { finalAfterMs: 15_000 })
    const { ms, asked } = await network.run(vote)
    const times = asked.filter(({ protocol }) => protocol === 'ballot').map(({ from }) => from)
    assert.ok(times.length <= 18, `${times.length} questions`)
    assert.ok(ms <= 17_500, `${ms} ms`)
  })
})
