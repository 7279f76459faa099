/**
 * Steps and ways of a light client, over random chains and against everything that faulty validators can
 * sign.
 */
import { strict as assert } from 'node:assert'
import fc from 'fast-check'
import { genesisTrusted, sentLightBlock, trustedFrom } from '../../client/light/block.ts'
import { climb } from '../../client/light/climb.ts'
import { verifyStep } from '../../client/light/verify.ts'
import { maxFaulty } from '../../consensus/index.ts'
import { unwrap } from '../../core/base/index.ts'
import { validatorsRoot } from '../../core/ledger/index.ts'
import { encodeLightBlock } from '../../network/index.ts'
import { keyOf } from '../support/basics/parties.ts'
import { hexBytes } from '../support/client/certified-peers.ts'
import { aLightChain, aSignedHeader, type LightChain } from '../support/light/chain.ts'
import { honestAnswer } from '../support/light/peers.ts'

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
  it('takes exactly the steps that its rules allow @long', () => {
    fc.assert(
      fc.property(
        chains,
        fc.nat({ max: LENGTH }),
        heightIn,
        fc.subarray(POOL),
        (chain, from, to, signers) => {
          const trusted = from === 0 ? genesisTrusted(chain.trust) : trustedFrom(chain.light(from))
          const step = verifyStep(trusted, chain.light(to, signers))
          assert.equal(step.ok ? 'ok' : step.error.code, oracle(chain, from, to, signers))
        },
      ),
      { numRuns: 200 },
    )
  })

  it('reaches the head by what an honest peer shows, wherever it begins', async () => {
    await fc.assert(
      fc.asyncProperty(chains, fc.nat({ max: LENGTH - 1 }), fc.boolean(), async (chain, from, hints) => {
        const trusted = from === 0 ? genesisTrusted(chain.trust) : trustedFrom(chain.light(from))
        const answer = (request: { readonly from: number; readonly to: number }) =>
          honestAnswer(chain, request).slice(hints ? 0 : -1)
        const ask = async (request: { readonly from: number; readonly to: number }) =>
          answer(request).map((block) => encodeLightBlock(sentLightBlock(block)))
        const path = unwrap(await climb(trusted, answer({ from, to: 0 }), ask))
        assert.equal(path.at(-1)?.id, chain.light(LENGTH).id)
        if (hints) assert.equal(path.length, 1 + chain.ends(from + 1, LENGTH - 1).length)
      }),
      { numRuns: 80 },
    )
  })

  it('takes no header of another chain that f validators of each set and any number of others sign @long', () => {
    const forged = fc.record({
      chain: chains,
      from: fc.nat({ max: LENGTH - 1 }),
      distance: fc.integer({ min: 1, max: LENGTH }),
      /** The forged set: members of any set, and keys of the forger's own. */
      members: fc.subarray(POOL),
      own: fc.integer({ min: 0, max: 8 }),
      seed: fc.nat(),
    })
    fc.assert(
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
        const trusted = from === 0 ? genesisTrusted(chain.trust) : trustedFrom(chain.light(from))
        const header = {
          ...chain.header(1),
          height,
          time: trusted.time + distance,
          parent: distance === 1 && from > 0 ? hexBytes(trusted.blockId) : chain.networkId,
          validatorsRoot: root,
          nextValidatorsRoot: root,
        }
        const block = aSignedHeader(header, set, set, [...faulty, ...forger, ...former])
        const step = verifyStep(trusted, block)
        assert.ok(!step.ok, `${from} to ${height}: ${set.join(', ')}`)
      }),
      { numRuns: 250 },
    )
  })
})
