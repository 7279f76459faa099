/** What a client and a node say about a failed connection, over HTTP and over libp2p. */
import assert from 'node:assert/strict'
import dns from 'node:dns'
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo, Server } from 'node:net'
import { mock } from 'node:test'
import { tcp } from '@libp2p/tcp'
import { createClientTransport } from '../../../client/connection/connect.ts'
import { createLibp2pNode } from '../../../network/hosts/libp2p-node.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { IDENTIFY_TIMEOUT_MS } from '../../../network/limits.ts'
import type { Libp2pOptions, Libp2pTransport } from '../../../network/peers/host.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { networkIdHexPrefix } from '../../../network/protocol-ids.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'
import { reservePorts } from '../../support/processes/ports.ts'

const NETWORK_ID = new Uint8Array(32).fill(12)
const SEED = new Uint8Array(32).fill(1)
const PEER = derivePeerName(SEED)
const LISTEN = ['/ip4/127.0.0.1/tcp/0']

describe('a failed connection', () => {
  const stops: (() => unknown)[] = []
  afterEach(async () => {
    mock.restoreAll()
    await Promise.all(stops.splice(0).map((stop) => stop()))
  })

  async function aHost(options: Partial<Libp2pOptions> = {}): Promise<Libp2pTransport> {
    const base = { networkId: NETWORK_ID, listen: LISTEN, bootstrap: [], gossip: true }
    const host = await createLibp2pTransport({ ...base, ...options })
    stops.push(() => host.stop())
    await host.start()
    return host
  }

  async function listen(server: Server): Promise<number> {
    stops.push(() => server.close())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    return (server.address() as AddressInfo).port
  }

  async function ask(address: string): Promise<void> {
    const client = await createClientTransport(NETWORK_ID)
    stops.push(() => client.stop())
    for await (const _ of client.request(await client.dial(address), 'summary', new Uint8Array()));
  }

  for (const [way, addressOf] of Object.entries({
    HTTP: (host: string, port: number) => `https://${host}:${port}/`,
    libp2p: (host: string, port: number) => `/dns4/${host}/tcp/${port}/tls/ws/p2p/${PEER}`,
  })) {
    it(`names a closed port over ${way}`, async () =>
      assert.rejects(ask(addressOf('127.0.0.1', await reservePorts(1))), /: the port is closed; /))

    it(`names an unknown certificate authority over ${way}`, async () => {
      const port = await listen(createTlsServer(LOCAL_CERTIFICATE))
      await assert.rejects(ask(addressOf('127.0.0.1', port)), /unknown issuer.*NODE_EXTRA_CA_CERTS$/)
    })

    for (const [code, reason] of [
      ['ENOTFOUND', /: the name has no address; /],
      ['EAI_AGAIN', /: the name server does not answer; /],
    ] as const)
      it(`explains the resolver's ${code} over ${way}`, async () => {
        const port = await reservePorts(1)
        mock.method(dns, 'lookup', (_: string, __: object, done: (error: Error) => void) =>
          process.nextTick(done, Object.assign(new Error('getaddrinfo'), { code })),
        )
        await assert.rejects(ask(addressOf('localhost', port)), reason)
      })
  }

  it('names a redirect, and does not follow it', async () => {
    let requests = 0
    const server = createHttpServer((_request, response) => {
      requests++
      response.writeHead(308, { location: '/moved', connection: 'close' }).end()
    })
    const origin = `http://127.0.0.1:${await listen(server)}`

    await assert.rejects(ask(origin), {
      code: 'unreachable',
      message: `summary: the server redirects to ${origin} (HTTP status 308); give the node's own address`,
    })
    assert.equal(requests, 1)
  })

  it("has a reason for each of a validator's addresses, until the validator is connected", async () => {
    const closed = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
    const [taken = ''] = (await aHost()).addresses().map((address) => address.replace(/\/p2p.*/, ''))
    const reasons: unknown[] = []
    const host = await aHost({
      bootstrap: [closed, taken].map((address) => `${address}/p2p/${PEER}`),
      log: (_, { peer, reason }) => peer === PEER && reasons.push(reason),
    })
    await eventually('the failure is logged', () => reasons.length > 0)
    const failures = [
      { address: closed, reason: 'the port is closed; check the address, and that the server runs' },
      { address: taken, reason: 'another peer answers there, not the named one' },
    ]
    assert.deepEqual(host.dialFailuresOf?.(PEER), failures)
    assert.equal(reasons[0], failures.map(({ address, reason }) => `${address}: ${reason}`).join('; '))

    await aHost({ privateKey: SEED, bootstrap: host.addresses() })
    await eventually('the validator is connected', () => host.peers().length === 1)
    assert.equal(host.dialFailuresOf?.(PEER), undefined)
  })

  it('names a foreign network', async () => {
    const foreign = await aHost({ networkId: new Uint8Array(32).fill(13) })
    const host = await aHost()
    await assert.rejects(host.dial(foreign.addresses()[0]!), /: the peer does not belong to this network$/)
  })

  it('does not call silence after the handshake a foreign network', async () => {
    const options = { networkId: NETWORK_ID, privateKey: SEED, listen: LISTEN, isDenied: () => false }
    const { libp2p } = await createLibp2pNode({ ...options, transports: [tcp()] })
    stops.push(() => libp2p.stop())
    await libp2p.start()
    const timeUp = new AbortController()
    const { timeout } = AbortSignal
    const identify = `/psephos/${networkIdHexPrefix(NETWORK_ID)}/id/1.0.0`
    await libp2p.handle(identify, () => timeUp.abort(new DOMException('late', 'TimeoutError')), {
      force: true,
    })

    const host = await aHost()
    mock.method(AbortSignal, 'timeout', (ms: number) =>
      ms === IDENTIFY_TIMEOUT_MS ? timeUp.signal : timeout(ms),
    )
    await assert.rejects(host.dial(String(libp2p.getMultiaddrs()[0])), {
      code: 'timeout',
      message: /: no answer after the handshake; large packets may get lost/,
    })
  })

  it('shows a peer at the address of its connection, not at one that it reports', async () => {
    const listen = [...LISTEN, '/ip4/127.0.0.1/tcp/0/ws']
    const [host, peer] = [await aHost(), await aHost({ listen })]
    const dialled = peer.addresses().find((address) => address.includes('/ws/'))!
    await host.dial(dialled)
    assert.deepEqual(host.peers()[0]?.addresses, [dialled])
  })
})
