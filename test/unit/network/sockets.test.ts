/** When a node ends a socket that it has accepted or dialled. All servers are local. */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { EventEmitter, once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { createNodeHost } from '../../../network/hosts/node-host.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { createLimitedWebSockets } from '../../../network/patches/web-sockets.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { limitSocketsFairlyByHost } from '../../../network/sockets/socket-limits.ts'
import { LOOPBACK, localNodes } from '../../support/network/local-nodes.ts'

/** More than the buffers of the operating system take. */
const UNREAD_BYTES = 64 * 2 ** 20

describe('an accepted socket', () => {
  const start = localNodes()

  it('T32 is closed if the peer closes its half and reads no answers', async () => {
    const listen = [LOOPBACK]
    const host = await createNodeHost({ networkId: new Uint8Array(32), listen, bootstrap: [], gossip: false })
    await host.start()
    const accepted: Socket[] = []
    const onSocket = (message: unknown): void => void accepted.push((message as { socket: Socket }).socket)
    subscribe('net.server.socket', onSocket)
    const stranger = connect(Number(host.addresses()[0]!.split('/')[4]), '127.0.0.1').on('error', () => {})
    try {
      // The host's reply shows that it has taken the connection.
      stranger.write('\x13/multistream/1.0.0\n')
      await once(stranger, 'data')
      stranger.pause()
      const socket = accepted[0]!
      socket.write(new Uint8Array(UNREAD_BYTES))
      stranger.end()
      await once(socket, 'close')
      assert.ok(stranger.bytesRead < UNREAD_BYTES)
    } finally {
      unsubscribe('net.server.socket', onSocket)
      stranger.destroy()
      await host.stop()
    }
  })

  it('is closed at the port for WebSockets if only half a request comes', async () => {
    const node = await start({ listen: [`${LOOPBACK}/ws`], transports: [createLimitedWebSockets(50)] })
    const port = Number(node.libp2p.getMultiaddrs()[0]!.getComponents()[1]!.value)
    const socket = connect({ host: '127.0.0.1', port })
    socket.write('G')
    await once(socket.resume(), 'close').catch(() => undefined)
  })

  it('makes room for another host in a full server if it is the oldest of its host', () => {
    const server = new EventEmitter()
    limitSocketsFairlyByHost(server, 3)
    const closed: number[] = []
    const sockets = ['a', 'a', 'a', 'a', 'b', 'a'].map((remoteAddress, i) => {
      const socket = Object.assign(new EventEmitter(), { remoteAddress, destroy: () => closed.push(i) })
      server.emit('connection', socket)
      return socket
    })
    assert.deepEqual(closed, [3, 0, 5])
    for (const i of [0, 1]) sockets[i]!.emit('close')
    for (const i of [3, 5]) server.emit('connection', sockets[i])
    assert.deepEqual(closed, [3, 0, 5, 5])
  })
})

/** RFC 6455, section 1.3. */
const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11'

/** What a server sends after the usual headers of its response. */
const ANSWERS: Readonly<Record<string, Buffer>> = {
  'a protocol that nobody asked for': Buffer.from('sec-websocket-protocol: a\r\n\r\n'),
  compression: Buffer.from('sec-websocket-extensions: permessage-deflate\r\n\r\n'),
  'a frame of a gigabyte': Buffer.from([13, 10, 0x82, 127, 0, 0, 0, 0, 0x40, 0, 0, 0]),
  'a message that is no handshake': Buffer.from([13, 10, 0x82, 3, 2, 120, 10]),
}

function headersFor(request: string): string {
  const key = /sec-websocket-key: (.*)\r/i.exec(request)?.[1]
  const accept = createHash('sha1').update(`${key}${GUID}`).digest('base64')
  return `HTTP/1.1 101 x\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-accept: ${accept}\r\n`
}

/** Dials a server that answers so. Returns the error, once the server has lost its only socket. */
async function refusalOf(answerTo: (request: string) => Buffer): Promise<NetworkError> {
  const closings: Promise<unknown>[] = []
  const server = createServer((socket) => {
    closings.push(new Promise((resolve) => socket.on('error', () => {}).on('close', resolve)))
    socket.once('data', (request) => socket.write(answerTo(`${request}`)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const host = await createLibp2pTransport({
    networkId: new Uint8Array(32),
    listen: [],
    bootstrap: [],
    gossip: false,
  })
  await host.start()
  try {
    const address = `/ip4/127.0.0.1/tcp/${port}/ws/p2p/${derivePeerName(new Uint8Array(32))}`
    const error = await host.dial(address).catch((cause: unknown) => cause)
    assert.ok(error instanceof NetworkError)
    assert.equal((await Promise.all(closings)).length, 1)
    return error
  } finally {
    await host.stop()
    server.close()
  }
}

describe('a dialled WebSocket', () => {
  for (const [what, answer] of Object.entries(ANSWERS))
    it(`T32 is closed if the server answers with ${what}`, async () => {
      await refusalOf((request) => Buffer.concat([Buffer.from(headersFor(request)), answer]))
    })

  it('T32 is closed if the response never begins', async () => {
    await refusalOf(() => Buffer.from('HTTP/1.1 100\r\n\r\n'.repeat(10_000)))
    const { cause } = await refusalOf(() => Buffer.from('\r\n'.repeat(80_000)))
    assert.match(`${cause}`, /the answer is too long/)
  })
})
