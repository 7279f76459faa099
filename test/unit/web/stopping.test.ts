/** How the servers stop: they take no new client, and answer the open requests. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { mkdir } from 'node:fs/promises'
import { type IncomingMessage, request } from 'node:http'
import { connect as connectHttp2 } from 'node:http2'
import { createConnection, type Socket } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { mock } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import { openRedirectServer } from '../../../apps/cli/credentials/redirect-server.ts'
import { closePage } from '../../../apps/desk/pages/closing/page.ts'
import { startDesk } from '../../../apps/desk/server.ts'
import { startServer } from '../../../apps/enrolment/server.ts'
import { LockedError } from '../../../apps/office/base/files/encryption.ts'
import { replaceFile } from '../../../apps/office/base/files/read-write.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import type { Protocol } from '../../../network/types.ts'
import { createJsonResponse, startOperatorHttpServer } from '../../../node/monitoring/api/server.ts'
import { STOP_GRACE_MS } from '../../../node/system/limits.ts'
import type { HttpCall } from '../../../node/web/connections/call.ts'
import { RETRY_AFTER_S } from '../../../node/web/limits.ts'
import { startHttpListener, type WebListener } from '../../../node/web/listener.ts'
import { WebRpc } from '../../../node/web/rpc.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aBridge } from '../../support/node/bridge.ts'
import { FRAME, FrameClient, NO_WINDOW, requestFrame } from '../../support/node/http2-frames.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'

const host = '127.0.0.1'
const local = { host, port: 0, isLoopback: true }
const ca = LOCAL_CERTIFICATE.cert

/** Starts a port that leaves its calls to the test. Call `nextCall` before the request arrives. */
async function aPort(hasTls: boolean): Promise<WebListener & { nextCall(): Promise<HttpCall> }> {
  let take = (_: HttpCall): void => undefined
  const listener = await startHttpListener(`${host}:0`, hasTls ? LOCAL_CERTIFICATE : undefined, (call) =>
    take(call),
  )
  return { ...listener, nextCall: () => new Promise((resolve) => (take = resolve)) }
}

