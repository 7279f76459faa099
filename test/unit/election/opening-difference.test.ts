/**
 * What a voter is told about a device that encrypted something else than it was asked for, in questions of
 * all types.
 */
import { strict as assert } from 'node:assert'
import { bigEndian, toBigEndian } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { encryptAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { verifyOpening } from '../../../core/election/ballots/verify-opening.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import { encodeNumbers } from '../../../core/election/numbers/encode-points.ts'
import {
  type AnyAnswer,
  isListsAnswer,
  isNumbersAnswer,
  type ListsAnswer,
  type UnsignedAnyBallot,
} from '../../../core/election/question-types.ts'
import { anElection, aVoter, replaced, seeded } from '../../support/election/builders.ts'
import { ALL_TYPES } from '../../support/ledger/mixing-builders.ts'

const election = createAnyElection({ ...anElection(), questions: ALL_TYPES })
const { publicCredential } = aVoter(anElection())
/** Yes; the engineers with Grace; Green before Red. */
const ANSWERS = [
  [0, 1, 0],
  [1, 0, 1, 0, 0],
  [2, 1, 0],
]

function made(answers: readonly (readonly number[])[]): {
  readonly ballot: UnsignedAnyBallot
  readonly randomness: Uint8Array
} {
  const device = recorded(seeded('device'))
  const ballot = unwrap(encryptAnyBallot(election, publicCredential, answers, device.random))
  return { ballot, randomness: device.drawn() }
}

/** What is said about a ballot that was asked to encrypt {@link ANSWERS}. */
function refusal(ballot: UnsignedAnyBallot): string {
  const { randomness } = made(ANSWERS)
  const verified = verifyOpening(election, ballot, { answers: ANSWERS, randomness })
  return verified.ok ? '' : verified.error.detail
}

/** The honest ballot with a change to the answer of one question. */
function changed<A extends AnyAnswer>(
  question: number,
  is: (answer: AnyAnswer) => answer is A,
  change: (answer: A) => Partial<A>,
): UnsignedAnyBallot {
  const { ballot } = made(ANSWERS)
  const answer = ballot.answers[question]!
  assert.ok(is(answer))
  return { ...ballot, answers: replaced(ballot.answers, question, { ...answer, ...change(answer) }) }
}

const PROOF = { challenge: 1n, response: 2n }

describe('the first difference of an opened ballot', () => {
  it('is none for an honest device', () => {
    assert.equal(refusal(made(ANSWERS).ballot), '')
  })

  it('T39 names the list or candidate that was encrypted instead, and the numbers', () => {
    const [choice, , ranking] = ANSWERS as [number[], number[], number[]]
    assert.equal(
      refusal(made([choice, [1, 1, 0, 0, 0], ranking]).ballot),
      'question 2: choice 2: the ciphertext encrypts 1, the answer is 0',
    )
    assert.equal(
      refusal(made([choice, ANSWERS[1]!, [1, 2, 3]]).ballot),
      'question 3: the ciphertext encrypts the numbers 1, 2, 3, the answer is 2, 1, 0',
    )
  })

  it('T39 finds a mark beside the right numbers, by which a coercer could recognise the ballot', () => {
    const right = encodeNumbers(ANSWERS[2]!)
    const first = bigEndian(encodePoint(right))
    const marked = Array.from({ length: 1000 }, (_, i) => toBigEndian(first + BigInt(i + 1), 32))
      .map(decodePoint)
      .find(({ ok }) => ok)
    const ballot = changed(2, isNumbersAnswer, ({ choices }) => {
      const beta = unwrap(decodePoint(choices.beta)).add(unwrap(marked!).subtract(right))
      return { choices: { ...choices, beta: encodePoint(beta) } }
    })
    assert.match(
      refusal(ballot),
      /^question 3: .* the right numbers with a mark, by which others can recognise/,
    )
  })

  it('T39 names a proof that hides something', () => {
    const lists = (change: Parameters<typeof changed<ListsAnswer>>[2]): string =>
      refusal(changed(1, isListsAnswer, change)).replace(/ is another one than the randomness gives$/, '')
    assert.equal(
      lists(({ individualProofs }) => ({
        individualProofs: replaced(individualProofs, 1, replaced(individualProofs[1]!, 0, [PROOF, PROOF])),
      })),
      'question 2: the proof of choice 4',
    )
    assert.equal(
      lists(() => ({ overallProof: PROOF })),
      'question 2: the proof that one list is chosen',
    )
    assert.equal(
      lists(({ listProofs }) => ({ listProofs: replaced(listProofs, 1, [PROOF, PROOF]) })),
      'question 2: the proof of list 2',
    )
    assert.equal(
      lists(({ nonzeroProof }) => ({ nonzeroProof: { ...nonzeroProof, challenge: 1n } })),
      'question 2: the proof that a candidate is chosen',
    )
    assert.match(
      refusal(changed(2, isNumbersAnswer, () => ({ proof: PROOF }))),
      /^question 3: the proof that the voter knows the numbers is another one/,
    )
  })

  it('T39 notices the same ciphertexts in other lists', () => {
    const ballot = changed(1, isListsAnswer, ({ choices: [first, second] }) => ({
      choices: [first!.slice(0, 2), [...first!.slice(2), ...second!]],
    }))
    assert.equal(refusal(ballot), 'the ballot has another form than the randomness gives')
  })
})
