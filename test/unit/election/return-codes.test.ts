/** The lines of a letter, the printer's key, and honest envelopes. */
import { strict as assert } from 'node:assert'
import { concat, toBigEndian } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, IDENTITY, ORDER } from '../../../core/crypto/group.ts'
import { startSecretSums } from '../../../core/crypto/kernel/start.ts'
import { plainSecretSums } from '../../../core/crypto/plain-secrets.ts'
import { provideSecrets } from '../../../core/crypto/secrets.ts'
import { MAX_RETURN_LINES } from '../../../core/election/limits.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { isKeyOf } from '../../../core/election/return-codes/deal-key.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import {
  MAX_ENVELOPES_BYTES,
  makeEnvelopes,
  openEnvelopes,
  verifyEnvelopes,
} from '../../../core/election/return-codes/envelopes.ts'
import {
  findReturnKeyError,
  openReturnShare,
  proveShare,
  type ReturnKey,
  verifyShare,
} from '../../../core/election/return-codes/key.ts'
import { linesOf, returnLinesError } from '../../../core/election/return-codes/lines.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import {
  anElection,
  aQuestion,
  replaced,
  seeded,
  TORSION_POINTS,
  withTorsion,
} from '../../support/election/builders.ts'
import {
  aDealtKey,
  anEnvelopeSubject,
  NETWORK_ID,
  numberOf,
  PRINTERS_SECRET,
  sheetOf,
} from '../../support/election/envelopes.ts'

const many = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `Answer ${i}`)

describe('the lines of a letter with return codes', () => {
  it('are the choices, and the counts that a device could change unseen', () => {
    for (const [question, expected] of [
      [{ min: 1, max: 1 }, 'choice 0,choice 1'],
      [{ min: 2, max: 2, blank: true }, 'choice 0,choice 1,choice 2'],
      [{ min: 0, max: 1 }, 'choice 0,choice 1,count 0'],
      [{ min: 1, max: 2 }, 'choice 0,choice 1,count 1,count 2'],
    ] as const) {
      const lines = linesOf([aQuestion(question)])
      assert.equal(lines.map(({ kind, value }) => `${kind} ${value}`).join(), expected)
    }
  })

  it('are at most 64, for plain questions that allow a cross', () => {
    const fault = (...questions: AnyQuestion[]): string => returnLinesError(questions) ?? 'none'
    assert.equal(fault(aQuestion({ answers: many(MAX_RETURN_LINES - 1) })), 'none')
    assert.match(fault(aQuestion({ answers: many(MAX_RETURN_LINES - 3) }), aQuestion()), /need 65/)
    assert.match(fault(aQuestion(), aQuestion({ max: 0 })), /question 2 allows no cross/)
    assert.match(fault({ type: 'NonHomomorphic', question: '?', answers: ['A'] }), /rankings/)
    assert.ok(MAX_ENVELOPES_BYTES <= PROTOCOL_LIMITS.envelopes.chunkBytes)
  })
})

describe('the key of return codes', () => {
  const place = { networkId: NETWORK_ID, uuid: anElection().uuid }

  it('is refused unless it fits the ceremony and has only points of the subgroup', () => {
    const { key } = aDealtKey(place.uuid, 3, 2)
    const fault = (change: Partial<ReturnKey>): string =>
      findReturnKeyError({ ...key, ...change }, { size: 3, threshold: 2 }) ?? 'none'
    assert.equal(fault({}), 'none')
    assert.match(fault({ coefficients: key.coefficients.slice(1) }), /1 coefficients, not 2/)
    assert.match(fault({ shares: key.shares.slice(1) }), /2 shares for 3/)
    assert.match(fault({ shares: replaced(key.shares, 0, ORDER) }), /not reduced/)
    assert.match(fault({ coefficients: replaced(key.coefficients, 1, encodePoint(IDENTITY)) }), /neutral/)
    assert.match(fault({ ephemeral: withTorsion(key.ephemeral, TORSION_POINTS[1]!) }), /subgroup/)
    assert.deepEqual([isKeyOf(PRINTERS_SECRET, key), isKeyOf(PRINTERS_SECRET + 1n, key)], [true, false])
  })

  it('gives a member its share only at its own place, with its own key', () => {
    const { key, decryptions } = aDealtKey(place.uuid, 3, 2)
    const opens = (change: object, decryption = decryptions[0]!, dealt = key): boolean =>
      openReturnShare(dealt, { ...place, index: 1, ...change }, decryption).ok
    assert.ok(opens({}))
    for (const change of [{ index: 0 }, { index: 2 }, { index: 4 }, { uuid: 'another' }])
      assert.ok(!opens(change))
    assert.ok(!opens({}, decryptions[1]))
    assert.ok(!opens({}, decryptions[0], { ...key, shares: replaced(key.shares, 0, 1n) }))
  })

  it('lets a member prove its share, but not that of another member or election', () => {
    const { key, shares } = aDealtKey(place.uuid, 3, 2)
    const proofOf = (index: number, share: bigint): Uint8Array =>
      proveShare({ ...place, index }, share, seeded('proof'))
    assert.equal(unwrap(verifyShare(key, place, proofOf(2, shares[1]!))), 2)
    assert.ok(!verifyShare(key, place, proofOf(1, shares[1]!)).ok)
    assert.ok(!verifyShare(key, place, proofOf(0, PRINTERS_SECRET)).ok)
    assert.ok(!verifyShare(key, { ...place, uuid: 'another' }, proofOf(2, shares[1]!)).ok)
  })
})

