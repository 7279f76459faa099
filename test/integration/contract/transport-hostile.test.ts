/** Peers over libp2p that keep to no rule: they speak to the streams themselves, below our own host. */
import assert from 'node:assert/strict'
import { createServer } from 'node:net'
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import type { Stream } from '@libp2p/interface'
import { peerIdFromPrivateKey } from '@libp2p/peer-id'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pNode } from '../../../network/hosts/libp2p-node.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import {
  BROKEN_FRAME_POINTS,
  GOSSIP_CHECK_MS,
  MAX_BATCH_BYTES,
  READ_AHEAD_BYTES,
  SCORE_THRESHOLD,
  STREAM_BUFFER_BYTES,
} from '../../../network/limits.ts'
import type { NetworkError } from '../../../network/network-error.ts'
import type { Libp2pNode, Libp2pOptions, Libp2pTransport } from '../../../network/peers/host.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { protocolId, topicName } from '../../../network/protocol-ids.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { PeerName, Protocol, Transport } from '../../../network/types.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { afterSteps, collect, eventually, failsWith } from '../../support/contract/transport-suite.ts'

const NETWORK_ID = new Uint8Array(32).fill(9)
const LISTEN = ['/ip4/127.0.0.1/tcp/0']
const EMPTY = new Uint8Array(0)
/** Points decay from the first one on, so it takes one more than would reach the threshold. */
const TRIES: number = SCORE_THRESHOLD / BROKEN_FRAME_POINTS + 1
/** An unsigned varint. */
function varint(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) | 128, ...varint(Math.floor(value / 128))]
}
const frame = (...bytes: readonly number[]): Uint8Array =>
  Uint8Array.from([...varint(bytes.length), ...bytes])

