/**
 * Shuffles and their proofs. The tests with the official tool show that both sides understand them in the
 * same way.
 */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoints, GENERATOR, modOrder, multiply } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { parseShuffle, type ShuffleProof, shuffleJson } from '../../../core/election/mixnet/shuffle.ts'
import { findQuestionShuffleError } from '../../../core/election/mixnet/verify-shuffle.ts'
import { encodeNumbers } from '../../../core/election/numbers/encode-points.ts'
import { decodeNumbers } from '../../../core/election/numbers/points.ts'
import type { EncodedCiphertext } from '../../../core/election/types.ts'
import { seeded, TORSION_POINTS } from '../../support/election/builders.ts'
import { createShuffle } from '../../support/election/plain-mixing.ts'

const SECRET = 77n
const election = { fingerprint: 'phi', publicKey: multiply(GENERATOR, SECRET) }

/** Ciphertexts of [m]G for m = 1, 2, 3 and so on. */
function ciphertexts(count: number): readonly EncodedCiphertext[] {
  return Array.from({ length: count }, (_, i) => {
    const randomness = BigInt(1000 + i)
    const beta = multiply(election.publicKey, randomness).add(multiply(GENERATOR, BigInt(i + 1)))
    return { alpha: encodePoints([multiply(GENERATOR, randomness)]), beta: encodePoints([beta]) }
  })
}

const shuffled = (before: readonly EncodedCiphertext[], seed: string) => {
  const { ciphertexts, proofs } = createShuffle(election, [before], seeded(seed))
  return { after: ciphertexts[0]!, proof: proofs[0]! }
}

describe('a shuffle', () => {
  it('is accepted for any number of ciphertexts, also none', () => {
    for (const count of [0, 1, 2, 7]) {
      const before = ciphertexts(count)
      const { after, proof } = shuffled(before, `${count}`)
      assert.equal(findQuestionShuffleError(election, before, after, proof), undefined, `${count}`)
    }
  })

  it('puts them into every order, and changes every ciphertext', () => {
    const before = ciphertexts(3)
    const orders = new Set(
      Array.from({ length: 60 }, (_, seed) => {
        const { after } = shuffled(before, `order ${seed}`)
        assert.ok(after.every(({ alpha }) => before.every((old) => old.alpha.join() !== alpha.join())))
        return after.map(plaintextOf).join()
      }),
    )
    assert.equal(orders.size, 6)
  })

  it('is refused after any change of its proof', () => {
    const before = ciphertexts(3)
    const { after, proof } = shuffled(before, 'changed')
    const other = encodePoints([GENERATOR])
    const last = <T>(list: readonly T[], value: T): readonly T[] => [...list.slice(0, -1), value]
    const changed = Object.entries(proof).map(([name, value]): [string, ShuffleProof] => {
      const part =
        typeof value === 'bigint'
          ? modOrder(value + 1n)
          : value instanceof Uint8Array
            ? other
            : last<unknown>(value, typeof value[0] === 'bigint' ? 1n : other)
      return [name, { ...proof, [name]: part }]
    })
    assert.equal(changed.length, 14)
    for (const [name, wrong] of changed)
      assert.equal(
        findQuestionShuffleError(election, before, after, wrong),
        'its proof does not verify',
        name,
      )
  })

  it('is refused for another election, other ciphertexts or another number of them', () => {
    const before = ciphertexts(3)
    const { after, proof } = shuffled(before, 'other')
    const refused = (...of: Parameters<typeof findQuestionShuffleError>): void =>
      assert.notEqual(findQuestionShuffleError(...of), undefined)
    refused({ ...election, fingerprint: 'psi' }, before, after, proof)
    refused({ ...election, publicKey: GENERATOR }, before, after, proof)
    refused(election, [...before].reverse(), after, proof)
    refused(election, before, [...after].reverse(), proof)
    refused(election, before.slice(1), after.slice(1), proof)
    refused(election, ciphertexts(4), after, proof)
    refused(election, before, after, { ...proof, c: proof.c.slice(1) })
  })

  it('T06 is refused with a point outside the subgroup', () => {
    const before = ciphertexts(2)
    const { after, proof } = shuffled(before, 'torsion')
    const torsion = encodePoints([GENERATOR.add(TORSION_POINTS[3]!)])
    const [first, second] = after
    for (const [changed, wrong] of [
      [[{ ...first!, alpha: torsion }, second!], proof],
      [after, { ...proof, t1: torsion }],
      [after, { ...proof, cHats: [torsion, proof.cHats[1]!] }],
    ] as const)
      assert.equal(findQuestionShuffleError(election, before, changed, wrong), 'it has an invalid point')
  })

  it('is written and read as the same JSON', () => {
    const shuffle = createShuffle(election, [ciphertexts(2), []], seeded('json'))
    const json = shuffleJson(shuffle)
    const parsed = parseShuffle(json)
    assert.ok(parsed.ok)
    assert.equal(shuffleJson(parsed.value), json)
    assert.equal(parseShuffle(json.replace('"proofs":[[[', '"proofs":[[[ ')).ok, false)
  })
})

describe('numbers as points', () => {
  it('come back from the point, up to thirty of them', () => {
    for (const numbers of [[], [0], [255], [1, 2, 3], Array(30).fill(255), Array(30).fill(0)] as number[][])
      assert.deepEqual(decodeNumbers(encodePoints([encodeNumbers(numbers)]), numbers.length), numbers)
  })

  it('are at most thirty, from 0 to 255', () => {
    assert.throws(() => encodeNumbers(Array(31).fill(0)), /fit into a point/)
    for (const wrong of [256, -1, 1.5]) assert.throws(() => encodeNumbers([wrong]), /0 to 255/)
  })
})

/** The m of a ciphertext of [m]G, among the few that the tests use. */
function plaintextOf({ alpha, beta }: EncodedCiphertext): number {
  const found = [1, 2, 3].find((value) => {
    const shared = multiply(unwrap(decodePoint(alpha)), SECRET)
    return encodePoints([shared.add(multiply(GENERATOR, BigInt(value)))]).join() === beta.join()
  })
  return found ?? assert.fail('the shuffle changed a vote')
}
