/** The jobs of a reviewed count survive the way to a real thread and back. */
import { strict as assert } from 'node:assert'
import { shuffleFault } from '../../../../core/election/internal.ts'
import { reviewedBy, reviewJob } from '../../../../core/ledger/index.ts'
import { mixOnThread } from '../../../../node/trustee/mixer.ts'
import { aFlatRow } from '../../../support/election/flat-rows.ts'
import { anyBeleniosOf, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { aClosedCount, pieceLoader, rowsOf, workInTurn } from '../../../support/ledger/review-builders.ts'

describe('a thread that reviews a count', () => {
  it('finds the accepted result, and takes over the buffers of its input @long', async () => {
    const count = await workInTurn(aClosedCount(), [1, 2])
    const rows = await rowsOf(count)
    const { chain, uuid } = await workInTurn(count, [3, 1])
    const work = recordOf(chain, uuid).review!.accepted.at(-1)!
    const job = await reviewJob(chain.state, uuid, work, rows, pieceLoader(chain))
    assert.deepEqual(reviewedBy(await mixOnThread(job, new AbortController().signal)).outcome, work.outcome)
    assert.deepEqual(
      [...job.inputs, ...rows].map(({ length }) => length),
      [0, 0, 3 * 64],
    )
  })

  it('shuffles with the generators of earlier threads, if it needs more or fewer @long', async () => {
    const { chain, uuid } = aClosedCount()
    const election = anyBeleniosOf(chain, uuid)
    for (const count of [3, 5, 2]) {
      const rows = [aFlatRow(count)]
      const job = { kind: 'shuffle', election: election.json, rows } as const
      const shuffle = await mixOnThread(job, new AbortController().signal)
      assert.equal(shuffleFault(election, rows, shuffle), undefined)
    }
  })
})
