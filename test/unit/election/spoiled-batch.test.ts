/**
 * A ballot with bytes that are not a point must not change the verdict on ballots that are verified with it.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, multiply } from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { verifyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import { buildProofPrefixes, buildS0 } from '../../../core/election/homomorphic/proofs.ts'
import type { Ballot, Proof } from '../../../core/election/types.ts'
import {
  aBallot,
  anElection,
  aQuestion,
  aVoter,
  signedBy,
  withAnswer,
} from '../../support/election/builders.ts'
import { aSpoiler } from '../../support/election/spoiler.ts'

const question = aQuestion({ answers: ['Yes'], min: 0, max: 1 })
const election = anElection({ questions: [question] })
const mallory = aVoter(election, 'mallory')

const codesOf = (ballots: readonly Ballot[]): readonly string[] =>
  verifyBallots(election, ballots).map((verdict) => (verdict.ok ? 'accepted' : verdict.error.code))

/** A signed ballot whose ciphertext leads to Z = 0 in both halves. */
function aSpoilingBallot(): Ballot {
  const { point, other, challenge, response } = aSpoiler(election.publicKey)
  const proof = { challenge, response }
  const answer = { choices: [{ alpha: point, beta: other }], individualProofs: [[proof, proof]] }
  return signedBy(withAnswer(aBallot(election, mallory), 0, answer), mallory.secret)
}

/**
 * A signed ballot with a thousand votes. Its challenges are right if its sum and all commitments are (0, 0).
 */
function aForgedBallot(): Ballot {
  const alpha = encodePoint(GENERATOR)
  const beta = encodePoint(election.publicKey.add(multiply(GENERATOR, 1000n)))
  const ciphertext = `${toHex(alpha)},${toHex(beta)}`
  const s0 = buildS0(election.fingerprint, toHex(mallory.publicCredential))
  const zeros = `${'0'.repeat(64)},${'0'.repeat(64)}`
  const [individual, overall] = buildProofPrefixes(question, s0, [ciphertext], () => zeros).map(
    (text): readonly Proof[] => [
      { challenge: hashToScalar(`${text}${zeros},${zeros}`), response: 1n },
      { challenge: 0n, response: 1n },
    ],
  )
  const answer = { choices: [{ alpha, beta }], individualProofs: [individual!], overallProof: overall! }
  return signedBy(withAnswer(aBallot(election, mallory), 0, answer), mallory.secret)
}

describe('T43 a malformed point among ballots that are verified together', () => {
  it('does not make a forged ballot pass', () => {
    assert.deepEqual(codesOf([aSpoilingBallot(), aForgedBallot()]), ['point-malformed', 'individual-proof'])
  })

  it('does not make an honest ballot fail', () => {
    const honest = aBallot(election)
    assert.deepEqual(codesOf([honest, aSpoilingBallot(), honest]), [
      'accepted',
      'point-malformed',
      'accepted',
    ])
  })
})
