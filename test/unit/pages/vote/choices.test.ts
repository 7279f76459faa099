/** Choices, as the page checks them and as a ballot has them. */
import assert from 'node:assert/strict'
import { encodeChoice, excessOf, isSkipped, NO_CHOICE } from '../../../../apps/pages/vote/choices.ts'
import type { Question } from '../../../../client/pages.ts'

const question = (min: number, max: number, blank = false): Question => ({
  question: 'Which projects come next?',
  answers: ['A school', 'A park', 'A library'],
  blank,
  min,
  max,
})

describe('a choice', () => {
  it('becomes a 1 for each chosen answer, in the order of the question', () => {
    assert.deepEqual(encodeChoice(question(0, 2), { answers: [2, 0], isBlank: false }), [1, 0, 1])
    assert.deepEqual(encodeChoice(question(0, 2), NO_CHOICE), [0, 0, 0])
  })

  it('has the blank vote first, where one is allowed', () => {
    assert.deepEqual(encodeChoice(question(1, 1, true), { answers: [], isBlank: true }), [1, 0, 0, 0])
    assert.deepEqual(encodeChoice(question(1, 1, true), { answers: [1], isBlank: false }), [0, 0, 1, 0])
  })

  it('is refused with too few or too many answers, but not as a blank vote', () => {
    assert.deepEqual(excessOf(question(1, 1, true), NO_CHOICE), { kind: 'too-few', chosen: 0 })
    assert.equal(excessOf(question(1, 1, true), { answers: [], isBlank: true }), undefined)
    assert.equal(excessOf(question(0, 2), NO_CHOICE), undefined)
    assert.equal(excessOf(question(0, 2), { answers: [0, 1], isBlank: false }), undefined)
    assert.deepEqual(excessOf(question(0, 2), { answers: [0, 1, 2], isBlank: false }), {
      kind: 'too-many',
      chosen: 3,
    })
  })

  it('is no skipped question if it is a blank vote', () => {
    assert.equal(isSkipped(NO_CHOICE), true)
    assert.equal(isSkipped({ answers: [], isBlank: true }), false)
  })
})
