import { strict as assert } from 'node:assert'
import { pollUntil } from '../../../../apps/office/network/transactions.ts'

describe('reading what somebody else has just made final', () => {
  /** Peers that are blocks behind: what each look at them shows. */
  const looks = (...heights: number[]): (() => Promise<number>) => {
    return async () => heights.shift() ?? assert.fail('one look too many')
  }

  it('goes on until the peers that are asked have it', async () => {
    assert.equal(await pollUntil(looks(7), (height) => height >= 7), 7)
    assert.equal(await pollUntil(looks(5, 6, 7), (height) => height >= 7), 7)
  })
})
