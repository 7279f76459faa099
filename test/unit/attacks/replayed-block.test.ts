import { strict as assert } from 'node:assert'
import { neededBallots } from '../../../core/ledger/index.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../support/node/node-chain.ts'

describe('a proposer that fills its block with ballots from the board', () => {
  it('makes no validator read stored blocks, as a second vote does', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 1)
    const first = ballotOn(on, uuid, 0, 'first').transaction
    const second = ballotOn(on, uuid, 0, 'second').transaction
    await on.extend([first])
    assert.equal(neededBallots(on.chain.state(), [first]).length, 0)
    assert.equal(neededBallots(on.chain.state(), [second]).length, 1)
  })
})
