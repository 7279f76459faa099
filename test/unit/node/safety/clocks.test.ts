import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { medianTowardsZero } from '../../../../node/monitoring/health/vitals.ts'

describe('what other clocks say about ours', () => {
  it('is the middle of what they say', () => {
    assert.equal(medianTowardsZero([]), undefined)
    assert.equal(medianTowardsZero([700]), 700)
    assert.equal(medianTowardsZero([900, -5, 800]), 800)
    assert.equal(medianTowardsZero([-900, -800, 3]), -800)
  })

  it('is, of two in the middle, the one by which our clock is better', () => {
    assert.equal(medianTowardsZero([600, 900]), 600)
    assert.equal(medianTowardsZero([-600, -900]), -600)
    assert.equal(medianTowardsZero([-600, 900]), 0)
  })

  it('never makes a right clock look wrong while no more lie than tell the truth', async () => {
    const lies = fc.array(fc.integer(), { maxLength: 5 })
    await fc.assert(
      fc.property(lies, fc.nat(5), (lied, more) => {
        const honest = Array.from({ length: lied.length + more }, () => 0)
        assert.equal(medianTowardsZero([...lied, ...honest]) ?? 0, 0)
      }),
    )
  })
})
