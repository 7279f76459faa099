import { strict as assert } from 'node:assert'
import type { Random } from '../../../core/crypto/random.ts'
import { digitBits, drawWeights } from '../../../core/crypto/weights.ts'
import { seeded } from '../../support/election/builders.ts'

const BYTES = 32
const PLACES = 31
const DIGITS = 13
const VALUES = 254

/** The signed digits in base 256 of each weight, lowest first. */
function digitsOf(weights: Uint8Array): readonly (readonly number[])[] {
  return Array.from({ length: weights.length / BYTES }, (_, index) => {
    const bytes = weights.slice(BYTES * index, BYTES * (index + 1)).reverse()
    let rest = BigInt(`0x${Buffer.from(bytes).toString('hex')}`)
    const digits: number[] = []
    for (; rest > 0n; rest >>= 8n) {
      const digit = BigInt.asIntN(8, rest)
      digits.push(Number(digit))
      rest -= digit
    }
    return digits
  })
}

function ways(places: number, chosen: number): bigint {
  let ways = 1n
  for (let i = 0; i < chosen; i++) ways = (ways * BigInt(places - i)) / BigInt(i + 1)
  return ways
}

describe('the weights of equations', () => {
  const drawn = digitsOf(drawWeights(seeded('weights'), 20_000))

  it('are positive and below 2^247, with exactly 13 digits other than zero, none of them -128', () => {
    const same: readonly Random[] = [0, 1, 127, 128, 255].map((byte) => (length) => {
      return new Uint8Array(length).fill(byte)
    })
    for (const digits of [...drawn, ...same.flatMap((random) => digitsOf(drawWeights(random, 3)))]) {
      assert.ok(digits.length <= PLACES)
      assert.equal(digits.filter((digit) => digit !== 0).length, DIGITS)
      assert.ok(digits.at(-1)! > 0)
      assert.ok(!digits.includes(-128))
    }
  })

  it('are so many that none has a probability of 2^-130, with the bias of their drawing', () => {
    // The signs of the highest digit come to the same. Of 2^24 numbers, those that give one of m places and
    // digits are at most 1 + 2^24 / m.
    let probability = 2 / Number(ways(PLACES, DIGITS)) / VALUES ** DIGITS
    for (let i = 0; i < DIGITS; i++) probability *= 1 + ((PLACES - i) * VALUES) / 2 ** 24
    assert.ok(probability < 2 ** -130)
    assert.equal(new Set(drawn.map((digits) => digits.join())).size, drawn.length)
  })

  it('have every place, every pair of places and every digit as often as any other', () => {
    const count = (isCounted: (digits: readonly number[]) => boolean): number =>
      drawn.filter(isCounted).length / drawn.length
    // Five standard deviations of 20,000 draws are 0.018 at most.
    const isNear = (found: number, expected: number): boolean => Math.abs(found - expected) < 0.018
    const has = (digits: readonly number[], place: number): boolean => (digits[place] ?? 0) !== 0
    for (let place = 0; place < PLACES; place++) {
      assert.ok(
        isNear(
          count((digits) => has(digits, place)),
          DIGITS / PLACES,
        ),
      )
      const both = (DIGITS * (DIGITS - 1)) / (PLACES * (PLACES - 1))
      const next = (place + 1) % PLACES
      assert.ok(
        isNear(
          count((digits) => has(digits, place) && has(digits, next)),
          both,
        ),
      )
    }
    const often = new Map<number, number>()
    for (const digits of drawn)
      for (const digit of digits.slice(0, -1)) often.set(digit, (often.get(digit) ?? 0) + 1)
    often.delete(0)
    assert.equal(often.size, VALUES)
    const expected = (drawn.length * (DIGITS - 1)) / VALUES
    for (const found of often.values()) assert.ok(Math.abs(found - expected) < 5 * Math.sqrt(expected))
  })

  it('are multiplied by whole digits where there are many points, and by halves of them elsewhere', () => {
    assert.deepEqual([1, 100, 1000, 10_000].map(digitBits), [4, 4, 8, 8])
  })
})
