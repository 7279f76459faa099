/** Every implementation of the operations on long lists of points gives the results of noble. */
import { strict as assert } from 'node:assert'
import { bulkFor, createPlainBulk } from '../../../core/crypto/bulk.ts'
import { plainBulkSecrets, publicWork } from '../../../core/crypto/bulk-secrets.ts'
import { encodePoints, GENERATOR, ORDER } from '../../../core/crypto/group.ts'
import { SUMS_AT_ONCE } from '../../../core/crypto/kernel/limits.ts'
import { startBulkSecrets } from '../../../core/crypto/kernel/start.ts'
import { MAX_BULK_PAIRS } from '../../../core/crypto/limits.ts'
import { createPlainArithmetic } from '../../../core/crypto/plain-arithmetic.ts'
import { wordAt } from '../../../core/election/mixnet/record-list.ts'
import { bulkSuite, checkSums, someScalars, timesG } from '../../support/contract/bulk-suite.ts'
import { multiplesOfG } from '../../support/election/flat-rows.ts'
import { everyKernel } from '../../support/election/kernels.ts'

bulkSuite('plain', () => createPlainBulk(createPlainArithmetic()), 4)
for (const [name, kernel] of await everyKernel())
  bulkSuite(`${name} kernel`, () => kernel.bulk!, name === 'portable wide' ? 40 : undefined)

describe('bulk operations', () => {
  it('take MAX_BULK_PAIRS pairs, and no point more', () => {
    const bulk = bulkFor(MAX_BULK_PAIRS)
    checkSums(bulk, MAX_BULK_PAIRS)
    assert.throws(() => bulk.areOnCurve(new Uint8Array(64 * MAX_BULK_PAIRS + 32)), /fits into the kernel/)
  })

  for (const [title, start, count] of [
    ['one by one', () => plainBulkSecrets, 7],
    ['on the kernel', () => startBulkSecrets(publicWork)!, 7],
    ['on the kernel, in several parts', () => startBulkSecrets(publicWork)!, SUMS_AT_ONCE + 1],
  ] as const)
    it(`multiply by secrets ${title}`, () => {
      const [bulk, points, a, key] = [start(), multiplesOfG(count), someScalars(count), ORDER / 3n]
      const b = a.toReversed()
      const lists = [bulk.ofBases([GENERATOR, timesG(5n)], [a, b], points), ...bulk.powers(points, key, a)]
      for (const i of [0, 1, 2, 3, count - 2, count - 1]) {
        const k = BigInt(i + 1)
        const expected = [a[i]! + 5n * b[i]! + k, key * k, a[i]! * k].map((one) =>
          encodePoints([timesG(one)]),
        )
        assert.deepEqual(
          lists.map((list) => wordAt(list, i)),
          expected,
        )
      }
      assert.ok(bulk.sum(points, a).equals(timesG(a.reduce((sum, k, i) => sum + k * BigInt(i + 1), 0n))))
    })
})
