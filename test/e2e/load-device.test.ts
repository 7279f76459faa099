/** The imitated browser of load tests, against the servers of Node.js. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2'
import { createServer } from 'node:https'
import type { AddressInfo, Server } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { createSecureContext } from 'node:tls'
import { SimulatedBrowser } from '../../apps/cli/load/device.ts'
import { LOCAL_CERTIFICATE } from '../support/node/tls-server.ts'
import { deviceOf } from '../tools/bench/crowd/devices.ts'

const LARGE = randomBytes(200_000)

/** Answers with the status in the path, and with the request's body or a large file. */
async function answer(
  request: IncomingMessage | Http2ServerRequest,
  response: ServerResponse | Http2ServerResponse,
): Promise<void> {
  const body = request.method === 'GET' ? LARGE : await buffer(request)
  response.statusCode = Number(request.url!.slice(1, 4))
  response.setHeader('content-length', body.length)
  if (request.url!.endsWith('/close')) {
    if ('stream' in request) request.stream.session!.close()
    else response.setHeader('connection', 'close')
  }
  response.end(body)
}

const SERVERS = {
  'HTTP/2': (): Server => createSecureServer({ ...LOCAL_CERTIFICATE, paddingStrategy: 1 }, answer),
  'HTTP/1.1': (): Server => createServer(LOCAL_CERTIFICATE, answer),
}
const CLIENTS = {
  'Node.js': { secureContext: createSecureContext({ ca: LOCAL_CERTIFICATE.cert }) },
  'the benchmark': { startTls: deviceOf(0).startTls },
}

for (const [version, aServer] of Object.entries(SERVERS))
  for (const [tls, options] of Object.entries(CLIENTS))
    describe(`an imitated browser with ${version} and the TLS of ${tls}`, () => {
      let server: Server
      let node: URL
      let device: SimulatedBrowser
      beforeEach(async () => {
        server = aServer()
        await once(server.listen(0, '127.0.0.1'), 'listening')
        node = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}/`)
        device = new SimulatedBrowser(options)
      })
      afterEach(() => {
        device.close()
        server.close()
      })

      it('sends and receives large bodies, and reads each status', async () => {
        for (const status of [200, 503, 200, 503, 404, 413, 201])
          assert.deepEqual(await device.send(node, `${status}/${'a'.repeat(300)}`, LARGE, 'a/b'), {
            status,
            body: LARGE,
          })
        assert.equal(device.connections, 1)
      })

      it('keeps files and questions on different connections', async () => {
        await device.send(node, '200')
        const replies = await Promise.all(
          [undefined, undefined, new Uint8Array()].map((body) => device.send(node, '200', body)),
        )
        assert.deepEqual(
          replies.map(({ status }) => status),
          [200, 200, 200],
        )
        assert.equal(device.connections, version === 'HTTP/2' ? 2 : 3)
      })

      it('connects again after the server has closed, and fails if the server is gone', async () => {
        for (let i = 0; i < 2; i++) assert.equal((await device.send(node, '200/close')).status, 200)
        assert.equal(device.connections, 2)
        server.close()
        assert.equal((await device.send(node, '200')).status, 0)
      })
    })
