import { strict as assert } from 'node:assert'
import { genesisToTrustedHead, toSentLightBlock } from '../../../../client/light/light-block.ts'
import { decodeLightTrace, verifySkipping } from '../../../../client/light/verify-skipping.ts'
import { LIGHT_BLOCKS_MAX, LIGHT_REQUESTS_MAX } from '../../../../client/limits.ts'
import { encodeLightBlock, type LightRequest } from '../../../../network/messages/blocks.ts'
import { aLightChain, type LightChain, validatorNames } from '../../../support/light/chain.ts'

/**
 * A chain with another validator at each height, so that only the next block follows from one; they come
 * again after a while.
 */
function aRestlessChain(length: number, validators = 100): LightChain {
  const sets = Array.from({ length: length + 1 }, (_, i) => ({
    from: 1 + i,
    names: validatorNames(1, 1 + (i % validators)),
  }))
  return aLightChain({ length, sets })
}

/**
 * The way to the end of a chain by a peer that gives no hints; how it ended and the requests that it took.
 */
async function withoutHints(
  chain: LightChain,
): Promise<{ readonly code: string; readonly requests: number }> {
  let requests = 0
  const ask = async ({ to }: LightRequest) => {
    requests++
    return [encodeLightBlock(toSentLightBlock(chain.light(to)))]
  }
  const path = await verifySkipping(genesisToTrustedHead(chain.trust), [chain.light(chain.height)], ask)
  return { code: path.ok ? 'ok' : path.error.code, requests }
}

describe('the way to a head', () => {
  it('T32 takes so many requests and not one more', async () => {
    const most = await withoutHints(aRestlessChain(LIGHT_REQUESTS_MAX + 1))
    assert.deepEqual(most, { code: 'ok', requests: LIGHT_REQUESTS_MAX })
    const oneMore = await withoutHints(aRestlessChain(LIGHT_REQUESTS_MAX + 2))
    assert.deepEqual(oneMore, { code: 'not-enough-trust', requests: LIGHT_REQUESTS_MAX })
  })

  it('T32 takes so many light blocks and not one more', async () => {
    const chain = aRestlessChain(LIGHT_BLOCKS_MAX + 1, 2)
    const all = Array.from({ length: chain.height }, (_, i) => chain.light(1 + i))
    const ask = () => assert.fail('nobody is asked')
    const most = await verifySkipping(genesisToTrustedHead(chain.trust), all.slice(0, -1), ask)
    assert.ok(most.ok && most.value.length === LIGHT_BLOCKS_MAX)
    const oneMore = await verifySkipping(genesisToTrustedHead(chain.trust), all, ask)
    assert.ok(!oneMore.ok && oneMore.error.code === 'not-enough-trust')
    assert.match(oneMore.error.detail, /more than 1024 light blocks/)
  })

  it('rejects where the peer does not answer, and ends where it lies', async () => {
    const chain = aRestlessChain(9)
    const trusted = genesisToTrustedHead(chain.trust)
    const silent = verifySkipping(trusted, [chain.light(9)], async () => {
      throw new Error('nobody there')
    })
    await assert.rejects(silent, /nobody there/)
    const wrong = await verifySkipping(trusted, [chain.light(9)], async () => [
      encodeLightBlock(toSentLightBlock(chain.light(9))),
    ])
    assert.ok(!wrong.ok && wrong.error.code === 'malformed')
    assert.match(wrong.error.detail, /height 9 in place of 4/)
  })
})

describe('the light blocks of a response', () => {
  const chain = aRestlessChain(9)
  const read = (heights: readonly number[], request: LightRequest): string => {
    const result = decodeLightTrace(
      heights.map((height) => encodeLightBlock(toSentLightBlock(chain.light(height)))),
      request,
    )
    return result.ok ? 'ok' : result.error.code
  }

  it('ascend above what is trusted to what was asked for', () => {
    assert.equal(read([3, 5, 9], { from: 2, to: 9 }), 'ok')
    assert.equal(read([9], { from: 2, to: 0 }), 'ok')
    assert.equal(read([2], { from: 2, to: 0 }), 'ok', 'a peer may be behind')
    assert.equal(read([3, 5], { from: 2, to: 9 }), 'malformed')
    assert.equal(read([2, 9], { from: 2, to: 9 }), 'malformed')
    assert.equal(read([3, 3, 9], { from: 2, to: 9 }), 'malformed')
    assert.equal(read([5, 3, 9], { from: 2, to: 9 }), 'malformed')
    assert.equal(read([], { from: 2, to: 9 }), 'malformed')
  })
})
