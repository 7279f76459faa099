import assert from 'node:assert/strict'
import { MINUTE_MS } from '../../../../node/mempool/admission.ts'
import { MempoolSlots } from '../../../../node/mempool/slots.ts'

describe('the recent voters of a mempool', () => {
  it('are exactly those of this minute and the one before, also in the five thousandth election', () => {
    const far = 5000 * 2 ** 20
    const asked = [0, 1, 15, 30, 31, 32, 33, 63, 64, far % 2 ** 32, far, far + 31, far + 32]
    const slots = new MempoolSlots()
    const recentAfter = (voters: readonly number[], minute: number): readonly number[] => {
      slots.recordRecentVoters(voters, minute * MINUTE_MS)
      return asked.filter((voter) => slots.hasEarlierBallot(voter))
    }

    assert.deepEqual(recentAfter([0, 31, far], 7), [0, 31, far])
    assert.deepEqual(recentAfter([1, 32, far + 31], 8), [0, 1, 31, 32, far, far + 31])
    assert.deepEqual(recentAfter([], 9), [1, 32, far + 31])
    assert.deepEqual(recentAfter([63], 11), [63])
  })
})
