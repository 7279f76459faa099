import '../../../network/hosts/older-engines.ts'
import { strict as assert } from 'node:assert'
import { noise } from '@chainsafe/libp2p-noise'
import { yamux } from '@chainsafe/libp2p-yamux'
import { generateKeyPair } from '@libp2p/crypto/keys'
import { tcp } from '@libp2p/tcp'
import { createLibp2p } from 'libp2p'
import { createNode } from '../../../network/hosts/libp2p-node.ts'

const listen = ['/ip4/127.0.0.1/tcp/0']

/**
 * Connects a host and a plain libp2p peer with a key of this type. Returns whether the host takes the peer.
 */
async function isTaken(type: 'Ed25519' | 'secp256k1', dialler: 'host' | 'peer'): Promise<boolean> {
  const { libp2p: host } = await createNode({
    networkId: new Uint8Array(32),
    privateKey: new Uint8Array(32),
    listen,
    transports: [tcp()],
    isDenied: () => false,
  })
  const peer = await createLibp2p({
    privateKey: await generateKeyPair(type),
    addresses: { listen },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
  })
  try {
    await host.start()
    if (dialler === 'host') await host.dial(peer.getMultiaddrs())
    else await peer.dialProtocol(host.getMultiaddrs(), host.getProtocols())
    return true
  } catch {
    return false
  } finally {
    await Promise.all([host.stop(), peer.stop()])
  }
}

describe("a stranger whose key could keep libp2p's decoders busy", () => {
  for (const dialler of ['host', 'peer'] as const)
    it(`T32 gets no connection with another type than Ed25519, if the ${dialler} dials`, async () => {
      assert.equal(await isTaken('Ed25519', dialler), true)
      assert.equal(await isTaken('secp256k1', dialler), false)
    })
})
