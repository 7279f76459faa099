/** The values that the command line repeats, so that its help loads nothing else. */
import { strict as assert } from 'node:assert'
import { PROTOCOL_VERSION_MAX, PROTOCOL_VERSION_MIN } from '../../../apps/cli/limits.ts'
import { canDraftIn } from '../../../apps/office/network/require-version.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'

describe('the commands that found a network', () => {
  it('begin with the newest protocol version', () => {
    assert.equal(PROTOCOL_VERSION_MAX, NEWEST_VERSION)
  })

  it('offer each version in which officers can draft', () => {
    assert.deepEqual([PROTOCOL_VERSION_MIN - 1, PROTOCOL_VERSION_MIN].map(canDraftIn), [false, true])
  })
})
