/**
 * What the pool does by itself about final transactions that come again, and about voters who cast too often.
 */
import { strict as assert } from 'node:assert'
import { electionRecord, encodeTransaction, type Transaction } from '../../../core/ledger/index.ts'
import { aDraft, aGenesis, aPreparation, aRoll, GENESIS_TIME } from '../../support/ledger/ledger-builders.ts'
import { aNodeChain, ballotOn, type NodeChain } from '../../support/node/node-chain.ts'
import { aNodeNetwork, type NodeNetwork } from '../../support/node/node-network.ts'
import { throughOlderNode } from '../../support/node/older-node.ts'

const MINUTE_MS = 60_000
const BALLOTS_PER_MINUTE = 6

async function offer(on: NodeChain, transaction: Transaction): Promise<string> {
  return (await on.pool.add(encodeTransaction(transaction), 'stranger', false)).code
}

/**
 * Returns a network of version 3 in which a registrar has replaced a roll, and a chunk of the replaced one.
 */
async function aReplacedRoll(
  validators: number,
): Promise<{ readonly network: NodeNetwork; readonly chunk: Transaction }> {
  const network = aNodeNetwork(validators, undefined, undefined, { protocolVersion: 3 })
  for (let index = 0; index < validators; index++) await network.start(index)
  const draft = aDraft({ opensAt: GENESIS_TIME + 600_000, closesAt: GENESIS_TIME + 700_000 })
  const [wrong, right] = [3, 4].map((voters) => aPreparation(network.networkId, draft, aRoll(voters)))
  for (const one of [right!.draft, wrong!.chunks[0]!, right!.chunks[0]!])
    await throughOlderNode(network, 0, one)
  return { network, chunk: wrong!.chunks[0]! }
}

describe('the pool of a network before protocol version 4', () => {
  it('refuses the chunk of a replaced roll, also after a restart', async () => {
    const { network, chunk } = await aReplacedRoll(1)
    assert.equal(await network.submit(0, chunk), 'wrong-step')
    await network.stop(0)
    await network.start(0)
    assert.equal(await network.submit(0, chunk), 'wrong-step')
    await network.stopAll()
  })

  it('refuses the signature of a replaced roll, even if an older node has brought the roll back', async () => {
    const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: 3 }) })
    const [wrong, right] = [3, 4].map((voters) => aPreparation(on.networkId, aDraft(), aRoll(voters)))
    const [chunk, signature] = [wrong!.chunks[0]!, wrong!.signatures[1]!]
    for (const one of [right!.draft, chunk, signature, right!.chunks[0]!, chunk]) await on.extend([one])
    assert.equal(await offer(on, signature), 'wrong-step')
  })

  it("does not keep its node from agreeing on an older node's block with what it refuses @long", async () => {
    const { network, chunk } = await aReplacedRoll(4)
    const far = aDraft({ uuid: 'FarAwayTimes1234', closesAt: 9e15 })
    const { draft } = aPreparation(network.networkId, { ...far, opensAt: 8e15 }, aRoll(1))
    for (const transaction of [chunk, draft]) {
      assert.notEqual(await network.submit(1, transaction), 'accepted')
      await throughOlderNode(network, 0, transaction)
    }
    for (const { failures } of network.running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })
})

/**
 * Returns a chain on which voter 0 has used up a minute. The election closes `leftMs` after this minute
 * began.
 */
async function aUsedMinute(
  protocolVersion: number,
  leftMs: number,
): Promise<{ readonly on: NodeChain; readonly uuid: string }> {
  const on = await aNodeChain({ genesis: aGenesis({ protocolVersion }), pool: { maxEarly: 2 } })
  const opensAt = (Math.floor(GENESIS_TIME / MINUTE_MS) + 2) * MINUTE_MS
  const draft = aDraft({ opensAt, closesAt: opensAt + leftMs })
  const preparation = aPreparation(on.networkId, draft, aRoll(2))
  await on.extend([preparation.draft])
  await on.extend([...preparation.keys, ...preparation.chunks, ...preparation.signatures])
  await on.extend([], opensAt)
  for (let i = 0; i < BALLOTS_PER_MINUTE; i++)
    await on.extend([ballotOn(on, draft.uuid, 0, `${i}`).transaction])
  return { on, uuid: draft.uuid }
}

/** Adds a block with the pool's candidates, and returns their ids. */
async function nextBlock(on: NodeChain): Promise<readonly string[]> {
  const candidates = on.pool.candidates(100, 1e9)
  await on.extend(candidates.map(({ transaction }) => transaction))
  return candidates.map(({ id }) => id)
}

describe('a ballot beyond the limit of a minute', () => {
  for (const version of [3, 4])
    it(`waits for the next minute, before the voter's later ballots, in protocol version ${version}`, async () => {
      const { on, uuid } = await aUsedMinute(version, 5 * MINUTE_MS)
      const [first, second, third] = ['a', 'b', 'c'].map((seed) => ballotOn(on, uuid, 0, seed))
      const other = ballotOn(on, uuid, 1)
      for (const one of [first!, second!, other]) assert.equal(await offer(on, one.transaction), 'accepted')
      assert.equal(await offer(on, third!.transaction), 'busy', 'only a few wait so long')
      assert.deepEqual(await nextBlock(on), [other.id])
      // A block with an earlier time refuses it.
      on.pool.drop(new Map([[first!.id, { code: 'too-often', detail: '' }]]))
      await on.clock.advance(MINUTE_MS)
      assert.equal(await offer(on, third!.transaction), 'accepted')
      for (const { id } of [first!, second!, third!]) assert.deepEqual(await nextBlock(on), [id])
      assert.equal(electionRecord(on.chain.state(), uuid)?.ballots, BALLOTS_PER_MINUTE + 4)
    })

  it('is answered with busy, and not held against its peer, if the election closes in this minute', async () => {
    const { on, uuid } = await aUsedMinute(4, MINUTE_MS)
    const { code, detail } = await on.pool.add(ballotOn(on, uuid, 0, 'a').bytes, 'peer', false)
    assert.equal(code, 'busy')
    assert.match(detail, /too many ballots in the last minute of the election/)
  })
})
