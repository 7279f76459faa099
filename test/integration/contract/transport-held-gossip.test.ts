/** What a stranger holds or fills in gossipsub must not keep other peers from being heard. */
import assert from 'node:assert/strict'
import type { Connection, Stream, StreamMuxer } from '@libp2p/interface'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pNode, type Libp2pNodeOptions } from '../../../network/hosts/libp2p-node.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { GOSSIP_CHECK_MS } from '../../../network/limits.ts'
import type { Libp2pNode } from '../../../network/peers/host.ts'
import { topicName } from '../../../network/protocol-ids.ts'
import type { TransportTuning } from '../../../network/tuning.ts'
import type { Transport } from '../../../network/types.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { afterSteps, eventually } from '../../support/contract/transport-suite.ts'

const NETWORK_ID = new Uint8Array(32).fill(9)
const LISTEN = ['/ip4/127.0.0.1/tcp/0']
const GOSSIP = '/meshsub/1.2.0'
const VOTE = 1

interface Listener {
  readonly transport: Transport
  /** The sender and the first byte of each consensus message. */
  readonly heard: readonly (readonly [string, number])[]
}

let stops: (() => Promise<unknown>)[] = []
let seeds = 0
let greetings = 0
const seed = (): Uint8Array => new Uint8Array(32).fill(++seeds)

/** A host that forwards nothing. */
async function host(tuning: TransportTuning = {}): Promise<Listener> {
  const options = { networkId: NETWORK_ID, privateKey: seed(), listen: LISTEN, bootstrap: [], gossip: true }
  const transport = await createLibp2pTransport({ ...options, tuning })
  const heard: [string, number][] = []
  transport.subscribe('consensus', async (from, payload) => {
    heard.push([from, payload[0]!])
    return 'ignore'
  })
  stops.push(() => transport.stop())
  await transport.start()
  return { transport, heard }
}

/** A peer of our network without our software above libp2p. */
async function raw(more: Partial<Libp2pNodeOptions> = {}): Promise<Libp2pNode> {
  const options = { networkId: NETWORK_ID, privateKey: seed(), listen: [], transports: [tcp()] }
  const node = await createLibp2pNode({ ...options, isDenied: () => false, ...more })
  stops.push(async () => node.libp2p.stop())
  await node.libp2p.start()
  return node
}

const gossiping = (): Promise<Libp2pNode> => raw({ gossip: createGossipService(NETWORK_ID, 0, () => 0) })

async function join({ libp2p }: Libp2pNode, { transport }: Listener): Promise<Connection> {
  const connection = await libp2p.dial(multiaddr(transport.addresses()[0]!))
  await eventually('it is a member', () => transport.peers().some(({ id }) => id === `${libp2p.peerId}`))
  return connection
}

/** Waits until a new message of `from` has arrived, and with it all earlier ones. */
function greet({ transport }: Listener, { heard }: Listener): Promise<void> {
  const before = heard.length
  return eventually('gossip flows', () => {
    greetings += 1
    void transport.publish('consensus', Uint8Array.of(0, greetings % 256, greetings >> 8))
    return heard.slice(before).some(([from, byte]) => from === transport.self && byte === 0)
  })
}

/** Leaves all further streams of the other side without an answer. */
function answerNoStreams(connection: Connection): void {
  const { muxer } = connection as unknown as { muxer: StreamMuxer }
  muxer.addEventListener('stream', ({ detail }) => {
    ;(detail as Stream).send = () => true
  })
}

describe('gossip over libp2p, beside a stranger', () => {
  afterEach(async () => {
    await Promise.all(stops.map((stop) => stop()))
    stops = []
  })

  it('T32 reaches a new peer while a stranger leaves gossip streams unanswered', async () => {
    const [node, validator] = [await host(), await host()]
    const connection = await join(await raw(), node)
    answerNoStreams(connection)
    for (let i = 0; i < 4; i++) await (await connection.newStream(GOSSIP)).close()
    await validator.transport.dial(node.transport.addresses()[0]!)
    await greet(node, validator)
    const held = connection.streams.filter(({ direction, protocol }) => direction === 'inbound' && !protocol)
    assert.equal(held.length, 1)
  })

  it('opens one gossip stream to a peer with two connections', async () => {
    const [node, peer] = [await host(), await gossiping()]
    const address = multiaddr(node.transport.addresses()[0]!)
    const { signal } = new AbortController()
    const connections = await Promise.all([0, 1].map(() => peer.direct.dial(address, { signal })))
    await Promise.all(connections.map((connection) => connection.newStream(GOSSIP)))
    const topic = topicName(NETWORK_ID, 'consensus')
    await eventually('gossip flows', () => peer.pubsub!.getSubscribers(topic).length === 1)
    await Promise.all(connections.map((connection) => peer.identify.identify(connection)))
    const streams = connections.flatMap((connection) => connection.streams)
    assert.equal(streams.filter((one) => one.direction === 'inbound' && one.protocol === GOSSIP).length, 1)
  })

  it('T32 sends its own vote although a stranger has delivered the same bytes before', async () => {
    const [node, validator, stranger] = [await host(), await host(), await host()]
    for (const { transport } of [validator, stranger]) await transport.dial(node.transport.addresses()[0]!)
    await greet(stranger, node)
    await greet(node, validator)
    await stranger.transport.publish('consensus', Uint8Array.of(VOTE))
    await eventually('the copy has arrived', () => node.heard.some(([, byte]) => byte === VOTE))
    await node.transport.publish('consensus', Uint8Array.of(VOTE))
    await eventually('the vote is heard', () => validator.heard.some(([, byte]) => byte === VOTE))
  })

  it('closes a connection whose peer gossipsub has dropped for a broken frame', async () => {
    const clock = createManualClock(0)
    const [node, peer] = [await host({ setTimer: clock.setTimer }), await gossiping()]
    const connection = await join(peer, node)
    const topic = topicName(NETWORK_ID, 'consensus')
    await eventually('gossip flows', () => peer.pubsub!.getSubscribers(topic).length === 1)
    // The length of a frame of 256 MiB.
    ;(await connection.newStream(GOSSIP)).send(Uint8Array.of(255, 255, 255, 127))
    await afterSteps(clock, GOSSIP_CHECK_MS, 'the connection is closed', () => connection.status !== 'open')
  })

  it('T32 gives a place in a mesh no weight when libp2p chooses connections to close', async () => {
    const [node, stranger] = [await gossiping(), await host()]
    const topic = topicName(NETWORK_ID, 'consensus')
    node.pubsub!.subscribe(topic)
    const { remotePeer } = await join(node, stranger)
    await node.identify.identify(node.libp2p.getConnections()[0]!)
    await eventually('it has subscribed', () => node.pubsub!.getSubscribers(topic).length === 1)
    node.pubsub!.safeDispatchEvent('gossipsub:graft', { detail: { peerId: `${remotePeer}`, topic } })
    assert.deepEqual([...(await node.libp2p.peerStore.merge(remotePeer, {})).tags.keys()], [])
  })
})
