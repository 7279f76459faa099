/**
 * Steps and ways of a light client, over random chains and against everything that faulty validators can
 * sign.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import {
  changesValidatorSet,
  encodeSignedHead,
  genesisToTrustedHead,
  toSentLightBlock,
  toTrustedHead,
} from '../../../client/light/light-block.ts'
import { HeaderClient } from '../../../client/light/light-client.ts'
import { openLightStore } from '../../../client/light/trusted-store.ts'
import { verifyHeader } from '../../../client/light/verify-header.ts'
import { verifySkipping } from '../../../client/light/verify-skipping.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { maxFaulty, quorum } from '../../../consensus/quorum.ts'
import { unwrap } from '../../../core/base/result.ts'
import { validatorsRoot } from '../../../core/ledger/state/state.ts'
import { encodeLightBlock } from '../../../network/messages/blocks.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { hexBytes } from '../../support/client/certified-peers.ts'
import { aLightChain, aSignedHeader, type LightChain } from '../../support/light/chain.ts'
import {
  aLightTransport,
  honest,
  honestResponse,
  type LightPeer,
  sending,
} from '../../support/light/peers.ts'

const LENGTH = 24
const POOL = Array.from({ length: 9 }, (_, i) => `member ${i}`)

const setOfNames = fc.uniqueArray(fc.constantFrom(...POOL), { minLength: 1, maxLength: 7 })
const heightIn = fc.integer({ min: 1, max: LENGTH })
/** A chain whose set changes at some heights. */
const chains: fc.Arbitrary<LightChain> = fc
  .tuple(
    setOfNames,
    fc.uniqueArray(fc.tuple(fc.integer({ min: 2, max: LENGTH }), setOfNames), {
      selector: ([from]) => from,
      maxLength: 5,
    }),
  )
  .map(([first, changes]) =>
    aLightChain({
      length: LENGTH,
      sets: [
        { from: 1, names: first },
        ...changes.sort(([a], [b]) => a - b).map(([from, names]) => ({ from, names })),
      ],
    }),
  )

/** What a step should come to, by names. */
function oracle(chain: LightChain, from: number, to: number, signers: readonly string[]): string {
  const own = chain.validators(to)
  const valid = own.filter((name) => signers.includes(name))
  const f = Math.floor((own.length - 1) / 3)
  if (2 * valid.length <= own.length + f) return 'no-quorum'
  if (to <= from) return 'not-newer'
  if (to === from + 1) return 'ok'
  const announced = chain.validators(from + 1)
  return 3 * valid.filter((name) => announced.includes(name)).length > announced.length
    ? 'ok'
    : 'not-enough-trust'
}

describe('a light client, whatever happens', () => {
  it('takes exactly the steps that its rules allow', async () => {
    await fc.assert(
      fc.property(
        chains,
        fc.nat({ max: LENGTH }),
        heightIn,
        fc.subarray(POOL),
        (chain, from, to, signers) => {
          const trusted = from === 0 ? genesisToTrustedHead(chain.trust) : toTrustedHead(chain.light(from))
          const step = verifyHeader(trusted, chain.light(to, signers))
          assert.equal(step.ok ? 'ok' : step.error.code, oracle(chain, from, to, signers))
        },
      ),
      { numRuns: runsByDepth(200) },
    )
  })

  it('reaches the head by what an honest peer shows, wherever it begins', async () => {
    await fc.assert(
      fc.property(chains, fc.nat({ max: LENGTH - 1 }), fc.boolean(), async (chain, from, hints) => {
        const trusted = from === 0 ? genesisToTrustedHead(chain.trust) : toTrustedHead(chain.light(from))
        const answer = (request: { readonly from: number; readonly to: number }) =>
          honestResponse(chain, request).slice(hints ? 0 : -1)
        const ask = async (request: { readonly from: number; readonly to: number }) =>
          answer(request).map((block) => encodeLightBlock(toSentLightBlock(block)))
        const path = unwrap(await verifySkipping(trusted, answer({ from, to: 0 }), ask))
        assert.equal(path.at(-1)?.id, chain.light(LENGTH).id)
        if (hints) assert.equal(path.length, 1 + chain.ends(from + 1, LENGTH - 1).length)
      }),
      { numRuns: runsByDepth(80) },
    )
  })

  it('takes no header of another chain that f validators of each set and any number of others sign', async () => {
    const forged = fc.record({
      chain: chains,
      from: fc.nat({ max: LENGTH - 1 }),
      distance: fc.integer({ min: 1, max: LENGTH }),
      /** The forged set: members of any set, and keys of the forger's own. */
      members: fc.subarray(POOL),
      own: fc.integer({ min: 0, max: 8 }),
      seed: fc.nat(),
    })
    await fc.assert(
      fc.property(forged, ({ chain, from, distance, members, own, seed }) => {
        const announced = chain.validators(from + 1)
        const faulty = [...announced]
          .sort((a, b) => ((a.charCodeAt(7) * 7 + seed) % 9) - ((b.charCodeAt(7) * 7 + seed) % 9))
          .slice(0, maxFaulty(announced.length))
        const forger = Array.from({ length: own }, (_, i) => `forger ${i}`)
        // Those who are in no set at present have lost their keys, or sell them.
        const former = members.filter((name) => !announced.includes(name))
        const set = [...members, ...forger]
        if (set.length === 0) return
        const height = from + distance
        const root = validatorsRoot(set.map(keyOf))
        const trusted = from === 0 ? genesisToTrustedHead(chain.trust) : toTrustedHead(chain.light(from))
        const header = {
          ...chain.header(1),
          height,
          time: trusted.time + distance,
          parent: distance === 1 && from > 0 ? hexBytes(trusted.blockId) : chain.networkId,
          validatorsRoot: root,
          nextValidatorsRoot: root,
        }
        const block = aSignedHeader(header, set, set, [...faulty, ...forger, ...former])
        const step = verifyHeader(trusted, block)
        assert.ok(!step.ok, `${from} to ${height}: ${set.join(', ')}`)
      }),
      { numRuns: runsByDepth(250) },
    )
  })
})

