/** The limits of connections: half requests, silent clients and slow readers do not stay. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createConnection, type Socket } from 'node:net'
import { connect } from 'node:tls'
import { MAX_PIPELINED_REQUESTS } from '../../../network/wire-limits.ts'
import type { CallHandler } from '../../../node/web/connections/call.ts'
import { type ConnectionLimits, MAX_HEADER_BYTES } from '../../../node/web/limits.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'

/** Longer than a test may take, so that only the limit under test can end a connection. */
const NEVER_MS = 10 * MAX_WAIT_MS
const UNTIMED = {
  headersMs: NEVER_MS,
  requestMs: NEVER_MS,
  silenceMs: NEVER_MS,
  idleMs: NEVER_MS,
  checkMs: 10,
}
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
    /**
     * Sends a text, and returns the start of the response when the server has closed the connection. Only the
     * given time limits apply.
     */
    async function answerTo(text: string, limits: Partial<ConnectionLimits> = {}): Promise<string> {
      const listener = await startHttpListener('127.0.0.1:0', certificate, () => {}, {
        ...UNTIMED,
        ...limits,
      })
      const socket = open(listener.port).on('error', () => undefined)
      let received = ''
      socket.on('data', (part) => (received += part))
      const closed = new Promise((resolve) => socket.once('close', resolve))
      // Node.js drops its own refusal if it is still writing the end of the handshake.
      const send = (): void => void setImmediate(() => socket.write(text))
      socket.once(certificate === undefined ? 'connect' : 'session', send)
      await closed
      await listener.close()
      return received.slice(0, 16)
    }

    it('ends if the headers or the body of a request do not arrive', async () => {
      await answerTo('GET / HTTP/1.1\r\nhost:', { headersMs: 50 })
      await answerTo('POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\nhalf', { requestMs: 50 })
    })

    it('ends if the headers are too long', async () => {
      assert.equal(
        await answerTo(`GET / HTTP/1.1\r\na: ${'x'.repeat(MAX_HEADER_BYTES)}\r\n\r\n`),
        'HTTP/1.1 431 Req',
      )
    })

    it('ends without a response if a request has an unknown expectation', async () => {
      assert.equal(await answerTo('GET / HTTP/1.1\r\nhost: a\r\nexpect: x\r\n\r\n'), '')
    })

    it('ends if nobody reads the response', async () => {
      let onEnd = (): void => undefined
      const ended = new Promise<void>((resolve) => (onEnd = resolve))
      const handler: CallHandler = (call) => {
        call.onClose(onEnd)
        call.send(200, {}, Buffer.alloc(64 * 1024 * 1024))
      }
      const listener = await startHttpListener('127.0.0.1:0', certificate, handler, {
        ...UNTIMED,
        silenceMs: 50,
      })
      const socket = open(listener.port).on('error', () => undefined)
      socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n')
      await ended
      await new Promise((resolve) => socket.resume().once('close', resolve))
      await listener.close()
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
      const listener = await startHttpListener('127.0.0.1:0', certificate, (call) => {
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
