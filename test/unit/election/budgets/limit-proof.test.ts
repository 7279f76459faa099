import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { bigEndian, concat, toBigEndian } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { ORDER } from '../../../../core/crypto/group.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { accelerateBallot } from '../../../../core/election/batch-verification/accelerate.ts'
import { limitProofBytes, listProvedLimits } from '../../../../core/election/budgets/limit-statement.ts'
import { encodeMarks, listMarksFaults } from '../../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { type OpenedBallot, proveLimits } from '../../../../core/election/budgets/prove-limits.ts'
import { toLimitClaim, verifyLimitProofs } from '../../../../core/election/budgets/verify-limits.ts'
import type { Ballot, Question } from '../../../../core/election/types.ts'
import { aBudget } from '../../../support/election/budgets.ts'
import { anElection, seeded, TORSION_POINTS, withTorsion } from '../../../support/election/builders.ts'
import {
  anOpenedBallot,
  forgeWithFalseSum,
  forgeWithLargeDigit,
} from '../../../support/election/limit-proofs.ts'

const random = seeded('limit proofs')

function aStage(budget: BudgetQuestion) {
  const election = anElection({ questions: [budget.question as Question] })
  const limits = listProvedLimits(election.questions, { questions: [budget.rule] })
  const claimOf = ({ ballot }: OpenedBallot, proof: Uint8Array) =>
    toLimitClaim(ballot, ballotId(ballot), proof)
  return {
    election,
    limits,
    claimOf,
    vote: (marks: readonly number[], secret = 5n) =>
      anOpenedBallot(election, secret, [encodeMarks(budget, marks)], random),
    prove: (opened: OpenedBallot) => proveLimits(election, limits, opened, random),
    holds: (opened: OpenedBallot, proof: Uint8Array) =>
      verifyLimitProofs(election, limits, [claimOf(opened, proof)])[0]!.ok,
  }
}

describe('a limit proof', () => {
  const { election, limits, claimOf, vote, prove, holds } = aStage(aBudget({ spending: { max: 1000 } }))
  const honest = vote([1, 0, 1, 0, 1])
  const proof = prove(honest)

  it('exists exactly for the marks that the rule allows, and always has the same length', async () => {
    const range = fc
      .tuple(fc.integer({ min: 1, max: 9 }), fc.nat(3))
      .map(([min, more]) => ({ min, max: min + more }))
    const three = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: 3, maxLength: 3 })
    const budgets = fc.oneof(
      fc.tuple(three(fc.constantFrom(0, 2, 3, 4, 4.01)), range).map(([costs, spending]) => {
        const categories = [{ name: 'Parks', projects: [0, 1], choices: { max: 1 } }]
        const { rule, question } = aBudget({ costs, categories })
        return { rule: { ...rule, spending }, question }
      }),
      range.map(({ min, max }) =>
        aBudget({ costs: [1, 1, 1] }, { kind: 'points', min, max, most: max, blank: true }),
      ),
    )

    const property = fc.property(budgets, three(fc.nat(3)), (budget, drawn) => {
      const marks = drawn.map((mark) => Math.min(mark, budget.rule.ballot?.most ?? 1))
      const stage = aStage(budget)
      const numbers = encodeMarks(budget, marks)
      fc.pre(numbers.filter(Boolean).length <= (budget.question as Question).max)
      fc.pre(stage.limits.every(({ min, max }) => min <= max))

      const opened = stage.vote(marks)
      if (listMarksFaults(budget, marks).length === 0) {
        const made = stage.prove(opened)
        return made.length === limitProofBytes(stage.limits) && stage.holds(opened, made)
      }
      assert.throws(() => stage.prove(opened))
      return [forgeWithFalseSum, forgeWithLargeDigit].every(
        (forge) => !stage.holds(opened, forge(stage.election, stage.limits, opened, random)),
      )
    })
    await fc.assert(property, { numRuns: 60 })
  })

  it('never holds for a range that no choice reaches', () => {
    const { question, rule } = aBudget({ costs: [100, 200], spending: { min: 150, max: 180 } })
    const stage = aStage({ rule, question: { ...question, blank: false } as Question })
    const opened = stage.vote([0, 1])
    assert.equal(stage.holds(opened, forgeWithFalseSum(stage.election, stage.limits, opened, random)), false)
  })

  it('T03 holds for no other ballot, credential, election or limit', () => {
    assert.ok(holds(honest, proof))
    const claim = claimOf(honest, proof)
    const other = claimOf(vote([1, 0, 1, 0, 1], 6n), proof)
    const verdicts = [
      ...verifyLimitProofs(election, limits, [
        { ...claim, id: other.id },
        { ...claim, credential: other.credential },
        { ...claim, ciphertextsAt: other.ciphertextsAt },
      ]),
      ...verifyLimitProofs({ ...election, fingerprint: 'another' }, limits, [claim]),
      ...verifyLimitProofs(election, [{ ...limits[0]!, max: limits[0]!.max + 1n }], [claim]),
    ]
    assert.deepEqual(
      verdicts.filter(({ ok }) => ok),
      [],
    )
  })

  it('T05 T06 fails with any other value, encoding or length', () => {
    const changed = [proof.subarray(32), concat(proof, new Uint8Array(32)), new Uint8Array()]
    for (let at = 0; at < proof.length; at += 32) {
      const word = proof.subarray(at, at + 32)
      const others =
        at < 6 * 32
          ? [
              election.publicKey.toBytes().reverse(),
              withTorsion(word, TORSION_POINTS.find((point) => !point.is0())!),
            ]
          : [1n, ORDER].map((more) => toBigEndian(bigEndian(word) + more, 32))
      changed.push(...others.map((other) => concat(proof.subarray(0, at), other, proof.subarray(at + 32))))
    }
    assert.deepEqual(
      changed.filter((one) => holds(honest, one)),
      [],
    )
  })

  it('has the same verdict with any accelerator', () => {
    const over = vote([1, 1, 0, 0, 0])
    const [right, other] = [honest, over].map(({ ballot }) =>
      unwrap(accelerateBallot(election, ballot as Ballot)),
    )
    // This forgery is for the ciphertexts of the accelerator, and for the id of the other ballot.
    const forged = prove({ ...honest, ballot: over.ballot })

    for (const accelerator of [
      right!,
      other!,
      right!.subarray(1),
      right!.subarray(0, 300),
      right!.map(() => 0),
    ]) {
      const claims = [claimOf(honest, proof), claimOf(over, forged)].map((claim) => ({
        ...claim,
        accelerator,
      }))
      assert.deepEqual(
        verifyLimitProofs(election, limits, claims).map(({ ok }) => ok),
        [true, false],
      )
    }
  })

  it('gets its own verdict among others, even if their errors cancel out', () => {
    const withLast = (more: bigint) =>
      concat(proof.subarray(0, -32), toBigEndian(bigEndian(proof.subarray(-32)) + more, 32))
    const claims = [proof, withLast(1n), withLast(-1n), prove(honest)].map((one) => claimOf(honest, one))
    assert.deepEqual(
      verifyLimitProofs(election, limits, claims).map(({ ok }) => ok),
      [true, false, false, true],
    )
  })
})
