import { strict as assert } from 'node:assert'
import { CHALLENGE_CHARACTERS_MAX, CHALLENGE_LIST_MAX } from '../../../client/limits.ts'
import { type ChallengeChecks, verifyChallenge } from '../../../client/voting/challenge.ts'
import { createChallenge } from '../../../client/voting/challenge-file.ts'
import { toBase64 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encryptAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { ballotCommitment } from '../../../core/election/formats/ballot-json.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import type { NumbersQuestion } from '../../../core/election/question-types.ts'
import { createElection } from '../../../core/election/setup/election.ts'
import { anElection } from '../../support/election/builders.ts'
import { beleniosOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import {
  aVotersElection,
  challengeOf,
  madeBallot,
  VOTERS_UUID,
} from '../../support/ledger/voters-election.ts'

const chain = aVotersElection()
const trust = { genesis: chain.genesis, networkId: chain.networkId }
const election = beleniosOf(chain, VOTERS_UUID)
const honest = madeBallot(chain)
const HONEST = createChallenge(challengeOf(chain, honest))

function refusal(json: string, checks: ChallengeChecks = { trust, election }): string {
  const verified = verifyChallenge(json, checks)
  return verified.ok ? '' : `${verified.error.code}: ${verified.error.detail}`
}

describe('a challenge', () => {
  it('says in words what the ballot would have said, and proves which election it was made for', () => {
    const verified = unwrap(verifyChallenge(HONEST, { trust }))
    assert.deepEqual(verified.choices, [{ question: 'Shall it be built?', chosen: ['Yes'] }])
    assert.equal(verified.certifiedAt, chain.state.head.height)
    assert.equal(unwrap(verifyChallenge(HONEST, {})).certifiedAt, undefined)
  })

  it('T39 convicts a device that encrypted another choice than the one it was asked for', () => {
    const lie = createChallenge(challengeOf(chain, madeBallot(chain, [[0, 1]])))
    assert.match(
      refusal(lie),
      /^device-lies: question 1: choice 1: the ciphertext encrypts 0, the answer is 1: the device did not/,
    )
  })

  it('T39 convicts a device that showed another commitment than that of the ballot it opens', () => {
    const commitment = toBase64(ballotCommitment(madeBallot(chain, [[0, 1]], 'the real ballot').unsigned))
    assert.match(refusal(HONEST, { trust, commitment }), /^device-lies: .* it is not the ballot/)
    const own = toBase64(ballotCommitment(honest.unsigned))
    assert.equal(refusal(HONEST, { trust, commitment: own }), '')
    assert.match(refusal(HONEST.replace(own, commitment)), /^device-lies: .* it is not the ballot/)
  })

  it('T26 convicts a device that encrypted for another election key, by what the file itself proves', () => {
    const { publicKey } = anElection({ seed: 'another key' })
    const lie = madeBallot(chain, undefined, undefined, createElection({ ...election, publicKey }))
    const file = createChallenge(challengeOf(chain, lie))
    assert.match(refusal(file, { trust }), /^wrong-election: .* do not vote with this device$/)
    assert.match(refusal(file, { election }), /^wrong-election: /)
    assert.equal(refusal(file, {}), '', 'which needs the genesis file at least')
  })

  it('T26 is refused where its proof is of another credential, or of none', () => {
    const parts = challengeOf(chain, honest)
    const stranger = { ...honest.unsigned, credential: new Uint8Array(32).fill(1) }
    const { certified } = challengeOf(chain, { ...honest, unsigned: stranger })
    assert.match(refusal(createChallenge({ ...parts, certified })), /^bad-proof: /)
  })

  it('T15 is refused for another network', () => {
    const networkId = new Uint8Array(32)
    assert.match(refusal(createChallenge({ ...challengeOf(chain, honest), networkId })), /^wrong-network: /)
  })

  it('has one text: a change of any character is noticed', () => {
    // Of what is drawn for proofs, a true branch does not need half: that may be anything.
    const [from, to] = [HONEST.indexOf('"randomness"'), HONEST.indexOf('"ballot"')]
    const step = Math.ceil(HONEST.length / 500)
    for (let at = 0; at < HONEST.length; at += step) {
      if (at > from && at < to) continue
      const other = HONEST.slice(0, at) + (HONEST[at] === '1' ? '2' : '1') + HONEST.slice(at + 1)
      assert.notEqual(refusal(other), '', `a change at ${at} went unnoticed`)
    }
    for (const other of [HONEST.replace('{', '{ '), '', '[]\n', 'null\n'])
      assert.match(refusal(other), /^challenge-malformed: /)
  })

  it('is the same with other line ends, or none, and a byte-order mark', () => {
    for (const copied of [HONEST.trimEnd(), HONEST.replace('\n', '\r\n'), `\ufeff${HONEST}\n`])
      assert.equal(refusal(copied), '')
  })

  it('is read up to its limit and not beyond', () => {
    const blank = ' '.repeat(CHALLENGE_CHARACTERS_MAX)
    assert.match(refusal(`${blank}\n`), /not a complete challenge: the value is not an object/)
    assert.match(refusal(`${blank} \n`), /characters, at most/)
    const answers = (count: number): string =>
      HONEST.replace('"answers":[[1,0]]', `"answers":[${Array<string>(count).fill('[1]').join()}]`)
    assert.match(refusal(answers(CHALLENGE_LIST_MAX)), /^device-lies: 512 answers to 1 questions/)
    assert.match(
      refusal(answers(CHALLENGE_LIST_MAX + 1)),
      /^challenge-malformed: .*: answers is not an array/,
    )
  })
})

const APPROVAL: NumbersQuestion = {
  type: 'NonHomomorphic',
  question: 'Who?',
  answers: ['Ada', 'Ben'],
  extra: JSON.stringify({ type: 'ScoreVoting', method: 'Approval' }),
}

describe('a device that encrypts an answer which the count leaves out', () => {
  it('T39 is convicted by a challenge, although the approved names are right', () => {
    const chain = aVotersElection()
    const parts = challengeOf(chain, madeBallot(chain))
    const election = createAnyElection({ ...parts.election, questions: [APPROVAL] })
    const check = (answer: readonly number[]): ReturnType<typeof verifyChallenge> => {
      const chance = recorded(seededRandom('device'))
      const ballot = unwrap(encryptAnyBallot(election, parts.ballot.credential, [answer], chance.random))
      const opening = { answers: [answer], randomness: chance.drawn() }
      return verifyChallenge(createChallenge({ ...parts, election, ballot, opening }), {})
    }
    assert.deepEqual(unwrap(check([1, 0])).choices[0]?.chosen, ['Ada'])
    const spoiled = check([1, 2])
    assert.equal(spoiled.ok || spoiled.error.code, 'device-lies')
  })
})
