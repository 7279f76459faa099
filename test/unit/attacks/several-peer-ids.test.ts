/**
 * A validator lists addresses with many peer ids, so that a client would take it for all the peers that it
 * asks.
 */
import { strict as assert } from 'node:assert'
import { validatorAddresses } from '../../../client/index.ts'

describe('a validator with addresses of several peer ids', () => {
  it('is one peer for a client, which asks the other validators before its second address', () => {
    const cheat = ['/dns4/a/tcp/1/p2p/A', '/dns4/a/tcp/2/p2p/X', '/dns4/a/tcp/3/p2p/Y', '/dns4/a/tcp/4/p2p/A']
    const honest = ['/dns4/b/tcp/1/p2p/B']
    const asked = validatorAddresses([{ addresses: cheat }, { addresses: [] }, { addresses: honest }])
    assert.deepEqual(asked, [cheat[0], honest[0], cheat[3]])
  })
})
