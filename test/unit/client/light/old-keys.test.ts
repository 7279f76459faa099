/**
 * A network began alone and has four validators. Its founder signs a second chain with invented validators.
 */
import { strict as assert } from 'node:assert'
import { orThrow } from '../../../../client/error.ts'
import { encodeForkFile, verifyForkFile } from '../../../../client/light/fork-file.ts'
import { encodeSignedHead } from '../../../../client/light/light-block.ts'
import { HeaderClient } from '../../../../client/light/light-client.ts'
import { queryUntilCurrent } from '../../../../client/light/reached-heights.ts'
import { type LightStore, memoryLightStore, openLightStore } from '../../../../client/light/trusted-store.ts'
import { createLightBlockQuery } from '../../../../client/light/verify-skipping.ts'
import { createPeerSet, type PeerQuery } from '../../../../client/rpc/peer-set.ts'
import type { SignedHead } from '../../../../client/types.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { aLightChain, type LightChain, validatorNames } from '../../../support/light/chain.ts'
import {
  aLightTransport,
  honest,
  honestResponse,
  type LightPeer,
  sending,
} from '../../../support/light/peers.ts'

const FOUNDER = { from: 1, names: validatorNames(1) }
const chain = aLightChain({ length: 30, sets: [FOUNDER, { from: 10, names: validatorNames(4) }] })

/** Returns a chain in which invented validators take over at each of these heights. */
function aFalseChain(length: number, changes: readonly number[], intervalMs = 1000): LightChain {
  const sets = changes.map((from) => ({ from, names: validatorNames(1, 100 + from) }))
  return aLightChain({ length, sets: [FOUNDER, ...sets], intervalMs, forkOf: { chain, height: 2 } })
}

/** A peer, and the chain under whose head it answers reads. */
interface Source {
  readonly chain: LightChain
  readonly peer?: LightPeer
}

const HONEST: Source = { chain }

/** Returns a read that checks the responses in this order, and names the chains whose responses count. */
function aRead(sources: readonly Source[], store: LightStore, wanted = 2): () => Promise<string> {
  const byName = Object.fromEntries(sources.map((one, i) => [i, one.peer ?? honest(one.chain)]))
  const { transport } = aLightTransport(byName)
  const peers = createPeerSet(Object.keys(byName), transport, undefined, {
    setTimer: () => ({ cancel() {} }),
  })
  const light = new HeaderClient({ trust: chain.trust, peers: [] }, { transport, store }, peers)
  return async () => {
    let turn: Promise<unknown> = Promise.resolve()
    const check: PeerQuery<SignedHead>['check'] = (_, peer) => {
      const own = sources[Number(peer)]!.chain
      const verified = turn.then(() =>
        light.verifyReceivedCurrentHead(encodeSignedHead(own.light(own.height)), peer),
      )
      turn = verified.catch(() => undefined)
      return verified
    }
    const { answers } = await queryUntilCurrent(
      { peers, light, now: () => 0, sleep: async () => {} },
      { ...createLightBlockQuery({ from: 0, to: 1 }), check },
      wanted,
      ({ header }) => header,
    )
    if (light.fork() !== undefined) return 'fork'
    return [...new Set(answers.map(({ value }) => value.id === chain.light(chain.height).id))].join()
  }
}

