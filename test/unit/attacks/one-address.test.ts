/** What a stranger with one address can make a node or a desk keep. All servers are local. */
import '../../../network/hosts/older-engines.ts'
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { createConnection } from 'node:net'
import type { MessageStream, Stream } from '@libp2p/interface'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { Uint8ArrayList } from 'uint8arraylist'
import { createNode, type Node } from '../../../network/hosts/libp2p-node.ts'
import { limitedWebSockets } from '../../../network/patches/web-sockets.ts'
import { paced, wireOf } from '../../../network/patches/wire.ts'
import { shareSockets } from '../../../network/peers/socket-places.ts'
import { CONNECTIONS_PER_TURN, MAX_IDENTITY_BYTES, TURN_WORK } from '../../../network/wire-limits.ts'
import { eventually } from '../../contract/transport-suite.ts'

describe('a stranger with one address', () => {
  let nodes: Node[] = []
  afterEach(async () => {
    await Promise.all(nodes.map((node) => node.libp2p.stop()))
    nodes = []
  })

  async function start(listen: readonly string[] = []): Promise<Node> {
    const node = await createNode({
      networkId: new Uint8Array(32),
      privateKey: new Uint8Array(32).fill(nodes.length + 1),
      listen,
      transports: [tcp(), limitedWebSockets(50)],
      isDenied: () => false,
      maxConnections: 1,
    })
    nodes.push(node)
    await node.libp2p.start()
    return node
  }

  /** Connects a new peer that names these protocols, and has the node identify it. */
  async function visit(node: Node, protocols: string[] = []): Promise<Node> {
    const peer = await start()
    await peer.libp2p.peerStore.merge(peer.libp2p.peerId, { protocols })
    await peer.libp2p.dial(node.libp2p.getMultiaddrs())
    await eventually('the connection', () => node.libp2p.getConnections().length === 1)
    await node.identify.identify(node.libp2p.getConnections()[0]!)
    return peer
  }

  it('cannot make a node store protocols that it does not speak', async () => {
    const node = await start(['/ip4/127.0.0.1/tcp/0'])
    const invented = Array.from({ length: 1000 }, (_, i) => `/${i}`)
    const peer = await visit(node, invented)
    const { protocols } = await node.libp2p.peerStore.get(peer.libp2p.peerId)
    assert.deepEqual(protocols, node.libp2p.getProtocols())
  })

  it('is cut if it says too much about itself', async () => {
    const node = await start(['/ip4/127.0.0.1/tcp/0'])
    const peer = await start()
    const identify = peer.libp2p.getProtocols().find((one) => one.endsWith('/id/1.0.0'))!
    const answer = (stream: Stream): void => void stream.send(new Uint8Array(MAX_IDENTITY_BYTES))
    await peer.libp2p.handle(identify, answer, { force: true })
    await peer.libp2p.dial(node.libp2p.getMultiaddrs())
    await eventually('the connection', () => node.libp2p.getConnections().length === 1)
    await assert.rejects(node.identify.identify(node.libp2p.getConnections()[0]!))
    await eventually('the cut', () => node.libp2p.getConnections().length === 0)
  })

  it('leaves only its last peer ids in the memory of a node', async () => {
    const node = await start(['/ip4/127.0.0.1/tcp/0'])
    for (let i = 0; i < 5; i++) {
      await (await visit(node)).libp2p.stop()
      await eventually('the end', () => node.libp2p.getConnections().length === 0)
    }
    const stored = await Promise.all(
      nodes.slice(1).map((one) => node.libp2p.peerStore.has(one.libp2p.peerId)),
    )
    assert.deepEqual(stored, [false, false, false, true, true])
  })

  it('cannot keep a socket at the port for WebSockets by sending half a request', async () => {
    const node = await start(['/ip4/127.0.0.1/tcp/0/ws'])
    const port = Number(node.libp2p.getMultiaddrs()[0]!.getComponents()[1]!.value)
    const socket = createConnection({ host: '127.0.0.1', port })
    socket.write('G')
    await once(socket.resume(), 'close').catch(() => undefined)
  })

  it('gives up its oldest socket of a full server to another host', () => {
    const server = new EventEmitter()
    shareSockets(server, 3)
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

  it('delays a busy connection of another host by one turn, however many it has', async () => {
    const resumed: string[] = []
    const hosts = [...new Array<string>(10 * CONNECTIONS_PER_TURN).fill('192.0.2.1'), '192.0.2.2']
    for (const host of hosts) {
      const connection = {
        remoteAddr: multiaddr(`/ip4/${host}/tcp/1`),
        readBuffer: new Uint8ArrayList(),
        socket: { pause: () => undefined, resume: () => resumed.push(host) },
        onData: () => undefined,
        send: () => true,
      }
      wireOf(paced(connection as unknown as MessageStream & typeof connection)).spend(TURN_WORK)
    }
    await eventually('all turns', () => resumed.length === hosts.length)
    assert.equal(resumed.indexOf('192.0.2.2'), 1)
  })
})
