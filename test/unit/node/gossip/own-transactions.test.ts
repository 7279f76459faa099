import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeTransactionBatch, type OfferedTransaction } from '../../../../network/messages/transactions.ts'
import {
  GOSSIP_BATCH_INTERVAL_MS,
  GOSSIP_BATCH_TRANSACTION_MS,
  MAX_GOSSIP_BATCH_BYTES,
  MAX_GOSSIP_BATCH_TRANSACTIONS,
  MAX_REPUBLISHED_TRANSACTIONS,
  MIN_REPUBLISHED_TRANSACTIONS,
  REPUBLISH_AFTER_MS,
  REPUBLISH_PAUSE_MAX_MS,
  SETTLED_PER_REPUBLISHED,
} from '../../../../node/gossip/limits.ts'
import { OwnTransactions } from '../../../../node/gossip/own-transactions.ts'
import type { MempoolEntry } from '../../../../node/mempool/entry.ts'
import { createManualClock, type ManualClock } from '../../../support/basics/manual-clock.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

/** What waits, and the batches that were sent. */
interface Outlet {
  readonly clock: ManualClock
  readonly waiting: Map<string, MempoolEntry>
  readonly sent: (readonly OfferedTransaction[])[]
  readonly ours: OwnTransactions
  /** The mempool accepts a transaction. */
  readonly add: (entry: MempoolEntry) => void
}

function anOutlet(): Outlet {
  const clock = createManualClock(1_735_689_600_000)
  const waiting = new Map<string, MempoolEntry>()
  const sent: (readonly OfferedTransaction[])[] = []
  let add: Outlet['add'] = () => {}
  const mempool: ConstructorParameters<typeof OwnTransactions>[0]['mempool'] = {
    findWaiting: (id) => waiting.get(id),
    onAdded: (listener) => {
      add = listener
    },
    onAdoptedForGossip: () => {},
  }
  const ours = new OwnTransactions({
    clock,
    mempool,
    publish: (_topic, batch) => void sent.push(unwrap(decodeTransactionBatch(batch))),
  })
  ours.start()
  return { clock, waiting, sent, ours, add }
}

/** Offers `count` entries of so many bytes, which wait from then on. */
function offer({ waiting, add }: Outlet, count: number, size = 100): void {
  for (let i = 0; i < count; i++) {
    const bytes = new Uint8Array(size)
    new DataView(bytes.buffer).setUint32(0, waiting.size)
    // Nobody looks at more of an entry here.
    const entry = { id: `${waiting.size}`, bytes, isOurs: true } as MempoolEntry
    waiting.set(entry.id, entry)
    add(entry)
  }
}

const namesOf = (sent: Outlet['sent']): readonly number[] =>
  sent.flat().map(({ bytes }) => new DataView(bytes.buffer, bytes.byteOffset).getUint32(0))

