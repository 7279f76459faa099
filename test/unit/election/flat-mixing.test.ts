/**
 * Shuffles, decryptions and results on flat bytes: what cheating trustees can try, and the code for objects.
 */

import { strict as assert } from 'node:assert'
import { invert } from '@noble/curves/abstract/modular.js'
import { bigEndian, concat, concatAll, fromUtf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import {
  encodePoints,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  type Point,
  pointsToHex,
} from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { anyDecryptionJson, anyResultJson, anyTallyJson } from '../../../core/election/formats/tally-json.ts'
import { decodeLongDecryption, decodeShuffle } from '../../../core/election/mixnet/bytes.ts'
import { makeShuffle } from '../../../core/election/mixnet/create-shuffle.ts'
import { compactDecryption } from '../../../core/election/mixnet/decryption-form.ts'
import { computeFlatResult, decryptRows } from '../../../core/election/mixnet/plaintexts.ts'
import { findDecryptionError, makeDecryption } from '../../../core/election/mixnet/proved-decryption.ts'
import {
  chunksOf,
  joined,
  type StoredBytes,
  scalarWords,
  wholeOf,
  wordAt,
} from '../../../core/election/mixnet/record-list.ts'
import { flatRow, flatTally, sortRow } from '../../../core/election/mixnet/rows.ts'
import { shuffleJson } from '../../../core/election/mixnet/shuffle.ts'
import { decryptionText, resultText, shuffleText, tallyText } from '../../../core/election/mixnet/texts.ts'
import { findShuffleError } from '../../../core/election/mixnet/verify-shuffle.ts'
import { proveFactors, verifyFactors } from '../../../core/election/proofs/factor-proof.ts'
import {
  buildDecryptionPrefix,
  verifyPartialDecryption,
} from '../../../core/election/tally/partial-decryption.ts'
import type { TrusteeKind } from '../../../core/election/types.ts'
import { aTalliedBoardOfAnyType } from '../../support/election/any-election.ts'
import { seeded, TORSION_POINTS } from '../../support/election/builders.ts'
import { aFlatRow, MALFORMED_POINTS, withAdded, withWord } from '../../support/election/flat-rows.ts'
import { collectNumbersRows, computeAnyResult, sortedRow } from '../../support/election/plain-mixing.ts'

const timesG = (scalar: bigint): Point => multiply(GENERATOR, modOrder(scalar))
const SECRET = 77n
const KEY = timesG(SECRET)
const election = { fingerprint: 'phi', publicKey: KEY }
const [INVALID, UNREDUCED] = ['it has an invalid point', 'a scalar is not reduced modulo the order']

const textOf = (pieces: Iterable<Uint8Array>): string | undefined => fromUtf8(concatAll([...pieces]))
const plus = (words: Uint8Array, index: number, added: bigint): Uint8Array =>
  withWord(words, index, scalarWords([bigEndian(wordAt(words, index)) + added]))
const inParts = (bytes: Uint8Array): StoredBytes =>
  joined(chunksOf(bytes.length, 100).map((piece) => bytes.slice(...piece)))

describe('a flat shuffle', () => {
  const rows = [aFlatRow(3)]
  const aShuffle = (of: readonly StoredBytes[] = rows): Uint8Array =>
    makeShuffle(election, of, seeded('flat'))
  const faultOf = (shuffle: StoredBytes): string | undefined => findShuffleError(election, rows, shuffle, 2)
  const WRONG = 'its proof does not verify'

  it('is verified in pieces of any length, from parts that are cut anywhere', () => {
    const two = [aFlatRow(5), sortRow(aFlatRow(5))]
    const shuffle = aShuffle(two)
    for (const atOnce of [1, 2, 5])
      assert.equal(findShuffleError(election, two, inParts(shuffle), atOnce), undefined)
    assert.equal(findShuffleError(election, [two[0]!, two[0]!], shuffle), WRONG)
    assert.match(findShuffleError(election, two, shuffle.subarray(1)) ?? '', /^2815 bytes/)
    assert.equal(textOf(shuffleText(inParts(shuffle), 2)), shuffleJson(unwrap(decodeShuffle(shuffle, 2, 5))))
  })

  it('T06 is refused if any word is changed, unreduced, malformed or outside the subgroup', () => {
    const shuffle = aShuffle()
    for (let word = 0; word < shuffle.length / 32; word++) {
      const isPoint = (word < 9 ? word : (word - 9) % 7) < 5
      const changed = isPoint
        ? [
            withAdded(shuffle, word, GENERATOR),
            withAdded(shuffle, word, TORSION_POINTS[4]!),
            withWord(shuffle, word, MALFORMED_POINTS[word % 3]!),
          ]
        : [plus(shuffle, word, 1n), plus(shuffle, word, ORDER)]
      assert.deepEqual(
        changed.map(faultOf),
        isPoint ? [WRONG, INVALID, INVALID] : [WRONG, UNREDUCED],
        `word ${word}`,
      )
    }
  })

  it('is refused if the faults of two equations would cancel with equal weights', () => {
    const shuffle = aShuffle()
    // The responses that multiply g: s1, s2, s3 and each s^.
    const words = [5, 6, 7, 14, 21, 28]
    for (const [i, first] of words.entries())
      for (const second of words.slice(i + 1))
        assert.equal(faultOf(plus(plus(shuffle, first, 1n), second, -1n)), WRONG)
  })

  /** Shuffles a row in which a point is changed, and hashes the right row. */
  function aCheat(word: number, added: Point, seed: number): Uint8Array {
    const reads = [withAdded(rows[0]!, word, added)]
    const subarray: StoredBytes['subarray'] = (from, to) => (reads.pop() ?? rows[0]!).subarray(from, to)
    return makeShuffle(election, [{ length: rows[0]!.length, subarray }], seeded(`${seed}`))
  }

  it('is refused if the trustee changes an alpha or a beta', () => {
    for (const word of [0, 5]) assert.equal(faultOf(aCheat(word, GENERATOR, 0)), WRONG)
  })

  it('T06 is refused with a component of order 2, although half of such shuffles fulfil all equations', () => {
    for (let seed = 0; seed < 8; seed++) assert.equal(faultOf(aCheat(1, TORSION_POINTS[4]!, seed)), INVALID)
  })

  it('uses no random byte twice when it draws many at once', () => {
    const same = concatAll(Array(2049).fill(aFlatRow(1)))
    const shuffle = aShuffle([same])
    const words = Array.from({ length: shuffle.length / 32 }, (_, i) => bigEndian(wordAt(shuffle, i)))
    assert.equal(new Set(words).size, words.length)
    assert.equal(findShuffleError(election, [same], shuffle), undefined)
  })

  it('has pinned bytes when it is long enough for the bulk operations', () => {
    const long = [aFlatRow(1025)]
    const shuffle = aShuffle(long)
    assert.equal(sha256Hex(shuffle), '9f2a2ce077ecf4d601d4c3e745291554661b432320cb21f2236f85fb7005525d')
    assert.equal(findShuffleError(election, long, shuffle), undefined)
    assert.equal(
      findShuffleError(election, long, withAdded(shuffle, 9 + 7 * 1024 + 4, TORSION_POINTS[4]!)),
      INVALID,
    )
    assert.equal(textOf(shuffleText(shuffle, 1)), shuffleJson(unwrap(decodeShuffle(shuffle, 1, 1025))))
  })
})

describe('a flat decryption', () => {
  const flat = [aFlatRow(3)]
  const tally = { ciphertexts: [[1n, 3n, 5n].map((k) => ({ alpha: timesG(k), beta: timesG(k + 1n) }))] }
  const WRONG = 'the proof of a factor does not verify'

  /** What a trustee adds to its points. It then computes all hashes and responses correctly. */
  interface Cheat {
    readonly a?: Point
    readonly b?: Point
    readonly factor?: (challenge: bigint) => Point
  }

  function aDecryption(...cheats: Cheat[]): Uint8Array {
    const records = tally.ciphertexts[0]!.map(({ alpha }, i) => {
      const { a = IDENTITY, b = IDENTITY, factor } = cheats[i] ?? {}
      const commitments = [timesG(9n).add(a), multiply(alpha, 9n).add(b)]
      const c = hashToScalar(buildDecryptionPrefix(election, KEY) + pointsToHex(commitments).join())
      const points = [multiply(alpha, SECRET).add(factor?.(c) ?? IDENTITY), ...commitments]
      return concat(encodePoints(points), scalarWords([modOrder(9n - SECRET * c)]))
    })
    const factors = [records.map((record) => wordAt(record, 0))]
    return concat(...records, proveFactors(election, tally, factors, SECRET, seeded('proof')))
  }

  /** Also asserts that the verification of one proof after the other gives the same verdict. */
  function faultOf(decryption: Uint8Array): string | undefined {
    const read = decodeLongDecryption(wholeOf(compactDecryption(election, KEY, decryption)), [3])
    const isValid =
      read.ok &&
      verifyPartialDecryption(election, tally, KEY, read.value).ok &&
      verifyFactors(election, tally, KEY, read.value.factors, decryption.subarray(-64))
    const fault = findDecryptionError(election, flat, KEY, inParts(decryption), 2)
    assert.equal(fault === undefined, isValid)
    return fault
  }

  it('is accepted only for its election, key and tally', () => {
    const made = makeDecryption(election, flat, SECRET, seeded('flat'))
    for (const right of [made, aDecryption()]) assert.equal(faultOf(right), undefined)
    assert.equal(findDecryptionError({ fingerprint: 'psi' }, flat, KEY, made), WRONG)
    assert.equal(findDecryptionError(election, flat, GENERATOR, made), WRONG)
    assert.equal(findDecryptionError(election, [withAdded(flat[0]!, 4, GENERATOR)], KEY, made), WRONG)
    assert.match(findDecryptionError(election, flat, KEY, made.subarray(1)) ?? '', /^447 bytes/)
    assert.equal(faultOf(plus(made, 11, ORDER)), UNREDUCED)
    for (const word of [8, 9, 10])
      assert.equal(faultOf(withWord(made, word, MALFORMED_POINTS[word % 3]!)), INVALID)
  })

  it('T06 is refused with a false point, also if two faults cancel or have small order', () => {
    for (const cheat of [(a: Point) => ({ a }), (b: Point) => ({ b }), (f: Point) => ({ factor: () => f })])
      for (const [added, fault] of [
        [GENERATOR, WRONG],
        [TORSION_POINTS[4]!, INVALID],
      ] as const) {
        assert.equal(faultOf(aDecryption(cheat(added))), fault)
        assert.equal(faultOf(aDecryption({}, cheat(added), cheat(added.negate()))), fault)
      }
    assert.equal(faultOf(aDecryption({ a: GENERATOR, b: GENERATOR.negate() })), WRONG)
  })

  it('is refused with a factor that was chosen after the challenge', () => {
    const cheat: Cheat = { b: GENERATOR, factor: (c) => timesG(invert(c, ORDER)) }
    for (const cheats of [[cheat], [{}, {}, cheat]])
      assert.equal(faultOf(aDecryption(...cheats)), 'its factor proof does not verify')
  })

  it('gives the plaintexts with any three of five members', () => {
    const group = {
      kind: 'pedersen',
      parameters: { threshold: 3, verificationKeys: Array(5) },
    } as unknown as TrusteeKind
    const expected = encodePoints([1n, 3n, 5n].map((k) => timesG(k + 1n - SECRET * k)))
    for (const owners of [
      [1, 2, 3],
      [4, 1, 2],
      [1, 3, 5],
      [2, 4, 5],
    ]) {
      const decryptions = owners.map((owner) => {
        const share = SECRET + BigInt(5 * owner + 11 * owner ** 2)
        return { owner, decryption: makeDecryption(election, flat, share, seeded('member')) }
      })
      assert.deepEqual(decryptRows([group], flat, decryptions), [expected])
    }
  })
})

describe('a flat tally', () => {
  const questions = [
    { type: 'NonHomomorphic', question: 'Order?', answers: ['a', 'b', 'c'] },
    { question: 'Yes?', answers: ['yes', 'no'], blank: false, min: 1, max: 1 },
    {
      type: 'Lists',
      question: 'List?',
      answers: [
        ['L', 'a'],
        ['M', 'b'],
      ],
    },
    { type: 'NonHomomorphic', question: 'Grade?', answers: ['a'] },
  ] as const

  for (const voters of [[], [0, 1, 2]])
    it(`of ${voters.length} ballots has the JSON and the result of a tally of objects`, () => {
      const votes = voters.map((voter) => ({
        voter,
        answers: [
          [voter, 255, 64],
          [1, 0],
          [
            [0, 0],
            [1, 1],
          ],
          [7 + voter],
        ],
      }))
      const { election, tally, ballots, keys, trustees } = aTalliedBoardOfAnyType({
        questions,
        voters: 3,
        votes,
      })
      const rows = collectNumbersRows(questions, ballots)
      const flat = flatTally(questions, tally, [flatRow(rows[0]!), flatRow(rows[3]!)])
      assert.equal(textOf(tallyText(questions, flat)), anyTallyJson(questions, tally))
      const made = keys.map((key, i) => ({
        owner: i + 1,
        decryption: makeDecryption(election, flat, key, seeded('all')),
      }))
      const objects = made.map(({ owner, decryption }) => {
        const key = timesG(keys[owner - 1]!)
        assert.equal(findDecryptionError(election, flat, key, decryption), undefined)
        const compact = compactDecryption(election, key, decryption)
        const read = unwrap(
          decodeLongDecryption(
            wholeOf(compact),
            tally.ciphertexts.map(({ length }) => length),
          ),
        )
        assert.equal(textOf(decryptionText(questions, flat, compact)), anyDecryptionJson(questions, read))
        return { owner, decryption: read }
      })
      for (const [from, weight] of [
        [0, 3n],
        [0, 2n],
        [1, 3n],
      ] as const) {
        const result = computeFlatResult(questions, trustees, flat, made.slice(from), weight)
        const expected = computeAnyResult(questions, trustees, tally, objects.slice(from), weight)
        assert.deepEqual(
          result.ok ? textOf(resultText(questions, result.value)) : result,
          expected.ok ? anyResultJson(questions, expected.value) : expected,
        )
      }
    })

  it('is sorted by alpha, then by beta', () => {
    const points = aFlatRow(5)
    const row = Array.from({ length: 10 }, (_, i) => ({
      alpha: wordAt(points, i % 3),
      beta: wordAt(points, i),
    }))
    assert.deepEqual(sortRow(flatRow(row)), flatRow(sortedRow(row)))
  })
})
