/** The limits of connections: half requests, silent clients and slow readers do not stay. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createConnection, type Socket } from 'node:net'
import { connect } from 'node:tls'
import { MAX_PIPELINED_REQUESTS } from '../../../network/wire-limits.ts'
import { MAX_HEADER_BYTES } from '../../../node/web/limits.ts'
import { listen, type WebListener } from '../../../node/web/listener.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'

const LIMITS = { headersMs: 600, requestMs: 900, checkMs: 20, silenceMs: 1200 }
const host = '127.0.0.1'
const PORTS = [
  ['without TLS', undefined, (port: number): Socket => createConnection({ host, port })],
  [
    'with TLS',
    LOCAL_CERTIFICATE,
    (port: number): Socket => connect({ host, port, ca: LOCAL_CERTIFICATE.cert }),
  ],
] as const

for (const [name, certificate, open] of PORTS)
  describe(`a connection to the pages with HTTP/1.1 ${name}`, () => {
    let listener: WebListener
    let untimed: WebListener
    before(async () => {
      const body = Buffer.alloc(64 * 1024 * 1024)
      listener = await listen('127.0.0.1:0', certificate, (call) => call.send(200, {}, body), LIMITS)
      untimed = await listen('127.0.0.1:0', certificate, (call) => call.send(200, {}), {
        checkMs: MAX_WAIT_MS,
      })
    })
    after(() => Promise.all([listener.close(), untimed.close()]))

    /**
     * Sends a text, and resolves to the first line of the response when the server has closed the connection.
     */
    const answerTo = async (text: string, { port } = listener): Promise<string> => {
      const socket = open(port)
      // Node.js drops its own refusal if it is still writing the end of the handshake.
      if (certificate !== undefined) await once(socket, 'session').then(() => new Promise(setImmediate))
      socket.write(text)
      const parts: Buffer[] = []
      for await (const part of socket) parts.push(part)
      return Buffer.concat(parts).toString('latin1', 0, 16)
    }

    it('ends if the headers or the body of a request do not arrive', async () => {
      const refused = 'HTTP/1.1 408 Req'
      assert.equal(await answerTo('GET / HTTP/1.1\r\nhost:'), refused)
      // The handler of this test answers without reading the body, and the connection ends all the same.
      await answerTo('POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\nhalf')
    })

    it('ends if the headers are too long', async () => {
      assert.equal(
        await answerTo(`GET / HTTP/1.1\r\na: ${'x'.repeat(MAX_HEADER_BYTES)}\r\n\r\n`, untimed),
        'HTTP/1.1 431 Req',
      )
    })

    it('ends without a response if a request has an unknown expectation', async () => {
      assert.equal(await answerTo('GET / HTTP/1.1\r\nhost: a\r\nexpect: x\r\n\r\n', untimed), '')
    })

    it('ends if nobody reads the response', async () => {
      const socket = open(listener.port)
      socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n')
      while (listener.connections() === 0) await new Promise((resolve) => setTimeout(resolve, 5))
      while (listener.connections() > 0) await new Promise((resolve) => setTimeout(resolve, 5))
      socket.destroy()
    })
  })

for (const [name, certificate, open] of PORTS)
  describe(`pipelined requests ${name}`, () => {
    /**
     * Sends requests at once to a server that answers the first `answered` ones. Returns the paths that were
     * handled.
     */
    async function handledOf(
      count: number,
      answered: number,
      headers = 'host: a\r\n',
    ): Promise<readonly string[]> {
      const handled: string[] = []
      const listener = await listen('127.0.0.1:0', certificate, (call) => {
        if (handled.push(call.url) <= answered) setImmediate(() => call.send(200, {}))
        else setImmediate(call.abort)
      })
      const socket = open(listener.port)
      socket.write(Array.from({ length: count }, (_, i) => `GET /${i} HTTP/1.1\r\n${headers}\r\n`).join(''))
      await once(socket.resume(), 'close').catch(() => {})
      await listener.close()
      return handled
    }

    it('are handled one by one, and not after their connection has ended', async () => {
      assert.deepEqual(await handledOf(1 + MAX_PIPELINED_REQUESTS, 2), ['/0', '/1', '/2'])
    })

    it('end their connection if too many wait', async () => {
      assert.deepEqual(await handledOf(2 + MAX_PIPELINED_REQUESTS, 2), ['/0'])
      assert.deepEqual(await handledOf(2 + MAX_PIPELINED_REQUESTS, 2, ''), ['/0'], 'also without a host')
    })
  })
