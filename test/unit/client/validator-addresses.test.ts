import { strict as assert } from 'node:assert'
import { interleaveValidatorAddresses } from '../../../network/page-addresses.ts'

describe('the addresses at which a client asks validators', () => {
  it('have one peer id for each validator, and all first addresses come before a second one', () => {
    const cheat = ['/dns4/a/tcp/1/p2p/A', '/dns4/a/tcp/2/p2p/X', '/dns4/a/tcp/3/p2p/Y', '/dns4/a/tcp/4/p2p/A']
    const honest = ['/dns4/b/tcp/1/p2p/B']
    const asked = interleaveValidatorAddresses([
      { addresses: cheat },
      { addresses: [] },
      { addresses: honest },
    ])
    assert.deepEqual(asked, [cheat[0], honest[0], cheat[3]])
  })
})