describe('libp2p transport, among peers that keep to no rule', () => {
  let stops: (() => Promise<unknown>)[] = []
  let seeds = 0
  afterEach(async () => {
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
    const node = await createLibp2pNode({
      networkId: NETWORK_ID,
      privateKey: seed(),
      listen: LISTEN,
      transports: [tcp()],
      gossip: createGossipService(NETWORK_ID, 0, () => 0),
      isDenied: () => false,
    })
    stops.push(async () => node.libp2p.stop())
    await node.libp2p.start()
    return node
  }
  const nameOf = (node: Libp2pNode): PeerName => node.libp2p.peerId.toString()
  const dial = (transport: Transport, node: Libp2pNode): Promise<PeerName> =>
    transport.dial(String(node.libp2p.getMultiaddrs()[0]))
  const openTo = async (node: Libp2pNode, transport: Transport, protocol: Protocol): Promise<Stream> => {
    const target = multiaddr(transport.addresses()[0]!)
    const connection = await node.libp2p.dial(target)
    await eventually('the raw peer is a member', () =>
      transport.peers().some(({ id }) => id === nameOf(node)),
    )
    return connection.newStream(protocolId(NETWORK_ID, protocol))
  }
  /** A raw peer that answers every request with these bytes and closes. */
  const answering = async (protocol: Protocol, ...answer: readonly Uint8Array[]): Promise<Libp2pNode> => {
    const node = await raw()
    await node.libp2p.handle(protocolId(NETWORK_ID, protocol), async (stream) => {
      for (const bytes of answer) stream.send(bytes)
      await stream.close()
    })
    return node
  }

  const BROKEN: readonly (readonly [string, NetworkError['code'], readonly Uint8Array[]])[] = [
    ['ends without saying that it is complete', 'malformed', [frame(0, 1, 2)]],
    ['ends in the middle of a frame', 'malformed', [frame(0, 1, 2).subarray(0, 3)]],
    ['has a frame of no known kind', 'malformed', [frame(3, 1), frame(1)]],
    ['has an empty frame', 'malformed', [frame(), frame(1)]],
    ['says something after it is complete', 'malformed', [frame(1, 1)]],
    ['announces a frame over the limit', 'too-large', [Uint8Array.from([...varint(1 << 20), 0])]],
    ['has a prefix without an end', 'too-large', [new Uint8Array(64).fill(255)]],
  ]
  for (const [what, code, answer] of BROKEN) {
    it(`T32 an answer that ${what} is ${code}, and costs points`, async () => {
      const transport = await host()
      const node = await answering('status', ...answer)
      const peer = await dial(transport, node)
      for (let i = 0; i < TRIES; i++) {
        await assert.rejects(collect(transport.request(peer, 'status', EMPTY)), failsWith(code))
      }
      assert.deepEqual(transport.peers(), [])
      await assert.rejects(collect(transport.request(peer, 'status', EMPTY)), failsWith('refused'))
    })
  }

  it('shows no control characters of a refusal', async () => {
    const transport = await host()
    const text = [...new TextEncoder().encode('no\u001b[31m\nerror: fake')]
    const peer = await dial(transport, await answering('status', frame(2, ...text)))
    await assert.rejects(collect(transport.request(peer, 'status', EMPTY)), (error: NetworkError) => {
      assert.equal(error.message, 'no [31m error: fake')
      return failsWith('refused')(error)
    })
  })

  it('T32 a request over its limit never reaches the handler, and costs points', async () => {
    const transport = await host()
    let asked = 0
    transport.handle('blocks', async function* () {
      asked += 1
      yield EMPTY
    })
    const node = await raw()
    for (let i = 0; i < TRIES; i++) {
      const stream = await openTo(node, transport, 'blocks')
      stream.send(Uint8Array.from([...varint(PROTOCOL_LIMITS.blocks.requestBytes + 1), 1, 2, 3]))
      await eventually('the stream is cut', () => stream.status !== 'open')
    }
    await eventually('the peer is gone', () => transport.peers().length === 0)
    assert.equal(asked, 0)
  })

  it('T32 a request that never ends is cut after the time limit', async () => {
    const clock = createManualClock(0)
    const transport = await host({ gossip: false, tuning: { setTimer: clock.setTimer } })
    let asked = 0
    transport.handle('blocks', async function* () {
      asked += 1
      yield EMPTY
    })
    const stream = await openTo(await raw(), transport, 'blocks')
    stream.send(Uint8Array.from(varint(16)))
    await afterSteps(
      clock,
      PROTOCOL_LIMITS.blocks.idleMs,
      'the stream is cut',
      () => stream.status !== 'open',
    )
    assert.equal(asked, 0)
  })

  it('T32 a peer that does not read its answer is cut after the time limit', async () => {
    const clock = createManualClock(0)
    const transport = await host({ gossip: false, tuning: { setTimer: clock.setTimer } })
    let [isAsked, isOver] = [false, false]
    transport.handle('archive', async function* (_from, _request, signal) {
      isAsked = true
      try {
        while (!signal.aborted) yield new Uint8Array(256 * 1024)
      } finally {
        isOver = true
      }
    })
    const stream = await openTo(await raw(), transport, 'archive')
    stream.pause()
    stream.send(frame(1))
    await eventually('the request arrived', () => isAsked)
    await afterSteps(clock, PROTOCOL_LIMITS.archive.idleMs, 'the handler ended', () => isOver)
  })

  it('T32 an answer that comes faster than it is read stops at the sender', async () => {
    const transport = await host()
    const node = await raw()
    let sender: Stream | undefined
    const chunk = Uint8Array.from([...varint(65_537), 0, ...new Uint8Array(65_536)])
    const all = 512 * chunk.length
    await node.libp2p.handle(protocolId(NETWORK_ID, 'archive'), async (stream) => {
      sender = stream
      for (let i = 0; i < 512; i++) stream.send(chunk)
    })
    const peer = await dial(transport, node)
    const controller = new AbortController()
    const answer = transport.request(peer, 'archive', frame(1), controller.signal)[Symbol.asyncIterator]()
    await answer.next()
    let before = -1
    await eventually('the sender is stopped', async () => {
      const now = sender?.writeBufferLength ?? 0
      const isStill = now === before
      before = now
      await new Promise((resolve) => setTimeout(resolve, 100))
      return isStill
    })
    const taken = all - sender!.writeBufferLength
    assert.ok(taken <= READ_AHEAD_BYTES + STREAM_BUFFER_BYTES, `${taken} bytes were taken`)
    let total = 1
    for (; total < 400; total++) assert.equal((await answer.next()).value?.length, 65_536)
    controller.abort()
    await assert.rejects(Promise.resolve(answer.next()), failsWith('aborted'))
  })

  it('T32 gossip over the limit of its topic is rejected and costs points; other topics are not heard', async () => {
    const transport = await host()
    const heard: number[] = []
    transport.subscribe('transactions', async (_from, payload) => {
      heard.push(payload.length)
      return 'accept'
    })
    const node = await raw()
    const topic = topicName(NETWORK_ID, 'transactions')
    node.pubsub!.subscribe(topic)
    const peer = await dial(transport, node)
    await node.identify.identify(node.libp2p.getConnections()[0]!)
    await eventually('the raw peer hears of the topic', () => node.pubsub!.getSubscribers(topic).length === 1)
    await node.pubsub!.publish(topic, new Uint8Array(MAX_BATCH_BYTES))
    await eventually('one at the limit is heard', () => heard.length === 1)
    await node.pubsub!.publish(topic, new Uint8Array(MAX_BATCH_BYTES + 1))
    await node.pubsub!.publish(topic, new Uint8Array(1))
    await eventually('the next one is heard', () => heard.length === 2)
    // More long messages would not do, because gossipsub ignores a peer before its points reach the
    // threshold.
    transport.penalise(peer, SCORE_THRESHOLD - 1, 'too few points to end the connection by themselves')
    await eventually('the peer is gone', () => transport.peers().length === 0)
    assert.deepEqual(heard, [MAX_BATCH_BYTES, 1])
  })

  it('T32 a gossiped message that names an author is refused: that field would carry bytes that no limit counts', async () => {
    const transport = await host()
    const heard: string[] = []
    transport.subscribe('consensus', async (_from, payload) => {
      heard.push(String(payload))
      return 'accept'
    })
    const node = await raw()
    const topic = new TextEncoder().encode(topicName(NETWORK_ID, 'consensus'))
    // Fields of the protobuf message: 2 of the frame is a message; 1 of a message its author, 2 its data, 4
    // its topic.
    const field = (number: number, bytes: Uint8Array): number[] => [number * 8 + 2, ...frame(...bytes)]
    const message = (data: number, ...author: readonly number[]): Uint8Array =>
      frame(...field(2, Uint8Array.from([...author, ...field(2, Uint8Array.of(data)), ...field(4, topic)])))
    const peer = await dial(transport, node)
    assert.equal(peer, nameOf(node))
    const streams = (node.pubsub as unknown as { streamsOutbound: Map<string, { rawStream: Stream }> })
      .streamsOutbound
    await eventually('the raw peer has its gossip stream', () => streams.has(transport.self))
    const stream = streams.get(transport.self)!.rawStream
    stream.send(message(1, ...field(1, new Uint8Array(1000))))
    stream.send(message(2))
    await eventually('the message without an author is heard', () => heard.includes('2'))
    assert.deepEqual(heard, ['2'])
  })

  it("T32 hears a kept peer's consensus message that a stranger and a faulty validator delivered first", async () => {
    const [stranger, faulty, validator] = [await host(), await host(), await host()]
    const senders = [stranger, faulty, validator]
    const node = await host({ bootstrap: [...faulty.addresses(), ...validator.addresses()] })
    const heard: [PeerName, number][] = []
    for (const peer of senders) peer.subscribe('consensus', async () => 'ignore')
    node.subscribe('consensus', async (from, payload) => {
      heard.push([from, payload[0]!])
      return 'ignore'
    })
    await stranger.dial(node.addresses()[0]!)
    let greetings = 0
    const sends = (peer: Transport): Promise<void> =>
      eventually('gossip flows', () => {
        greetings += 1
        void peer.publish('consensus', Uint8Array.of(0, greetings % 256, greetings >> 8))
        return heard.some(([from]) => from === peer.self)
      })
    for (const peer of senders) await sends(peer)
    const voters = (): PeerName[] => heard.filter(([, byte]) => byte === 1).map(([from]) => from)
    for (const [before, peer] of senders.entries()) {
      await peer.publish('consensus', Uint8Array.of(1))
      await eventually('the vote is judged', () => voters().length > before)
    }
    assert.deepEqual(
      voters(),
      senders.map(({ self }) => self),
    )
  })

  it('T32 does not encode a message id of another length than its own', async () => {
    const { pubsub } = await createLibp2pNode({
      networkId: NETWORK_ID,
      privateKey: seed(),
      listen: [],
      transports: [tcp()],
      isDenied: () => false,
      gossip: createGossipService(NETWORK_ID, 0, () => 0),
    })
    const inside = pubsub as unknown as { msgIdToStrFn(id: Uint8Array): string }
    const lengths = [32, 33, 1 << 20].map((bytes) => inside.msgIdToStrFn(new Uint8Array(bytes)).length)
    assert.deepEqual(lengths, [64, 0, 0])
  })

  it('T32 gives no place to a request that has not arrived', async () => {
    const transport = await host({ tuning: { protocols: { status: { streams: 1, streamsPerPeer: 1 } } } })
    transport.handle('status', async function* () {
      yield Uint8Array.of(7)
    })
    const node = await raw()
    await openTo(node, transport, 'status')
    const client = await host()
    const peer = await client.dial(transport.addresses()[0]!)
    const chunks: number[] = []
    for await (const chunk of client.request(peer, 'status', new Uint8Array(0))) chunks.push(...chunk)
    assert.deepEqual(chunks, [7])
  })

  it('opens a connection anew whose gossip stream broke', async () => {
    const lost: string[] = []
    const log = (message: string): void => {
      if (message.includes('gossip stream lost')) lost.push(message)
    }
    const node = await raw()
    const clock = createManualClock(0)
    const transport = await host({
      bootstrap: [String(node.libp2p.getMultiaddrs()[0])],
      tuning: { setTimer: clock.setTimer },
      log,
    })
    const gossipStream = (): Stream | undefined =>
      node.libp2p
        .getConnections()
        .flatMap(({ streams }) => streams)
        .find(({ protocol, direction }) => protocol.startsWith('/meshsub/') && direction === 'inbound')
    transport.subscribe('consensus', async () => 'accept')
    const topic = topicName(NETWORK_ID, 'consensus')
    await eventually('gossip flows', () => node.pubsub!.getSubscribers(topic).length === 1)
    const [before] = node.libp2p.getConnections()
    await clock.advance(3 * GOSSIP_CHECK_MS)
    assert.deepEqual(lost, [])
    gossipStream()!.abort(new Error('planted'))
    await afterSteps(clock, GOSSIP_CHECK_MS, 'the loss is noticed', () => lost.length > 0)
    await eventually('the connection is closed', () => before!.status !== 'open')
    await eventually('there is another with gossip', () => gossipStream() !== undefined)
    assert.deepEqual(lost.length, 1)
  })

  it('fails a dial whose peer id is another one, naming the address', async () => {
    const [one, other] = [await host(), await host()]
    const address = `${other.addresses()[0]!.replace(/\/p2p\/.*/, '')}/p2p/${derivePeerName(seed())}`
    await assert.rejects(one.dial(address), (error: NetworkError) => {
      assert.ok(error.message.includes(address))
      assert.match(error.message, /another peer/)
      return failsWith('refused')(error)
    })
    assert.deepEqual([one.peers(), other.peers()], [[], []])
  })

  it('fails a dial to where nobody listens, or to something that is no peer', async () => {
    const transport = await host()
    const server = createServer((socket) => socket.resume().end('HTTP/1.1 400 Bad Request\r\n\r\n'))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const { port } = server.address() as { port: number }
    await assert.rejects(transport.dial(`/ip4/127.0.0.1/tcp/${port}`), failsWith('unreachable'))
    await new Promise((resolve) => server.close(resolve))
    await assert.rejects(transport.dial(`/ip4/127.0.0.1/tcp/${port}`), failsWith('unreachable'))
    await assert.rejects(transport.dial('/ip4/127.0.0.1/udp/1'), failsWith('malformed'))
  })

  it('names the address that another program uses', async () => {
    const server = createServer()
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const { port } = server.address() as { port: number }
    const listen = [...LISTEN, `/ip4/127.0.0.1/tcp/${port}`]
    await assert.rejects(host({ listen }), (error: NetworkError) => {
      assert.match(error.message, new RegExp(`^/ip4/127.0.0.1/tcp/${port} is in use by another program`))
      return failsWith('address-in-use')(error)
    })
    await new Promise((resolve) => server.close(resolve))
  })

  it('has the peer id of its key, the same each time', async () => {
    const privateKey = seed()
    assert.equal((await host({ privateKey })).self, derivePeerName(privateKey))
    assert.equal(derivePeerName(new Uint8Array(32)), '12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN')
    for (let i = 0; i < 20; i++) {
      const key = await generateKeyPairFromSeed('Ed25519', new Uint8Array(32).fill(i))
      assert.equal(derivePeerName(new Uint8Array(32).fill(i)), peerIdFromPrivateKey(key).toString())
    }
  })

  it('makes light hosts that ask and take no part in gossip', async () => {
    const full = await host()
    full.handle('status', async function* () {
      yield Uint8Array.of(1)
    })
    const light = await createLibp2pTransport({
      networkId: NETWORK_ID,
      listen: [],
      bootstrap: [],
      gossip: false,
    })
    stops.push(() => light.stop())
    await light.start()
    assert.deepEqual(light.addresses(), [])
    const peer = await light.dial(full.addresses()[0]!)
    assert.deepEqual(await collect(light.request(peer, 'status', EMPTY)), [Uint8Array.of(1)])
    await assert.rejects(light.publish('blocks', EMPTY), failsWith('refused'))
    assert.throws(() => light.subscribe('blocks', async () => 'accept'), failsWith('refused'))
  })

  it('connects to its bootstrap peers, again and again, and leaves out itself', async () => {
    const privateKey = seed()
    const first = await host({ privateKey })
    const address = first.addresses()[0]!
    const own = seed()
    const transport = await host({
      privateKey: own,
      bootstrap: [address, `/ip4/127.0.0.1/tcp/1/p2p/${derivePeerName(own)}`],
    })
    await eventually('connected', () => transport.peers().some(({ id }) => id === first.self))
    await first.stop()
    await eventually('disconnected', () => transport.peers().length === 0)
    await host({ privateKey, listen: [address.replace(/\/p2p\/.*/, '')] })
    await eventually('connected again', () => transport.peers().some(({ id }) => id === first.self))
  })

  it('keeps other peers from one moment to the next: dials the new ones and hangs up on those it lets go', async () => {
    const told: string[] = []
    const [one, other, third] = [await host(), await host(), await host()]
    const transport = await host({
      bootstrap: [one!.addresses()[0]!],
      log: (message, fields, level) => void (level === 'info' && told.push(`${message}: ${fields.peer}`)),
    })
    const hasOnly = (...peers: readonly Transport[]) =>
      eventually('has these peers', () => {
        const ids = transport.peers().map(({ id }) => id)
        return ids.length === peers.length && peers.every(({ self }) => ids.includes(self))
      })
    await hasOnly(one!)
    transport.setPersistentPeers([one!.addresses()[0]!, other!.addresses()[0]!])
    await hasOnly(one!, other!)
    transport.setPersistentPeers([third!.addresses()[0]!, transport.addresses()[0]!])
    await hasOnly(third!)
    assert.throws(() => transport.setPersistentPeers(['/ip4/127.0.0.1/tcp/1']), failsWith('malformed'))
    await hasOnly(third!)
    assert.deepEqual(told.sort(), [
      ...[one!, other!, third!].map(({ self }) => `peer connected: ${self}`).sort(),
      ...[one!, other!].map(({ self }) => `peer disconnected: ${self}`).sort(),
    ])
  })

  it('refuses bootstrap addresses without a peer id, and what is no address', async () => {
    const options = { networkId: NETWORK_ID, listen: [], bootstrap: [], gossip: false }
    const bootstrap = ['/ip4/127.0.0.1/tcp/1']
    await assert.rejects(createLibp2pTransport({ ...options, bootstrap }), failsWith('malformed'))
    await assert.rejects(
      createLibp2pTransport({ ...options, listen: ['localhost:1'] }),
      failsWith('malformed'),
    )
  })
})
