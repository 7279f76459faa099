import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { inputOf } from '../../../tools/fuzz/inputs.ts'
import { judge } from '../../../tools/fuzz/judge.ts'
import { BAD_DECODERS } from '../../../tools/fuzz/planted/bad-decoders.ts'

const PLAN = { seed: 7, inputs: 200 }

describe('the judge of decoders', () => {
  it('acquits a decoder that keeps its promises, and counts what it took', async () => {
    const { faults, taken, inputs } = await judge(BAD_DECODERS.good!, PLAN)
    assert.deepEqual(faults, [])
    assert.deepEqual([taken, inputs], [200, 200])
  })

  for (const promise of ['throws', 'slow', 'changes its input', 'takes two encodings'] as const)
    it(`convicts a decoder that ${promise === 'slow' ? 'is slow' : promise}`, async () => {
      const plan = promise === 'slow' ? { seed: 7, inputs: 1, slowMs: 100 } : { ...PLAN, inputs: 50 }
      const { faults } = await judge(BAD_DECODERS[promise]!, plan)
      assert.ok(faults.length > 0)
      assert.ok(faults.every((fault) => fault.promise === promise))
      assert.ok(faults[0]?.input !== undefined)
    })

  it('refuses to work with a sample that is refused: mutations of it would show nothing', async () => {
    await assert.rejects(judge(BAD_DECODERS.refuses!, PLAN), /sample 0 is refused: nothing is good enough/)
  })

  it('gives a costly decoder its share of the inputs, and says how many those were and why', async () => {
    const share = { of: 0.01, why: 'proofs' }
    const { inputs, fewer } = await judge({ ...BAD_DECODERS.good!, share }, PLAN)
    assert.deepEqual([inputs, fewer], [2, 'proofs'])
  })

  it('makes the same input of the same number again', () => {
    const all = (seed: number): readonly string[] =>
      Array.from({ length: 50 }, (_, number) => toHex(inputOf(BAD_DECODERS.good!, seed, number)))
    assert.deepEqual(all(1), all(1))
    assert.notDeepEqual(all(1), all(2))
  })
})