describe("a node's own transactions on their way out", () => {
  it('travel together, without delay after a silence', async () => {
    const outlet = anOutlet()
    offer(outlet, 3)
    assert.equal(outlet.sent.length, 0)
    await outlet.clock.advance(0)
    assert.deepEqual(namesOf(outlet.sent), [0, 1, 2])
    outlet.ours.stop()
  })

  it('wait for others longer, the more there were in the last batch', async () => {
    for (const [count, pauseMs] of [
      [2, 2 * GOSSIP_BATCH_TRANSACTION_MS],
      [100, GOSSIP_BATCH_INTERVAL_MS],
    ] as const) {
      const outlet = anOutlet()
      offer(outlet, count)
      await outlet.clock.advance(0)
      offer(outlet, 1)
      await outlet.clock.advance(pauseMs - 1)
      assert.equal(outlet.sent.length, 1)
      await outlet.clock.advance(1)
      assert.equal(outlet.sent.length, 2)
      outlet.ours.stop()
    }
  })

  it('travel in batches that stay within their limits', () => {
    const outlet = anOutlet()
    offer(outlet, 2 * MAX_GOSSIP_BATCH_TRANSACTIONS)
    assert.deepEqual(
      outlet.sent.map(({ length }) => length),
      [MAX_GOSSIP_BATCH_TRANSACTIONS, MAX_GOSSIP_BATCH_TRANSACTIONS],
    )
    offer(outlet, 5, MAX_GOSSIP_BATCH_BYTES / 4)
    assert.equal(outlet.sent[2]!.length, 4)
    outlet.ours.stop()
  })

  it('T27 are offered again while they wait, in messages that gossip has not seen', async () => {
    const outlet = anOutlet()
    offer(outlet, 2)
    await outlet.clock.advance(0)
    outlet.sent.length = 0
    outlet.waiting.delete('0')
    await outlet.clock.advance(3 * REPUBLISH_AFTER_MS)
    assert.deepEqual(new Set(namesOf(outlet.sent)), new Set([1]))
    assert.ok(outlet.sent.length > 1)
    assert.equal(new Set(outlet.sent.map(({ length }) => length)).size, outlet.sent.length)
    outlet.ours.stop()
  })

  it('are offered again after pauses that double, up to a limit', async () => {
    const outlet = anOutlet()
    offer(outlet, 1)
    const sentAt: number[] = []
    for (let at = 0; at < 4 * REPUBLISH_PAUSE_MAX_MS; at += REPUBLISH_AFTER_MS) {
      outlet.sent.length = 0
      await outlet.clock.advance(REPUBLISH_AFTER_MS)
      if (outlet.sent.length > 0) sentAt.push(at / REPUBLISH_AFTER_MS)
    }
    const pauses = sentAt.slice(1).map((at, i) => at - sentAt[i]!)
    assert.deepEqual(pauses, [2, 4, 8, 8, 8])
    outlet.ours.stop()
  })

  it('are offered again a few at a time, all of them in turn, however many wait', async () => {
    const outlet = anOutlet()
    const count = 3 * MIN_REPUBLISHED_TRANSACTIONS
    offer(outlet, count)
    await outlet.clock.advance(REPUBLISH_AFTER_MS - 1)
    const seen = new Set<number>()
    for (let turn = 0; turn < 3; turn++) {
      outlet.sent.length = 0
      await outlet.clock.advance(REPUBLISH_AFTER_MS)
      const names = new Set(namesOf(outlet.sent))
      assert.equal(names.size, MIN_REPUBLISHED_TRANSACTIONS)
      for (const name of names) seen.add(name)
    }
    assert.equal(seen.size, count)
    outlet.ours.stop()
  })

  it('are not offered again while earlier ones become final, but when that ends', async () => {
    const outlet = anOutlet()
    for (let name = 0; name < 4; name++) {
      offer(outlet, 1)
      await outlet.clock.advance(100)
    }
    outlet.sent.length = 0
    for (const name of ['0', '1']) {
      outlet.waiting.delete(name)
      await outlet.clock.advance(REPUBLISH_AFTER_MS)
    }
    assert.deepEqual(outlet.sent, [])
    await outlet.clock.advance(REPUBLISH_AFTER_MS)
    assert.deepEqual(new Set(namesOf(outlet.sent)), new Set([2, 3]))
    outlet.ours.stop()
  })

  it('are offered again in larger numbers if many later ones become final, up to a limit', async () => {
    for (const [settled, repeated] of [
      [200 * SETTLED_PER_REPUBLISHED, 200],
      [2 * MAX_REPUBLISHED_TRANSACTIONS * SETTLED_PER_REPUBLISHED, MAX_REPUBLISHED_TRANSACTIONS],
    ] as const) {
      const outlet = anOutlet()
      const overtaken = 2 * MAX_REPUBLISHED_TRANSACTIONS
      offer(outlet, overtaken)
      await outlet.clock.advance(1)
      offer(outlet, settled)
      await outlet.clock.advance(REPUBLISH_AFTER_MS - 2)
      for (let name = overtaken; name < overtaken + settled; name++) outlet.waiting.delete(`${name}`)
      outlet.sent.length = 0
      await outlet.clock.advance(REPUBLISH_AFTER_MS)
      assert.equal(new Set(namesOf(outlet.sent)).size, repeated)
      outlet.ours.stop()
    }
  })
})

describe('a ballot that was gossiped to one node only', () => {
  /** A mempool, a ballot for it, and the messages that its node gossips. */
  async function aScene() {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 2)
    const sent: Uint8Array[] = []
    new OwnTransactions({ ...on, publish: (_topic, batch) => void sent.push(batch) }).start()
    return { on, sent, ...ballotOn(on, uuid, 0) }
  }

  for (const state of ['waits', 'is being verified'])
    it(`is passed on if its voter submits it while it ${state}`, async () => {
      const { on, sent, bytes } = await aScene()
      const parked = on.mempool.addMany([{ bytes }, { bytes: Uint8Array.of(0) }], 'stranger', false)
      if (state === 'waits') await parked
      assert.equal((await on.mempool.add(bytes, 'voter', true)).code, 'known')
      await on.clock.advance(REPUBLISH_AFTER_MS - 1)
      assert.equal(sent.length, 0)
      // The voter's next attempt does not postpone it.
      await on.mempool.add(bytes, 'voter', true)
      await on.clock.advance(2)
      assert.equal(sent.length, 1)
    })

  it('causes no gossip if it is final soon, or if no client submits it', async () => {
    for (const isSubmitted of [true, false]) {
      const { on, sent, bytes, transaction } = await aScene()
      await on.mempool.add(bytes, 'node', false)
      await on.mempool.add(bytes, 'other', isSubmitted)
      if (isSubmitted) await on.extend([transaction])
      await on.clock.advance(3 * REPUBLISH_AFTER_MS)
      assert.equal(sent.length, 0)
    }
  })
})
