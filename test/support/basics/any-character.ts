/**
 * Generates any character, for `fc.string({ unit: ANY_CHARACTER })`. It replaces fast-check's `binary`, which
 * takes two seconds to prepare in each process.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'

/** The code points from the first to the last half of a surrogate pair are no characters. */
const HALVES_FROM = 0xd800
const HALVES = 0x800

export const ANY_CHARACTER: fc.Arbitrary<string> = fc.integer({ min: 0, max: 0x10ffff - HALVES }).map(
  (number) => String.fromCodePoint(number < HALVES_FROM ? number : number + HALVES),
  // With this, fast-check also tries strings that are dangerous, such as `__proto__`.
  (text) => {
    assert.ok(typeof text === 'string' && [...text].length === 1)
    const code = text.codePointAt(0)!
    return code < HALVES_FROM ? code : code - HALVES
  },
)
