/** What the page stores on the device. */
import assert from 'node:assert/strict'
import { openOwnBallots } from '../../../../apps/pages/vote/receipts.ts'

const ARRIVED = { tracker: 'abc', receipt: '{}', time: 1 }

/** A browser's storage, of which the page uses three functions. */
function aStorage(refuses = false): Storage {
  const values = new Map<string, string>()
  const storage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> = {
    getItem: (name) => values.get(name) ?? null,
    setItem: (name, value) => {
      if (refuses) throw new Error('QuotaExceededError')
      values.set(name, value)
    },
    removeItem: (name) => void values.delete(name),
  }
  return storage as Storage
}

describe("a voter's receipts", () => {
  it('are there for the next page, one for each election', () => {
    const storage = aStorage()
    const first = openOwnBallots(() => storage)
    first.keep({ election: 'a', sent: 'abc' })
    first.keep({ election: 'b', arrived: ARRIVED })
    first.keep({ election: 'a', arrived: ARRIVED })
    const second = openOwnBallots(() => storage)
    assert.deepEqual(second.of('a'), { election: 'a', arrived: ARRIVED })
    second.remove('a')
    assert.equal(first.of('a'), undefined)
    assert.deepEqual(first.of('b'), { election: 'b', arrived: ARRIVED })
  })

  it('last as long as the page if the browser stores nothing', () => {
    const forbidden = openOwnBallots(() => {
      throw new Error('SecurityError')
    })
    const full = openOwnBallots(
      (
        (storage) => () =>
          storage
      )(aStorage(true)),
    )
    for (const own of [forbidden, full]) {
      own.keep({ election: 'a', arrived: ARRIVED })
      assert.deepEqual(own.of('a'), { election: 'a', arrived: ARRIVED })
    }
  })

  it('are ignored if something else has written them', () => {
    const storage = aStorage()
    for (const value of ['{', '7', '[null, {"election":7}, {"election":"a","arrived":{"tracker":7}}]']) {
      storage.setItem('psephos-receipts', value)
      assert.equal(openOwnBallots(() => storage).of('a'), undefined, value)
    }
  })
})
