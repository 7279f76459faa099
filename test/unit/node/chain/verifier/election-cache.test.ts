import { strict as assert } from 'node:assert'
import { createElection } from '../../../../../core/election/setup/election.ts'
import { VerifierElectionCache } from '../../../../../node/chain/verifier/election-cache.ts'
import { anElection, aQuestion } from '../../../../support/election/builders.ts'

const KIB = 1024
const small = anElection({ questions: [aQuestion({ answers: ['Yes'], min: 0, max: 1 })] })
const answers = Array.from({ length: 50 }, (_, index) => `Candidate ${index}`)
const large = createElection({ ...small, questions: [aQuestion({ answers, min: 1, max: 1 })] })

describe('the elections that a thread remembers', () => {
  it('are forgotten when there is no room, first those that were not used for the longest time', () => {
    const known = new VerifierElectionCache<number>(80 * KIB)
    for (const number of [1, 2, 3]) known.add(`${number}`, small, number)
    assert.equal(known.get('1'), 1)
    known.add('4', small, 4)
    assert.deepEqual(
      ['1', '2', '3', '4'].map((hash) => known.get(hash)),
      [1, undefined, 3, 4],
    )
  })

  it('need more room the more answers they have, and the newest one is always kept', () => {
    const known = new VerifierElectionCache<string>(100 * KIB)
    known.add('small', small, 'small')
    known.add('large', large, 'large')
    assert.equal(known.get('small'), undefined)
    assert.equal(known.get('large'), 'large')
    known.add('small', small, 'small')
    assert.equal(known.get('large'), undefined)
  })
})
