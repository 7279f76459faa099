import '../../../network/hosts/older-engines.ts'
import { strict as assert } from 'node:assert'
import { publicKeyToProtobuf } from '@libp2p/crypto/keys'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createNode } from '../../../network/hosts/libp2p-node.ts'

/** The bytes after their length, which is a varint below 16,384. */
function sized(bytes: readonly number[]): readonly number[] {
  const { length } = bytes
  return [...(length < 128 ? [length] : [(length & 127) | 128, length >> 7]), ...bytes]
}

const TAGS = { publicKey: 0x0a, listenAddress: 0x12, observedAddress: 0x22, signedRecord: 0x42 }
const SHORT = '/ip4/127.0.0.1/tcp/1'
/** `/p2p/` with a peer id of 2,000 bytes. */
const LONG = [0xa5, 3, ...sized(new Array(2000).fill(255))]

function aNode(seed: number, listen: readonly string[]): ReturnType<typeof createNode> {
  const privateKey = new Uint8Array(32).fill(seed)
  const networkId = new Uint8Array(32)
  return createNode({ networkId, privateKey, listen, transports: [tcp()], isDenied: () => false })
}

describe('a stranger that identifies with addresses that are slow to decode', () => {
  it('T32 has only its short addresses read', async () => {
    const [host, stranger] = await Promise.all([aNode(1, []), aNode(2, ['/ip4/127.0.0.1/tcp/0'])])
    await Promise.all([host.libp2p.start(), stranger.libp2p.start()])
    try {
      const identity = sized([
        TAGS.publicKey,
        ...sized([...publicKeyToProtobuf(stranger.libp2p.peerId.publicKey!)]),
        TAGS.listenAddress,
        ...sized(LONG),
        TAGS.listenAddress,
        ...sized([...multiaddr(SHORT).bytes]),
        TAGS.observedAddress,
        ...sized(LONG),
        TAGS.signedRecord,
        ...sized(LONG),
      ])
      const protocol = stranger.libp2p.getProtocols().find((one) => one.endsWith('/id/1.0.0'))!
      await stranger.libp2p.unhandle(protocol)
      await stranger.libp2p.handle(protocol, async (stream) => {
        stream.send(Uint8Array.from(identity))
        await stream.close()
      })
      const connection = await host.libp2p.dial(stranger.libp2p.getMultiaddrs())
      const { listenAddrs, observedAddr } = await host.identify.identify(connection)
      assert.deepEqual(listenAddrs.map(String), [SHORT])
      assert.equal(observedAddr, undefined)
    } finally {
      await Promise.all([host.libp2p.stop(), stranger.libp2p.stop()])
    }
  })
})
