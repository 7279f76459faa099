/** The turns on a node's only thread. Time is counted here, so the machine's speed does not matter. */

import assert from 'node:assert/strict'
import { createDeadline } from '../../../network/deadline.ts'
import { createFairCpuScheduler } from '../../../network/fair-scheduler.ts'
import { createValidationQueue } from '../../../network/gossip/validation-queue.ts'
import { withHttpResponder } from '../../../network/http/responses.ts'
import { MAX_CHARGE_MS, MIN_SLICE_MS } from '../../../network/limits.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { TOPIC_LIMITS } from '../../../network/topic-limits.ts'
import type { GossipHandler, Topic, Transport } from '../../../network/types.ts'
import { MIN_WAITING_TRANSACTIONS, SUBMISSION_LOOK_MS } from '../../../node/mempool/limits.ts'
import { SubmissionQueue } from '../../../node/mempool/submission-queue.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'

const isPersistent = (peer: string): boolean => !peer.startsWith('stranger')
const loop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** The queues of one host. Each message costs its first byte in milliseconds, after a few promises. */
function aHost() {
  const time = { ms: 0 }
  const takeTurn = createFairCpuScheduler(isPersistent, () => time.ms)
  const handler: GossipHandler = async (_, payload) => {
    for (let i = 0; i < 20; i++) await Promise.resolve()
    time.ms += payload[0]!
    return 'accept'
  }
  const queueOf = (topic: Topic) => {
    const turnOf = (from: string): Promise<void> => takeTurn(from, topic)
    const queue = createValidationQueue(
      handler,
      TOPIC_LIMITS[topic],
      () => {},
      createDeadline,
      isPersistent,
      turnOf,
    )
    /** Resolves to the time until the last validation result. */
    return async (from: string, count: number, costMs: number): Promise<number> => {
      const begunAt = time.ms
      const judging = Array.from({ length: count }, () => queue.validate(from, Uint8Array.of(costMs)))
      assert.deepEqual(new Set(await Promise.all(judging)), new Set(['accept']))
      return time.ms - begunAt
    }
  }
  return { time, takeTurn, consensus: queueOf('consensus'), transactions: queueOf('transactions') }
}

describe('T32 the turns of gossiped messages', () => {
  it('do not keep timers and sockets waiting', async () => {
    const { time, consensus } = aHost()
    const flood = consensus('cheat', 2000, 5)
    await loop()
    assert.equal(time.ms, MIN_SLICE_MS)
    assert.equal(await flood, 10_000)
  })

  it("delay a validator's votes by about one message of each line of a costly peer", async () => {
    const { consensus, transactions } = aHost()
    const floods = [consensus('cheat', 200, 40), transactions('cheat', 200, 40)]
    for (let i = 0; i < 10; i++) {
      await loop()
      assert.ok((await consensus('honest', 10, 1)) <= 10 + 2 * 40)
    }
    await Promise.all(floods)
  })

  it('give a peer with costly messages no more time than a peer with many cheap ones', async () => {
    const { transactions } = aHost()
    const flood = transactions('stranger 1', 200, 40)
    assert.ok((await transactions('stranger 2', 400, 1)) <= 2 * 400 + 40)
    await flood
  })

  it('give strangers half of the time with any number of peer ids', async () => {
    const { consensus } = aHost()
    const floods = Array.from({ length: 100 }, (_, i) => consensus(`stranger ${i}`, 2, 40))
    assert.ok((await consensus('honest', 200, 1)) <= 2 * 200 + 40)
    await Promise.all(floods)
  })

  it('come to a stranger although another one has ever new peer ids', async () => {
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

  it('soon come again to a validator whose vote had a large block executed', async () => {
    const { consensus } = aHost()
    const flood = consensus('cheat', 200, 10)
    await consensus('honest', 1, 255)
    assert.ok((await consensus('honest', 1, 1)) <= MAX_CHARGE_MS + 11)
    await flood
  })
})

const COST_MS = 20

/** A thread on which each chunk of work is costly. `done` has the sender of each. */
function aThread() {
  const done: string[] = []
  const takeTurn = createFairCpuScheduler(
    () => false,
    () => done.length * COST_MS,
  )
  return { done, takeTurn }
}

/** A node whose answers to web visitors have so many costly chunks. */
function aSite(chunks: number) {
  const { done, takeTurn } = aThread()
  const { transport, answer } = withHttpResponder({ takeTurn, handle: () => {} } as unknown as Transport)
  transport.handle('submit', async function* (from) {
    for (let i = 0; i < chunks; i++) yield Uint8Array.of(done.push(from))
  })
  const ask = async (from: string, signal = new AbortController().signal): Promise<void> => {
    for await (const _ of answer('submit', from, new Uint8Array(), signal));
  }
  return { done, ask }
}

describe("T32 the turns of web visitors' requests", () => {
  for (const [requests, chunks] of [
    [64, 1],
    [1, 64],
  ] as const)
    it(`keep neither timers nor a voter waiting for ${requests} answers of ${chunks} chunks`, async () => {
      const { done, ask } = aSite(chunks)
      const asking = [...Array.from({ length: requests }, () => ask('visitor')), ask('voter')]
      await loop()
      assert.ok(done.length <= 2, `${done.length} chunks before the event loop ran`)
      await Promise.all(asking)
      assert.equal(done.indexOf('voter'), 1)
    })

  it('also apply after a wait for places in the mempool', async () => {
    const { done, takeTurn } = aThread()
    const clock = createManualClock(0)
    const mempool = {
      waitingBallotCount: MIN_WAITING_TRANSACTIONS,
      verifyingCount: 0,
      findShare: () => ({ group: 'group', share: 'election' }),
      countSharePlaces: () => 0,
      hasGuaranteedRoom: () => false,
      addMany: async (_: readonly OfferedTransaction[], from: string | undefined) => {
        done.push(from!)
        return []
      },
    }
    const line = new SubmissionQueue({
      clock,
      chain: { onCommit: () => {} },
      mempool,
      transport: { takeTurn },
    })
    const senders = [...Array<string>(64).fill('visitor'), 'voter']
    const taking = senders.map((from) => line.submit([{ bytes: Uint8Array.of(1) }], from))
    mempool.waitingBallotCount = 0
    await clock.advance(SUBMISSION_LOOK_MS)
    await Promise.all(taking)
    assert.equal(done.indexOf('voter'), 1)
  })
})

describe('T32 a cancelled request', () => {
  it('is not executed, and others go on', async () => {
    const { done, ask } = aSite(1)
    const leaving = new AbortController()
    const cancelled = ask('visitor', leaving.signal)
    const other = ask('voter')
    leaving.abort()
    await assert.rejects(cancelled, { name: 'NetworkError' })
    await other
    assert.deepEqual(done, ['voter'])
  })

  it('can leave a line whose turn is running', async () => {
    const { takeTurn } = aThread()
    const leaving = new AbortController()
    const first = takeTurn('peer', 'requests', leaving.signal).then(() => leaving.abort())
    await assert.rejects(takeTurn('peer', 'requests', leaving.signal), { name: 'NetworkError' })
    await Promise.all([first, takeTurn('peer', 'requests')])
  })
})
