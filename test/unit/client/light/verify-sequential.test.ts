import { strict as assert } from 'node:assert'
import { completeHeaderProof } from '../../../../client/light/fetch-header-proof.ts'
import { toSentHeader } from '../../../../client/light/light-block.ts'
import { memoryLightStore } from '../../../../client/light/trusted-store.ts'
import {
  buildStoredHeaderProof,
  encodeTrimmedHead,
  type HeaderProof,
  verifySequential,
} from '../../../../client/light/verify-sequential.ts'
import type { PeerSet } from '../../../../client/rpc/peer-set.ts'
import type { LightBlock } from '../../../../client/types.ts'
import { decodeCertificate } from '../../../../consensus/certificate.ts'
import { quorum } from '../../../../consensus/quorum.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { aLightChain, type LightChain, validatorNames } from '../../../support/light/chain.ts'

const NAMES = validatorNames(9)
/** Two changes of one validator each, and one to four strangers. */
const chain = aLightChain({
  length: 40,
  sets: [
    { from: 1, names: NAMES.slice(0, 4) },
    { from: 11, names: NAMES.slice(1, 5) },
    { from: 21, names: NAMES.slice(2, 6) },
    { from: 31, names: [...NAMES.slice(6), 'validator 10'] },
  ],
})

/** The header proof to a height, out of a store that knows these blocks. */
async function way(height: number, known: readonly number[]): Promise<HeaderProof> {
  const store = memoryLightStore(chain.trust)
  await store.add(known.map((at) => chain.light(at)))
  return buildStoredHeaderProof(chain.light(height), store, chain.trust)
}

function arrives(to: LightBlock, by: HeaderProof, of: LightChain = chain): string {
  const verified = verifySequential(by, toSentHeader(to), of.trust)
  return verified.ok ? 'ok' : verified.error.code
}

describe('the header proof from a genesis to a head', () => {
  it('is nothing as long as the validators are the same', async () => {
    const to = await way(9, [3, 5])
    assert.deepEqual(to, { path: [], validators: [] })
    assert.equal(arrives(chain.light(9), to), 'ok')
  })

  it('is refused as a lie, not as silence, if a peer answers with something else than blocks', async () => {
    const verdicts: boolean[] = []
    const peers: Pick<PeerSet, 'query'> = {
      query: async (question) => {
        assert.ok('check' in question)
        verdicts.push((await question.check([Uint8Array.of(1)], 'liar')).ok)
        return { answers: [], lies: [], silent: [] }
      },
    }
    await completeHeaderProof(chain.light(35), { path: [], validators: [] }, chain.trust, peers, () =>
      assert.fail('asked for more'),
    )
    assert.deepEqual(verdicts, [false])
  })

  it('has the blocks at which sets ended below the head, and no others', async () => {
    const to = await way(25, [5, 10, 15, 20, 24, 30])
    assert.equal(to.path.length, 2)
    assert.deepEqual(to.validators, [])
    assert.equal(arrives(chain.light(25), to), 'ok')
  })

  it('carries the keys of the head where a set was skipped on the way', async () => {
    const to = await way(25, [10, 25])
    assert.deepEqual([to.path.length, to.validators.length], [1, 4])
    assert.equal(arrives(chain.light(25), to), 'ok')
    assert.equal(arrives(chain.light(25), { ...to, validators: [] }), 'wrong-validators')
  })

  it('does not arrive over a gap of too little trust, nor with keys that were announced already', async () => {
    const to = await way(35, [35])
    assert.equal(arrives(chain.light(35), to), 'not-enough-trust')
    const known = await way(25, [10, 20])
    const { validators } = chain.light(25)
    assert.equal(arrives(chain.light(25), { ...known, validators }), 'malformed')
  })

  it('T15 does not arrive from another genesis', async () => {
    const other = aLightChain({
      length: 1,
      sets: [{ from: 1, names: NAMES.slice(0, 4) }],
      network: 'another',
    })
    assert.equal(arrives(chain.light(9), await way(9, []), other), 'wrong-network')
  })

  it('needs a quorum of signatures of the head, the first ones; of a skipped set all of them', async () => {
    const count = (to: HeaderProof, height: number): number => {
      const all = chain.light(height, chain.validators(height))
      const head = encodeTrimmedHead(all, to, chain.trust)
      assert.ok(verifySequential(to, head, chain.trust).ok)
      return unwrap(decodeCertificate(head.certificate)).signatures.length
    }
    assert.equal(count(await way(9, []), 9), quorum(4))
    assert.equal(count(await way(25, [10, 20]), 25), quorum(4))
    assert.equal(count(await way(25, [10, 25]), 25), 4)
  })
})
