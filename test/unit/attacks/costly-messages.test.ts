/**
 * Messages that hold a node's only thread. Time is counted here, not measured, so the machine's speed is no
 * matter.
 */
import assert from 'node:assert/strict'
import { encodeMessage, statementBytes } from '../../../consensus/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { type BlockHeader, blockId, encodeBlock } from '../../../core/ledger/index.ts'
import { createVerdictQueue } from '../../../network/gossip/verdict-queue.ts'
import * as network from '../../../network/index.ts'
import { shareThread } from '../../../network/thread.ts'
import { REPEAT_INTERVAL_MS } from '../../../node/agreement/limits.ts'
import { START_WAIT_MS } from '../../../node/sync/limits.ts'
import { signAs } from '../../support/ledger/ledger-builders.ts'
import { aBlockOfBallots } from '../../support/ledger/referring-blocks.ts'
import { aNodeNetwork, nameOf } from '../../support/node/node-network.ts'

const isKept = (peer: string): boolean => !peer.startsWith('stranger')
const loop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** The queues of one host. Each message costs its first byte in milliseconds, after a few promises. */
function aHost() {
  const time = { ms: 0 }
  const takeTurn = shareThread(isKept, () => time.ms)
  const handler: network.GossipHandler = async (_, payload) => {
    for (let i = 0; i < 20; i++) await Promise.resolve()
    time.ms += payload[0]!
    return 'accept'
  }
  const queueOf = (topic: network.Topic) => {
    const turnOf = (from: string): Promise<void> => takeTurn(from, topic)
    const queue = createVerdictQueue(
      handler,
      network.TOPIC_LIMITS[topic],
      () => {},
      undefined,
      isKept,
      turnOf,
    )
    /** Resolves to the time until the last verdict. */
    return async (from: string, count: number, costMs: number): Promise<number> => {
      const begunAt = time.ms
      const judging = Array.from({ length: count }, () => queue.judge(from, Uint8Array.of(costMs)))
      assert.deepEqual(new Set(await Promise.all(judging)), new Set(['accept']))
      return time.ms - begunAt
    }
  }
  return { time, takeTurn, consensus: queueOf('consensus'), transactions: queueOf('transactions') }
}

describe('T32 a peer whose messages are costly', () => {
  it('does not keep timers and sockets waiting', async () => {
    const { time, consensus } = aHost()
    const flood = consensus('cheat', 2000, 5)
    await loop()
    assert.equal(time.ms, network.MIN_SLICE_MS)
    assert.equal(await flood, 10_000)
  })

  it("delays a validator's votes by about one message of each of its lines", async () => {
    const { consensus, transactions } = aHost()
    const floods = [consensus('cheat', 200, 40), transactions('cheat', 200, 40)]
    for (let i = 0; i < 10; i++) {
      await loop()
      assert.ok((await consensus('honest', 10, 1)) <= 10 + 2 * 40)
    }
    await Promise.all(floods)
  })

  it('gets no more time than a peer with many cheap messages', async () => {
    const { transactions } = aHost()
    const flood = transactions('stranger 1', 200, 40)
    assert.ok((await transactions('stranger 2', 400, 1)) <= 2 * 400 + 40)
    await flood
  })

  it('gets half of the time with any number of peer ids', async () => {
    const { consensus } = aHost()
    const floods = Array.from({ length: 100 }, (_, i) => consensus(`stranger ${i}`, 2, 40))
    assert.ok((await consensus('honest', 200, 1)) <= 2 * 200 + 40)
    await Promise.all(floods)
  })

  it('cannot keep another stranger waiting with ever new peer ids', async () => {
    const { time, takeTurn, transactions } = aHost()
    const floods = [0, 1].map(async (lane) => {
      for (let i = 0; i < 200; i++) {
        await takeTurn(`stranger ${lane} ${i}`, 'requests')
        time.ms += 10
      }
    })
    assert.ok((await transactions('stranger', 5, 10)) < 500)
    await Promise.all(floods)
  })

  it('cannot silence the validator whose vote had a large block executed', async () => {
    const { consensus } = aHost()
    const flood = consensus('cheat', 200, 10)
    await consensus('honest', 1, 255)
    assert.ok((await consensus('honest', 1, 1)) <= network.MAX_CHARGE_MS + 11)
    await flood
  })
})

/** A running node, and what the proposer of its first round can send to it. */
async function aStage() {
  const nodes = aNodeNetwork(4)
  const transport = nodes.hub.transport(nameOf(0))
  const handlers = new Map<network.Topic, network.GossipHandler>()
  transport.subscribe = (topic, handler) => void handlers.set(topic, handler)
  await nodes.start(0, { transport })
  await nodes.run(START_WAIT_MS + 500)
  const { networkId } = nodes
  const { whole } = aBlockOfBallots(1)
  const ballot = whole.transactions[0]!
  const headerOf = (transactions: readonly Uint8Array[]): BlockHeader => ({
    ...whole.header,
    networkId,
    height: 1,
    time: nodes.clock.now(),
    transactionsRoot: transactionsRoot(transactions),
  })
  const propose = (header: BlockHeader, transactions: Uint8Array[], repeat = 1): Promise<network.Verdict> => {
    const statement = { kind: 'proposal', height: 1, round: 0, blockId: toHex(blockId(header)) } as const
    const signature = signAs(nameOf(1), statementBytes(networkId, statement))
    const signed = { statement, validator: 1, signature }
    const message = encodeMessage({ kind: 'proposal', signed, roundChanges: [], prepares: [] })
    const block = encodeBlock({ header, transactions })
    return handlers.get('consensus')!('cheat', network.encodeEnvelope({ message, block, repeat }))
  }
  return { nodes, ballot, headerOf, propose, announce: handlers.get('blocks')! }
}

describe('T32 a block that is made to be costly', () => {
  it('is neither hashed nor forwarded if it names a transaction twice', async () => {
    const { nodes, ballot, headerOf, propose } = await aStage()
    const twice = [ballot.bytes, ballot.bytes]
    assert.equal(await propose(headerOf(twice), twice), 'ignore')
    // Hashing would show that the root is wrong, and the verdict would be `reject`.
    assert.equal(await propose(headerOf([]), twice), 'ignore')
    await nodes.stopAll()
  })

  it('is forwarded with whole transactions only once', async () => {
    const { nodes, ballot, headerOf, propose } = await aStage()
    const header = headerOf([ballot.bytes])
    assert.equal(await propose(header, [ballot.bytes]), 'accept')
    await nodes.run(REPEAT_INTERVAL_MS)
    assert.equal(await propose(header, [ballot.bytes], 2), 'ignore')
    assert.equal(await propose(header, [ballot.hash], 3), 'accept')
    await nodes.stopAll()
  })

  it('is not decoded if it is announced for another height than the next', async () => {
    const { nodes, headerOf, announce } = await aStage()
    // Decoding would show that this is no transaction, and the verdict would be `reject`.
    const block = encodeBlock({ header: { ...headerOf([]), height: 5 }, transactions: [new Uint8Array(99)] })
    const payload = network.encodeCertifiedBlock({ block, certificate: new Uint8Array(200) })
    assert.equal(await announce('cheat', payload), 'ignore')
    await nodes.stopAll()
  })
})
