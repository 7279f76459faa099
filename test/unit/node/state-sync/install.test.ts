import { strict as assert } from 'node:assert'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

describe('an installed state', () => {
  it('removes from the mempool only the ballots that it has made final, and is installed once', async () => {
    const on = await aNodeChain()
    const { chain, mempool } = on
    const { uuid } = await openElectionOn(on, 2)
    const [final, waiting] = [ballotOn(on, uuid, 0), ballotOn(on, uuid, 1)]
    const adding = Promise.all([final, waiting].map(({ bytes }) => mempool.add(bytes, undefined, true)))
    await on.clock.advance(1000)
    await adding
    assert.equal(mempool.size, 2)

    const { block } = await chain.buildBlock([encodeWithId(final.transaction)], on.clock.now())
    const head = { ...block, certificate: aCertificate(on.networkId, block, [0, 1]) }
    const install = (): Promise<boolean> => chain.installState(block.execution.state, [], head)
    assert.deepEqual([await install(), await install()], [true, false])
    assert.deepEqual([mempool.size, mempool.findWaiting(waiting.id)?.id], [1, waiting.id])
  })
})
