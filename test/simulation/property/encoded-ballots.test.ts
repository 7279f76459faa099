import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { concat } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ORDER } from '../../../core/crypto/group.ts'
import { EncodedBallot } from '../../../core/election/ballots/encoded-ballot.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { verifyAnyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../../core/election/formats/ballot-bytes.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { addBallots, emptyTally, encodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import type { Ballot } from '../../../core/election/types.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import { aBallot, anElection, aVoter } from '../../support/election/builders.ts'
import { aCase, DAMAGE } from '../../support/election/random-ballots.ts'

describe('a ballot that stays in its compact form', () => {
  it('is the ballot that the decoder reads, or is left to the decoder, whichever byte is changed', () => {
    const election = anElection({})
    const encoded = encodeBallot(aBallot(election, aVoter(election, 'one')))
    let [read, left] = [0, 0]
    for (const [at, byte] of encoded.entries())
      for (const flipped of [1, 0x10, 0x80]) {
        const bytes = encoded.with(at, byte ^ flipped)
        const ballot = EncodedBallot.read(concat(Uint8Array.of(9), bytes), 1, () => election)
        if (ballot === undefined) {
          left++
          continue
        }
        read++
        const decoded = unwrap(decodeAnyBallot(bytes))
        assert.deepEqual([encodeAnyBallot(ballot), ballotId(ballot)], [bytes, ballotId(decoded)])
      }
    assert.ok(read > 0 && left > 0, 'both ways were taken')
  })

  it('is left to the decoder if it is cut, too long, of an unknown election, or has a scalar near the order', () => {
    const election = anElection({})
    const ballot = aBallot(election, aVoter(election, 'one'))
    const encoded = encodeBallot(ballot)
    const read = (bytes: Uint8Array): unknown => EncodedBallot.read(bytes, 0, () => election)
    assert.notEqual(read(encoded), undefined)
    for (let length = 0; length < encoded.length; length++)
      assert.equal(read(encoded.slice(0, length)), undefined)
    assert.equal(read(concat(encoded, Uint8Array.of(0))), undefined)
    assert.equal(
      EncodedBallot.read(encoded, 0, () => undefined),
      undefined,
    )
    for (const response of [ORDER - 1n, ORDER])
      assert.equal(read(encodeBallot({ ...ballot, signature: { ...ballot.signature, response } })), undefined)
  })

  it('gets the verdict of the decoded ballot, valid or not', async () => {
    await fc.assert(
      fc.property(aCase, ({ questions, dice }) => {
        const election = anElection({ questions })
        const voter = aVoter(election, 'one')
        const ballot = aBallot(election, voter)
        for (const one of [ballot, ...DAMAGE.map((damage) => damage(ballot, dice, voter))]) {
          const encoded = EncodedBallot.read(encodeBallot(one), 0, () => election)
          assert.ok(encoded !== undefined || one !== ballot)
          if (encoded === undefined) continue
          assert.deepEqual(verifyAnyBallots(election, [encoded]), verifyAnyBallots(election, [one]))
        }
      }),
      { numRuns: runsByDepth(5) },
    )
  })

  it("adds the same to a tally with its accelerator, with another ballot's, and without one", async () => {
    await fc.assert(
      fc.property(aCase, ({ questions }) => {
        const election = anElection({ questions })
        const [ballot, other] = ['one', 'two'].map((name) => aBallot(election, aVoter(election, name)))
        const encoded = EncodedBallot.read(encodeBallot(ballot!), 0, () => election)!
        const [own, foreign] = [ballot!, other!].map((one) => unwrap(accelerateBallot(election, one)))
        const sum = (one: Ballot, accelerator?: Uint8Array): Uint8Array =>
          encodeTally(addBallots(emptyTally(questions), [{ ballot: one, weight: 3n, accelerator }]))
        for (const accelerator of [own, foreign, own!.subarray(1), undefined])
          assert.deepEqual(sum(encoded, accelerator), sum(ballot!))
      }),
      { numRuns: runsByDepth(10) },
    )
  })
})
