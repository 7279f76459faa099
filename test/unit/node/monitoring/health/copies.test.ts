import { strict as assert } from 'node:assert'
import { assessLiveCopySync } from '../../../../../node/monitoring/health/copies.ts'
import { COPY_DELAY_MS, MAX_BLOCKS_BEHIND } from '../../../../../node/monitoring/health/limits.ts'

const COPY = { address: '', peer: 'copy', height: 100, silentMs: 0, isAhead: false, hasOtherChain: false }

describe('a live copy', () => {
  it('follows unless it is silent, lags or has another chain', () => {
    for (const [state, changes, progressAgeMs] of [
      ['following', { silentMs: COPY_DELAY_MS, height: undefined }, 0],
      ['silent', { silentMs: COPY_DELAY_MS + 1 }, 0],
      ['following', { height: 100 - MAX_BLOCKS_BEHIND }, COPY_DELAY_MS],
      ['behind', { height: 99 - MAX_BLOCKS_BEHIND }, 0],
      ['behind', { height: 99 }, COPY_DELAY_MS + 1],
      ['following', {}, COPY_DELAY_MS + 1],
      ['other-chain', { hasOtherChain: true }, 0],
    ] as const)
      assert.equal(assessLiveCopySync({ ...COPY, ...changes }, { height: 100, progressAgeMs }).state, state)
  })
})