describe('a false chain that old keys have signed', () => {
  const FALSE_CHAINS: Readonly<Record<string, () => LightChain>> = {
    'is longer': () => aFalseChain(40, [10]),
    'is as long': () => aFalseChain(30, [5]),
    'is shorter': () => aFalseChain(20, [15]),
    'ends before the first true change': () => aFalseChain(6, [4]),
    'changes its validators often': () => aFalseChain(40, [4, 6, 8, 12, 14, 20, 35]),
    'has later times': () => aFalseChain(40, [5], 60_000),
  }
  for (const [how, make] of Object.entries(FALSE_CHAINS)) {
    it(`is a fork beside honest peers, in either order, if it ${how}`, async () => {
      const forger = { chain: make() }
      for (const first of [
        [forger, HONEST],
        [HONEST, forger],
      ])
        assert.equal(await aRead([...first, HONEST, HONEST], memoryLightStore(chain.trust))(), 'fork')
    })

    it(`is a fork at the next visit, if it ${how}`, async () => {
      const store = memoryLightStore(chain.trust)
      assert.equal(await aRead([{ chain: make() }], store)(), 'false')
      assert.equal(await aRead([HONEST], store)(), 'fork')
      assert.ok(verifyForkFile(encodeForkFile(store.fork()!), chain.trust, store).ok)
    })
  }

  it('is a fork for a client that follows the chain', async () => {
    const store = memoryLightStore(chain.trust)
    await aRead([{ chain: aFalseChain(40, [5, 15]) }], store)()
    const { transport } = aLightTransport({ peer: honest(chain) })
    const followed = await new HeaderClient(
      { trust: chain.trust, peers: ['peer'] },
      { transport, store },
    ).sync()
    assert.equal(followed.ok || followed.error.code, 'fork')
  })

  for (const evasion of ['shows the true block', 'is silent'])
    it(`does not count if its peer ${evasion} at the height of an honest peer`, async () => {
      for (const own of [aFalseChain(40, [35]), aFalseChain(40, [])]) {
        const peer = sending((request) => {
          if (request.to === chain.height && evasion === 'is silent') throw new Error('no answer')
          return honestResponse(request.to > chain.height ? own : chain, request)
        })
        const sources = [{ chain: own, peer }, HONEST]
        for (const order of [sources, sources.toReversed()]) {
          const read = aRead(order, memoryLightStore(chain.trust))
          assert.deepEqual([await read(), await read()], ['true', 'true'])
        }
      }
    })
})

/** Returns the height at which a new client arrives beside these peers, or the code of its error. */
async function synced(store: LightStore, ...all: readonly LightPeer[]): Promise<number | string> {
  const byName = Object.fromEntries(all.entries())
  const { transport } = aLightTransport(byName)
  const light = new HeaderClient({ trust: chain.trust, peers: Object.keys(byName) }, { transport, store })
  const followed = await light.sync()
  return followed.ok ? followed.value.head.height : followed.error.code
}

describe('a forger who shows the true blocks up to the height of the honest peers', () => {
  const own = aFalseChain(40, [35])
  const peer = sending((request) => honestResponse(request.to > chain.height ? own : chain, request))
  const forger = { chain: own, peer }

  for (const order of ['FH', 'HF', 'FFH', 'FHF', 'HFF', 'FFFH'])
    it(`leaves neither an answer nor a stored block in the order ${order}`, async () => {
      const database = createMemoryDatabase()
      const opened = async (): Promise<LightStore> => orThrow(await openLightStore(chain.trust, database))
      const sources = [...order].map((letter) => (letter === 'F' ? forger : HONEST))
      assert.equal(await aRead(sources, await opened(), order.length)(), 'true')
      assert.equal(await synced(await opened(), honest(chain)), 30)
    })

  it('is not followed beside honest peers after a visit without them', async () => {
    const store = memoryLightStore(chain.trust)
    await aRead([forger], store)()
    assert.equal(await synced(store, honest(chain), honest(chain)), 'untrusted-answer')
  })
})

describe('a true stored head', () => {
  const early = aLightChain({ length: 5, sets: [FOUNDER] })

  it('stays beside peers that lag behind a change of validators', async () => {
    const store = memoryLightStore(chain.trust)
    assert.deepEqual([await synced(store, honest(chain)), await synced(store, honest(early))], [30, 30])
  })

  it('stays if its peer fails a comparison on purpose', async () => {
    const store = memoryLightStore(chain.trust)
    const peer = sending((request) => honestResponse(chain, { ...request, to: chain.height }))
    await aRead([{ chain, peer }, { chain: early }], store)()
    assert.deepEqual([store.newest().height, store.fork()], [30, undefined])
  })
})

describe('a false chain that no key of the network has signed', () => {
  it('neither counts nor stops the client', async () => {
    for (const length of [5, 9, 30, 40]) {
      const sets = [FOUNDER, { from: 1, names: validatorNames(4, 100) }]
      const sources = [{ chain: aLightChain({ length, sets }) }, HONEST]
      for (const order of [sources, sources.toReversed()]) {
        const store = memoryLightStore(chain.trust)
        assert.deepEqual([await aRead(order, store)(), await aRead(order, store)()], ['true', 'true'])
      }
    }
  })
})
