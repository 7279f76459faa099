/** How long a voter waits for the network, and how much the network has to answer. */
import { strict as assert } from 'node:assert'
import { aLongElection } from '../../support/client/long-election.ts'
import {
  aSlowNetwork,
  oneAfterTheOther,
  type SlowNetworkOptions,
  type TimedRequest,
} from '../../support/network/slow-network.ts'

/** Does what a page does. Returns the time from the first query on. */
async function vote(options: SlowNetworkOptions) {
  const { chain, vote } = aLongElection()
  const { run, asked, sleep, atOnce } = await aSlowNetwork(chain, options)
  const ms = await run(async (voter) => {
    await sleep(500)
    await voter.election(vote.election)
    await voter.lookUp(vote)
    await atOnce(voter.custody(vote.election))
    await voter.cast(vote)
  })
  return { ms: ms - 500, asked, protocols: asked.map(({ protocol }) => protocol) }
}

describe("a voters' page that a node has served", () => {
  const served = { finalAfterMs: 300, ownNode: 'peer-1' }
  const peersOf = (
    { asked }: { readonly asked: readonly TimedRequest[] },
    wanted: string,
  ): readonly string[] => asked.flatMap(({ protocol, peer }) => (protocol === wanted ? [peer] : []))

  it('makes three requests, all to that node', async () => {
    const { asked } = await vote(served)
    assert.deepEqual(
      asked.map(({ protocol, peer }) => `${protocol} ${peer}`),
      ['election peer-1', 'voter peer-1', 'cast peer-1'],
    )
  })

  it('asks no second node between two slow heartbeats, but after a missed one', async () => {
    for (const [ageMs, peers] of [
      [7000, ['peer-1']],
      [9500, ['peer-1', 'peer-2']],
    ] as const) {
      const { chain, vote } = aLongElection()
      const { run, asked, sleep } = await aSlowNetwork(chain, { ...served, blockEveryMs: 60_000 })
      await run((voter) => sleep(ageMs).then(() => voter.election(vote.election)))
      assert.deepEqual(peersOf({ asked }, 'election'), peers)
    }
  })

  it("T26 asks a second node if its own node's head is old", async () => {
    const voted = await vote({ ...served, clockAheadMs: 60_000 })
    assert.deepEqual(peersOf(voted, 'election'), ['peer-1', 'peer-2'])
  })

  it("T26 asks a second node if the device's clock is behind", async () => {
    const voted = await vote({ ...served, clockAheadMs: -8000 })
    assert.deepEqual(peersOf(voted, 'election'), ['peer-1', 'peer-2'])
  })

  it('loses two seconds for the election if its own node hangs', async () => {
    const peers = [{ fails: () => 'silent' as const }, {}, {}]
    const { chain, vote } = aLongElection()
    const { run } = await aSlowNetwork(chain, { ...served, peers })
    const ms = await run((voter) => voter.election(vote.election))
    assert.ok(ms <= 2500, `${ms} ms`)
  })

  it('T26 asks two other nodes if its own node is down', async () => {
    const voted = await vote({ ...served, peers: [{ fails: () => 'unreachable' }, {}, {}] })
    assert.deepEqual(peersOf(voted, 'election'), ['peer-1', 'peer-2', 'peer-3'])
  })

  it('T26 asks a second node before it says that there is no such election', async () => {
    const { run, asked } = await aSlowNetwork(aLongElection().chain, served)
    await run((voter) => assert.rejects(voter.election('H7NL1HR2n26Waw'), { code: 'unknown-election' }))
    assert.deepEqual(peersOf({ asked }, 'election'), ['peer-1', 'peer-2'])
  })
})

describe('a voter who is far from all peers', () => {
  it('makes four requests, and waits for three, if both peers have the same head', async () => {
    const { ms, asked, protocols } = await vote({ finalAfterMs: 300 })
    assert.deepEqual(protocols, ['election', 'election', 'voter', 'cast'])
    assert.deepEqual(oneAfterTheOther(asked), ['election', 'voter', 'cast'])
    assert.ok(ms <= 620, `${ms} ms`)
  })

  it('compares the heads once if the second peer is behind, while others vote', async () => {
    const { ms, protocols } = await vote({
      finalAfterMs: 300,
      blockEveryMs: 100,
      peers: [{}, { lag: () => 1 }],
    })
    assert.deepEqual(protocols, ['election', 'election', 'light', 'voter', 'cast'])
    assert.ok(ms <= 720, `${ms} ms`)
  })

  it('compares them once, too, if the first peer is behind', async () => {
    const { protocols } = await vote({ finalAfterMs: 300, blockEveryMs: 100, peers: [{ lag: () => 1 }, {}] })
    assert.deepEqual(protocols, ['election', 'election', 'light', 'voter', 'cast'])
  })

  it('has the proof half a round trip after the ballot is final, on another continent', async () => {
    const { ms, protocols } = await vote({ finalAfterMs: 300, roundTripMs: 600 })
    assert.ok(ms <= 3 * 600 + 300 + 20, `${ms} ms`)
    assert.equal(protocols.length, 4)
  })

  it('does not poll while the ballot waits', async () => {
    const { ms, protocols } = await vote({ finalAfterMs: 15_000 })
    // One request reaches the end of its hold, and is renewed.
    assert.deepEqual(protocols.slice(3), ['cast', 'cast', 'cast', 'cast'])
    assert.ok(ms <= 15_320, `${ms} ms`)
  })
})
