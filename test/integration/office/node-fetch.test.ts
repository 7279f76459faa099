import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createNodeFetch } from '../../../apps/office/network/node-fetch.ts'
import { createClientTransport } from '../../../client/connection/connect.ts'
import { LINUX, skipWithout } from '../../support/programs/needs.ts'

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

/** Posts to a node with HTTPS_PROXY set. Returns the error, and whether the proxy was asked. */
async function postWithProxy(host: string, isListening: boolean): Promise<[string, boolean]> {
  let isAsked = false
  const proxy = createServer().on('connect', (_request, socket) => {
    isAsked = true
    socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n')
  })
  const node = createServer()
  const [proxyPort, port] = [await listen(proxy), await listen(node)]
  if (!isListening) await once(node.close(), 'close')

  const before = process.env
  process.env = { ...before, https_proxy: `127.0.0.1:${proxyPort}`, no_proxy: '', NO_PROXY: '' }
  try {
    const error = await createNodeFetch()(`https://${host}:${port}/`, { method: 'POST' }).catch(String)
    return [String(error), isAsked]
  } finally {
    process.env = before
    for (const server of [proxy, node]) server.close()
  }
}

describe('a request to a node', () => {
  it('names a redirect, and does not follow it', async () => {
    let requests = 0
    const server = createServer((_request, response) => {
      requests++
      response.writeHead(308, { location: '/moved' }).end()
    })
    const origin = `http://127.0.0.1:${await listen(server)}`
    try {
      const transport = await createClientTransport(new Uint8Array(32), createNodeFetch())
      const answer = transport.request(`${origin}/`, 'summary', new Uint8Array())
      await assert.rejects(answer[Symbol.asyncIterator]().next(), {
        code: 'unreachable',
        message: `summary: the server redirects to ${origin} (HTTP status 308); give the node's own address`,
      })
      assert.equal(requests, 1)
    } finally {
      server.close().closeAllConnections()
    }
  })

  it('never goes through the proxy on loopback', async () => {
    const [error, isAsked] = await postWithProxy('127.0.0.1', false)
    assert.match(error, /without HTTPS_PROXY: nobody listens there/)
    assert.equal(isAsked, false)
  })

  it('goes through the proxy only if the node accepts no direct connection', async function () {
    // Linux connects 0.0.0.0 to this machine, although it is no loopback address.
    skipWithout(this, LINUX)
    assert.equal((await postWithProxy('0.0.0.0', true))[1], false)

    const [error, isAsked] = await postWithProxy('0.0.0.0', false)
    assert.match(error, /no direct connection, and through HTTPS_PROXY: /)
    assert.equal(isAsked, true)
  })
})
