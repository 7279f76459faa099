import { strict as assert } from 'node:assert'
import { multiaddr } from '@multiformats/multiaddr'
import { createDnsaddrResolvers } from '../../../network/peers/dnsaddr.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { LOOPBACK, localNodes } from '../../support/network/local-nodes.ts'

const KEY = new Uint8Array(32).fill(1)
const PEER = derivePeerName(KEY)
const ADDRESS = multiaddr(`/dnsaddr/validator.test/p2p/${PEER}`)

describe('a name that lists addresses', () => {
  const start = localNodes()

  it('T32 leads to a listed address, and cannot make a node follow references', async () => {
    const validator = await start({ privateKey: KEY, listen: [LOOPBACK] })
    const asked: string[] = []
    const resolvers = createDnsaddrResolvers(async (name) => {
      asked.push(name)
      const own = validator.libp2p.getMultiaddrs()[0]
      return [['x'], [`dnsaddr=/dnsaddr/other.test/p2p/${PEER}`], ['dnsaddr=', `${own}`]]
    })
    const node = await start({ resolvers })
    assert.equal(`${(await node.libp2p.dial(ADDRESS)).remotePeer}`, PEER)
    assert.deepEqual(asked, ['_dnsaddr.validator.test'])
  })

  it('T32 gets only 8 of them dialled', async () => {
    const records = Array.from({ length: 400 }, (_, i) => [`dnsaddr=/ip4/127.0.0.1/tcp/${i + 1}/p2p/${PEER}`])
    const listed = await createDnsaddrResolvers(async () => records).dnsaddr!.resolve(ADDRESS, {} as never)
    assert.equal(listed.length, 8)
  })
})