describe('envelopes', () => {
  const election = anElection({
    questions: [aQuestion(), aQuestion({ answers: many(3), blank: true, min: 2, max: 3 })],
  })

  it("give the letter's digits for the voter's choices, whichever members answer", () => {
    const { key, shares } = aDealtKey(election.uuid, 4, 3)
    // The lines are Red, Blue, no cross; blank, three answers, two crosses, three crosses.
    for (const [first, second, members, lines] of [
      [[1, 0], [0, 1, 0, 1], [1, 2, 3], '0;4,6,7'],
      [[0, 1], [0, 1, 1, 1], [4, 2, 1], '1;4,5,6,8'],
      [[0, 0], [1, 0, 0, 0], [2, 3, 4, 1], '2;3'],
    ] as const) {
      const { asked, opening } = anEnvelopeSubject(election, key, [first, second])
      const verified = members.map((i) =>
        unwrap(verifyEnvelopes(asked, makeEnvelopes(asked, i, shares[i - 1]!, seeded(`answer ${i}`)))),
      )
      const letter = computeDigits(PRINTERS_SECRET, sheetOf(asked))
      const expected = lines.split(';').map((row) => row.split(',').map((line) => letter[Number(line)]))
      assert.deepEqual(
        openEnvelopes(asked, verified, opening),
        expected.map((row) => row.sort()),
      )
      assert.throws(() => openEnvelopes(asked, verified.slice(-2), opening), /threshold/)
    }
  })

  it('take the same multiplications to open, whatever the number of crosses', () => {
    const { key, shares } = aDealtKey(election.uuid, 2, 2)
    const multiplicationsFor = (second: readonly number[]): number => {
      const { asked, opening } = anEnvelopeSubject(election, key, [[1, 0], second])
      const verified = shares.map((share, i) =>
        unwrap(verifyEnvelopes(asked, makeEnvelopes(asked, i + 1, share, seeded(`answer ${i}`)))),
      )
      let count = 0
      provideSecrets(() => (sums) => {
        count += sums.flat().length
        return plainSecretSums(sums)
      })
      try {
        openEnvelopes(asked, verified, opening)
      } finally {
        provideSecrets(startSecretSums)
      }
      return count
    }
    assert.equal(multiplicationsFor([1, 0, 0, 0]), multiplicationsFor([0, 1, 1, 1]))
  })

  it('are refused for another ballot, network, member or share, and in a second encoding', () => {
    const { key, shares } = aDealtKey(election.uuid, 2, 2)
    const ballotWith = (first: readonly number[]) =>
      anEnvelopeSubject(election, key, [first, [1, 0, 0, 0]]).asked
    const asked = ballotWith([1, 0])
    const seal = (index: number, share: bigint): Uint8Array => makeEnvelopes(asked, index, share, seeded('a'))
    const answer = seal(1, shares[0]!)
    const plusOrder = (at: number): Uint8Array => {
      const word = toBigEndian(numberOf(answer.subarray(at, at + 32)) + ORDER, 32)
      return concat(answer.subarray(0, at), word, answer.subarray(at + 32))
    }
    assert.ok(verifyEnvelopes(asked, answer).ok)
    assert.ok(!verifyEnvelopes(ballotWith([0, 1]), answer).ok)
    assert.ok(!verifyEnvelopes({ ...asked, networkId: new Uint8Array(32) }, answer).ok)
    for (const other of [
      seal(2, shares[0]!),
      seal(1, shares[0]! + 1n),
      seal(0, PRINTERS_SECRET),
      answer.subarray(0, -128),
      concat(answer, Uint8Array.of(0)),
      ...[2, 34, 130, 162].map(plusOrder),
    ])
      assert.ok(!verifyEnvelopes(asked, other).ok)
  })
})
