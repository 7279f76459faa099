/**
 * Requests over HTTP, against a real server: what a client asks, what it gets, and how a broken answer ends.
 */
import assert from 'node:assert/strict'
import { createServer, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { decodeForm, RESPONSE_TYPE } from '../../../network/http/form.ts'
import { encodeStreamedHttpBody } from '../../../network/http/responses.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { buildProtocolUrlPath } from '../../../network/protocol-ids.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { Transport } from '../../../network/types.ts'
import { collect, failsWith } from '../../support/contract/transport-suite.ts'

const NETWORK_ID = new Uint8Array(32).fill(3)

describe('requests over HTTP', () => {
  let server: Server
  let transport: Transport
  let peer: string
  let respond: (request: Uint8Array, response: ServerResponse, path: string) => Promise<void>
  let sockets: Set<unknown>

  beforeEach(async () => {
    sockets = new Set()
    server = createServer(async (request, response) => {
      sockets.add(request.socket)
      const body = decodeForm(Buffer.concat(await request.toArray()))!
      response.setHeader('content-type', RESPONSE_TYPE)
      await respond(body, response, request.url ?? '').catch(() => response.destroy())
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    transport = createHttpTransport(NETWORK_ID)
    peer = await transport.dial(`http://127.0.0.1:${(server.address() as AddressInfo).port}/town`)
  })
  afterEach(async () => {
    await transport.stop()
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  })

  const answerWith = (chunks: (request: Uint8Array) => AsyncIterable<Uint8Array>): void => {
    respond = async (request, response, path) => {
      assert.equal(path, `/town/${buildProtocolUrlPath(NETWORK_ID, 'blocks')}`)
      const options = { signal: new AbortController().signal, onFailure: () => undefined }
      await pipeline(
        Readable.from(encodeStreamedHttpBody('blocks', () => chunks(request), options)),
        response,
      )
    }
  }
  const ask = (request: Uint8Array = Uint8Array.of(1, 2)): Promise<Uint8Array[]> =>
    collect(transport.request(peer, 'blocks', request))

  it('bring all chunks of any size, and use a connection for more than one question', async () => {
    answerWith(async function* (request) {
      yield request
      yield new Uint8Array(0)
      yield new Uint8Array(300_000).fill(5)
    })
    for (let i = 0; i < 6; i++) {
      const chunks = await ask()
      assert.deepEqual(
        chunks.map(({ length }) => length),
        [2, 0, 300_000],
      )
      assert.deepEqual([...chunks[0]!], [1, 2])
      assert.ok(chunks[2]!.every((byte) => byte === 5))
    }
    // Node.js may open a second one before it has put the first one back.
    assert.ok(sockets.size <= 2, `${sockets.size} connections`)
  })

  it('fail with the reason of a refusal, and learn nothing of other faults', async () => {
    answerWith(async function* () {
      yield new Uint8Array(1)
      throw new NetworkError('refused', 'too busy')
    })
    await assert.rejects(ask(), /too busy/)
    answerWith(async function* () {
      yield new Uint8Array(1)
      throw new Error('a secret of the server')
    })
    await assert.rejects(ask(), (error: Error) => !error.message.includes('secret'))
  })

  it('fail if the answer breaks off, is too long or comes from another server', async () => {
    respond = async (_, response) => {
      response.end(Uint8Array.of(0, 0, 0, 5, 0, 1))
    }
    await assert.rejects(ask(), failsWith('malformed'))
    respond = async (_, response) => {
      response.write(Uint8Array.of(0, 0, 0, 2, 0, 1))
      setImmediate(() => response.destroy())
    }
    await assert.rejects(ask(), failsWith('unreachable', 'malformed'))
    respond = async (_, response) => {
      const length = Buffer.alloc(4)
      length.writeUInt32BE(PROTOCOL_LIMITS.blocks.chunkBytes + 2)
      response.end(length)
    }
    await assert.rejects(ask(), failsWith('too-large'))
    respond = async (_, response) => {
      response.writeHead(404).end('no such page')
    }
    await assert.rejects(ask(), /HTTP status 404/)
    // A client waits for an archive if the reason begins with this word, and otherwise asks another node.
    respond = async (_, response) => {
      response.writeHead(503, { 'retry-after': '5' }).end()
    }
    await assert.rejects(ask(), /^NetworkError: blocks: busy, /)
  })

  it('end on the server when the client gives up', async () => {
    const ended = new Promise<void>((resolve) => {
      respond = async (_, response) => {
        response.write(Uint8Array.of(0, 0, 0, 2, 0, 1))
        response.on('close', resolve)
      }
    })
    for await (const chunk of transport.request(peer, 'blocks', Uint8Array.of(1))) {
      assert.deepEqual([...chunk], [1])
      break
    }
    await ended
  })

  it('fail when the transport stops, and when no server listens', async () => {
    respond = async (_, response) => void response.write(Uint8Array.of(0, 0, 0, 2, 0, 1))
    const answer = transport.request(peer, 'blocks', Uint8Array.of(1))[Symbol.asyncIterator]()
    await answer.next()
    const rest = assert.rejects(Promise.resolve(answer.next()), failsWith('stopped', 'aborted'))
    await transport.stop()
    await rest
    const other = createHttpTransport(NETWORK_ID)
    await assert.rejects(
      collect(other.request(await other.dial('http://127.0.0.1:9/'), 'blocks', Uint8Array.of(1))),
      failsWith('unreachable'),
    )
    await assert.rejects(other.dial('/ip4/127.0.0.1/tcp/1'), failsWith('malformed'))
  })
})
