import { strict as assert } from 'node:assert'
import { AssertionFailure } from '../../../core/base/assert.ts'
import type { BatchPlan } from '../../../core/crypto/batch.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { batchProgram } from '../../../core/crypto/kernel/batch-program.ts'
import { withPlainBatch } from '../../../core/crypto/plain-batch.ts'
import { proofBatchSuite } from '../../support/contract/proof-batch-suite.ts'
import { everyKernel } from '../../support/election/kernels.ts'

const PLAN: BatchPlan = {
  recordBytes: 64,
  points: 4,
  sums: [],
  written: [],
  messages: [],
  signature: { challenge: 0, response: 32 },
  equations: [],
}

proofBatchSuite('in BigInt', withPlainBatch, 8)
for (const [kind, arithmetic] of await everyKernel()) {
  proofBatchSuite(`in the ${kind} kernel`, arithmetic.withBatch)

  describe(`a batch of the ${kind} kernel`, () => {
    const unasked = (): never => assert.fail('no weight is needed')

    it('has the kernel for itself, and gives it back whatever happens', () => {
      arithmetic.withBatch([{ plan: PLAN, key: GENERATOR, records: [] }], unasked, () => {
        assert.throws(() => arithmetic.check(new Uint8Array(32)), /one thing at a time/)
      })
      assert.throws(() =>
        arithmetic.withBatch([{ plan: PLAN, key: GENERATOR, records: [] }], unasked, () => {
          throw new Error('of somebody else')
        }),
      )
      assert.equal(arithmetic.check(new Uint8Array(32)).length, 1)
    })
  })
}

describe('a plan for the kernel', () => {
  it('names nothing outside a record and its places, since the kernel checks no address', () => {
    const equation = { commitment: 2, of: [2, 4], challenge: 0, response: 32, value: 0 } as const
    const message = (part: BatchPlan['messages'][number]['parts'][number]): Partial<BatchPlan> => {
      return { messages: [{ parts: [part], challenges: [] }] }
    }
    const wrong: readonly Partial<BatchPlan>[] = [
      { points: 0 },
      { points: 3 },
      { sums: [[0, 5]] },
      { sums: [[1, 2]] },
      { sums: [[0, 0]] },
      { written: [{ place: 4, at: 0 }] },
      { written: [{ place: 0, at: 33 }] },
      message({ point: 4 }),
      message({ point: -1 }),
      message({ scalar: 33 }),
      message({ hash: 0 }),
      message({ hash: -1 }),
      { messages: [{ parts: [], challenges: [33] }] },
      { signature: { challenge: 33, response: 0 } },
      ...[0, 1, 4].map((commitment) => ({ equations: [{ ...equation, commitment }] })),
      ...(
        [
          [0, 2],
          [2, 2],
          [2, 5],
          [3, 4],
        ] as const
      ).map((of) => ({ equations: [{ ...equation, of }] })),
      { equations: [{ ...equation, challenge: -1 }] },
      { equations: [{ ...equation, response: 33 }] },
      { equations: [{ ...equation, value: -1 }] },
      { equations: [{ ...equation, value: 2 ** 32 }] },
      { equations: [equation, equation] },
    ]
    batchProgram({ ...PLAN, equations: [equation] })
    for (const change of wrong)
      assert.throws(() => batchProgram({ ...PLAN, ...change }), AssertionFailure, JSON.stringify(change))
  })
})
