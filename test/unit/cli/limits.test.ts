/** The values that the command line repeats, so that its help loads nothing else. */
import { strict as assert } from 'node:assert'
import { PROTOCOL_VERSION_MAX } from '../../../apps/cli/limits.ts'
import { NEWEST_VERSION } from '../../../core/ledger/index.ts'

describe('the commands that found a network', () => {
  it('begin with the newest protocol version', () => {
    assert.equal(PROTOCOL_VERSION_MAX, NEWEST_VERSION)
  })
})
