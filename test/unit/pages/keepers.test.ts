/** What the page "Who keeps this record" reads, and what it concludes. */
import assert from 'node:assert/strict'
import { NetworkFollower, type NetworkView } from '../../../apps/pages/results/keepers/follower.ts'
import { GRID_BLOCKS, MAX_BURST_BYTES } from '../../../apps/pages/results/keepers/limits.ts'
import type { Client } from '../../../client/connection/client.ts'
import { encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { restsUntil } from '../../../core/ledger/blocks/idle.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { flipped, type PeerLies, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import {
  aChainWithNewcomer,
  addBallots,
  addEmptyBlocks,
  aReadingClient,
  viewWithTurns,
} from '../../support/client/keepers.ts'
import { aMeetingWithCodes } from '../../support/client/voters-with-codes.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aFrozenElection,
  aGenesis,
  anOpenElection,
  extend,
  GENESIS_TIME,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const MINUTE = 60_000

interface Visit {
  /** Reads when the chain's newest block has this age on the device's clock. */
  readAt(ageMs: number, linked?: number): Promise<NetworkView>
}

function aVisit(chain: TestChain, client: Client): Visit {
  let now = 0
  const follower = new NetworkFollower(chain.genesis, client, () => now)
  return {
    readAt: (ageMs, linked) => {
      now = chain.state.head.time + ageMs
      return follower.read(linked)
    },
  }
}

async function aVisitTo(
  chain: TestChain,
  lies?: PeerLies,
  view = (): PeerView => viewOf(chain),
): Promise<Visit> {
  return aVisit(chain, await aReadingClient(chain, [view, view], lies))
}

function aQuietChain(chain: TestChain = aChain(aGenesis({ validators: 4 }))): TestChain {
  addEmptyBlocks(chain, 8, 10_000)
  return chain
}

async function conditionsAt(visit: Visit, ...ages: readonly number[]): Promise<readonly string[]> {
  const conditions: string[] = []
  for (const age of ages) conditions.push((await visit.readAt(age)).condition)
  return conditions
}

describe('the condition of a network', () => {
  it('is working, then quiet while it may rest, and stopped once the rest must have ended', async () => {
    const chain = aQuietChain()
    const visit = await aVisitTo(chain)
    assert.deepEqual(await conditionsAt(visit, 21_000, 21_001, 10 * MINUTE + 15_000, 10 * MINUTE + 15_001), [
      'working',
      'quiet',
      'quiet',
      'stopped',
    ])
    assert.equal((await visit.readAt(MINUTE)).restEnd, restsUntil(chain.state))
  })

  const AWAKE: Readonly<Record<string, () => TestChain>> = {
    'has just recorded ballots': () => {
      const chain = aChain()
      addBallots(chain)
      addEmptyBlocks(chain, 3)
      return chain
    },
    'runs a protocol version without rests': () => aQuietChain(aChainOfVersion(3)),
    'holds a meeting': () => {
      const chain = aChain()
      aMeetingWithCodes(chain)
      return aQuietChain(chain)
    },
    'is about to close an election': () => {
      const chain = aChain()
      anOpenElection(chain, { draft: { closesAt: GENESIS_TIME + 9 * MINUTE } })
      addEmptyBlocks(chain, 1, 3 * MINUTE)
      return chain
    },
    'is about to open an election': () => {
      const chain = aChain()
      aFrozenElection(chain, {
        draft: { opensAt: GENESIS_TIME + 4 * MINUTE, closesAt: GENESIS_TIME + 90 * MINUTE },
      })
      addEmptyBlocks(chain, 1, 3 * MINUTE)
      return chain
    },
    'waits for a decision to take effect': () => {
      const chain = aChainOfVersion(5)
      const motion = aMotion(chain, 'validator 1')
      extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
      return aQuietChain(chain)
    },
  }
  for (const [title, build] of Object.entries(AWAKE))
    it(`is never quiet if the network ${title}`, async () => {
      const chain = build()
      assert.equal(restsUntil(chain.state), undefined)
      assert.deepEqual(await conditionsAt(await aVisitTo(chain), MINUTE, 2 * MINUTE), ['late', 'stopped'])
    })

  it('is not stopped because the first servers are behind', async () => {
    const chain = aQuietChain()
    const old = viewOf(chain)
    addEmptyBlocks(chain, 1, 60 * MINUTE)
    const views = [() => old, () => old, () => viewOf(chain)]
    const client = await aReadingClient(chain, views, {}, () => chain.state.head.time)
    assert.deepEqual(await conditionsAt(aVisit(chain, client), 0), ['working'])
  })

  it('is unconfirmed if only one server answers', async () => {
    const chain = aQuietChain()
    const visit = aVisit(chain, await aReadingClient(chain, [() => viewOf(chain)]))
    assert.deepEqual(await conditionsAt(visit, 20 * MINUTE, 21 * MINUTE), ['late', 'unconfirmed'])
  })

  it("is mistimed if the device's clock is slow, or if new blocks arrive with old times", async () => {
    const chain = aQuietChain()
    assert.deepEqual(await conditionsAt(await aVisitTo(chain), -MINUTE), ['mistimed'])

    const visit = await aVisitTo(chain)
    await visit.readAt(60 * MINUTE)
    addEmptyBlocks(chain, 1, 5000)
    assert.deepEqual(await conditionsAt(visit, 60 * MINUTE), ['mistimed'])
  })

  it('is not mistimed if a slow read finds a block that was made meanwhile', async () => {
    const chain = aQuietChain()
    const client = await aReadingClient(chain, [() => viewOf(chain)])
    const governance: Client['governance'] = () => {
      addEmptyBlocks(chain, 2, 10_000)
      return client.governance()
    }
    const follower = new NetworkFollower(
      chain.genesis,
      { ...client, governance },
      () => chain.state.head.time,
    )
    assert.equal((await follower.read()).condition, 'working')
  })
})

