/** Voters whose devices have a wrong clock, on virtual time. */
import { strict as assert } from 'node:assert'
import { aLongElection } from '../../support/client/long-election.ts'
import { ADA, replaceCode, SPARE } from '../../support/client/voters-with-codes.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { aSlowNetwork, type SlowPeer } from '../../support/network/slow-network.ts'

const DAY_MS = 86_400_000
const QUICK = { finalAfterMs: 300 }

describe('a voter with a wrong clock', () => {
  for (const [clock, clockAheadMs, nodes, requests] of [
    ['a day slow', -DAY_MS, 4, 'election election voter cast'],
    ['a day fast', DAY_MS, 4, 'election election voter voter cast'],
    ['a day slow', -DAY_MS, 1, 'election voter cast'],
    ['a day fast', DAY_MS, 1, 'election voter cast'],
  ] as const)
    it(`votes in the last hour if the clock is ${clock}, in a network of ${nodes}`, async () => {
      const { chain, vote } = aLongElection(undefined, 3600)
      const peers = Array.from({ length: nodes }, () => ({}))
      const { run, asked } = await aSlowNetwork(chain, { ...QUICK, peers, clockAheadMs })
      await run(async (voter) => {
        await voter.election(vote.election)
        await voter.lookUp(vote)
        assert.equal(voter.verify((await voter.cast(vote)).receipt).counts, true)
      })
      assert.equal(asked.map(({ protocol }) => protocol).join(' '), requests)
    })
})

describe("T26 a quick node whose old head has the time of the voter's slow clock", () => {
  /** The first node hides the last 15 minutes, in which Ada's code was replaced. The others are late. */
  async function aScene() {
    const { chain, vote } = aLongElection()
    const peers: SlowPeer[] = [{ lag: () => 1000 }, { delayMs: () => 7000 }, { delayMs: () => 7000 }]
    const { time } = chain.state.head
    const { run } = await aSlowNetwork(chain, { ...QUICK, peers })
    replaceCode(chain, vote.election, ADA)
    extend(chain, [], time + 900_000)
    return { run, vote, height: chain.state.head.height }
  }

  it('does not decide which election the voter sees', async () => {
    const { run, vote, height } = await aScene()
    await run(async (voter) => assert.equal((await voter.election(vote.election)).height, height))
  })

  it('does not turn the voter away', async () => {
    const { run, vote } = await aScene()
    await run(async (voter) =>
      assert.ok((await voter.lookUp({ ...vote, credential: SPARE })).status.isOnRoll),
    )
  })

  it('is not believed for good news, at the first read or a later one', async () => {
    const { run, vote } = await aScene()
    await run(async (voter) => {
      for (let i = 0; i < 2; i++) assert.equal((await voter.lookUp(vote)).status.whyInvalid, 'replace')
    })
  })

  it('does not keep the light client from the newest head', async () => {
    const { run, height } = await aScene()
    await run(async ({ light }) => assert.equal((await light.sync()).head.height, height))
  })

  it('hides nothing by standing still after the first read', async () => {
    const { chain, vote } = aLongElection()
    let delayMs = 0
    const peers = [{ lag: () => 1000 }, { delayMs: () => delayMs }]
    const { run, sleep } = await aSlowNetwork(chain, { ...QUICK, peers, clockAheadMs: -60_000 })
    await run(async (voter) => {
      await voter.election(vote.election)
      replaceCode(chain, vote.election, ADA)
      delayMs = 7000
      await sleep(11_000)
      assert.equal((await voter.lookUp(vote)).status.whyInvalid, 'replace')
    })
  })
})

describe('a voter with a right clock', () => {
  it('casts at all nodes in the last minute, although the network was resting at the look-up', async () => {
    const { chain, vote } = aLongElection(undefined, 120)
    const { run, asked, sleep } = await aSlowNetwork(chain, { ...QUICK, blockEveryMs: 600_000 })
    await run(async (voter) => {
      await sleep(70_000)
      await voter.cast(vote)
    })
    assert.equal(asked.filter(({ protocol }) => protocol === 'cast').length, 2)
  })
})

describe('a client that has heard only one node', () => {
  const hanging: SlowPeer = { delayMs: () => 20_000, fails: () => 'unreachable' }

  it('waits only once for the failure of the only other node', async () => {
    const { chain, vote } = aLongElection()
    const { run, now } = await aSlowNetwork(chain, { ...QUICK, peers: [{}, hanging] })
    await run(async (voter) => {
      await voter.election(vote.election)
      const first = now()
      await voter.lookUp(vote)
      assert.deepEqual([first, now() - first], [20_100, 800])
    })
  })

  it('asks further nodes while several hang', async () => {
    const { chain, vote } = aLongElection()
    const { run } = await aSlowNetwork(chain, { ...QUICK, peers: [{}, hanging, hanging, {}] })
    assert.ok((await run((voter) => voter.election(vote.election))) < 5000)
  })
})
