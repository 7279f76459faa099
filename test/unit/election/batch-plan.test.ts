import { strict as assert } from 'node:assert'
import { arithmetic } from '../../../core/crypto/points.ts'
import { ballotPlan, isRecord } from '../../../core/election/batch-verification/batch-plan.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { MAX_UUID_LENGTH } from '../../../core/election/limits.ts'
import { createElection } from '../../../core/election/setup/election.ts'
import type { Election, ElectionParameters, Question } from '../../../core/election/types.ts'
import { anAcceleratedBallot, outcomes, TOOLS } from '../../support/election/accelerated.ts'
import { anElection, aQuestion } from '../../support/election/builders.ts'

const KERNEL = { ...TOOLS, withBatch: arithmetic().withBatch }
const yesOrNo = (parameters: Partial<ElectionParameters> = {}): Election => {
  const questions = [aQuestion({ answers: ['Yes'], min: 0, max: 1 })]
  return createElection({ ...anElection({ questions }), ...parameters })
}

describe('the plan of a batch', () => {
  it('knows the places of every point and number of a ballot, and leaves what all ballots share', () => {
    const election = yesOrNo()
    const plan = ballotPlan(election)
    const { ballot } = anAcceleratedBallot(election)
    const bytes = encodeBallot(ballot)
    assert.ok(isRecord(plan, bytes))
    // A credential and a ciphertext; a signature, a 0/1 proof and an overall proof of two branches each.
    assert.equal(plan.written.length, 3)
    assert.equal(plan.equations.length, 4)
    assert.equal(plan.messages.length, 4)
    const shared = plan.fixed.reduce((sum, part) => sum + part.bytes.length, 0)
    assert.equal(bytes.length - shared, 32 * (3 + 2 * 5))
    for (const { at } of plan.fixed) {
      const changed = Uint8Array.from(bytes)
      changed[at]! ^= 1
      assert.ok(!isRecord(plan, changed), `${at}`)
    }
    assert.ok(!isRecord(plan, bytes.subarray(1)))
    assert.ok(!isRecord(ballotPlan(yesOrNo({ description: 'Another one.' })), bytes))
  })

  it('is remembered for an election, and is the same for its twin', () => {
    const [one, twin] = [yesOrNo(), yesOrNo()]
    assert.equal(ballotPlan(one), ballotPlan(one))
    assert.deepEqual(ballotPlan(one), ballotPlan(twin))
  })

  it('shares its equations with elections of the same form, and still refuses their ballots', () => {
    const [election, other] = [yesOrNo(), yesOrNo({ description: 'Another one.' })]
    assert.equal(ballotPlan(election).equations, ballotPlan(other).equations)
    assert.notDeepEqual(ballotPlan(election).messages, ballotPlan(other).messages)
    assert.deepEqual(
      outcomes(
        [election, other].map((one) => anAcceleratedBallot(one)),
        KERNEL,
      ),
      ['valid right', 'valid right'],
    )
    assert.ok(!isRecord(ballotPlan(other), encodeBallot(anAcceleratedBallot(election).ballot)))
  })

  it('is right for identifiers that look like points, and for texts of any kind', () => {
    for (const uuid of ['abcdef123456789'.repeat(5).slice(0, MAX_UUID_LENGTH), '1'.repeat(MAX_UUID_LENGTH)]) {
      const election = yesOrNo({ uuid, name: 'sig|prove|"a",\u007f\u{1f5f3}' })
      assert.deepEqual(outcomes([anAcceleratedBallot(election)], KERNEL), ['valid right'])
    }
  })

  it('is right for large questions and many of them, on the kernel as in BigInt', () => {
    const questions = [
      aQuestion({ answers: Array.from({ length: 50 }, (_, index) => `${index}`), min: 0, max: 50 }),
      aQuestion({ answers: ['x'], blank: true, min: 0, max: 1 }),
      ...Array.from({ length: 6 }, (): Question => aQuestion({ answers: ['x', 'y'], min: 1, max: 2 })),
    ]
    const sent = anAcceleratedBallot(anElection({ questions }))
    for (const tools of [KERNEL, TOOLS])
      assert.deepEqual(outcomes([sent, sent], tools), ['valid right', 'valid right'])
  })
})
