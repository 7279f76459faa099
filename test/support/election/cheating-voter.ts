/**
 * An adversary: a voter with a valid credential who encrypts any numbers (2, -1, too many, too few) and makes
 * the best possible proofs. If one branch of a proof's statement is true, the proof is honest. Otherwise
 * every branch is simulated, which is the best that anybody can do without breaking the hash.
 */
import { toHex } from '../../../core/base/bytes.ts'
import {
  encodePoint,
  GENERATOR,
  modOrder,
  multiply,
  type Point,
  pointsToHex,
} from '../../../core/crypto/group.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import {
  BLANK_BRANCHES,
  buildIntervalPrefix,
  buildS,
  buildS0,
  firstCounted,
  listOverallBranches,
  type ProofBranch,
} from '../../../core/election/homomorphic/proofs.ts'
import type { Ballot, Election, EncryptedAnswer, Proof, Question } from '../../../core/election/types.ts'
import { signedBy, type TestVoter } from './builders.ts'
import { proveDisjunction } from './prove-disjunction.ts'

interface Choice {
  readonly alpha: Point
  readonly beta: Point
  readonly randomness: bigint
  readonly plaintext: number
}

/** Creates a signed ballot with any plaintexts. */
export function cheatingBallot(
  election: Election,
  voter: TestVoter,
  plaintexts: readonly (readonly number[])[],
  random: Random,
): Ballot {
  const s0 = buildS0(election.fingerprint, toHex(voter.publicCredential))
  const answers = election.questions.map((question, index) =>
    cheatingAnswer(election.publicKey, question, s0, plaintexts[index]!, random),
  )
  const unsigned = {
    uuid: election.uuid,
    electionHash: election.hash,
    credential: voter.publicCredential,
    answers,
    signature: { challenge: 0n, response: 0n },
  }
  return signedBy(unsigned, voter.secret)
}

function cheatingAnswer(
  key: Point,
  question: Question,
  s0: string,
  plaintexts: readonly number[],
  random: Random,
): EncryptedAnswer {
  const choices = plaintexts.map((plaintext): Choice => {
    const randomness = randomScalar(random)
    const alpha = multiply(GENERATOR, randomness)
    const beta = multiply(key, randomness).add(multiply(GENERATOR, modOrder(BigInt(plaintext))))
    return { alpha, beta, randomness, plaintext }
  })
  const sum = choices.slice(firstCounted(question)).reduce((a, b) => ({
    alpha: a.alpha.add(b.alpha),
    beta: a.beta.add(b.beta),
    randomness: modOrder(a.randomness + b.randomness),
    plaintext: a.plaintext + b.plaintext,
  }))
  const texts = choices.map(({ alpha, beta }) => pointsToHex([alpha, beta]).join(','))
  const s = buildS(s0, texts)
  const prove = (text: string, branches: readonly ProofBranch[]): readonly Proof[] => {
    const witnesses = branches.map(({ of, value }) => ({ ...(of === 'sum' ? sum : choices[of]!), value }))
    const truth = witnesses.findIndex(({ plaintext, value }) => plaintext === value)
    return proveDisjunction(text, key, witnesses, truth, random).proofs
  }
  const overall = question.blank
    ? `bproof1|${s}|`
    : buildIntervalPrefix(s, pointsToHex([sum.alpha, sum.beta]).join(','))
  return {
    choices: choices.map(({ alpha, beta }) => ({ alpha: encodePoint(alpha), beta: encodePoint(beta) })),
    individualProofs: texts.map((text, index) =>
      prove(
        buildIntervalPrefix(s0, text),
        [0, 1].map((value) => ({ of: index, value })),
      ),
    ),
    overallProof: prove(overall, listOverallBranches(question)),
    ...(question.blank ? { blankProof: prove(`bproof0|${s}|`, BLANK_BRANCHES) } : {}),
  }
}
