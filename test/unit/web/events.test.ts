/** `api/events` over real connections. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, get, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createInterface } from 'node:readline'
import { setImmediate as turn } from 'node:timers/promises'
import { EventSource } from 'undici'
import type { NetworkEvent } from '../../../client/api/events.ts'
import { PsephosError } from '../../../client/error.ts'
import { createEventFeed, type EventFeed } from '../../../client/records/event-feed.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { EventStreams } from '../../../node/web/api/events.ts'
import {
  type ConnectionLimits,
  LISTENER_PART_BYTES,
  LISTENER_TURN,
  LISTENERS,
  MAX_UNREAD_HOST_BYTES,
} from '../../../node/web/limits.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { sendFile } from '../../../node/web/static.ts'
import { UnreadResponses } from '../../../node/web/unread-responses.ts'
import { RecordedChain } from '../../support/client/listeners.ts'
import { atSecond, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { castVotes, decryptBy } from '../../support/ledger/endings.ts'
import {
  aChain,
  anOpenElection,
  closeElection,
  extend,
  runUntil,
} from '../../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../../support/ledger/many-drafts.ts'

interface Served {
  readonly streams: EventStreams
  /** Resolves when the node has ended a stream. */
  readonly ended: Promise<unknown>
  readonly open: (query?: string, headers?: Record<string, string>) => Promise<IncomingMessage>
}

async function serving(
  { chain }: RecordedChain,
  feed: Pick<EventFeed, 'read'>,
  use: (served: Served) => Promise<void>,
  limits: Partial<ConnectionLimits> = {},
): Promise<void> {
  const streams = new EventStreams(feed, toHex(chain.networkId), new UnreadResponses(), assert.ifError)
  let end = (_: unknown): void => {}
  const ended = new Promise((resolve) => (end = resolve))
  const server = await startHttpListener(
    '127.0.0.1:0',
    undefined,
    async (call) => {
      const answer = await streams.serve(String(call.headers['x-host']), call)
      if (typeof answer === 'string') end(answer)
      else sendFile(answer.file, call, answer.status)
    },
    limits,
  )
  const open: Served['open'] = async (query = '', headers = {}) => {
    const [response] = await once(
      get(`http://127.0.0.1:${server.port}/?${query}`, { headers, agent: false }),
      'response',
    )
    return response.on('error', () => {})
  }
  await use({ streams, ended, open }).finally(() => server.close())
}

/** Returns a function that reads the next events of a response, and checks their ids. */
function reading(response: IncomingMessage): (count: number) => Promise<NetworkEvent[]> {
  const lines = createInterface({ input: response })
    .on('error', () => {})
    [Symbol.asyncIterator]()
  return async (count) => {
    const events: NetworkEvent[] = []
    for (let before = ''; events.length < count;) {
      const line = (await lines.next()).value ?? assert.fail('the stream has ended')
      if (line.startsWith('data: ')) {
        events.push(JSON.parse(line.slice(6)))
        assert.equal(before, `id: ${events.at(-1)!.cursor}`)
      }
      before = line
    }
    return events
  }
}

async function anElection() {
  const recorded = new RecordedChain(aChain())
  const uuid = anOpenElection(recorded.chain)
  return { recorded, uuid, feed: createEventFeed(await recorded.connect({})) }
}

