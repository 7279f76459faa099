/** Creates elections and ballots for the measurements, in Node.js and in web pages. */
import { randomBytes } from '@noble/hashes/utils.js'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { createElection, createUuid } from '../../../core/election/setup/election.ts'
import type { Ballot, Election } from '../../../core/election/types.ts'
import { createCredential, credentialSecret } from '../../../core/election/voters/credentials.ts'

export const random = (length: number): Uint8Array => randomBytes(length)

export interface BallotSample {
  readonly name: string
  readonly election: Election
  readonly answers: readonly (readonly number[])[]
}

function anElection(answers: number, min: number): Election {
  const names = Array.from({ length: answers }, (_, index) => `answer ${index}`)
  return createElection({
    name: 'bench',
    description: '',
    publicKey: multiplySecret(GENERATOR, deriveScalar(random(32), 'bench')),
    uuid: createUuid(random),
    questions: [{ question: 'Which?', answers: names, blank: false, min, max: 1 }],
  })
}

/** Yes or no: one ciphertext. */
export function yesOrNo(): BallotSample {
  return { name: 'yes-no', election: anElection(1, 0), answers: [[1]] }
}

/** One of `count` answers: as many ciphertexts. */
export function oneOf(count: number): BallotSample {
  const answers = [Array.from({ length: count }, (_, choice) => (choice === 1 ? 1 : 0))]
  return { name: `one-of-${count}`, election: anElection(count, 1), answers }
}

export function aBallot({ election, answers }: BallotSample): Ballot {
  const secret = credentialSecret(election.uuid, createCredential(random))
  return unwrap(createBallot(election, secret, answers, random))
}
