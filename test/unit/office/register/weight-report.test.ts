import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { weightReport, weightWarning } from '../../../../apps/office/register/codes/weight-report.ts'

const times = (count: number, weight: bigint): readonly bigint[] =>
  Array.from({ length: count }, () => weight)

function warningFor(...weights: readonly bigint[]): string | undefined {
  const warning = weightWarning(weights)
  return warning && textOf(warning)
}

describe('the warning about weights', () => {
  it('says whose weights are rare, and which rounding hides them', () => {
    assert.match(
      warningFor(...times(30, 1000n), ...times(19, 2000n), 2003n) ?? '',
      /how 20 of 50 voters voted.*: 2000, 2003\. Rounding to multiples of 10 would help: 2 different weights remain/,
    )
  })

  it('is given if fewer than twenty voters have one of several weights', () => {
    assert.match(warningFor(...times(200, 1n), ...times(19, 2n)) ?? '', /registrars must accept this/)
    assert.equal(warningFor(...times(200, 1n), ...times(20, 2n)), undefined)
    assert.equal(warningFor(1n, 1n, 1n), undefined)
    assert.equal(warningFor(), undefined)
  })

  it('goes with numbers that programs can read', () => {
    const { coarser, ...report } = weightReport([1n, 2n, 4n, 8n, 16n, 32n])
    assert.deepEqual(report, { voters: 6, distinctWeights: 6, readableVotes: 6 })
    assert.equal(coarser?.changes.length, 6)
    assert.ok(JSON.stringify(coarser).length > 0)
  })
})
