import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { verifyBallot } from '../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { acceleratorBytes } from '../../../core/election/batch-verification/accelerator.ts'
import { verifySentBallots } from '../../../core/election/batch-verification/verify-accelerated.ts'
import type { Ballot, Election } from '../../../core/election/types.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import {
  anAcceleratedBallot,
  asSent,
  pointsOf,
  TOOLS,
  withPoint,
} from '../../support/election/accelerated.ts'
import { anElection, aVoter, TORSION_POINTS } from '../../support/election/builders.ts'
import { withSignaturePoint } from '../../support/election/false-accelerators.ts'
import { aCase, anAnswer, DAMAGE } from '../../support/election/random-ballots.ts'

/** The accelerators that somebody could think of for a ballot that came of a good one. */
function accelerators(
  election: Election,
  damaged: Ballot,
  good: Uint8Array,
  dice: number,
): readonly Uint8Array[] {
  const place = dice % pointsOf(good).length
  const made = accelerateBallot(election, damaged)
  return [
    good,
    ...(made.ok ? [made.value] : []),
    ...(made.ok ? [withSignaturePoint(damaged, good)] : []),
    withPoint(good, place, (point) => point.add(GENERATOR)),
    good.subarray(0, good.length - 1 - (dice % 64)),
  ]
}

describe('the verification with accelerators, whatever the election', () => {
  it('takes every valid ballot, alone and among others, also with components of small order', async () => {
    await fc.assert(
      fc.property(aCase, fc.nat(7), ({ questions, dice }, torsion) => {
        const election = anElection({ questions })
        const answers = questions.map((question) => anAnswer(question, dice))
        const one = anAcceleratedBallot(election, aVoter(election, 'one'), answers)
        const two = anAcceleratedBallot(election, aVoter(election, 'two'))
        assert.equal(one.accelerator.length, acceleratorBytes(questions))
        assert.deepEqual(unwrap(accelerateBallot(election, one.ballot)), one.accelerator)
        assert.deepEqual(verifyBallot(election, one.ballot), { ok: true, value: undefined })
        const place = dice % pointsOf(one.accelerator).length
        const mixed = withPoint(one.accelerator, place, (point) => point.add(TORSION_POINTS[torsion]!))
        for (const { verdict, accelerator } of verifySentBallots(
          asSent([one, two, { ...one, accelerator: mixed }]),
          TOOLS,
        ))
          assert.deepEqual([verdict.ok, accelerator], [true, 'right'])
      }),
      { numRuns: runsByDepth(6) },
    )
  })

  it('agrees with the exact verification on every damaged ballot, whatever comes beside it', async () => {
    await fc.assert(
      fc.property(aCase, fc.nat(DAMAGE.length - 1), ({ questions, dice }, kind) => {
        const election = anElection({ questions })
        const voter = aVoter(election, 'one')
        const good = anAcceleratedBallot(election, voter)
        const damaged = DAMAGE[kind]!(good.ballot, dice, voter)
        const expected = verifyBallot(election, damaged)
        const beside = accelerators(election, damaged, good.accelerator, dice)
        const sent = beside.map((accelerator) => ({ election, ballot: damaged, accelerator }))
        for (const { verdict, accelerator } of verifySentBallots(asSent(sent), TOOLS)) {
          assert.deepEqual(verdict, expected)
          assert.ok(expected.ok || accelerator === 'wrong')
        }
        // The good one among them stays good.
        assert.deepEqual(verifySentBallots(asSent([...sent.slice(0, 2), good]), TOOLS).at(-1), {
          verdict: { ok: true, value: undefined },
          accelerator: 'right',
        })
      }),
      { numRuns: runsByDepth(10) },
    )
  })
})
