/** The limits of connections: half requests, silent clients and slow readers do not stay. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createConnection } from 'node:net'
import { MAX_PIPELINED_REQUESTS } from '../../../network/wire-limits.ts'
import { KEEP_ALIVE_MS, MAX_HEADER_BYTES } from '../../../node/web/limits.ts'
import { type Listener, listen } from '../../../node/web/listener.ts'

const LIMITS = {
  maxHeaderSize: MAX_HEADER_BYTES,
  headersTimeout: 600,
  requestTimeout: 900,
  keepAliveTimeout: KEEP_ALIVE_MS,
  connectionsCheckingInterval: 20,
  silenceMs: 1200,
}

describe('a connection to the pages', () => {
  let listener: Listener
  before(async () => {
    const body = Buffer.alloc(64 * 1024 * 1024)
    listener = await listen('127.0.0.1:0', undefined, (_, response) => void response.end(body), LIMITS)
  })
  after(() => listener.close())

  /** Sends a text, and resolves to the first line of the answer when the server has closed the connection. */
  const answerTo = async (text: string): Promise<string> => {
    const socket = createConnection({ host: '127.0.0.1', port: listener.port })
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

  it('ends without an answer if a request has an unknown expectation', async () => {
    assert.equal(await answerTo('GET / HTTP/1.1\r\nhost: a\r\nexpect: x\r\n\r\n'), '')
  })

  it('ends if nobody reads the answer', async () => {
    const socket = createConnection({ host: '127.0.0.1', port: listener.port })
    socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n')
    while (listener.connections() === 0) await new Promise((resolve) => setTimeout(resolve, 5))
    while (listener.connections() > 0) await new Promise((resolve) => setTimeout(resolve, 5))
    socket.destroy()
  })
})

describe('pipelined requests', () => {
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
    const listener = await listen('127.0.0.1:0', undefined, ({ url = '' }, response) => {
      if (handled.push(url) <= answered) setImmediate(() => response.end())
      else setImmediate(() => response.destroy())
    })
    const socket = createConnection({ host: '127.0.0.1', port: listener.port })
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
