/**
 * Which connections of libp2p hosts last, and who gets one: silent peers, wrong clocks, crowds, dead
 * addresses, broken WebSockets.
 */
import assert from 'node:assert/strict'
// This loads Node.js' HTTP before timers are mocked. Otherwise it keeps the mocked ones, also for the next
// test files in the same process.
import 'node:http'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { mock } from 'node:test'
import { tcp } from '@libp2p/tcp'
import { createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pNode } from '../../../network/hosts/libp2p-node.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { SEEN_MS } from '../../../network/limits.ts'
import { type Muxer, muxerOf } from '../../../network/patches/muxer.ts'
import type { Libp2pNode, Libp2pOptions, Libp2pTransport } from '../../../network/peers/host.ts'
import { topicName } from '../../../network/protocol-ids.ts'
import { eventually } from '../../support/contract/transport-suite.ts'

const NETWORK_ID = new Uint8Array(32).fill(11)
const LISTEN = ['/ip4/127.0.0.1/tcp/0']
const SECOND_MS = 1000
const HOUR_MS = 3600 * SECOND_MS
/** The flag SYN of yamux. */
const REQUEST_FLAG = 1

describe('connections of a libp2p host', () => {
  const { now } = Date
  let stops: (() => unknown)[] = []
  let seeds = 0
  afterEach(async () => {
    mock.timers.reset()
    Date.now = now
    await Promise.all(stops.map((stop) => stop()))
    stops = []
  })

  const seed = (): Uint8Array => new Uint8Array(32).fill(++seeds)
  const host = async (options: Partial<Libp2pOptions> = {}): Promise<Libp2pTransport> => {
    const base = { networkId: NETWORK_ID, privateKey: seed(), listen: LISTEN, bootstrap: [], gossip: true }
    const transport = await createLibp2pTransport({ ...base, ...options })
    stops.push(() => transport.stop())
    await transport.start()
    return transport
  }
  /** A peer of our network without our software above libp2p. */
  const raw = async (): Promise<Libp2pNode> => {
    const gossip = createGossipService(NETWORK_ID, 0, () => 0)
    const options = { networkId: NETWORK_ID, privateKey: seed(), listen: LISTEN, isDenied: () => false }
    const node = await createLibp2pNode({ ...options, transports: [tcp()], gossip })
    stops.push(() => node.libp2p.stop())
    await node.libp2p.start()
    return node
  }
  /**
   * Lets a host believe that so much time has passed since it last looked at its connections, ten seconds at
   * a time.
   */
  const pass = async (seconds: number): Promise<void> => {
    for (let passed = 0; passed < seconds; passed += 10) {
      mock.timers.tick(10 * SECOND_MS)
      await new Promise((resolve) => setImmediate(resolve))
    }
  }

  /** A host, and the number of yamux pings that its only peer has received. */
  const pinging = async (isAnswered: boolean) => {
    mock.timers.enable({ apis: ['setInterval'] })
    let pings = 0
    const node = await raw()
    const transport = await host()
    await transport.dial(String(node.libp2p.getMultiaddrs()[0]))
    const muxer = muxerOf(node.libp2p.getConnections()[0]!) as Muxer & {
      handlePing(header: { flag: number }): void
    }
    const handle = muxer.handlePing.bind(muxer)
    muxer.handlePing = (header) => {
      if (header.flag === REQUEST_FLAG) pings++
      if (isAnswered) handle(header)
    }
    return { transport, pings: () => pings, roundTrip: () => muxer.ping() }
  }

  it('last when the clock is set back by an hour', async () => {
    const { transport, pings, roundTrip } = await pinging(true)
    const answered = async (): Promise<void> => {
      const before = pings()
      await pass(10)
      await eventually('a ping was answered', () => pings() > before)
      // This request follows the answer on the wire, so the host has the answer afterwards.
      await roundTrip()
    }
    await answered()
    Date.now = () => now() - HOUR_MS
    for (let i = 0; i < 4; i++) await answered()
    assert.equal(transport.peers().length, 1)
  })

  describe('to a peer that answers no pings', () => {
    it('last while it pauses for 15 seconds, whenever it was pinged', async () => {
      const { transport, pings } = await pinging(false)
      await pass(20)
      await eventually('the peer was pinged', () => pings() > 0)
      assert.equal(transport.peers().length, 1)
    })

    it('end when it has been silent for half a minute', async () => {
      const { transport } = await pinging(false)
      await pass(40)
      await eventually('the connection is closed', () => transport.peers().length === 0)
    })
  })

  it('T32 make room for newcomers: idle ones end first, and never those to kept peers', async () => {
    const validator = await host()
    const server = await host({ bootstrap: validator.addresses(), tuning: { maxConnections: 3 } })
    server.handle('status', async function* () {
      yield Uint8Array.of(1)
    })
    await eventually('the validator is there', () => server.peers().length === 1)
    const clients: Libp2pTransport[] = []
    for (let i = 0; i < 5; i++) {
      const client = await host({ listen: [], gossip: false })
      await client.dial(server.addresses()[0]!)
      clients.push(client)
      await eventually('the server knows it', () => server.peers().some(({ id }) => id === client.self))
      // The first client has a question each time, the others are idle.
      for await (const _ of clients[0]!.request(server.self, 'status', new Uint8Array(0)));
      await eventually('nobody is there too many', () => server.peers().length <= 3)
    }
    const there = server.peers().map(({ id }) => id)
    assert.deepEqual(there.sort(), [validator.self, clients[0]!.self, clients[4]!.self].sort())
  })

  it('reach a peer of which two addresses are silent', async () => {
    const silent: Server[] = []
    const sockets: Socket[] = []
    for (let i = 0; i < 2; i++) {
      const server = createServer((socket) => void sockets.push(socket))
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      silent.push(server)
    }
    stops.push(() => sockets.map((socket) => socket.destroy()))
    stops.push(() => silent.map((server) => server.close()))
    const good = await host()
    const dead = silent.map((server) => {
      const { port } = server.address() as { port: number }
      return `/ip4/127.0.0.1/tcp/${port}/p2p/${good.self}`
    })
    const transport = await host({ bootstrap: [good.addresses()[0]!, ...dead] })
    await eventually('it is connected', () => transport.peers().length === 1)
  })

  it('T32 reach a peer while a silent address under its id is being dialled', async () => {
    const sockets: Socket[] = []
    const server = createServer((socket) => void sockets.push(socket))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    stops.push(() => sockets.map((socket) => socket.destroy()))
    stops.push(() => server.close())
    const [good, transport] = [await host(), await host()]
    const { port } = server.address() as { port: number }
    transport.dial(`/ip4/127.0.0.1/tcp/${port}/p2p/${good.self}`).catch(() => undefined)
    await eventually('the silent address is dialled', () => sockets.length === 1)
    await transport.dial(good.addresses()[0]!)
    assert.equal(transport.peers().length, 1)
  })

  describe('over WebSockets', () => {
    const CLIENT_TEXT = [
      'GET / HTTP/1.1',
      'Host: localhost',
      'Upgrade: websocket',
      'Connection: Upgrade',
      'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==',
      'Sec-WebSocket-Version: 13',
      '',
      '',
    ].join('\r\n')
    // RFC 6455, 5.2: first byte, masked length (8 bytes follow 127), mask.
    const FRAMES = {
      'announces more than its limit': [0x82, 0xff, 0, 0, 0, 0, 0, 4, 0, 1, 1, 2, 3, 4],
      'is of no known kind': [0x83, 0x80, 1, 2, 3, 4],
    }
    for (const [what, bytes] of Object.entries(FRAMES)) {
      it(`T32 end at a frame that ${what}, and the host goes on`, async () => {
        const transport = await host({ listen: ['/ip4/127.0.0.1/tcp/0/ws'] })
        const port = Number(/tcp\/(\d+)/.exec(transport.addresses()[0]!)![1])
        const socket = connect(port, '127.0.0.1')
        let isClosed = false
        socket.on('close', () => {
          isClosed = true
        })
        socket.write(CLIENT_TEXT)
        await new Promise((resolve) => socket.once('data', resolve))
        socket.write(Uint8Array.from(bytes))
        await eventually('the socket is closed', () => isClosed)
        await transport.dial((await host()).addresses()[0]!)
      })
    }
  })

  describe('in gossip', () => {
    it('carry the same words again after a while, also when the clock was set back by an hour', async () => {
      mock.timers.enable({ apis: ['setInterval'] })
      const [one, other] = [await host(), await host()]
      const heard: string[] = []
      one.subscribe('consensus', async () => 'accept')
      other.subscribe('consensus', async (_, payload) => {
        heard.push(String(payload))
        return 'accept'
      })
      await one.dial(other.addresses()[0]!)
      let probes = 0
      await eventually('gossip forms', async () => {
        await one.publish('consensus', Uint8Array.of(1, ++probes % 256))
        return heard.length > 0
      })
      await one.publish('consensus', Uint8Array.of(2))
      await eventually('it is heard', () => heard.includes('2'))
      Date.now = () => now() - HOUR_MS
      await pass(10)
      Date.now = () => now() - HOUR_MS + 2 * SEEN_MS
      await eventually('it is heard again', async () => {
        await one.publish('consensus', Uint8Array.of(2))
        return heard.filter((payload) => payload === '2').length > 1
      })
    })

    /** What gossipsub has beyond its published interface: the points that it gives its peers. */
    interface Scored {
      readonly score: {
        addPeer(peer: string): void
        addIP(peer: string, address: string): void
        score(peer: string): number
        readonly scoreCache: Map<string, unknown>
      }
    }
    const scoresOf = ({ pubsub }: Libp2pNode): Scored['score'] => (pubsub as unknown as Scored).score

    it('count the same for 25 validators behind one address', async () => {
      const scores = scoresOf(await raw())
      const peers = Array.from({ length: 25 }, (_, i) => `peer ${i}`)
      for (const peer of peers) {
        scores.addPeer(peer)
        scores.addIP(peer, '192.0.2.1')
      }
      assert.deepEqual(new Set(peers.map((peer) => scores.score(peer))), new Set([0]))
    })

    it('count nothing against a validator that restarts and has forgotten when it may join the meshes again', async () => {
      const [node, other] = [await raw(), await raw()]
      const topics = (['transactions', 'consensus', 'blocks', 'pulses'] as const).map((topic) =>
        topicName(NETWORK_ID, topic),
      )
      for (const topic of topics) node.pubsub!.subscribe(topic)
      const connection = await other.libp2p.dial(node.libp2p.getMultiaddrs())
      await eventually('both are connected', () => node.libp2p.getConnections().length > 0)
      await node.identify.identify(node.libp2p.getConnections()[0]!)
      const stream = await connection.newStream('/meshsub/1.2.0')
      // Protobuf: field 3 of a frame is for control; of that, 3 asks to join and 4 takes out; 1 is the topic,
      // 3 the seconds to wait.
      const field = (number: number, bytes: readonly number[]): number[] => [
        number * 8 + 2,
        ...varint(bytes.length),
        ...bytes,
      ]
      const control = (number: number, rest: readonly number[]): number[] =>
        field(
          3,
          topics.flatMap((topic) =>
            field(number, [...field(1, [...new TextEncoder().encode(topic)]), ...rest]),
          ),
        )
      const send = (bytes: readonly number[]): boolean =>
        stream.send(Uint8Array.from([...varint(bytes.length), ...bytes]))
      send(control(4, [3 * 8, 3]))
      send(control(3, []))
      // Frames are read in order, so this subscription (field 1: whether, and the topic) comes last.
      send(field(1, [8, 1, ...field(2, [...new TextEncoder().encode(topics[0])])]))
      await eventually('all frames are read', () => node.pubsub!.getSubscribers(topics[0]!).length === 1)
      const backoffs = (node.pubsub as unknown as { readonly backoff: ReadonlyMap<string, unknown> }).backoff
      await eventually('the peer had to wait', () => backoffs.size === topics.length)
      // A score is remembered for a moment.
      scoresOf(node).scoreCache.clear()
      assert.ok(scoresOf(node).score(other.libp2p.peerId.toString()) >= 0)
    })
  })
})

/** An unsigned varint. */
function varint(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) | 128, ...varint(Math.floor(value / 128))]
}
