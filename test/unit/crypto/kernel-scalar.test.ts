import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { toBigEndian } from '../../../core/base/bytes.ts'
import type { BatchPlan } from '../../../core/crypto/batch.ts'
import { modOrder, ORDER } from '../../../core/crypto/group.ts'
import { batchProgram } from '../../../core/crypto/kernel/batch-program.ts'
import { KERNEL_KINDS } from '../../../core/crypto/kernel/kinds.ts'
import { createKernelMemory } from '../../../core/crypto/kernel/memory.ts'

/** A record of two challenges that add up to the hash of its one message. */
const PLAN: BatchPlan = {
  recordBytes: 64,
  points: 2,
  sums: [],
  written: [],
  messages: [{ parts: [], challenges: [0, 32] }],
  signature: { challenge: 0, response: 32 },
  equations: [],
}

const TOP = 2n ** 256n - 1n
const hash = fc.oneof(
  fc.bigInt({ min: 0n, max: TOP }),
  // Beside the multiples of q, and where the highest bits change.
  fc
    .tuple(fc.nat(16), fc.integer({ min: -2, max: 2 }), fc.constantFrom(ORDER, 2n ** 252n))
    .map(([times, beside, step]) => BigInt(times) * step + BigInt(beside))
    .map((number) => (number < 0n ? 0n : number > TOP ? TOP : number)),
)
const scalar = fc.oneof(fc.bigInt({ min: 0n, max: ORDER - 1n }), fc.constantFrom(0n, 1n, ORDER - 1n))

describe('numbers modulo the order, in the kernel', () => {
  for (const kind of KERNEL_KINDS)
    it(`are those of BigInt, also beside each multiple of it (${kind})`, async () => {
      const memory = createKernelMemory(kind)
      assert.ok(memory !== undefined)
      const program = memory.put(batchProgram(PLAN).bytes)
      const [record, digest] = [memory.reserve(64), memory.reserve(32)]
      const isChallenge = (first: bigint, second: bigint, number: bigint): boolean => {
        memory.writeScalar(record, first)
        memory.writeScalar(record + 32, second)
        memory.write(digest, toBigEndian(number, 32))
        return memory.functions.isChallenge(program, 0, record, digest) !== 0
      }
      await fc.assert(
        fc.property(hash, scalar, (number, first) => {
          const second = modOrder(number - first)
          assert.ok(isChallenge(first, second, number))
          assert.ok(!isChallenge(first, modOrder(second + 1n), number))
        }),
        { numRuns: 1000 },
      )
    })
})
