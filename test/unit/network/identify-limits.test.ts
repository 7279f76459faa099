/** What a node takes and keeps of a peer's key, addresses and protocols. */
import { strict as assert } from 'node:assert'
import { noise } from '@chainsafe/libp2p-noise'
import { generateKeyPair, publicKeyToProtobuf } from '@libp2p/crypto/keys'
import type { PrivateKey, Stream } from '@libp2p/interface'
import { tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import type { Libp2pNode } from '../../../network/peers/host.ts'
import { MAX_IDENTITY_BYTES } from '../../../network/wire-limits.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { LOOPBACK, localNodes } from '../../support/network/local-nodes.ts'
import { field, sized } from '../../support/network/protobuf.ts'

const FIELDS = { publicKey: 1, listenAddress: 2, observedAddress: 4, signedRecord: 8 }
const SHORT = '/ip4/127.0.0.1/tcp/1'
/** `/p2p/` with a peer id of 2,000 bytes. */
const LONG = Buffer.concat([Buffer.of(0xa5, 3), sized(Buffer.alloc(2000, 255))])

/** Replaces a peer's response to the protocol `identify`. */
function identifyWith(
  { libp2p }: Libp2pNode,
  answer: (stream: Stream) => void | Promise<void>,
): Promise<void> {
  const protocol = libp2p.getProtocols().find((one) => one.endsWith('/id/1.0.0'))!
  return libp2p.handle(protocol, answer, { force: true })
}

describe("a peer's identity", () => {
  const start = localNodes({ tuning: { maxConnections: 1 } })

  /** Connects a new peer that names these protocols, and has the node identify it. */
  async function visit(node: Libp2pNode, protocols: string[] = []): Promise<Libp2pNode> {
    const peer = await start()
    await peer.libp2p.peerStore.merge(peer.libp2p.peerId, { protocols })
    await peer.libp2p.dial(node.libp2p.getMultiaddrs())
    await eventually('the connection', () => node.libp2p.getConnections().length === 1)
    await node.identify.identify(node.libp2p.getConnections()[0]!)
    return peer
  }

  it('is stored without protocols that the node does not speak', async () => {
    const node = await start({ listen: [LOOPBACK] })
    const invented = Array.from({ length: 1000 }, (_, i) => `/${i}`)
    const peer = await visit(node, invented)
    const { protocols } = await node.libp2p.peerStore.get(peer.libp2p.peerId)
    assert.deepEqual(protocols, node.libp2p.getProtocols())
  })

  it('ends the connection if it is too long', async () => {
    const node = await start({ listen: [LOOPBACK] })
    const peer = await start()
    await identifyWith(peer, (stream) => void stream.send(new Uint8Array(MAX_IDENTITY_BYTES)))
    await peer.libp2p.dial(node.libp2p.getMultiaddrs())
    await eventually('the connection', () => node.libp2p.getConnections().length === 1)
    await assert.rejects(node.identify.identify(node.libp2p.getConnections()[0]!))
    await eventually('the cut', () => node.libp2p.getConnections().length === 0)
  })

  it('stays in memory only for the last peers that have left', async () => {
    const node = await start({ listen: [LOOPBACK] })
    const peers: Libp2pNode[] = []
    for (let i = 0; i < 5; i++) {
      peers.push(await visit(node))
      await peers[i]!.libp2p.stop()
      await eventually('the end', () => node.libp2p.getConnections().length === 0)
    }
    const stored = await Promise.all(peers.map((one) => node.libp2p.peerStore.has(one.libp2p.peerId)))
    assert.deepEqual(stored, [false, false, false, true, true])
  })

  it('T32 is read without long addresses, which are slow to decode', async () => {
    const [host, stranger] = [await start(), await start({ listen: [LOOPBACK] })]
    const identity = sized(
      field(FIELDS.publicKey, publicKeyToProtobuf(stranger.libp2p.peerId.publicKey!)),
      field(FIELDS.listenAddress, LONG),
      field(FIELDS.listenAddress, multiaddr(SHORT).bytes),
      field(FIELDS.observedAddress, LONG),
      field(FIELDS.signedRecord, LONG),
    )
    await identifyWith(stranger, async (stream) => {
      stream.send(Uint8Array.from(identity))
      await stream.close()
    })
    const connection = await host.libp2p.dial(stranger.libp2p.getMultiaddrs())
    const { listenAddrs, observedAddr } = await host.identify.identify(connection)
    assert.deepEqual(listenAddrs.map(String), [SHORT])
    assert.equal(observedAddr, undefined)
  })
})

describe("a peer's key", () => {
  const listen = [LOOPBACK]
  const start = localNodes({ listen })

  /** Returns whether a host takes a plain libp2p peer with a key of this type. */
  async function isTaken(type: 'Ed25519' | 'secp256k1', dialler: 'host' | 'peer'): Promise<boolean> {
    const { libp2p: host } = await start()
    const peer = await createLibp2p({
      privateKey: await generateKeyPair(type),
      addresses: { listen },
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
    })
    try {
      if (dialler === 'host') await host.dial(peer.getMultiaddrs())
      else await peer.dialProtocol(host.getMultiaddrs(), host.getProtocols())
      return true
    } catch {
      return false
    } finally {
      await peer.stop()
    }
  }

  it('T32 is refused before libp2p decodes an RSA key that would fill the memory', async () => {
    // The second element is a SEQUENCE instead of bytes, so the decoder's check of lengths has no effect.
    const raw = Buffer.from('30170201013012020102020184020163020163020163020163', 'hex')
    const privateKey = {
      publicKey: { type: 'RSA', raw },
      sign: () => new Uint8Array(64),
    } as unknown as PrivateKey
    const { libp2p: host } = await start()
    const peer = await createLibp2p({
      transports: [tcp()],
      connectionEncrypters: [
        (components) => noise()(Object.create(components, { privateKey: { value: privateKey } })),
      ],
      streamMuxers: [yamux()],
    })

    try {
      await assert.rejects(peer.dialProtocol(host.getMultiaddrs(), host.getProtocols()))
    } finally {
      await peer.stop()
    }
  })

  for (const dialler of ['host', 'peer'] as const)
    it(`T32 gets no connection with another type than Ed25519, if the ${dialler} dials`, async () => {
      assert.equal(await isTaken('Ed25519', dialler), true)
      assert.equal(await isTaken('secp256k1', dialler), false)
    })
})
