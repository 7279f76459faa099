/** What the sender of a ballot can make the threads of a node do, or say about other senders. */
import { strict as assert } from 'node:assert'
import { ACCELERATED_BATCH_BYTES } from '../../../../../node/chain/verifier/limits.ts'
import type { BallotVerifier } from '../../../../../node/chain/verifier/verifier.ts'
import { createVerifierPool } from '../../../../../node/chain/verifier/verifier-pool.ts'
import { SILENT } from '../../../../../node/system/log/logger.ts'
import { type Meter, NO_METER } from '../../../../../node/system/meter.ts'
import { accelerated, anElectionNamed, ballotsOf, jobsOf } from '../../../../support/node/ballot-jobs.ts'

describe('the threads that verify ballots', () => {
  const election = anElectionNamed('The ferry')
  const sizes: number[] = []
  const meter: Meter = { ...NO_METER, recordVerifiedBatch: ({ ballots }) => void sizes.push(ballots) }
  let pool: BallotVerifier
  beforeEach(() => {
    sizes.length = 0
    pool = createVerifierPool({ threads: 1, logger: SILENT, onFailure: assert.ifError, meter })
  })
  afterEach(() => pool.stop())

  it('do not judge an accelerator by another one that came with the same ballot', async () => {
    const [first, second] = accelerated(jobsOf(election, ballotsOf(election, 2)))
    assert.ok(first && second)
    const falseFirst = { ...first, accelerator: second.accelerator }
    const falseSecond = { ...second, accelerator: first.accelerator }
    const copy = { ...first, accelerator: first.accelerator?.slice() }
    const calls = await Promise.all([
      pool.verify([first, falseSecond], 'urgent'),
      pool.verify([falseFirst, second, copy], 'normal'),
    ])
    assert.deepEqual(
      calls.flatMap((all) =>
        all === 'busy' ? [] : all.map((one) => `${one.verdict.ok} ${one.accelerator}`),
      ),
      ['true right', 'true wrong', 'true wrong', 'true right', 'true right'],
    )
  })

  it('get few large ballots at once, however fast the last ballots were', async () => {
    const [ballot] = ballotsOf(election, 1)
    const [job] = jobsOf(election, [{ ...ballot!, answers: Array(64).fill(ballot!.answers[0]) }])
    const fitting = Math.floor(ACCELERATED_BATCH_BYTES / job!.encoded.length)
    assert.ok(fitting < 20, 'a new pool expects to verify 20 ballots in time')
    await pool.verify(
      Array.from({ length: 20 }, (_, i) => ({ ...job!, id: `${i}` })),
      'normal',
    )
    assert.equal(sizes[0], fitting)
  })
})