describe('api/events', () => {
  it("gives all listeners the library's events from one read a block, and goes on after Last-Event-ID", async () => {
    const { recorded, uuid, feed } = await anElection()
    const { chain } = recorded
    let reads = 0
    const counted = { read: () => feed.read().finally(() => reads++) }
    await serving(recorded, counted, async ({ streams, open }) => {
      streams.afterBlock()
      await turn()
      assert.equal(reads, 0)

      const [all, fresh] = [reading(await open(`election=${uuid}`)), reading(await open('after=now'))]
      const first = await all(3)
      assert.deepEqual(first, await (await recorded.listen())())
      assert.deepEqual(await fresh(1), first.slice(2))

      castVotes(chain, uuid, 0)
      streams.afterBlock()
      const turnouts = [await all(1), await fresh(1)].flat()
      assert.deepEqual(
        turnouts.map((event) => event.type === 'turnout' && event.voted),
        [1, 1],
      )

      closeElection(chain, uuid)
      decryptBy(chain, uuid)
      streams.afterBlock()
      const later = await (await recorded.listen())()
      assert.deepEqual(await all(2), later.slice(2))
      const resumed = reading(await open('after=now', { 'last-event-id': first[0]!.cursor }))
      assert.deepEqual(await resumed(3), later.slice(1))
      assert.equal(reads, 3)
    })
  })

  it('does not repeat a late failure that the listener has had at another door', async () => {
    const recorded = new RecordedChain(aChain())
    const { chain } = recorded
    const addDraft = (number: number): void =>
      fill(chain, numberedDrafts(number, 1, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    const uuid = frozenWith(chain, aDraftWith({ provisions: { leastBallots: 3, releaseMs: 60_000 } }))
    runUntil(chain, atSecond(10))
    castVotes(chain, uuid, 0)
    runUntil(chain, atSecond(20))
    extend(chain, [], atSecond(75))
    runUntil(chain, atSecond(81))
    addDraft(0)

    await serving(recorded, createEventFeed(await recorded.connect({})), async ({ streams, open }) => {
      const live = reading(await open())
      await live(5)
      for (let second = 84; second < 140; second += 4) extend(chain, [], atSecond(second))
      addDraft(1)
      streams.afterBlock()
      assert.equal((await live(1))[0]!.type, 'failed')

      const [failed, ...rest] = (await (await recorded.listen())()).slice(3)
      assert.equal(failed!.type, 'failed')
      assert.deepEqual(await reading(await open(`after=${failed!.cursor}`))(2), rest)
    })
  })

  it('sends no turnout from a block before the cursor', async () => {
    const { recorded, uuid, feed } = await anElection()
    const { chain } = recorded
    const restored = chain.blocks.length
    castVotes(chain, uuid, 0, 1)
    const voted = chain.blocks.length
    fill(chain, numberedDrafts(0, 1, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    const [drafted, turnout] = (await (await recorded.listen())()).slice(-2)

    recorded.shown = restored
    await serving(recorded, feed, async ({ streams, open }) => {
      const [ahead, fresh] = [
        reading(await open(`after=${drafted!.cursor}`)),
        reading(await open('after=now')),
      ]
      for (const height of [voted, undefined]) {
        await fresh(1)
        recorded.shown = height
        streams.afterBlock()
      }
      assert.deepEqual(await ahead(1), [turnout])
    })
  })

  it('takes a filter several times, but only one cursor', async () => {
    const { recorded, uuid, feed } = await anElection()
    fill(recorded.chain, numberedDrafts(0, 2, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    const all = await (await recorded.listen())()
    await serving(recorded, feed, async ({ open }) => {
      const both = reading(await open(`election=${uuid}&election=${all[3]!.subject}`))
      assert.deepEqual(await both(4), all.toSpliced(2, 1))
      assert.equal((await open('after=now&after=now')).statusCode, 400)
    })
  })

  it('does not repeat the numbers of a cursor that name no election which can fail late', async () => {
    const { recorded, feed } = await anElection()
    const turnout = (await (await recorded.listen())()).at(-1)!
    const padded = (length: number) => ({
      'last-event-id': [turnout.cursor, ...Array.from({ length }, (_, i) => i % 9)].join('-'),
    })
    await serving(recorded, feed, async ({ open }) => {
      assert.deepEqual(await reading(await open('', padded(4096)))(1), [turnout])
      assert.equal((await open('', padded(4097))).statusCode, 400)
    })
  })

  it('sends many turnouts in parts, each of which counts as unread until it is written', async () => {
    const { recorded, feed } = await anElection()
    const batch = await feed.read()
    const turnouts = Array.from({ length: 500 }, () => structuredClone(batch.turnouts[0]!))
    const unread = new UnreadResponses()
    const network = toHex(recorded.chain.networkId)
    const streams = new EventStreams(
      { read: async () => ({ ...batch, turnouts }) },
      network,
      unread,
      assert.ifError,
    )
    const sizes: number[] = []
    let text = ''
    const stream = async (_: unknown, parts: AsyncIterable<Uint8Array>): Promise<void> => {
      for await (const part of parts) {
        sizes.push(part.length)
        text += part
        if (text.split('"turnout"').length <= turnouts.length) continue
        hasRoom = unread.tryHold('host', MAX_UNREAD_HOST_BYTES, call) !== undefined
        return
      }
    }
    const call = { url: '/', headers: {}, onClose() {}, stream } as never
    let hasRoom: boolean | undefined

    await streams.serve('host', call)
    assert.ok(Math.max(...sizes) < LISTENER_PART_BYTES + 1000)
    assert.equal(hasRoom, false)
    assert.ok(unread.tryHold('host', MAX_UNREAD_HOST_BYTES, call))
    text = ''
    await streams.serve('host', call)
    assert.doesNotMatch(text, /data:/)
  })

  it("reaches the specification's listener again after a proxy's error", async () => {
    const [, code] = /```js\n(.*?)```/s.exec(readFileSync('docs/specification/events.md', 'utf8'))!
    const soon = (run: () => void, _: number, ...values: []) => setImmediate(run, ...values)
    const sources: EventSource[] = []
    class Source extends EventSource {
      constructor(url: URL) {
        super(url)
        sources.push(this)
      }
    }
    const listen = new Function('EventSource', 'setTimeout', `return ${code}`)(Source, soon)
    const asked: string[] = []
    const proxy = createServer(({ url = '' }, response) => {
      if (asked.push(url) === 2) return void response.writeHead(502).end()
      response.writeHead(200, { 'content-type': 'text/event-stream' })
      response.end(`retry: 1\nid: c${asked.length}\ndata: ${asked.length}\n\n`)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')

    const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/?election=A`
    await new Promise((resolve) => listen(url, (event: number) => event === 3 && resolve(event)))
    for (const source of sources) source.close()
    proxy.close()
    assert.equal(asked[2], '/?election=A&after=c1')
  })

  it("refuses another network's cursor, and a host's listeners beyond its share", async () => {
    const { recorded, feed } = await anElection()
    await serving(recorded, feed, async ({ open }) => {
      assert.equal((await open('after=0123456789abcdef-1-1-1')).statusCode, 400)
      const share = await Promise.all(Array.from({ length: LISTENERS.atOncePerHost }, () => open()))
      assert.deepEqual(new Set(share.map(({ statusCode }) => statusCode)), new Set([200]))
      assert.equal((await open()).statusCode, 503)
      assert.equal((await open('', { 'x-host': 'other' })).statusCode, 200)
    })
  })

  it('writes to a few listeners in each turn of the event loop, until all have the news', async () => {
    const { recorded, uuid, feed } = await anElection()
    let batch = await feed.read()
    const streams = new EventStreams(
      { read: async () => batch },
      toHex(recorded.chain.networkId),
      new UnreadResponses(),
      assert.ifError,
    )
    const served = new Set<number>()
    const count = 20 * LISTENER_TURN.listeners + 1
    for (let i = 0; i < count; i++) {
      const stream = async (_: unknown, parts: AsyncIterable<Uint8Array>): Promise<void> => {
        for await (const part of parts) if (String(part).includes('"voted":1')) served.add(i)
      }
      void streams.serve(`host ${i}`, { url: '/', headers: {}, onClose() {}, stream } as never)
    }

    castVotes(recorded.chain, uuid, 0)
    await turn()
    batch = await feed.read()
    streams.afterBlock()
    for (let before = 0; before < count; before = served.size) {
      await turn()
      assert.ok(served.size - before < count)
    }
  })

  it('takes no listener while the node cannot read its newest block', async () => {
    const { recorded, uuid, feed } = await anElection()
    let isBehind = false
    const read = () => (isBehind ? Promise.reject(new PsephosError('no-peer', 'catching up')) : feed.read())
    await serving(recorded, { read }, async ({ streams, open }) => {
      await open()
      isBehind = true
      castVotes(recorded.chain, uuid, 0)
      streams.afterBlock()
      assert.equal((await open('after=now')).statusCode, 503)

      isBehind = false
      const [turnout] = await reading(await open('after=now'))(1)
      assert.equal(turnout!.type === 'turnout' && turnout!.voted, 1)
    })
  })

  it('drops a listener that stops reading', async () => {
    const { recorded, feed } = await anElection()
    const batch = await feed.read()
    // Each turnout is so long that a few fill the buffers of the connection.
    const event = { ...batch.turnouts[0]!.event, name: 'x'.repeat(1_000_000) }
    const long = { read: async () => ({ ...batch, events: [], turnouts: [{ event, names: [] }] }) }
    const use = async ({ streams, ended, open }: Served): Promise<void> => {
      const response = await open()
      const blocks = setInterval(() => streams.afterBlock(), 5)
      await ended.finally(() => clearInterval(blocks))
      await new Promise((resolve) => response.resume().on('close', resolve))
      assert.equal(response.complete, false)
    }
    await serving(recorded, long, use, { silenceMs: 200, checkMs: 20 })
  })
})
