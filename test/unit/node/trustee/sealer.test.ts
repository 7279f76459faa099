/** The thread that seals the envelopes of return codes. */
import { strict as assert } from 'node:assert'
import { encodeAnyBallot } from '../../../../core/election/formats/ballot-bytes.ts'
import { ThreadSealer } from '../../../../node/keys/trustee/sealer.ts'
import { aBallot, aChain, aFrozenElection, beleniosOf } from '../../../support/ledger/ledger-builders.ts'

describe('the thread that seals envelopes', () => {
  it('answers each job with its own result, starts again after a failure, and ends when stopped', async () => {
    const chain = aChain()
    const election = beleniosOf(chain, aFrozenElection(chain))
    const ballot = encodeAnyBallot(aBallot(election, 0))
    const job = { networkId: chain.networkId, election: election.json, ballot, index: 1, share: 5n }
    const sealer = new ThreadSealer()
    try {
      await assert.rejects(sealer.seal({ ...job, ballot: ballot.slice(1) }), /has ended/)
      const answers = await Promise.all([1, 2, 3].map((index) => sealer.seal({ ...job, index })))
      assert.deepEqual(
        answers.map((answer) => answer[1]),
        [1, 2, 3],
      )
    } finally {
      await sealer.stop()
    }
    await assert.rejects(sealer.seal(job), /has stopped/)
  })
})
