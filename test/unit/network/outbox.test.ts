import assert from 'node:assert/strict'
import { GossipOutbox, type OutboxMessage } from '../../../network/gossip/outbox.ts'
import * as limits from '../../../network/limits.ts'
import { createManualClock, type ManualClock } from '../../support/basics/manual-clock.ts'

const ROUND_TRIP_MS = 200
const BATCH_BYTES = 8192

/** An outbox before a connection that carries bytes one after the other. */
interface Line {
  readonly clock: ManualClock
  readonly outbox: GossipOutbox
  /** The names of the batches that were sent. */
  readonly sent: readonly string[]
  bytesPerMs: number
  roundTripMs: number
  batch(name: string, bytes?: number): OutboxMessage
  /** How long a vote would now wait behind batches. */
  waitMs(): number
}

async function aLine(bytesPerMs: number, isAnswering = true): Promise<Line> {
  const clock = createManualClock(0)
  const sent: string[] = []
  let freeAt = 0
  const waitMs = (): number => Math.max(0, freeAt - clock.now())
  const ping = (): Promise<void> =>
    new Promise((resolve) => isAnswering && clock.setTimer(waitMs() + line.roundTripMs, resolve))
  const batch = (name: string, bytes = BATCH_BYTES): OutboxMessage => ({
    bytes,
    send: () => {
      sent.push(name)
      freeAt = clock.now() + waitMs() + bytes / line.bytesPerMs
      return true
    },
  })
  const line = { clock, sent, bytesPerMs, roundTripMs: ROUND_TRIP_MS, batch, waitMs }
  const outbox = new GossipOutbox({ ping, now: clock.monotonic, setTimer: clock.setTimer })
  await clock.advance(ROUND_TRIP_MS)
  return Object.assign(line, { outbox })
}

/** Publishes batches every 100 ms. Returns the longest time that a vote would have waited. */
async function publish(line: Line, each: number, seconds: number): Promise<number> {
  let longest = 0
  for (let step = 0; step < 10 * seconds; step++) {
    for (let i = 0; i < each; i++) line.outbox.enqueuePublishedBatch(line.batch('own'))
    longest = Math.max(longest, line.waitMs())
    await line.clock.advance(100)
  }
  return longest
}

const namesUpTo = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `${i}`)
const FIRST_BATCHES = limits.FIRST_WINDOW_BYTES / BATCH_BYTES

describe('the outbox for a peer', () => {
  it('sends a first window at once, and the rest in order when the peer has confirmed it', async () => {
    const { outbox, batch, sent, clock } = await aLine(1000)
    for (const name of namesUpTo(FIRST_BATCHES + 2)) outbox.enqueuePublishedBatch(batch(name))
    assert.deepEqual(sent, namesUpTo(FIRST_BATCHES))
    await clock.advance(3 * ROUND_TRIP_MS)
    assert.deepEqual(sent, namesUpTo(FIRST_BATCHES + 2))
  })

  it('sends a batch that is larger than the window', async () => {
    const { outbox, batch, sent } = await aLine(1000)
    outbox.enqueuePublishedBatch(batch('large', 10 * limits.FIRST_WINDOW_BYTES))
    assert.deepEqual(sent, ['large'])
  })

  it('holds nothing back for long on a fast connection', async () => {
    const line = await aLine(5000)
    await publish(line, 12, 5)
    assert.equal(line.sent.length, 12 * 50)
  })

  it('keeps the wait of votes short when a connection becomes slow, and uses most of what it carries', async () => {
    const line = await aLine(5000)
    await publish(line, 3, 2)
    line.bytesPerMs = 77
    await publish(line, 3, 10)
    const before = line.sent.length
    const waitMs = await publish(line, 3, 10)
    assert.ok(waitMs <= 2 * ROUND_TRIP_MS + limits.QUEUE_DELAY_MS, `votes waited ${waitMs} ms`)
    const used = ((line.sent.length - before) * BATCH_BYTES) / (77 * 10_000)
    assert.ok(used > 0.6, `${used} of the connection was used`)
  })

  it("forwards a batch only after some round trips, and sends the node's own ones before it", async () => {
    const { outbox, batch, sent, clock } = await aLine(1000)
    outbox.enqueueForwardedBatch(batch('forwarded'))
    outbox.enqueuePublishedBatch(batch('own'))
    await clock.advance(ROUND_TRIP_MS - 1)
    assert.deepEqual(sent, ['own'])
    await clock.advance(limits.FORWARD_ROUND_TRIPS * ROUND_TRIP_MS)
    assert.deepEqual(sent, ['own', 'forwarded'])
  })

  it('still forwards batches after a long stall', async () => {
    const { outbox, batch, sent, clock } = await aLine(1)
    outbox.enqueuePublishedBatch(batch('stalled', limits.FIRST_WINDOW_BYTES))
    await clock.advance(2 * limits.FIRST_WINDOW_BYTES)
    outbox.enqueueForwardedBatch(batch('forwarded'))
    await clock.advance(limits.FORWARDED_BATCH_LIFETIME_MS)
    assert.deepEqual(sent, ['stalled', 'forwarded'])
  })

  it('opens its window again after the route has become longer', async () => {
    const line = await aLine(5000)
    line.roundTripMs = 5 * ROUND_TRIP_MS
    await publish(line, 2, 60)
    const before = line.sent.length
    await publish(line, 2, 10)
    assert.ok(line.sent.length - before >= 2 * 100, `${line.sent.length - before} of 200 batches were sent`)
  })

  it('does not count a batch that the peer already has', async () => {
    const { outbox, batch, sent } = await aLine(1000)
    outbox.enqueuePublishedBatch({ bytes: limits.FIRST_WINDOW_BYTES, send: () => false })
    outbox.enqueuePublishedBatch(batch('next'))
    assert.deepEqual(sent, ['next'])
  })

  for (const [kind, enqueue, lifetimeMs] of [
    ['publish', 'enqueuePublishedBatch', limits.OWN_BATCH_LIFETIME_MS],
    ['forward', 'enqueueForwardedBatch', limits.FORWARDED_BATCH_LIFETIME_MS],
  ] as const)
    it(`drops a batch to ${kind} that has waited longer than ${lifetimeMs} ms`, async () => {
      const { outbox, batch, sent, clock } = await aLine(1024)
      const blockedMs = lifetimeMs + 1
      outbox.enqueuePublishedBatch(batch('long', 1024 * (blockedMs - ROUND_TRIP_MS)))
      outbox[enqueue](batch('too old'))
      await clock.advance(1)
      outbox.enqueuePublishedBatch(batch('in time'))
      await clock.advance(10 * lifetimeMs)
      assert.deepEqual(sent, ['long', 'in time'])
    })

  it('keeps no more bytes than its limit', async () => {
    const { outbox, batch, sent, clock } = await aLine(Number.POSITIVE_INFINITY)
    outbox.enqueuePublishedBatch(batch('window', limits.FIRST_WINDOW_BYTES))
    outbox.enqueuePublishedBatch(batch('at the limit', limits.MAX_GOSSIP_OUTBOUND_BYTES))
    outbox.enqueuePublishedBatch(batch('past the limit', 1))
    await clock.advance(5 * ROUND_TRIP_MS)
    assert.deepEqual(sent, ['window', 'at the limit'])
  })

  it('sends only the first window to a peer that confirms nothing', async () => {
    const line = await aLine(1000, false)
    await publish(line, 1, 3)
    assert.equal(line.sent.length, FIRST_BATCHES)
  })
})
