/**
 * A peer is far away, and its name also has an IPv6 address at which it cannot be reached. The name server
 * and the duration of the TCP handshake are stand-ins; all addresses are loopback.
 */
import assert from 'node:assert/strict'
import dns from 'node:dns'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { createLibp2pTransport } from '../../network/hosts/libp2p-transport.ts'
import { reservePorts } from '../support/processes/ports.ts'

/** Longer than any version of Node.js waits by default before it tries the next address. */
const HANDSHAKE_MS = 600
const ADDRESSES = [
  { address: '127.0.0.1', family: 4 },
  { address: '::1', family: 6 },
]

/** The object of Node.js behind a TCP socket. */
interface Handle {
  connect(...all: readonly unknown[]): number
  close(...all: readonly unknown[]): void
}

/**
 * Gives every name both addresses, and delays each handshake over IPv4. Returns a function that ends this.
 */
async function moveFarAway(): Promise<() => void> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const handles = Object.getPrototypeOf(Reflect.get(server, '_handle')) as Handle
  server.close()
  const { connect, close } = handles
  const { lookup } = dns
  handles.connect = function (this: Handle, ...all) {
    const timer = setTimeout(() => connect.apply(this, [...all]), HANDSHAKE_MS)
    this.close = (...more) => {
      clearTimeout(timer)
      close.apply(this, [...more])
    }
    return 0
  }
  Object.assign(dns, {
    lookup: (_: string, __: object, done: (error: null, all: typeof ADDRESSES) => void) =>
      process.nextTick(done, null, ADDRESSES),
  })
  return () => {
    handles.connect = connect
    Object.assign(dns, { lookup })
  }
}

describe('a far peer whose name has addresses of both families', () => {
  for (const [way, end] of [
    ['TCP', ''],
    ['WebSockets', '/ws'],
  ])
    it(`is reached over ${way}`, async () => {
      const port = await reservePorts(1)
      const options = { networkId: new Uint8Array(32), bootstrap: [], gossip: false }
      const far = await createLibp2pTransport({ ...options, listen: [`/ip4/127.0.0.1/tcp/${port}${end}`] })
      const near = await createLibp2pTransport({ ...options, listen: [] })
      await Promise.all([far.start(), near.start()])
      const address = far.addresses()[0]!.replace('/ip4/127.0.0.1/', '/dns/localhost/')
      const restore = await moveFarAway()
      try {
        const peer = await near.dial(address)
        assert.ok(address.endsWith(peer))
      } finally {
        restore()
        await Promise.all([near.stop(), far.stop()])
      }
    })
})
