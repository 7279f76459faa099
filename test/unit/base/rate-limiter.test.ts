import { strict as assert } from 'node:assert'
import { RateLimiter } from '../../../core/base/rate-limiter.ts'

describe('a rate limiter', () => {
  it('gives its burst at once and its rate in the long run, to each key its own', () => {
    const limiter = new RateLimiter({ perSecond: 10, burst: 3, keys: 8 })
    const taken = (key: string, now: number): boolean => limiter.consume(key, 1, now)
    assert.deepEqual([taken('a', 0), taken('a', 0), taken('a', 0), taken('a', 0)], [true, true, true, false])
    assert.equal(taken('b', 0), true)
    assert.deepEqual([taken('a', 99), taken('a', 101), taken('a', 101)], [false, true, false])
    assert.deepEqual(
      [1, 2, 3, 4].map(() => taken('a', 60_000)),
      [true, true, true, false],
    )
  })

  it('gains nothing from a clock that goes back', () => {
    const limiter = new RateLimiter({ perSecond: 10, burst: 1, keys: 8 })
    assert.equal(limiter.consume('a', 1, 1000), true)
    assert.equal(limiter.consume('a', 1, 0), false)
  })
})