/** A second chain, and the peer that shows it. */
interface Forgery {
  readonly own: LightChain
  readonly peer: LightPeer
}

/**
 * Forges a chain that leaves the true one at a height at or below the floor. The forger has the keys of all
 * former validators, but only `f` of the present ones. Returns undefined if these keys are no quorum there.
 */
function aForgery(chain: LightChain, at: number, length: number, evades: boolean): Forgery | undefined {
  const present = chain.validators(LENGTH + 1)
  const safe = present.slice(maxFaulty(present.length))
  const held = (names: readonly string[]): readonly string[] => names.filter((name) => !safe.includes(name))
  if (held(chain.validators(at)).length < quorum(chain.validators(at).length)) return undefined
  const shared = [0, ...chain.ends(1, at - 1)].map((end) => ({
    from: end + 1,
    names: chain.validators(end + 1),
  }))
  const sets = [...shared, { from: at + 1, names: [...held(POOL), 'forger'].slice(-4) }]
  const forged = aLightChain({ length: at + length, sets, forkOf: { chain, height: at } })
  const light: LightChain['light'] = (height) =>
    height < at ? chain.light(height) : forged.light(height, held(forged.validators(height)))
  const own = { ...forged, light }
  // An evading forger shows the true block whenever it is asked for a single one.
  const isSingle = ({ from, to }: { from: number; to: number }): boolean => to === from + 1 && to <= LENGTH
  return {
    own,
    peer: sending((request) => honestResponse(evades && isSingle(request) ? chain : own, request)),
  }
}

describe('a light client with a checkpoint, whatever retired keys sign', () => {
  const scenes = fc.record({
    chain: chains,
    forgers: fc.array(fc.record({ at: heightIn, length: fc.nat({ max: 30 }), evades: fc.boolean() }), {
      minLength: 1,
      maxLength: 3,
    }),
    /** The peers whose answers arrive, in their order. 0 and 1 are honest. */
    order: fc.array(fc.nat({ max: 4 }), { minLength: 1, maxLength: 6 }),
    /** Whether the same answers have reached the store before, while the client had no checkpoint. */
    isUsed: fc.boolean(),
  })

  const holds = (numRuns: number) => async () => {
    let deceived = 0
    const property = fc.property(scenes, async ({ chain, forgers, order, isUsed }) => {
      const changes = chain.ends(1, LENGTH).map((height) => chain.light(height))
      fc.pre(changes.length > 0 && changes.every(changesValidatorSet))
      const floor = changes.at(-1)!.header.height
      const forged = forgers.flatMap(
        ({ at, length, evades }) => aForgery(chain, 1 + (at % floor), length, evades) ?? [],
      )
      fc.pre(forged.length > 0)
      const sources = [0, 1].map(() => ({ own: chain, peer: honest(chain) })).concat(forged)
      const { transport } = aLightTransport(Object.fromEntries(sources.map(({ peer }, i) => [i, peer])))
      const disk = createMemoryDatabase()
      const visit = async (trust: TrustRoot, check: (isTrue: boolean, isBelieved: boolean) => void) => {
        const store = unwrap(await openLightStore(trust, disk))
        const light = new HeaderClient({ trust, peers: Object.keys(sources) }, { transport, store })
        for (const place of order.map((one) => one % sources.length)) {
          const { own } = sources[place]!
          const verified = await light
            .verifyReceivedCurrentHead(encodeSignedHead(own.light(own.height)), `${place}`)
            .catch(() => undefined)
          check(own === chain, verified?.ok === true)
        }
        return light
      }
      if (isUsed)
        await visit(chain.trust, (isTrue, isBelieved) => {
          if (isBelieved && !isTrue) deceived++
        })
      const light = await visit(
        { ...chain.trust, checkpoint: { changes, addresses: [] } },
        (isTrue, isBelieved) => assert.equal(isBelieved, isTrue),
      )
      assert.equal(unwrap(await light.sync()).head.blockId, chain.light(LENGTH).id)
    })
    await fc.assert(property, { numRuns })
    assert.ok(deceived > 0, 'the forgeries deceive a client without a checkpoint')
  }

  it('believes every honest head and no false one, in any order of answers', holds(40))
  it('does so in a long search', holds(runsByDepth(400)))
})