describe('the port of the pages, when it closes,', () => {
  for (const hasTls of [false, true])
    it(`ends idle connections at once, and others after their responses, ${hasTls ? 'with' : 'without'} TLS`, async () => {
      const { port, close, nextCall } = await aPort(hasTls)
      const ask = async (): Promise<{ readonly socket: Socket; readonly call: HttpCall }> => {
        const socket = hasTls ? connectTls({ host, port, ca }) : createConnection({ host, port })
        socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n')
        return { socket, call: await nextCall() }
      }
      const silent = createConnection({ host, port })
      const [idle, waiting, reading] = [await ask(), await ask(), await ask()]
      idle.call.send(200, {})
      await once(idle.socket, 'data')
      let release = (): void => undefined
      const released = new Promise<void>((resolve) => (release = resolve))
      async function* parts(): AsyncGenerator<Uint8Array> {
        yield Buffer.from('first')
        await released
        yield Buffer.from('last')
      }
      reading.call.stream({}, parts()).catch(() => undefined)
      await once(reading.socket, 'readable')

      const closed = close(MAX_WAIT_MS)
      await Promise.all([text(silent), text(idle.socket)])
      await assert.rejects(once(createConnection({ host, port }), 'connect'), { code: 'ECONNREFUSED' })
      waiting.call.send(200, {}, 'receipt')
      release()

      assert.match(await text(waiting.socket), /^HTTP\/1\.1 200 .*connection: close\r\n.*receipt$/is)
      assert.match(await text(reading.socket), /first.*last\r\n0\r\n\r\n$/s)
      await closed
    })

  it('sends the rest of a response that is larger than the buffers of its connection', async () => {
    const { port, close, nextCall } = await aPort(false)
    const answered = once(request({ host, port }).end(), 'response')
    const body = 'a'.repeat(2 ** 25)
    ;(await nextCall()).send(200, {}, body)
    const [response] = (await answered) as [IncomingMessage]

    const closed = close(MAX_WAIT_MS)

    assert.equal((await text(response)).length, body.length)
    await closed
  })

  it('sends GOAWAY, and then the open responses', async () => {
    const { port, close, nextCall } = await aPort(true)
    const session = connectHttp2(`https://${host}:${port}`, { ca })
    const stream = session.request({ ':path': '/' })
    const call = await nextCall()

    const closed = close(MAX_WAIT_MS)
    await Promise.race([once(session, 'goaway'), once(session, 'close')])
    assert.ok(session.closed && !call.isClosed)
    call.send(200, {}, 'receipt')

    assert.equal(await text(stream), 'receipt')
    await closed
  })

  it('says "try again" after the grace period, and ends the connection of a client that reads nothing', async () => {
    const { port, close, nextCall } = await aPort(true)
    const stalled = await FrameClient.open(port)
    void stalled.send(1, (id) => [NO_WINDOW, requestFrame(id, '/')])
    const download = await nextCall()
    download.send(200, {}, 'a file')
    const stream = connectHttp2(`https://${host}:${port}`, { ca }).request({ ':path': '/' })
    await nextCall()

    const closed = close(0)
    const [headers] = await Promise.race([once(stream.resume(), 'response'), once(stream, 'close')])

    assert.deepEqual(
      [headers?.[':status'], headers?.['retry-after'], headers?.['access-control-allow-origin']],
      [503, String(RETRY_AFTER_S), '*'],
    )
    await Promise.all([closed, stalled.closed])
    assert.deepEqual([download.isClosed, stalled.count(FRAME.data)], [true, 0])
  })

  it('looks busy to the client: at once for a watch, and for a ballot only after the grace period', async () => {
    const { port, close, nextCall } = await aPort(false)
    const bridge = aBridge(async function* (_protocol, _host, _body, signal) {
      await once(signal, 'abort')
      yield Uint8Array.of(1)
    })
    const rpc = new WebRpc(bridge)
    const transport = createHttpTransport(new Uint8Array(32))
    const ask = async (
      protocol: Protocol,
    ): Promise<{ readonly call: HttpCall; readonly refused: Promise<void> }> => {
      const chunks = transport.request(`http://${host}:${port}/`, protocol, Uint8Array.of(1))
      const refused = assert.rejects(chunks[Symbol.asyncIterator]().next(), { why: 'busy' })
      const call = await nextCall()
      rpc.serve(protocol, 'voter', call).catch(() => undefined)
      return { call, refused }
    }
    const [watch, cast] = [await ask('watch'), await ask('cast')]

    const closed = close(MAX_WAIT_MS)
    assert.deepEqual([watch.call.hasResponseBegun, cast.call.hasResponseBegun], [true, false])
    await Promise.all([close(0), closed, watch.refused, cast.refused]).finally(bridge.close)
  })
})

describe('an enrolment server that stops', () => {
  it('says "try again" to a voter whose entry is not stored within the grace period', async () => {
    let stopped: Promise<void> | undefined
    const enter = async (): Promise<object> => {
      stopped = server.stop()
      await stopped
      return {}
    }
    const options = { listen: local, address: 'http://a/' }
    const server = await startServer({ enter } as never, options, { count: new Set() } as never)

    const response = await fetch(`http://${host}:${server.port}/entries`, { method: 'POST', body: '{}' })

    const { status, headers } = response
    assert.deepEqual(
      [status, headers.has('retry-after'), headers.get('access-control-allow-origin')],
      [503, true, '*'],
    )
    assert.match(await response.text(), /"busy"/)
    await stopped
  })
})

