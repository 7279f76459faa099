/** When one peer's response about a voter is enough, on virtual time. */
import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { GRACE_MS, LOOK_UP_CACHE_MS, READ_IN_LINE_MS, WITNESS_MS } from '../../../client/limits.ts'
import { aLongElection, type LongElection } from '../../support/client/long-election.ts'
import {
  ADA,
  aMeetingWithCodes,
  BEN,
  change,
  replaceCode,
  SPARE,
} from '../../support/client/voters-with-codes.ts'
import { aChain } from '../../support/ledger/ledger-builders.ts'
import {
  aSlowNetwork,
  type SlowNetwork,
  type SlowNetworkOptions,
  type SlowPeer,
} from '../../support/network/slow-network.ts'

interface Scene extends LongElection, SlowNetwork {
  readonly voter: Voter
  /** Returns the requests since its last call, without those that compare heads. */
  readonly requests: () => readonly string[]
}

/** Lets a voter act after the page has shown the election. */
async function afterFirstScreen(
  options: Partial<SlowNetworkOptions>,
  act: (scene: Scene) => Promise<unknown>,
  election: LongElection = aLongElection(),
): Promise<void> {
  const network = await aSlowNetwork(election.chain, { finalAfterMs: 300, ...options })
  let seen = 0
  const requests = (): readonly string[] => {
    const asked = network.asked.slice(seen).filter(({ protocol }) => protocol !== 'light')
    seen = network.asked.length
    return asked.map(({ protocol, peer }) => `${protocol} ${peer}`)
  }
  await network.run(async (voter) => {
    await voter.election(election.vote.election)
    requests()
    await act({ ...election, ...network, voter, requests })
  })
}

const ONE = ['voter peer-1']
const TWO = ['voter peer-1', 'voter peer-2']
const REFUSING: SlowPeer = { fails: (name) => (name === 'voter' ? 'refused' : undefined) }

