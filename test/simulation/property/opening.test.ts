import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { unwrap } from '../../../core/base/result.ts'
import { encryptAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { DRAW_BYTES, recorded } from '../../../core/election/ballots/opening.ts'
import { verifyOpening } from '../../../core/election/ballots/verify-opening.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { anElection, aQuestion, aVoter, seeded } from '../../support/election/builders.ts'

/** A question with an answer to it, and another answer. */
interface Answered {
  readonly question: AnyQuestion
  readonly answer: readonly number[]
  readonly other: readonly number[]
}

const choice: fc.Arbitrary<Answered> = fc
  .record({
    choices: fc.integer({ min: 1, max: 3 }),
    blank: fc.boolean(),
    chosen: fc.nat(),
    isBlank: fc.boolean(),
  })
  .map(({ choices, blank, chosen, isBlank }) => {
    const marks = Array.from({ length: choices }, (_, i) => (chosen >> i) & 1)
    const answer = isBlank && blank ? marks.map(() => 0) : marks
    const whole = blank ? [isBlank ? 1 : 0, ...answer] : answer
    return {
      question: aQuestion({ answers: marks.map((_, i) => `${i}`), blank, min: 0, max: choices }),
      answer: whole,
      other: whole.map((value, i) => (i === whole.length - 1 ? 1 - value : value)),
    }
  })

const lists: fc.Arbitrary<Answered> = fc
  .record({
    sizes: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 3 }),
    list: fc.nat(),
    chosen: fc.nat(),
  })
  .map(({ sizes, list, chosen }) => {
    const answerFor = (which: number): readonly number[] =>
      sizes.flatMap((size, i) => {
        const marks = Array.from({ length: size }, (_, k) => Number(k === chosen % size || (chosen >> k) & 1))
        return i === which % sizes.length ? [1, ...marks] : [0, ...marks.map(() => 0)]
      })
    const answers = sizes.map((size, i) => Array.from({ length: size + 1 }, (_, k) => `${i}.${k}`))
    return {
      question: { type: 'Lists', question: 'Who?', answers },
      answer: answerFor(list),
      other: answerFor(list + 1),
    }
  })

const numbers: fc.Arbitrary<Answered> = fc
  .record({
    answer: fc.array(fc.integer({ min: 0, max: 255 }), { minLength: 1, maxLength: 30 }),
    at: fc.nat(),
    shift: fc.integer({ min: 1, max: 255 }),
  })
  .map(({ answer, at, shift }) => ({
    question: { type: 'NonHomomorphic', question: 'In which order?', answers: answer.map((_, i) => `${i}`) },
    answer,
    other: answer.map((value, i) => (i === at % answer.length ? (value + shift) % 256 : value)),
  }))

const ballots = fc.array(fc.oneof(choice, lists, numbers), { minLength: 1, maxLength: 3 })

describe('whatever is asked and answered', () => {
  it('T39 an honest device is believed, and none that changes an answer or what a ciphertext was made with', async () => {
    await fc.assert(
      fc.property(ballots, fc.string(), fc.nat(), fc.nat(7), (asked, seed, at, bit) => {
        const election = createAnyElection({
          ...anElection(),
          questions: asked.map(({ question }) => question),
        })
        const { publicCredential } = aVoter(anElection())
        const answers = asked.map(({ answer }) => answer)
        const device = recorded(seeded(seed))
        const unsigned = unwrap(encryptAnyBallot(election, publicCredential, answers, device.random))
        const randomness = device.drawn()
        assert.ok(verifyOpening(election, unsigned, { answers, randomness }).ok)
        const changed = randomness.slice()
        // The first ciphertext's. Of what is drawn for proofs, a true branch needs half.
        changed[at % DRAW_BYTES]! ^= 1 << bit
        assert.ok(!verifyOpening(election, unsigned, { answers, randomness: changed }).ok)
        const question = at % answers.length
        const others = asked.map(({ answer, other }, index) => (index === question ? other : answer))
        assert.ok(!verifyOpening(election, unsigned, { answers: others, randomness }).ok)
      }),
      { numRuns: 30 },
    )
  })
})
