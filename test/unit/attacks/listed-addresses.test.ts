import '../../../network/hosts/older-engines.ts'
import { strict as assert } from 'node:assert'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createNode } from '../../../network/hosts/libp2p-node.ts'
import { peerNameOf } from '../../../network/index.ts'
import { dnsaddrResolvers } from '../../../network/peers/dnsaddr.ts'

const KEY = new Uint8Array(32).fill(1)
const PEER = peerNameOf(KEY)
const ADDRESS = multiaddr(`/dnsaddr/validator.test/p2p/${PEER}`)
const COMMON = { networkId: new Uint8Array(32), transports: [tcp()], isDenied: () => false }

describe('a validator whose address is a name that lists addresses', () => {
  it('T32 is reached at a listed address, and cannot make a node follow references', async () => {
    const validator = await createNode({ ...COMMON, privateKey: KEY, listen: ['/ip4/127.0.0.1/tcp/0'] })
    const asked: string[] = []
    const resolvers = dnsaddrResolvers(async (name) => {
      asked.push(name)
      const own = validator.libp2p.getMultiaddrs()[0]
      return [['x'], [`dnsaddr=/dnsaddr/other.test/p2p/${PEER}`], ['dnsaddr=', `${own}`]]
    })
    const node = await createNode({ ...COMMON, privateKey: new Uint8Array(32), listen: [], resolvers })
    await Promise.all([validator.libp2p.start(), node.libp2p.start()])
    try {
      assert.equal(`${(await node.libp2p.dial(ADDRESS)).remotePeer}`, PEER)
      assert.deepEqual(asked, ['_dnsaddr.validator.test'])
    } finally {
      await Promise.all([validator.libp2p.stop(), node.libp2p.stop()])
    }
  })

  it('T32 gets only 8 of them dialled', async () => {
    const records = Array.from({ length: 400 }, (_, i) => [`dnsaddr=/ip4/127.0.0.1/tcp/${i + 1}/p2p/${PEER}`])
    const listed = await dnsaddrResolvers(async () => records).dnsaddr!.resolve(ADDRESS, {} as never)
    assert.equal(listed.length, 8)
  })
})