describe('a desk that stops', () => {
  afterEach(() => mock.restoreAll())

  it('writes no plain register from a handler that has lost its connection', () =>
    inTemporaryDirectory(async (folder) => {
      const { url, stop } = await startDesk({ folder })
      const opened = await fetch(url)
      const cookie = opened.headers.get('set-cookie')!.split(';')[0]!
      const page = new URL(`${/url=(\/[\w-]+\/)/.exec(await opened.text())![1]}close`, url)
      await mkdir(join(folder, 'elections'), { recursive: true })
      const leaving = new AbortController()
      let stopped: Promise<unknown> | undefined
      let written: Promise<void> | undefined
      mock.method(closePage, 'show', async () => {
        leaving.abort()
        stopped = Promise.all([stop(), stop()])
        // A desk that does not wait for its handlers has stopped by then.
        written = Promise.race([stopped, wait(300)]).then(() =>
          replaceFile(join(folder, 'elections', 'register.csv'), 'name,credential'),
        )
        await written.catch(() => undefined)
        return { goTo: 'elections' }
      })

      await assert.rejects(fetch(page, { headers: { cookie }, signal: leaving.signal }))

      await assert.rejects(written!, LockedError)
      await stopped
    }))

  it('keeps its folder from a second desk, and refuses pages, until its handlers have ended', () =>
    inTemporaryDirectory(async (folder) => {
      const { url, stop } = await startDesk({ folder })
      const opened = await fetch(url)
      const headers = { cookie: opened.headers.get('set-cookie')!.split(';')[0]! }
      const page = new URL(`${/url=(\/[\w-]+\/)/.exec(await opened.text())![1]}close`, url)
      let stopped: Promise<void> | undefined
      const seen: unknown[] = []
      mock.method(closePage, 'show', async () => {
        stopped = stop()
        await new Promise(setImmediate)
        const second = await startDesk({ folder })
        await second.stop()
        const [refusal] = await once(request(page, { headers, agent: false }).end(), 'response')
        seen.push(second.isOther, refusal.resume().statusCode)
        return { goTo: 'elections' }
      })

      await fetch(page, { headers, redirect: 'manual' }).catch(() => undefined)
      await stopped

      assert.deepEqual(seen, [true, 503])
    }))
})

describe('a server that stops answers an open request:', () => {
  // A slow machine must not use up the grace period.
  const real = setTimeout
  const patient = (then: () => void, ms: number, ...more: []): NodeJS.Timeout =>
    real(then, ms === STOP_GRACE_MS ? MAX_WAIT_MS : ms, ...more)
  beforeEach(() => void mock.method(globalThis, 'setTimeout', patient))
  afterEach(() => mock.restoreAll())

  /** Posts a body that arrives only after the server has begun to stop. Returns the response's status. */
  async function postWhile(stop: () => Promise<void>, url: URL, headers = {}): Promise<number | undefined> {
    const posted = request(url, { method: 'POST', headers: { ...headers, expect: '100-continue' } })
    const answered = once(posted, 'response')
    await once(posted, 'continue')

    const stopped = stop()
    await new Promise(setImmediate)
    posted.end('{}')

    const [response] = (await answered) as [IncomingMessage]
    await Promise.all([text(response), stopped])
    assert.equal(response.headers.connection, 'close')
    await assert.rejects(once(createConnection({ host, port: Number(url.port) }), 'connect'))
    return response.statusCode
  }

  it('an enrolment server', async () => {
    const enrolment = { token: async () => ({}) } as never
    const { port, stop } = await startServer(enrolment, { listen: local, address: 'http://a/' }, {} as never)
    assert.equal(await postWhile(stop, new URL(`http://${host}:${port}/token`)), 200)
  })

  it("the clerk's desk", () =>
    inTemporaryDirectory(async (folder) => {
      const { url, stop } = await startDesk({ folder })
      const cookie = (await fetch(url)).headers.get('set-cookie')!.split(';')[0]
      const headers = {
        cookie,
        origin: new URL(url).origin,
        'content-type': 'application/x-www-form-urlencoded',
      }
      assert.equal(await postWhile(stop, new URL('/no/page', url), headers), 303)
    }))

  it('the redirect server of a log-in', async () => {
    const { address, close } = await openRedirectServer('nonce')
    assert.equal(await postWhile(close, new URL(address)), 400)
  })

  it("the operator's port", async () => {
    let stopped: Promise<void> | undefined
    const answer = async (): Promise<ReturnType<typeof createJsonResponse>> => {
      stopped = server.stop()
      await new Promise(setImmediate)
      return createJsonResponse({})
    }
    const server = await startOperatorHttpServer({ address: local }, [{ path: '/status', answer }])
    assert.equal(await (await fetch(`${server.url}/status`)).text(), '{}\n')
    await stopped
  })
})
