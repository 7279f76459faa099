/** The Arithmetic port's adapters, and what is the kernel's alone. */
import { strict as assert } from 'node:assert'
import { concatAll, equalBytes, toHex } from '../../../core/base/bytes.ts'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { encodePoint, GENERATOR, modOrder, ORDER } from '../../../core/crypto/group.ts'
import { COMMITMENTS_AT_ONCE, MAX_KEY_TABLES, POINTS_AT_ONCE } from '../../../core/crypto/kernel/limits.ts'
import { MAX_BATCH_POINTS } from '../../../core/crypto/limits.ts'
import { createPlainArithmetic } from '../../../core/crypto/plain-arithmetic.ts'
import { passesSelfTest } from '../../../core/crypto/self-test.ts'
import { arithmeticSuite, times } from '../../support/contract/arithmetic-suite.ts'
import { everyKernel } from '../../support/election/kernels.ts'

const named = await everyKernel()
for (const [name, kernel] of named) arithmeticSuite(`of the ${name} kernel`, () => kernel)
// It takes ten times as long as a kernel, and adds up noble's points.
arithmeticSuite('in BigInt', createPlainArithmetic, 0.2)

describe('the kernel', () => {
  const kernels = [...named.values()]
  const [arithmetic] = kernels as [GroupArithmetic]

  it('passes the test that it has to pass before it is used, as BigInt does, and a false one does not', () => {
    for (const good of [createPlainArithmetic(), ...kernels]) assert.ok(passesSelfTest(good), good.kind)
    const flipped = (bytes: Uint8Array): Uint8Array =>
      bytes.map((byte, index) => (index === 17 ? byte ^ 1 : byte))
    const twisted: readonly Partial<GroupArithmetic>[] = [
      { check: () => [0, 0, 2, 2] },
      { combination: () => GENERATOR },
      { addWeighted: (sums) => sums },
      { coordinates: () => undefined },
      { sumOfMultiples: () => GENERATOR },
      {
        powerCommitments: (key, statements) => arithmetic.powerCommitments(key, statements).map(flipped),
      },
      {
        schnorrCommitments: (statements) =>
          arithmetic.schnorrCommitments(statements).map((answer) => {
            return { ...answer, commitment: flipped(answer.commitment) }
          }),
      },
      {
        ciphertextCommitments: (key, groups) =>
          arithmetic.ciphertextCommitments(key, groups).map((answer) => {
            return { ...answer, commitments: flipped(answer.commitments) }
          }),
      },
      {
        withBatch: (groups, random, work) =>
          arithmetic.withBatch(groups, random, (batch) => work({ ...batch, vanishes: () => true })),
      },
    ]
    for (const part of twisted)
      assert.ok(!passesSelfTest({ ...arithmetic, ...part }), Object.keys(part).join())
  })

  it('gives the same answers beyond what it computes at once', () => {
    const encoded = encodePoint(times(GENERATOR, 99n))
    const count = COMMITMENTS_AT_ONCE + 3
    const points = concatAll(Array.from({ length: POINTS_AT_ONCE + 3 }, () => encoded))
    assert.deepEqual(arithmetic.check(points), new Array(POINTS_AT_ONCE + 3).fill(0))
    const statement = { point: encoded, challenge: 5n, response: 6n }
    const expected = toHex(encodePoint(times(GENERATOR, 99n * 5n + 6n)))
    const answers = arithmetic.schnorrCommitments(Array.from({ length: count }, () => statement))
    assert.ok(answers.length === count && answers.every(({ commitment }) => toHex(commitment) === expected))
    const power = { base: encoded, power: encoded, challenge: 5n, response: 6n }
    const powers = [6n + 7n * 5n, 99n * 11n].map((k) => encodePoint(times(GENERATOR, k)))
    const commitments = arithmetic.powerCommitments(
      times(GENERATOR, 7n),
      Array.from({ length: count }, () => power),
    )
    assert.ok(commitments.length === count)
    assert.ok(commitments.every((one) => equalBytes(one, concatAll(powers))))
  })

  it('sums more points than it stores at once', () => {
    const count = MAX_BATCH_POINTS + 3
    const encoded = encodePoint(times(GENERATOR, 99n))
    const scalars = Array.from({ length: count }, (_, i) => BigInt(i))
    const sum = arithmetic.sumOfMultiples(concatAll(scalars.map(() => encoded)), scalars)
    assert.ok(sum?.equals(times(GENERATOR, (99n * BigInt(count) * BigInt(count - 1)) / 2n)))
  })

  it('recomputes more commitments of one ciphertext than go along with one run of doublings', () => {
    const [a, b, key] = [5n, 7n, 11n]
    const ciphertexts = [{ alpha: encodePoint(times(GENERATOR, a)), beta: encodePoint(times(GENERATOR, b)) }]
    const equations = Array.from({ length: 67 }, (_, i) => {
      return { of: i % 2, value: i, challenge: modOrder(-BigInt(i)), response: BigInt(3 * i) }
    })
    const [answer] = arithmetic.ciphertextCommitments(times(GENERATOR, key), [
      { ciphertexts, sums: [[0, 1]], equations },
    ])
    const logarithms = equations.flatMap(({ value, challenge, response }) => [
      response + a * challenge,
      key * response + (b - BigInt(value)) * challenge,
    ])
    const expected = logarithms.map((k) => encodePoint(times(GENERATOR, modOrder(k))))
    assert.equal(toHex(answer!.commitments), toHex(concatAll(expected)))
  })

  it('remembers the tables of some keys, and serves any number of them', () => {
    const ciphertexts = [{ alpha: encodePoint(GENERATOR), beta: encodePoint(GENERATOR) }]
    const group = { ciphertexts, sums: [], equations: [{ of: 0, value: 0, challenge: 1n, response: 1n }] }
    for (let round = 0; round < 2; round++)
      for (let k = 1n; k <= BigInt(MAX_KEY_TABLES + 2); k++) {
        const [answer] = arithmetic.ciphertextCommitments(times(GENERATOR, k), [group])
        const expected = [encodePoint(times(GENERATOR, 2n)), encodePoint(times(GENERATOR, k + 1n))]
        assert.ok(equalBytes(answer!.commitments, concatAll(expected)))
      }
  })

  it('refuses scalars that are not reduced where they come as numbers', () => {
    assert.throws(() => arithmetic.combination([[GENERATOR, ORDER]]), /reduced/)
    assert.equal(modOrder(ORDER), 0n)
  })
})
