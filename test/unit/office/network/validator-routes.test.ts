import { strict as assert } from 'node:assert'
import { addWebAddresses, ValidatorRoutes } from '../../../../apps/office/network/validator-routes.ts'
import { createPeerSet, type PeerQuery, type PeerSet } from '../../../../client/rpc/peer-set.ts'
import { ok, refuse } from '../../../../core/base/result.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import type { Transport } from '../../../../network/types.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'

const tcp = (name: string): string => `/dns/${name}.example/tcp/7000/p2p/${name}`
const web = (name: string): string => `https://${name}.example/`
const aValidator = (name: string, page: string = name): { addresses: string[] } => ({
  addresses: [tcp(name), `/dns/${page}.example/tcp/443/https/p2p/${name}`],
})
const VALIDATORS = [aValidator('a'), aValidator('b')]

/** Its answer is the name under which the transport has reached the peer. */
const QUESTION: PeerQuery<string> = {
  protocol: 'elections',
  request: new Uint8Array(0),
  chunksMax: 1,
  bytesMax: 100,
  check: ([chunk]) => ok(new TextDecoder().decode(chunk)),
}

/** Returns the peers of a client in an office that closes or drops the way to some names. */
function somePeers(firewall: Record<string, 'closed' | 'dropped'>, more: readonly string[] = []): PeerSet {
  const dialled = new Set<string>()
  const pass = async (name: string): Promise<void> => {
    if (firewall[name] === 'closed') throw new NetworkError('unreachable', 'closed')
    if (firewall[name] === 'dropped') await new Promise(() => {})
  }
  const transport: Transport = {
    ...createMemoryHub().transport('client'),
    peers: () => [...dialled].map((id) => ({ id, addresses: [] })),
    dial: async (address) => {
      const name = address.split('/p2p/').at(-1)!
      if (name !== address) await pass(name)
      dialled.add(name)
      return name
    },
    request: async function* (name) {
      await pass(name)
      yield new TextEncoder().encode(name)
    },
  }

  const routes = new ValidatorRoutes()
  const addresses = addWebAddresses([...more, tcp('a'), tcp('b')], VALIDATORS)
  return createPeerSet(routes.group(addresses, VALIDATORS), routes.wrap(transport), undefined)
}

async function askAll(peers: PeerSet): Promise<readonly string[]> {
  return (await peers.query(QUESTION, 9)).answers.map(({ value }) => value)
}

describe("the routes to a network's validators", () => {
  it('count a validator once, at whichever addresses it is listed', async () => {
    assert.deepEqual(await askAll(somePeers({}, ['/ip4/127.0.0.1/tcp/1/p2p/a', web('b')])), ['a', web('b')])
  })

  it('take the web address if the other port is closed or dropped', async () => {
    assert.deepEqual(await askAll(somePeers({ a: 'closed', b: 'dropped' })), [web('a'), web('b')])
  })

  it('change after a lost connection, but a liar stays banned', async () => {
    const firewall: Record<string, 'closed'> = {}
    const peers = somePeers(firewall)
    await askAll(peers)

    Object.assign(firewall, { a: 'closed', b: 'closed' })
    await askAll(peers)
    assert.deepEqual(await askAll(peers), [web('a'), web('b')])

    await peers.query(
      { ...QUESTION, check: (_, peer) => (peer === 'a' ? refuse('bad', 'a lie') : ok('')) },
      9,
    )
    assert.deepEqual((await peers.query(QUESTION, 9)).lies, [{ peer: 'a', detail: 'a lie' }])
  })

  it('name the cause at each address', async () => {
    const { silent } = await somePeers({ a: 'closed', [web('a')]: 'closed' }).query(QUESTION, 9)
    assert.deepEqual(silent, [{ peer: tcp('a'), detail: `closed; ${web('a')}: closed` }])
  })

  it("let no card answer in another validator's name, and use no web address that two cards share", () => {
    const peers = [tcp('a'), tcp('b')]
    assert.deepEqual(addWebAddresses(peers, [aValidator('b', 'liar'), ...VALIDATORS]), [...peers, web('a')])
    assert.deepEqual(addWebAddresses(peers, [aValidator('a'), aValidator('b', 'a')]), peers)
  })
})
