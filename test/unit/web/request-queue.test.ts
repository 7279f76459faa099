/** The line before the node, and the room for requests. */
import { strict as assert } from 'node:assert'
import { MemoryQuota } from '../../../node/system/memory-quota.ts'
import { type ReleaseSlot, RequestQueue } from '../../../node/system/request-queue.ts'
import { MAX_HELD_HOST_BYTES } from '../../../node/web/limits.ts'
import { MAX_HELD_BYTES, RPC_QUEUES } from '../../../node/web-link/limits.ts'

const LIMITS = { atOnce: 1, atOncePerHost: 1, waiting: 4, waitingPerHost: 3 }

describe('the line of queries', () => {
  it('lets hosts take turns, however many queries one of them has', async () => {
    const line = new RequestQueue(LIMITS)
    const served: string[] = []
    const ask = async (host: string): Promise<void> => {
      const leave = await line.acquireSlot(host)
      served.push(leave === undefined ? 'refused' : host)
      // The next one is served later, so that each is noted in its turn.
      setImmediate(() => leave?.())
    }
    await Promise.all(['school', 'school', 'school', 'school', 'home'].map(ask))
    assert.deepEqual(served, ['school', 'school', 'home', 'school', 'school'])
    assert.equal(line.length, 0)
  })

  it('refuses at once what does not fit, for one host and for all', async () => {
    const line = new RequestQueue(LIMITS)
    const leave = await line.acquireSlot('a')
    const waiting = ['a', 'a', 'a'].map((host) => line.acquireSlot(host))
    assert.equal(await line.acquireSlot('a'), undefined)
    waiting.push(line.acquireSlot('b'))
    waiting.push(line.acquireSlot('b'))
    assert.equal(await waiting.splice(2, 1)[0], undefined, 'the newest of the host with most')
    assert.equal(await line.acquireSlot('b'), undefined)
    assert.equal(line.length, 4)
    leave?.()
    await Promise.all(waiting.map(async (next) => (await next)?.()))
    assert.ok(await line.acquireSlot('c'))
  })

  it('keeps places free for others if one host has many long responses', async () => {
    const line = new RequestQueue({ ...LIMITS, atOnce: 3, atOncePerHost: 2 })
    const [first] = await Promise.all([line.acquireSlot('slow'), line.acquireSlot('slow')])
    const third = line.acquireSlot('slow')
    const other = await line.acquireSlot('other')
    assert.equal(line.length, 1)
    other?.()
    assert.equal(line.length, 1)
    first?.()
    assert.ok(await third)
  })

  it('refuses who has waited too long, and forgets who has left', async () => {
    const line = new RequestQueue(LIMITS, 20)
    const leave = (await line.acquireSlot('a')) as ReleaseSlot
    const gone = new AbortController()
    const left = line.acquireSlot('b', gone.signal)
    gone.abort()
    assert.equal(await left, undefined)
    assert.equal(await line.acquireSlot('b', gone.signal), undefined)
    assert.equal(await line.acquireSlot('c'), undefined)
    assert.equal(line.length, 0)
    leave()
    leave()
    assert.ok(await line.acquireSlot('d'), 'a place that is given back twice is one place')
    assert.equal(await line.acquireSlot('e'), undefined)
  })
})

describe('the room for requests', () => {
  it('has a limit for each host, and for all', () => {
    const room = new MemoryQuota(10, 6)
    const a = { host: 'a', end: assert.fail }
    const b = { host: 'b', end: assert.fail }
    assert.equal(room.tryReserve(a, 7), false)
    assert.equal(room.tryReserve(a, 5), true)
    assert.equal(room.tryReserve(b, 6), false)
    assert.equal(room.tryReserve(b, 4), true)
    room.release(a)
    room.release(a)
    assert.equal(room.tryReserve(b, 2), true)
    assert.equal(room.tryReserve(a, 4), true)
  })

  it('holds the ballots of a school that votes at the same time', () => {
    const ballots = RPC_QUEUES.ballots.waitingPerHost
    assert.ok(MAX_HELD_HOST_BYTES / ballots > 4096, 'a ballot has two or three kilobytes')
    assert.ok(MAX_HELD_BYTES > MAX_HELD_HOST_BYTES)
  })
})

describe('hosts that fill the line or the room', () => {
  it('lose their newest unfinished upload to the ballot of a further host', () => {
    const room = new MemoryQuota(MAX_HELD_BYTES, MAX_HELD_HOST_BYTES)
    const ended: string[] = []
    const take = (host: string, name: string, bytes: number): boolean =>
      room.tryReserve({ host, end: () => ended.push(`${host} ${name}`) }, bytes)
    for (const host of 'abcd')
      for (const name of ['old', 'new']) assert.ok(take(host, name, MAX_HELD_HOST_BYTES / 2))
    assert.ok(take('voter', 'ballot', 2500))
    assert.equal(take('a', 'again', MAX_HELD_HOST_BYTES / 2), false)
    assert.deepEqual(ended, ['a new'])
  })

  it('lose their newest waiting query to a further host', async () => {
    const line = new RequestQueue({ atOnce: 1, atOncePerHost: 1, waiting: 4, waitingPerHost: 2 })
    const leave = await line.acquireSlot('a')
    const asked = ['a', 'a', 'b', 'b', 'voter'].map(async (host) => {
      const next = await line.acquireSlot(host)
      next?.()
      return next !== undefined
    })
    leave?.()
    assert.deepEqual(await Promise.all(asked), [true, false, true, true, true])
  })

  it('lose a long response that they read slowly, but not their only one', async () => {
    const line = new RequestQueue({ atOnce: 3, atOncePerHost: 2, waiting: 4, waitingPerHost: 2 }, 1)
    const ended: number[] = []
    const leaves = await Promise.all(
      ['a', 'a', 'b'].map((host, i) => line.acquireSlot(host, undefined, () => ended.push(i))),
    )
    assert.ok(await line.acquireSlot('auditor'))
    leaves[1]?.()
    assert.equal(await line.acquireSlot('c'), undefined)
    assert.deepEqual(ended, [1])
  })
})