describe('looking a voter up', () => {
  it('takes one request, after which custody and the ballot need none', () =>
    afterFirstScreen({}, async ({ voter, vote, requests, sleep }) => {
      await sleep(5000)
      const { election, status } = await voter.lookUp(vote)
      assert.deepEqual([election.status, status.isOnRoll], ['open', true])
      await sleep(5000)
      const custody = await voter.custody(vote.election)
      await voter.prepare(vote)
      assert.deepEqual(requests(), ONE)
      await voter.lookUp({ ...vote, credential: SPARE })
      assert.deepEqual(await voter.custody(vote.election), custody, 'the same as from two peers')
    }))

  it('asks two peers if the client has not compared two heads yet', async () => {
    const { chain, vote } = aLongElection()
    const { run, asked } = await aSlowNetwork(chain, { finalAfterMs: 300 })
    await run((voter) => voter.lookUp(vote))
    assert.deepEqual(
      asked.map(({ protocol, peer }) => `${protocol} ${peer}`),
      TWO,
    )
  })

  it('asks two peers if only one has shown a head', () => {
    const second: SlowPeer = { fails: (protocol) => (protocol === 'election' ? 'unreachable' : undefined) }
    return afterFirstScreen({ peers: [{}, second] }, async ({ voter, vote, requests }) => {
      await voter.lookUp(vote)
      assert.deepEqual(requests(), TWO)
    })
  })

  it("asks two peers if the other peer's head is an hour old", () =>
    afterFirstScreen({ blockEveryMs: WITNESS_MS / 2 }, async ({ voter, vote, requests, sleep }) => {
      await sleep(WITNESS_MS)
      await voter.lookUp(vote)
      assert.deepEqual(requests(), TWO)
    }))

  for (const clockAheadMs of [0, -300_000])
    it(`T26 asks a second peer if the first is stale, with a clock that is ${clockAheadMs} ms ahead`, () => {
      let lag = 0
      const peers = [{ lag: () => lag }, {}]
      return afterFirstScreen({ peers, clockAheadMs }, async ({ voter, vote, chain, requests, sleep }) => {
        replaceCode(chain, vote.election, ADA)
        lag = 1000
        await sleep(11_000)
        assert.equal((await voter.lookUp(vote)).status.whyInvalid, 'replace')
        assert.deepEqual(requests(), TWO)
      })
    })

  it('T26 asks a second peer before it turns a voter away', () => {
    let lag = 0
    return afterFirstScreen({ peers: [{ lag: () => lag }, {}] }, async ({ voter, vote, chain, requests }) => {
      replaceCode(chain, vote.election, ADA)
      lag = 1000
      assert.equal((await voter.lookUp({ ...vote, credential: SPARE })).status.isOnRoll, true)
      assert.deepEqual(requests(), TWO)
      await voter.cast({ ...vote, credential: SPARE })
      assert.deepEqual(requests(), ['cast peer-2'], 'the peer with the newer answer is asked first')
    })
  })

  it("T26 does not let a peer hide the voter's own ballot", () => {
    let lag = 0
    return afterFirstScreen({ peers: [{ lag: () => lag }, {}] }, async ({ voter, vote }) => {
      const { tracker } = await voter.cast(vote)
      lag = 1000
      assert.equal((await voter.lookUp(vote)).status.tracker, tracker)
    })
  })

  it('T26 leaves out a first peer that lies', () => {
    const liar: SlowPeer = { ballot: ({ counting, ...answer }) => answer }
    return afterFirstScreen({ peers: [liar, {}] }, async ({ voter, vote, requests }) => {
      assert.equal((await voter.lookUp(vote)).status.isOnRoll, true)
      await voter.cast(vote)
      assert.deepEqual(requests(), [...TWO, 'cast peer-2'])
    })
  })

  it('waits 2 s for a first peer that is silent, and casts at the other', () => {
    const silent: SlowPeer = { fails: (protocol) => (protocol === 'election' ? undefined : 'silent') }
    return afterFirstScreen({ peers: [silent, {}] }, async ({ voter, vote, requests, now }) => {
      const from = now()
      await voter.lookUp(vote)
      assert.ok(now() - from <= GRACE_MS + 100)
      await voter.cast(vote)
      assert.deepEqual(requests(), [...TWO, 'cast peer-2'])
    })
  })

  it('uses two requests if the nodes refuse the joint one, as they do for a large election', () => {
    return afterFirstScreen({ peers: [REFUSING, REFUSING] }, async ({ voter, vote }) => {
      assert.equal(voter.verify((await voter.cast(vote)).receipt).counts, true)
    })
  })

  it('T26 lets a node that refuses the joint request correct one that is behind', () => {
    let lag = 0
    return afterFirstScreen({ peers: [{ lag: () => lag }, REFUSING] }, async ({ voter, vote, chain }) => {
      replaceCode(chain, vote.election, ADA)
      lag = 1000
      assert.equal((await voter.lookUp({ ...vote, credential: SPARE })).status.isOnRoll, true)
    })
  })

  it('waits in line while all peers are busy, but not for ever', () => {
    let isBusy = false
    const peer: SlowPeer = { fails: () => (isBusy ? 'busy' : undefined) }
    const options = { peers: [peer, peer], blockEveryMs: 30_000 }
    return afterFirstScreen(options, async ({ voter, vote, requests, sleep, busy, now }) => {
      isBusy = true
      await assert.rejects(voter.lookUp(vote), { code: 'no-peer' })
      assert.ok(now() >= READ_IN_LINE_MS && now() <= READ_IN_LINE_MS + 26_000, `${now()} ms`)
      assert.ok(busy.length > 0 && requests().length <= 2 * 18)
      void sleep(10_000).then(() => (isBusy = false))
      assert.equal((await voter.lookUp(vote)).status.isOnRoll, true)
    })
  })

  it('waits for the check of a receipt while peers load the election, but not if they are overloaded', () => {
    let failure: 'busy' | 'loading' | undefined
    const peer: SlowPeer = { fails: (protocol) => (protocol === 'ballot' ? failure : undefined) }
    return afterFirstScreen({ peers: [peer, peer] }, async ({ voter, vote, sleep, busy }) => {
      const { receipt } = await voter.cast(vote)
      failure = 'busy'
      await assert.rejects(voter.check(receipt), { code: 'no-peer' })
      assert.equal(busy.length, 0)
      failure = 'loading'
      void sleep(10_000).then(() => (failure = undefined))
      assert.equal((await voter.check(receipt)).counts, true)
    })
  })

  it('takes one request for a motion that waits, is open, or has the ballot of the voter', () => {
    const chain = aChain()
    const vote = { election: aMeetingWithCodes(chain).word(1), credential: ADA, answers: [[1, 0]] }
    const act = async ({ voter, requests, sleep }: Scene): Promise<void> => {
      assert.equal((await voter.lookUp(vote)).election.status, 'frozen')
      change(chain, vote.election, { kind: 'open' })
      await sleep(3000)
      assert.equal((await voter.lookUp(vote)).election.status, 'open')
      const { tracker } = await voter.cast(vote)
      assert.equal((await voter.lookUp(vote)).status.tracker, tracker)
      assert.deepEqual(
        requests().filter((request) => !request.startsWith('cast')),
        [...ONE, ...ONE, ...ONE],
      )
    }
    return afterFirstScreen({}, act, { chain, vote })
  })
})

describe('preparing a ballot after a look-up', () => {
  it('looks another voter up again, and also the same voter after a cast', () =>
    afterFirstScreen(
      {},
      async ({ voter, vote, requests }) => {
        await voter.lookUp({ ...vote, credential: BEN })
        await voter.cast(vote)
        await assert.rejects(voter.prepare(vote), { code: 'already-voted' })
        assert.deepEqual(requests(), [...ONE, ...ONE, 'cast peer-1', ...TWO])
      },
      aLongElection({ oneBallot: true }),
    ))

  it('looks the voter up again shortly before the closing', () =>
    afterFirstScreen(
      {},
      async ({ voter, vote, requests, sleep }) => {
        await voter.lookUp(vote)
        await sleep(11_000)
        await voter.prepare(vote)
        assert.deepEqual(requests(), [...ONE, ...ONE])
      },
      aLongElection(undefined, 20),
    ))

  it('looks the voter up again after a quarter of an hour', () =>
    afterFirstScreen({ blockEveryMs: 60_000 }, async ({ voter, vote, requests, sleep }) => {
      await voter.lookUp(vote)
      await sleep(LOOK_UP_CACHE_MS)
      await voter.prepare(vote)
      assert.deepEqual(requests(), ONE)
      await sleep(1)
      await voter.prepare(vote)
      assert.deepEqual(requests(), ONE)
    }))

  it('learns of a change since then from the proved refusal of the ballot', () =>
    afterFirstScreen({}, async ({ voter, vote, chain }) => {
      await voter.lookUp(vote)
      replaceCode(chain, vote.election, ADA)
      await assert.rejects(voter.cast(vote), { code: 'code-invalid' })
    }))
})
