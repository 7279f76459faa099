import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { unwrap } from '../../../core/base/result.ts'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { ORDER } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { createKernelArithmetic } from '../../../core/crypto/kernel/kernel-arithmetic.ts'
import { KERNEL_KINDS } from '../../../core/crypto/kernel/kinds.ts'
import { createKernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { createPlainArithmetic } from '../../../core/crypto/plain-arithmetic.ts'
import { EncodedBallot } from '../../../core/election/ballots/encoded-ballot.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { ballotPlan, isRecord } from '../../../core/election/batch-verification/batch-plan.ts'
import { ballotJson } from '../../../core/election/formats/ballot-json.ts'
import { decodeBallot, encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import { aBallot, anElection, aVoter } from '../../support/election/builders.ts'
import { aCase, DAMAGE } from '../../support/election/random-ballots.ts'

const ARITHMETICS: readonly GroupArithmetic[] = [
  createPlainArithmetic(),
  ...KERNEL_KINDS.map((kind) => createKernelArithmetic(createKernelMemory(kind)!)),
]

describe('the id of a ballot out of its compact form', () => {
  it('is the hash of its JSON, valid or not, whatever election it is said to be of', async () => {
    let [records, others] = [0, 0]
    await fc.assert(
      fc.property(aCase, aCase, ({ questions, dice }, another) => {
        const election = anElection({ questions })
        const voter = aVoter(election, 'one')
        const ballot = aBallot(election, voter)
        for (const one of [ballot, ...DAMAGE.map((damage) => damage(ballot, dice, voter))]) {
          const expected = sha256(ballotJson(one))
          const encoded = encodeBallot(one)
          for (const claimed of [election, anElection(another)]) {
            const read = EncodedBallot.read(encoded, 0, () => claimed) ?? unwrap(decodeBallot(encoded))
            assert.deepEqual([ballotId(read), ballotJson(read)], [expected, ballotJson(one)])
          }
          const plan = ballotPlan(election)
          if (!isRecord(plan, encoded)) {
            others++
            continue
          }
          records++
          for (const arithmetic of ARITHMETICS)
            assert.deepEqual(arithmetic.hashText(plan, encoded), expected, arithmetic.kind)
        }
      }),
      { numRuns: runsByDepth(20) },
    )
    assert.ok(records > 0 && others > 0, 'both ways were taken')
  })

  it('has numbers of every length, with as many zeros as there are', () => {
    const election = anElection({})
    const ballot = aBallot(election, aVoter(election, 'one'))
    const numbers = [0n, 1n, ORDER - 1n, 2n ** 32n - 1n, 2n ** 32n, 2n ** 224n]
    for (let digits = 1; digits <= 75; digits++)
      numbers.push(10n ** BigInt(digits) - 1n, 10n ** BigInt(digits))
    for (const number of numbers) {
      const one = { ...ballot, signature: { challenge: number, response: ORDER - 1n - number } }
      for (const arithmetic of ARITHMETICS)
        assert.deepEqual(
          arithmetic.hashText(ballotPlan(election), encodeBallot(one)),
          sha256(ballotJson(one)),
          `${arithmetic.kind}: ${number}`,
        )
    }
  })
})
