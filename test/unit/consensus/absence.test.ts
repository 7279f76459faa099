import { strict as assert } from 'node:assert'
import { computePatienceMs, findAbsentValidators } from '../../../consensus/absence.ts'

const TIMING = { roundTimeoutMs: 3000, roundTimeoutStepMs: 1000, roundTimeoutCapMs: 30_000 }
const HERE = { silentMs: 0, hasLeft: false, isCutOff: false }
const LEFT = { ...HERE, hasLeft: true }
const LOST = { ...HERE, isCutOff: true }

describe('[R24] a validator is absent', () => {
  it('after a round timeout of silence beyond the time in which it had nothing to sign', () => {
    const absentAfter = (silentMs: number): readonly number[] =>
      findAbsentValidators([HERE, HERE, { ...HERE, silentMs }, HERE], 500, TIMING)
    assert.deepEqual(absentAfter(3500), [])
    assert.deepEqual(absentAfter(3501), [2])
  })

  it('at once after its farewell', () => {
    assert.deepEqual(findAbsentValidators([HERE, LEFT, LEFT, HERE, HERE, HERE, HERE], 0, TIMING), [1, 2])
  })

  it('only while the others are a quorum', () => {
    assert.deepEqual(findAbsentValidators([HERE, LEFT, LEFT, HERE], 0, TIMING), [])
    assert.deepEqual(findAbsentValidators([HERE, LEFT], 0, TIMING), [])
  })
})

describe('[R25] a validator', () => {
  it('is absent once it is cut off, unless the others are no quorum', () => {
    assert.deepEqual(findAbsentValidators([HERE, HERE, LOST, HERE], 0, TIMING), [2])
    assert.deepEqual(findAbsentValidators([HERE, LEFT, LOST, HERE], 0, TIMING), [])
  })

  it('may take 0.75 s to answer, or three times as long as the slowest round', () => {
    const patience = [0, 250, 400].map((slowestMs) => computePatienceMs(slowestMs, TIMING))
    assert.deepEqual(patience, [750, 750, 1200])
  })
})
