/** Every HTTP server limits waiting requests and tiny pieces of a body. All servers are local. */

import { strict as assert } from 'node:assert'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createConnection } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { openRedirectServer } from '../../../../../apps/cli/credentials/redirect-server.ts'
import { startDesk } from '../../../../../apps/desk/server.ts'
import { startServer } from '../../../../../apps/enrolment/server.ts'
import { createLibp2pTransport } from '../../../../../network/hosts/libp2p-transport.ts'
import { startOperatorHttpServer } from '../../../../../node/monitoring/api/server.ts'
import { startHttpListener } from '../../../../../node/web/listener.ts'

interface Running {
  readonly port: number
  readonly stop: () => unknown
}

const LOCAL = { host: '127.0.0.1', port: 0, isLoopback: true }
const GET = 'GET / HTTP/1.1\r\nhost: a\r\n\r\n'
const LAST = 'GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n'
const CHUNKED = 'GET / HTTP/1.1\r\nhost: a\r\ntransfer-encoding: chunked\r\n\r\n'
const chunks = (count: number, size = 1): string =>
  `${`${size.toString(16)}\r\n${'x'.repeat(size)}\r\n`.repeat(count)}0\r\n\r\n`
const portOf = (url: string): number => Number(new URL(url).port)

async function aWebSocketPort(): Promise<Running> {
  const host = await createLibp2pTransport({
    networkId: new Uint8Array(32).fill(14),
    listen: ['/ip4/127.0.0.1/tcp/0/ws'],
    bootstrap: [],
    gossip: false,
  })
  await host.start()
  return { port: Number(/tcp\/(\d+)/.exec(host.addresses()[0]!)![1]), stop: () => host.stop() }
}

const SERVERS: Readonly<Record<string, () => Promise<Running>>> = {
  "a node's WebSocket port": aWebSocketPort,
  'the server of the pages': async () => {
    const { port, close } = await startHttpListener('127.0.0.1:0', undefined, (call) => call.send(200, {}))
    return { port, stop: close }
  },
  "the operator's server": async () => {
    const { url, stop } = await startOperatorHttpServer({ address: LOCAL }, [])
    return { port: portOf(url), stop }
  },
  'an enrolment server': () =>
    startServer({ notice: {} } as never, { listen: LOCAL, address: 'http://127.0.0.1/' }, {} as never),
  "the clerk's desk": async () => {
    const folder = await mkdtemp(join(tmpdir(), 'psephos-ports-'))
    const { url, stop } = await startDesk({ folder })
    return { port: portOf(url), stop: () => stop().then(() => rm(folder, { recursive: true })) }
  },
  'the redirect server of a log-in': async () => {
    const { address, close } = await openRedirectServer('nonce')
    return { port: portOf(address), stop: close }
  },
}

/** Sends requests. Counts parsed requests and answers until the socket closes. */
async function send(port: number, requests: string): Promise<{ parsed: number; answers: number }> {
  let [parsed, text] = [0, '']
  const count = (): void => void parsed++
  subscribe('http.server.request.start', count)
  const socket = createConnection({ host: '127.0.0.1', port }).on('error', () => undefined)
  socket.on('data', (part) => {
    text += part
  })
  socket.write(requests)
  await new Promise((resolve) => socket.once('close', resolve))
  unsubscribe('http.server.request.start', count)
  return { parsed, answers: text.split('HTTP/1.1 ').length - 1 }
}

describe('the guard against floods:', () => {
  for (const [name, start] of Object.entries(SERVERS))
    describe(name, () => {
      let server: Running
      before(async () => {
        server = await start()
      })
      after(() => server.stop())

      it('parses only the first few requests of a flood', async () => {
        for (const one of [GET, 'GET / HTTP/1.1\r\n\r\n', GET.replace('host', 'expect: x\r\nhost')]) {
          const { parsed } = await send(server.port, one.repeat(500) + LAST)
          assert.ok(parsed > 0 && parsed < 20, `${parsed} times ${one}`)
        }
      })

      it('ends a connection with a body in tiny packets, also after the response', async () => {
        // Node.js joins the chunks of one read, so each goes in a packet of its own.
        const socket = createConnection({ host: '127.0.0.1', port: server.port, noDelay: true })
        socket.on('error', () => undefined).write(CHUNKED)
        await once(socket, 'data')
        for (let sent = 0; sent < 10_000 && !socket.destroyed; sent++) {
          await new Promise((resolve) => socket.write('1\r\nx\r\n', resolve))
          await nextTurn()
        }
        assert.ok(socket.destroyed)
      })

      if (start !== aWebSocketPort)
        it('takes bodies in a few tiny chunks, or in many larger ones', async () => {
          for (const body of [chunks(257), chunks(1000, 256)])
            assert.equal((await send(server.port, CHUNKED + body + LAST)).answers, 2)
        })
    })
})

describe('plain HTTP at a WebSocket port', () => {
  let server: Running
  before(async () => {
    server = await aWebSocketPort()
  })
  after(() => server.stop())

  it('gets one response, as the health check of a proxy needs it', async () => {
    for (const check of [GET, GET + GET, 'OPTIONS / HTTP/1.0\r\n\r\n', 'HEAD / HTTP/1.1\r\n\r\n'])
      assert.equal((await send(server.port, check)).answers, 1, check)
  })

  it('is cut off if its request is padded with spaces', async () => {
    assert.equal((await send(server.port, `GET${' '.repeat(200_000)}${LAST.slice(3)}`)).parsed, 0)
  })
})

describe("the operator's server on localhost", () => {
  it('is guarded at 127.0.0.1', async () => {
    const { url, stop } = await startOperatorHttpServer({ address: { ...LOCAL, host: 'localhost' } }, [])
    const { parsed } = await send(portOf(url), GET.repeat(500) + LAST)
    await stop()
    assert.ok(parsed > 0 && parsed < 20)
  })
})
