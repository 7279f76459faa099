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
  it('says how many votes the result shows, and which weights hide them', () => {
    const warning = warningFor(1001n, 2003n, 4007n, 8011n, 1000n, 1000n, 1000n, 1000n) ?? ''
    assert.match(warning, /show how about \d of 8 voters voted, because their weights differ so much \(5 /)
    assert.match(
      warning,
      /Rounded to multiples of \d+, .*the largest change is that of weight \d+, whose voters/,
    )
  })

  it('is given for each roll that trustees would hold, and says what the count needs', () => {
    for (const weights of [
      [...times(10, 1n), ...times(2, 2n)],
      [...times(200, 1n), 15n],
      [...times(100, 10n), ...times(100, 20n), ...times(100, 30n), 15n],
    ])
      assert.match(warningFor(...weights) ?? '', /can show how a voter voted.*only if the registrars accept/)
  })

  it('is not given without need', () => {
    assert.equal(warningFor(...Array.from({ length: 40 }, (_, i) => BigInt(1 + (i % 3)))), undefined)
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
