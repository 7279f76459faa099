import { strict as assert } from 'node:assert'
import { bigEndian, concatAll, toBigEndian } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  decodeCurvePoint,
  encodePoint,
  GENERATOR,
  IDENTITY,
  multiply,
  ORDER,
  type Point,
} from '../../../core/crypto/group.ts'
import { FACTOR_PROOF_BYTES } from '../../../core/election/limits.ts'
import { proveFactors, verifyFactors } from '../../../core/election/proofs/factor-proof.ts'
import {
  createPartialDecryption,
  verifyPartialDecryption,
} from '../../../core/election/tally/partial-decryption.ts'
import type { EncryptedTally, PartialDecryption } from '../../../core/election/types.ts'
import { seeded } from '../../support/election/builders.ts'
import { aFalseDecryption } from '../../support/election/false-factors.ts'

type Factors = PartialDecryption['factors']

const ELECTION = { fingerprint: 'an election' }
const KEY = 77n
const PUBLIC_KEY = multiply(GENERATOR, KEY)
/** The point (0, -1). */
const OF_ORDER_TWO = unwrap(decodeCurvePoint(toBigEndian(2n ** 255n - 20n, 32)))

/** The alphas are these powers of the generator. */
const aTally = (...rows: readonly (readonly number[])[]): EncryptedTally => ({
  ciphertexts: rows.map((row) =>
    row.map((power) => ({ alpha: multiply(GENERATOR, BigInt(power)), beta: IDENTITY })),
  ),
})
const TALLY = aTally([3, 5, 8])

const factorsOf = (tally: EncryptedTally, shifts: readonly Point[] = []): Factors =>
  tally.ciphertexts.map((row) =>
    row.map(({ alpha }, i) => encodePoint(multiply(alpha, KEY).add(shifts[i] ?? IDENTITY))),
  )

/** Whether the owner of the key can prove these factors. */
function isProvable(tally: EncryptedTally, factors: Factors, seed = 'proof'): boolean {
  return verifyFactors(
    ELECTION,
    tally,
    PUBLIC_KEY,
    factors,
    proveFactors(ELECTION, tally, factors, KEY, seeded(seed)),
  )
}

describe('a factor proof', () => {
  it('verifies for right factors, also of empty tallies, empty rows and neutral points', () => {
    for (const tally of [TALLY, aTally(), aTally([]), aTally([0, 0]), aTally([1], [], [0, 2])])
      assert.ok(isProvable(tally, createPartialDecryption(ELECTION, tally, KEY, seeded('d')).factors))
  })

  it('fails for false factors that the proofs of Belenios accept', () => {
    const forged = aFalseDecryption(ELECTION, TALLY, KEY, seeded('cheat'))
    assert.ok(verifyPartialDecryption(ELECTION, TALLY, PUBLIC_KEY, forged).ok)
    assert.ok(!isProvable(TALLY, forged.factors))
  })

  it('fails for one false factor in any place, and for errors that cancel in a plain sum', () => {
    const [g, o] = [GENERATOR, IDENTITY]
    for (const shifts of [[g], [o, g], [o, o, g], [g, g.negate()], [g, o, g.negate()]])
      assert.ok(!isProvable(TALLY, factorsOf(TALLY, shifts)))
  })

  it('fails for a factor with a component of small order, although every second weight hides it', () => {
    for (let power = 1; power <= 16; power++) {
      const tally = aTally([power])
      assert.ok(!isProvable(tally, factorsOf(tally, [OF_ORDER_TWO]), `try ${power}`))
    }
  })

  it('refuses other shapes, bytes that are no point, and scalars that are not reduced, and never throws', () => {
    const [row] = factorsOf(TALLY) as [readonly Uint8Array[]]
    const proof = proveFactors(ELECTION, TALLY, [row], KEY, seeded('proof'))
    assert.equal(proof.length, FACTOR_PROOF_BYTES)
    const withFirst = (factor: Uint8Array): Factors => [[factor, ...row.slice(1)]]
    for (const factors of [
      [],
      [row, []],
      [row.slice(1)],
      withFirst(new Uint8Array(31)),
      withFirst(new Uint8Array(32).fill(255)),
    ])
      assert.ok(!verifyFactors(ELECTION, TALLY, PUBLIC_KEY, factors, proof))
    const unreduced = concatAll([
      proof.subarray(0, 32),
      toBigEndian(bigEndian(proof.subarray(32)) + ORDER, 32),
    ])
    for (const other of [
      new Uint8Array(),
      new Uint8Array(64),
      concatAll([proof, Uint8Array.of(0)]),
      unreduced,
    ])
      assert.ok(!verifyFactors(ELECTION, TALLY, PUBLIC_KEY, [row], other))
  })

  it('has another nonce for another tally, even if the randomness repeats', () => {
    const nonces = [TALLY, aTally([4])].map((tally) => {
      const proof = proveFactors(ELECTION, tally, factorsOf(tally), KEY, seeded('the same'))
      return (bigEndian(proof.subarray(32)) + KEY * bigEndian(proof.subarray(0, 32))) % ORDER
    })
    assert.notEqual(nonces[0], nonces[1])
  })
})
