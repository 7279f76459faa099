/** The jobs of a reviewed count survive the way to a real thread and back. */
import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { findShuffleError } from '../../../../core/election/mixnet/verify-shuffle.ts'
import type { FlatRows } from '../../../../core/ledger/mixing/mixnet.ts'
import { reviewedBy, reviewInput, reviewJob } from '../../../../core/ledger/mixing/review-job.ts'
import { runMixThread } from '../../../../node/keys/trustee/mixer.ts'
import { createFileScratchSpace, withMemoryScratch } from '../../../../node/system/files/scratch.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aFlatRow } from '../../../support/election/flat-rows.ts'
import { anyBeleniosOf, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { aClosedCount, pieceLoader, workInTurn } from '../../../support/ledger/review-builders.ts'

describe('a thread that reviews a count', () => {
  it('finds the accepted outcome of each work, with its input in a file or in memory', async () => {
    const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
    const record = recordOf(chain, uuid)
    await inTemporaryDirectory(async (directory) => {
      let rows: FlatRows = []
      for (const [i, work] of record.review!.accepted.entries()) {
        const scratch = i === 1 ? withMemoryScratch : createFileScratchSpace(join(directory, 'scratch'))
        const answer = await scratch(reviewInput(record, work, pieceLoader(chain)), (input) => {
          assert.deepEqual(readdirSync(directory), [])
          return runMixThread(reviewJob(chain.state, uuid, work, rows, input), new AbortController().signal)
        })
        const { outcome, output } = reviewedBy(answer)
        assert.deepEqual(outcome, work.outcome)
        if (work.kind !== 'decryption') rows = output
      }
    })
  })

  it('shuffles with the generators of earlier threads, if it needs more or fewer', async () => {
    const { chain, uuid } = aClosedCount()
    const election = anyBeleniosOf(chain, uuid)
    for (const count of [3, 5, 2]) {
      const rows = [aFlatRow(count)]
      const job = { kind: 'shuffle', election: election.json, rows } as const
      const shuffle = await runMixThread(job, new AbortController().signal)
      assert.equal(findShuffleError(election, rows, shuffle), undefined)
    }
  })
})
