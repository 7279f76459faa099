/** HTTP/2 at the port of the pages: answers, the limits of one connection, and the limits of their sum. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:http2'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { HttpCall } from '../../../node/web/connections/call.ts'
import {
  type ConnectionLimits,
  MAX_CONTROL_FRAMES,
  MAX_HEADER_BYTES,
  MAX_HEADER_FIELDS,
  MAX_RESETS,
  MAX_STREAMS,
} from '../../../node/web/limits.ts'
import { startHttpListener, type WebListener } from '../../../node/web/listener.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import {
  cancelFrame,
  FRAME,
  FrameClient,
  frame,
  NO_WINDOW,
  requestFrame,
} from '../../support/node/http2-frames.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'

const FILE = randomBytes(300_000)

describe('HTTP/2 at the port of the pages', () => {
  let listener: WebListener
  let calls: HttpCall[]
  afterEach(async () => {
    await listener.close(0)
    assert.ok(
      calls.every(({ isClosed }) => isClosed),
      'each handler has learnt that its call is over',
    )
  })

  /** Starts a server that holds requests for unknown paths. By default it never reaches its first check. */
  async function start(limits: Partial<ConnectionLimits> = {}): Promise<void> {
    calls = []
    const handler = (call: HttpCall): void => {
      calls.push(call)
      call.hasBallot = call.url === '/cast'
      call.isLast = call.url === '/receipt'
      if (call.url === '/' || call.isLast) call.send(200, {})
      if (call.url === '/file') call.send(200, {}, FILE)
      if (call.url === '/long') void call.stream({}, Readable.from([FILE, FILE]))
      if (call.url === '/echo') void buffer(call.body).then((body) => call.send(200, {}, body))
    }
    listener = await startHttpListener('127.0.0.1:0', LOCAL_CERTIFICATE, handler, {
      checkMs: MAX_WAIT_MS,
      headersMs: MAX_WAIT_MS,
      ...limits,
    })
  }

  /** Opens a connection, and waits until the server has seen this many requests on it. */
  async function aClient(count = 0, path = '/held', method = 'GET'): Promise<FrameClient> {
    const client = await FrameClient.open(listener.port)
    const end = (id: number): Buffer[] => (method === 'POST' ? [frame(FRAME.data, id, undefined, 1)] : [])
    await client.send(count, (id) => [requestFrame(id, path, method), ...end(id)])
    await client.isAlive()
    return client
  }

  it('carries large requests and answers side by side on one connection', async () => {
    await start({ checkMs: 5 })
    const session = connect(`https://127.0.0.1:${listener.port}`, { ca: LOCAL_CERTIFICATE.cert })
    const ask = async (path: string, headers = {}, body?: Buffer): Promise<unknown> => {
      const stream = session.request({ ':path': path, ...headers }).end(body)
      const [[head], content] = await Promise.all([once(stream, 'response'), buffer(stream)])
      return head[':status'] === 200 ? content : head[':status']
    }
    const answers = await Promise.all([
      ask('/file'),
      ask('/long'),
      ask('/echo', { ':method': 'POST' }, FILE),
      ask('/file', { ':method': 'HEAD' }),
      ask('/file', { a: 'x'.repeat(MAX_HEADER_BYTES) }),
    ])
    assert.deepEqual(answers, [FILE, Buffer.concat([FILE, FILE]), FILE, Buffer.of(), 431])
    await Promise.all(calls.map((call) => new Promise<void>((resolve) => call.onClose(resolve))))
    assert.equal(listener.countConnections(), 1)
    session.destroy()
  })

  it('takes no stream past the limit', async () => {
    await start()
    const client = await aClient(MAX_STREAMS)
    assert.equal(calls.length, MAX_STREAMS)
    await client.send(1, (id) => requestFrame(id, '/held'))
    await client.isAlive()
    assert.equal(calls.length, MAX_STREAMS)
  })

  it('counts no answered request as a reset', async () => {
    await start()
    const client = await aClient()
    for (let sent = 50; sent <= 2 * MAX_RESETS; sent += 50) {
      await client.send(50, (id) => requestFrame(id, '/'))
      assert.ok(await client.receives(FRAME.headers, sent))
    }
  })

  for (const [how, reset] of Object.entries({
    sends: cancelFrame,
    'sends without an error': (id: number) => frame(FRAME.reset, id, Buffer.alloc(4)),
  }))
    it(`ends a connection past the limit of resets that its client ${how}`, async () => {
      await start()
      const client = await aClient()
      const both = (id: number): Buffer[] => [requestFrame(id, '/held'), reset(id)]
      for (let sent = 0; sent < MAX_RESETS; sent += 50) {
        await client.send(50, both)
        assert.ok(await client.isAlive())
      }
      assert.ok(calls.every(({ isClosed }) => isClosed))
      await client.send(1, both)
      await client.closed
    })

  it('ends a connection past the limit of pings and settings', async () => {
    await start()
    const client = await aClient()
    await client.send(MAX_CONTROL_FRAMES - 3, () => frame(FRAME.settings, 0))
    assert.ok(await client.isAlive())
    await client.isAlive()
    await client.closed
  })

  it('ends a connection that keeps sending frames of no request', async () => {
    await start({ checkMs: 200 })
    const client = await aClient()
    while (!client.socket.destroyed) await client.send(16, () => frame(99, 0, Buffer.alloc(16_000)))
  })

  it('ends a connection with a body in tiny chunks', async () => {
    await start()
    const client = await aClient()
    const piece = (): Buffer => frame(FRAME.data, 1, Buffer.of(0))
    await client.send(1, (id) => [requestFrame(id, '/held', 'POST'), ...Array.from({ length: 257 }, piece)])
    assert.ok(await client.isAlive())
    await client.send(1, piece)
    await client.closed
  })

  it('resets a request with too many header fields', async () => {
    await start()
    const client = await aClient()
    const fields = Object.fromEntries(Array.from({ length: MAX_HEADER_FIELDS }, (_, i) => [`a${i}`, 'b']))
    await client.send(1, (id) => requestFrame(id, '/', 'GET', fields))
    assert.deepEqual([await client.receives(FRAME.reset), calls.length], [true, 0])
  })

  it('ends a connection that does not acknowledge the limits', async () => {
    await start({ checkMs: 20, headersMs: 50 })
    await (await FrameClient.open(listener.port, false)).closed
  })

  it('resets a request whose body does not arrive', async () => {
    await start({ checkMs: 20, requestMs: 50, silenceMs: MAX_WAIT_MS })
    const client = await aClient()
    await client.send(1, (id) => requestFrame(id, '/held', 'POST'))
    assert.ok(await client.receives(FRAME.reset))
  })

  it('resets a response for which the client opens no window', async () => {
    await start({ checkMs: 20, silenceMs: 50 })
    const client = await aClient()
    await client.send(1, (id) => [NO_WINDOW, requestFrame(id, '/file')])
    assert.deepEqual([await client.receives(FRAME.reset), client.count(FRAME.data)], [true, 0])
  })

  it('says GOAWAY to idle connections when crowded: first the spent ones, then the longest idle', async () => {
    await start({
      crowdedConnections: 6,
      crowdedIdleMs: 0,
      crowdedReadingMs: 0,
      crowdedUnusedMs: MAX_WAIT_MS,
    })
    const arriving = await aClient(0)
    const casting = await aClient(1, '/cast', 'POST')
    const [older, newer] = [await aClient(1, '/', 'POST'), await aClient(1, '/', 'POST')]
    const forFiles = await aClient(1, '/')
    const done = await aClient(1, '/receipt', 'POST')
    for (const leaving of [forFiles, done, older, newer]) {
      assert.ok(await leaving.isAlive())
      await aClient(1)
      assert.ok(await leaving.receives(FRAME.goAway))
      await leaving.closed
    }
    assert.deepEqual(
      [await casting.isAlive(), await arriving.isAlive(), listener.takeRefusedCount()],
      [true, true, 0],
    )
  })

  it('keeps only a few spent connections, although the port has room', async () => {
    await start({ maxSpent: 2, crowdedIdleMs: 0 })
    const reading = await aClient(1, '/', 'POST')
    const [oldest, older] = [await aClient(1, '/'), await aClient(1, '/receipt', 'POST')]
    await aClient(1, '/')
    assert.ok(await oldest.isAlive())

    await aClient(0)
    assert.ok(await oldest.receives(FRAME.goAway))
    assert.deepEqual([await older.isAlive(), await reading.isAlive()], [true, true])
  })

  it('ends the busiest connection without a ballot if too many requests run in parallel', async () => {
    await start({ maxParallelCalls: 30 })
    const [casting, busy] = [await aClient(21, '/cast', 'POST'), await aClient(11)]
    assert.ok(await busy.isAlive())
    const voter = await aClient(5)
    await busy.closed
    assert.deepEqual(
      [await casting.isAlive(), await voter.isAlive(), listener.takeRefusedCount()],
      [true, true, 1],
    )
    assert.equal(calls.filter(({ isClosed }) => !isClosed).length, 21 + 5)
  })
})