describe('the latest blocks', () => {
  it('have the signers and the proposer of their own height, also if a link leads to an old one', async () => {
    const chain = aChainWithNewcomer('Patras')
    addEmptyBlocks(chain, GRID_BLOCKS + 2)
    const { blocks, linked } = await (await aVisitTo(chain, {}, () => viewWithTurns(chain))).readAt(0, 1)
    assert.equal(blocks.length, GRID_BLOCKS)
    assert.deepEqual(
      [blocks[0]?.height, blocks[0]?.proposer, blocks[0]?.signers],
      [27, 'Patras', ['validator 1', 'validator 2', 'Patras']],
    )
    assert.deepEqual(linked?.signers, ['validator 2', 'validator 3', 'validator 4'])
    assert.deepEqual(linked?.counts, new Map([['governance', 3]]))
  })

  it('cost one download for each block with transactions, and nothing more once the allowance is spent', async () => {
    const chain = aChain()
    addBallots(chain)
    const client = await aReadingClient(chain, [() => viewOf(chain)])
    const asked: number[] = []
    const block: Client['block'] = async (height) => {
      asked.push(height)
      const read = await client.block(height)
      const full = Uint8Array.from({ length: MAX_BURST_BYTES }, (_, i) => read.transactions[0]?.[i] ?? 0)
      return height === chain.state.head.height ? { ...read, transactions: [full] } : read
    }
    const visit = aVisit(chain, { ...client, block })
    await visit.readAt(0)
    await visit.readAt(0)
    assert.deepEqual(asked, [4])
    await visit.readAt(0, 1)
    assert.deepEqual(asked, [4, 1])
    await visit.readAt(MINUTE)
    assert.deepEqual(asked, [4, 1, 2])
  })

  const FORGERIES: Readonly<Record<string, (chain: TestChain) => readonly [PeerLies, PeerView?]>> = {
    'a block without one of its ballots': (chain) => [
      {
        blocks: (blocks, from) =>
          blocks.map(({ certificate }) => {
            const { header, transactions } = chain.blocks[from - 1] ?? assert.fail()
            return { certificate, block: encodeBlock({ header, transactions: transactions.slice(1) }) }
          }),
      },
    ],
    'a signature that its validator has not made': () => [
      { light: (blocks) => blocks.map((block) => ({ ...block, certificate: flipped(block.certificate) })) },
    ],
    'the key of a stranger among the validators': () => [
      {
        light: (blocks) =>
          blocks.map((block) => ({
            ...block,
            validators: [keyOf('stranger'), ...block.validators.slice(1)],
          })),
      },
    ],
    'a member that the validators have not admitted': (chain) => [
      {},
      {
        ...viewOf(chain),
        state: { ...chain.state, inside: { ...chain.state.inside, amendments: renamed(chain) } },
      },
    ],
  }
  for (const [title, forge] of Object.entries(FORGERIES))
    it(`are refused if the servers send ${title}`, async () => {
      const chain = aChainWithNewcomer('Patras')
      addBallots(chain)
      const [lies, view = viewOf(chain)] = forge(chain)
      await assert.rejects((await aVisitTo(chain, lies, () => view)).readAt(0), { code: 'untrusted-answer' })
    })
})

/** Returns a chain's amendments with another name for each newcomer. */
function renamed({ state }: TestChain): TestChain['state']['inside']['amendments'] {
  return state.inside.amendments.map(({ measure, ...amendment }) => {
    assert.ok(measure.kind === 'offices')
    const changes = measure.changes.map(({ joining, ...change }) => {
      assert.ok(joining)
      return { ...change, joining: { ...joining, name: 'Supreme Court' } }
    })
    return { ...amendment, measure: { ...measure, changes } }
  })
}
