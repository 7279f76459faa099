/** The counting method in the `extra` of a question. */
import { strict as assert } from 'node:assert'
import { METHODS } from '../../../core/election/counting/count.ts'
import { methodExtra, type StatedMethod, statedMethod } from '../../../core/election/numbers/stated-method.ts'
import type { NumbersQuestion } from '../../../core/election/question-types.ts'

const asked = (extra?: string): NumbersQuestion => ({
  type: 'NonHomomorphic',
  question: 'Who?',
  answers: ['Ada', 'Bo', 'Cy'],
  ...(extra !== undefined && { extra }),
})

const GRADES = ['Good', 'Fair', 'Poor']

describe('the method that a question states', () => {
  it('has the forms of the official server, which come out byte for byte', () => {
    const forms = {
      schulze: '{"type":"PreferentialVoting","blank":true,"method":"Schulze"}',
      stv: '{"type":"PreferentialVoting","blank":false,"seats":2,"method":"STV"}',
      'majority-judgment-belenios':
        '{"type":"ScoreVoting","blank":true,"method":"MajorityJudgment","grades":["Good","Poor"]}',
    }
    for (const [method, extra] of Object.entries(forms)) {
      const stated = statedMethod(asked(extra))
      assert.ok(stated !== undefined, method)
      assert.equal(stated.method, method)
      assert.equal(methodExtra(stated), extra)
    }
  })

  it('is read as it was written, for every method and setting', () => {
    for (const method of METHODS) {
      const isGraded = method.startsWith('majority-judgment')
      const plain: StatedMethod = {
        method,
        settings: {
          answers: 3,
          ...(method.endsWith('stv') && { seats: 1 }),
          ...(isGraded && { grades: 3 }),
          ...(method === 'score' && { most: 5 }),
        },
        grades: isGraded ? GRADES : [],
        isBlankAllowed: true,
      }
      const full: StatedMethod = {
        ...plain,
        settings: {
          ...plain.settings,
          ...(method !== 'instant-runoff' && { seats: 2 }),
          looksBack: true,
          tieOrder: [2, 0, 1],
        },
        isBlankAllowed: false,
      }
      for (const stated of [plain, full])
        assert.deepEqual(statedMethod(asked(methodExtra(stated))), stated, method)
    }
  })

  it('fills no more seats than there are answers', () => {
    const stated = statedMethod(asked('{"type":"PreferentialVoting","blank":true,"seats":9,"method":"STV"}'))
    assert.equal(stated?.settings.seats, 3)
  })

  it('is unknown if the question states none, or settings that the method cannot have', () => {
    assert.equal(statedMethod(asked()), undefined)
    const ranked = { type: 'PreferentialVoting', method: 'Schulze' }
    assert.ok(statedMethod(asked(JSON.stringify(ranked))))
    for (const extra of [
      [1],
      {},
      { ...ranked, method: 'Kemeny' },
      { ...ranked, type: 'ScoreVoting' },
      { ...ranked, seats: 0 },
      { ...ranked, blank: 'yes' },
      { ...ranked, ties: 'Lot' },
      { ...ranked, tieOrder: [0, 1] },
      { ...ranked, tieOrder: [0, 1, 1] },
      { ...ranked, method: 'STV' },
      { ...ranked, method: 'InstantRunoff', seats: 2 },
      { type: 'ScoreVoting', method: 'MajorityJudgment' },
      { type: 'ScoreVoting', method: 'Score', points: 256 },
    ])
      assert.equal(statedMethod(asked(JSON.stringify(extra))), undefined, JSON.stringify(extra))
  })
})
