/** The recheck of ballots' proofs beside a state sync. */
import { strict as assert } from 'node:assert'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { BallotRecheck, type BallotRecheckDependencies } from '../../../../node/chain/ballot-recheck.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { aChain, extend } from '../../../support/ledger/ledger-builders.ts'

describe('the recheck of proofs', () => {
  it('reads no block of a gap that opens while it saves its progress', async () => {
    const chain = aChain()
    extend(chain, [])
    const block = encodeBlock(chain.blocks[0]!)
    let [height, verifiedTo] = [1, 0]
    const read: number[] = []

    await new Promise((onDone, onFailure) => {
      const dependencies = {
        logger: SILENT,
        clock: { monotonic: () => 0, pause: async () => {} },
        store: {
          height: () => height,
          proofsVerifiedTo: () => verifiedTo,
          markProofsVerified: async () => {
            height = verifiedTo = 2000
          },
        },
        blocks: {
          loadBlock: async (at: number) => {
            read.push(at)
            return { block }
          },
        },
        onDone,
        onFailure,
      }
      new BallotRecheck(dependencies as unknown as BallotRecheckDependencies).setMayAct(true)
    })
    assert.deepEqual(read, [1])
  })
})
