/** The challenges and derived values of return codes. */
import { GENERATOR } from '../../../../core/crypto/group.ts'
import { dealReturnKey } from '../../../../core/election/return-codes/deal-key.ts'
import { computeDigits } from '../../../../core/election/return-codes/digits.ts'
import { makeEnvelopes } from '../../../../core/election/return-codes/envelopes.ts'
import { proveShare } from '../../../../core/election/return-codes/key.ts'
import { createElection } from '../../../../core/election/setup/election.ts'
import type { Ballot } from '../../../../core/election/types.ts'
import { aQuestion } from '../../../support/election/builders.ts'
import { type ChallengeInputs, type ChallengeRow, sameRandom } from './inputs.ts'

const placeOf = (the: ChallengeInputs) => ({ networkId: the.bytes('network'), uuid: the.text('uuid') })
const challengeIn = (answer: Uint8Array): Uint8Array => answer.subarray(2, 34)

export const RETURN_CODES: Readonly<Record<string, ChallengeRow>> = {
  'the digits of a line': (the) => {
    const question = aQuestion({ question: the.text('questions'), min: 1 })
    const texts = { name: the.text('name'), questions: [question, question] }
    const sheet = { ...placeOf(the), ...texts, credential: the.bytes('credential') }
    const line = the.either('question', 0, 2) + the.either('line', 0, 1)
    return computeDigits(the.scalar("printer's secret"), sheet)[line]
  },
  'the pad of a share': (the) => {
    const encryptionKeys = Array(4).fill(the.point('encryption key'))
    const place = { ...placeOf(the), threshold: 2, encryptionKeys }
    // With zeros for the secret and the other coefficient, an encrypted share is its pad.
    const draws = [() => new Uint8Array(64), the.random('randomness')]
    return dealReturnKey(0n, place, (length) => draws.shift()!(length)).shares[the.number('index')]
  },
  "a member's envelopes": (the) => {
    const questions = [aQuestion({ answers: ['Yes'] })]
    const parameters = { uuid: 'A'.repeat(14), name: 'N', publicKey: GENERATOR, questions }
    const election = createElection({ ...parameters, description: the.text('election') })
    const ballot: Ballot = {
      uuid: election.uuid,
      electionHash: new Uint8Array(32),
      credential: new Uint8Array(32),
      answers: [{ choices: [the.ciphertext('ballot')], individualProofs: [], overallProof: [] }],
      signature: { challenge: 1n, response: 1n },
    }
    const asked = { networkId: the.bytes('network'), election, ballot }
    return challengeIn(
      makeEnvelopes(asked, the.number('index'), the.scalar('share'), the.random('envelopes')),
    )
  },
  'a member has its share': (the) =>
    challengeIn(
      proveShare({ ...placeOf(the), index: the.number('index') }, the.scalar('share'), sameRandom()),
    ),
}
