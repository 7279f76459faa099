import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { createLibp2pTransport, NetworkError, peerNameOf } from '../../../network/index.ts'

/** RFC 6455, section 1.3. */
const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11'

/** What a server sends after the usual headers of its answer. */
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
    const address = `/ip4/127.0.0.1/tcp/${port}/ws/p2p/${peerNameOf(new Uint8Array(32))}`
    const error = await host.dial(address).catch((cause: unknown) => cause)
    assert.ok(error instanceof NetworkError)
    assert.equal((await Promise.all(closings)).length, 1)
    return error
  } finally {
    await host.stop()
    server.close()
  }
}

describe('a validator whose WebSocket address a node dials', () => {
  for (const [what, answer] of Object.entries(ANSWERS))
    it(`T32 loses the socket if it answers with ${what} @long`, async () => {
      await refusalOf((request) => Buffer.concat([Buffer.from(headersFor(request)), answer]))
    })

  it('T32 loses the socket if its interim answers do not end', async () => {
    const { cause } = await refusalOf(() => Buffer.from('HTTP/1.1 100\r\n\r\n'.repeat(10_000)))
    assert.match(`${cause}`, /the answer is too long/)
  })
})
