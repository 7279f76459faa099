import { strict as assert } from 'node:assert'
import { readCandidates, readChoice } from '../../../apps/cli/voting/typed-answers.ts'
import { setLanguage, setTranslations } from '../../../apps/pages/parts/original.ts'
import { createChallenge, verifyChallenge } from '../../../client/voting/challenge.ts'
import { unwrap } from '../../../core/base/index.ts'
import { recorded } from '../../../core/election/index.ts'
import { createAnyElection, encryptAnyBallot, type NumbersQuestion } from '../../../core/election/internal.ts'
import { observersHtml } from '../../support/client/observers-html.ts'
import { figuresWith } from '../../support/client/sample-results.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, challengeOf, madeBallot } from '../../support/ledger/voters-election.ts'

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

describe('an administrator who writes misleading texts', () => {
  it('cannot rename the winner on the page of results by a translation', async () => {
    setTranslations({ en: { Ada: 'Ben', Ben: 'Ada' } })
    setLanguage('en')
    try {
      const page = await observersHtml(figuresWith(APPROVAL, { result: [[]], numbers: [[[1, 0]]] }))
      assert.match(page, /Winner[^<]*Ada/)
    } finally {
      setTranslations({})
    }
  })

  it('does not get the votes that are typed for a namesake', () => {
    const question = {
      question: 'Who?',
      answers: ['Jo Ann', 'Joann', 'Cy', 'Cy'],
      min: 1,
      max: 1,
      blank: false,
    }
    assert.deepEqual(readChoice(question, 'Joann'), [0, 1, 0, 0])
    assert.match(String(readChoice(question, 'Cy')), /Several answers/)
    const answers = ['Ada', 'Ben'].map((candidate) => ['Greens', candidate])
    assert.match(String(readCandidates({ answers }, 'Greens')), /Several lists/)
  })
})
