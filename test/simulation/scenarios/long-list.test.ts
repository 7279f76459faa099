import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { ELECTIONS_PAGE_MIN } from '../../../client/limits.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { createClientBoard } from '../../../node/trustee/standalone/client-board.ts'
import { type PeerLies, startPeer, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  closeElection,
  GENESIS_TIME,
  keyOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../../support/ledger/many-drafts.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

/** A place from here on asks for the live elections. */
const LIVE = 2 ** 32
const ENDED = 12_400

/** A peer of an earlier release. */
const EARLIER: PeerLies = {
  elections: (answer, from) => {
    if (from >= LIVE) throw new NetworkError('refused', `there are fewer than ${from + 1} elections`)
    return answer
  },
}
const HIDING: PeerLies = {
  elections: (answer, from) => (from >= LIVE ? { ...answer, proofs: answer.proofs.slice(-1) } : answer),
}

/** A client, and the places from which it has asked its first peer for the list. */
async function aClient(
  chain: TestChain,
  lies: readonly PeerLies[],
): Promise<{ client: Client; asked: number[] }> {
  const [hub, view, asked] = [createMemoryHub(), viewOf(chain), [] as number[]]
  const peers: string[] = []
  for (const [i, lie] of lies.entries()) {
    const elections: PeerLies['elections'] = (answer, from) => {
      if (i === 0) asked.push(from)
      // The first page only tells most readers that the list is long, so it is as short as it may be.
      const page = from === 0 ? { ...answer, proofs: answer.proofs.slice(0, ELECTIONS_PAGE_MIN) } : answer
      return lie.elections?.(page, from) ?? page
    }
    peers.push((await startPeer(hub.transport(`peer ${i}`), () => view, { elections })).address)
  }
  const transport = hub.transport('client')
  await transport.start()
  const clock = { now: () => chain.state.head.time, sleep: async () => {} }
  const client = createClient(
    { trust: chain, peers },
    { transport, random: seededRandom('client'), ...clock },
  )
  return { client, asked }
}

function aBoard(chain: TestChain, client: Client): ReturnType<typeof createClientBoard> {
  return createClientBoard(keyOf('validator 1'), {
    client,
    clock: { now: () => chain.state.head.time, setTimer: () => ({ cancel: () => {} }) },
    checkTally: () => assert.fail('no tally is checked here'),
    onPeers: (_, reason) => assert.fail(reason),
  })
}

describe('a list with more ended elections than a client reads', () => {
  let chain: TestChain
  let uuid: string

  before(() => {
    chain = aChain(aGenesis({ protocolVersion: 3 }))
    uuid = anOpenElection(chain, { draft: { closesAt: GENESIS_TIME + 100_000 } })
    for (let first = 0; first < ENDED; first += 775) {
      const { time } = chain.state.head
      fill(chain, numberedDrafts(first, 775, { opensAt: time + 101, closesAt: time + 102 }))
    }
    closeElection(chain, uuid)
  })

  it('does not keep a trustee from its election, although one peer hides it, and is not read again in each pass', async () => {
    const { client, asked } = await aClient(chain, [HIDING, {}])
    const board = aBoard(chain, client)
    for (let pass = 0; pass < 2; pass++) {
      asked.length = 0
      assert.deepEqual(
        (await board.elections()).map(({ record }) => record.draft.uuid),
        [uuid],
      )
    }
    assert.deepEqual(asked, [ENDED])
  })

  it('has the live elections if the only honest peer is of an earlier release, which is read whole only once', async () => {
    const { client, asked } = await aClient(chain, [EARLIER, HIDING])
    const { elections, omitted } = await client.elections()
    assert.equal(elections[0]?.uuid, uuid)
    assert.equal(elections.length + omitted, ENDED + 1)
    assert.ok(asked.includes(ELECTIONS_PAGE_MIN))
    asked.length = 0
    assert.deepEqual((await client.elections()).elections, elections)
    assert.ok(!asked.includes(ELECTIONS_PAGE_MIN))
  })

  it('has the live elections if the only peer hides them', async () => {
    const { client } = await aClient(chain, [HIDING])
    assert.equal((await client.currentElections()).elections[0]?.uuid, uuid)
  })

  it('is read whole for a trustee that forgets, because an ended exchange can still need its key', async () => {
    const { uuids } = await (await aClient(chain, [{}])).client.everyElection()
    assert.equal(new Set(uuids).size, ENDED + 1)
  })

  it('is read whole for a person who asks for all earlier elections', async () => {
    const { client } = await aClient(chain, [{}])
    assert.equal((await client.currentElections(Number.POSITIVE_INFINITY)).omitted, 0)
  })
})

describe('the many drafts of one administrator', () => {
  it('do not keep a trustee without a validator from the draft of another', async () => {
    const genesis = aGenesis({ protocolVersion: 3 })
    const second = { name: 'administrator 2', publicKey: keyOf('administrator 2') }
    const chain = aChain({ ...genesis, administrators: [genesis.administrators[0]!, second] })
    fill(chain, numberedDrafts(0, 100))
    fill(chain, numberedDrafts(100, 1, { name: 'wanted' }, second.name))
    const board = aBoard(chain, (await aClient(chain, [{}])).client)
    assert.ok((await board.elections()).some(({ record }) => record.draft.name === 'wanted'))
  })
})
