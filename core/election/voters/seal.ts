/**
 * Creates and verifies the seal of a register. A register is a list of public credentials with their owners.
 * Its seal is a single proof that the register's author knows the secrets of all these credentials. The proof
 * also binds each credential to its owner. docs/specification/rolls.md defines the seal's bytes.
 *
 * Each credential is multiplied by a weight, which is derived from a hash of all lines (it is not the voter's
 * weight). A Schnorr proof then shows that the author knows the secret behind the sum of these products.
 * Without the weights, a forger could choose one credential that cancels all the others in the sum.
 */

import { concatAll, toHex } from '../../base/bytes.ts'
import { batchesOf } from '../../base/collections.ts'
import { IDENTITY, modOrder } from '../../crypto/group.ts'
import { sha256, sha256Hex } from '../../crypto/hash.ts'
import { arithmetic, linearCombination } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { decodeProof, encodeProof } from '../formats/compact.ts'
import { proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'

/** A line of a register. */
export interface SealedLine {
  readonly credential: Uint8Array
  readonly owner: string
}

/** A register, and the roll that it was made for. */
export interface SealedRegister {
  readonly uuid: string
  readonly isWeighted: boolean
  /** The {@link rollDigest} of the roll. */
  readonly roll: string
  readonly lines: readonly SealedLine[]
}

const WEIGHT_DIGITS = 32
const POINTS_AT_ONCE = 8192

/** Hashes a roll's credentials and their weights. The order of the entries does not matter. */
export function rollDigest(entries: readonly { credential: Uint8Array; weight: bigint }[]): string {
  const hashes = entries.map(({ credential, weight }) =>
    sha256Hex(`seal-entry|${toHex(credential)}|${weight}`),
  )
  return sha256Hex(`seal-roll|${hashes.sort().join('')}`)
}

/** Seals a register. `secretAt(index)` must return the secret of the credential on that line. */
export function createSeal(
  register: SealedRegister,
  secretAt: (index: number) => bigint,
  random: Random,
): Uint8Array {
  const digest = hashRegister(register)
  let sum = 0n
  for (const [i, { credential }] of register.lines.entries())
    sum += deriveWeight(digest, credential) * secretAt(i)
  return encodeProof(proveKnowledge(modOrder(sum), sealPrefix(digest), random))
}

/**
 * Verifies the seal of a register. The register's lines may be in any order. Safe to call with an untrusted
 * seal.
 */
export function verifySeal(register: SealedRegister, seal: Uint8Array): boolean {
  const proof = decodeProof(seal)
  if (proof === undefined) return false

  const { lines } = register
  const digest = hashRegister(register)
  let key = IDENTITY
  for (const batch of batchesOf(lines, POINTS_AT_ONCE)) {
    const credentials = batch.map(({ credential }) => credential)
    const weights = credentials.map((credential) => deriveWeight(digest, credential))
    const part = arithmetic().sumOfMultiples(concatAll(credentials), weights)
    if (part === undefined) return false
    key = linearCombination([key, part].map((point) => [point, 1n]))
  }

  return verifyKnowledge(key, proof, sealPrefix(digest))
}

/**
 * Returns the 32 bytes by which signatures under the roll with this hash name a sealed register. They can be
 * public only while the seal is secret: its randomness keeps people from guessing whose credential is whose.
 */
export function sealFingerprint(
  register: SealedRegister,
  seal: Uint8Array,
  rollHash: Uint8Array,
): Uint8Array {
  const parts = [register.uuid, toHex(rollHash), hashRegister(register), toHex(seal)]
  return sha256(`psephos/sealed-register/1|${parts.join('|')}`)
}

function hashRegister({ uuid, isWeighted, roll, lines }: SealedRegister): string {
  const hashes = lines.map(({ credential, owner }) => sha256Hex(`seal-line|${toHex(credential)}|${owner}`))
  return sha256Hex(`seal-lines|${uuid}|${Number(isWeighted)}|${roll}|${hashes.sort().join('')}`)
}

function deriveWeight(digest: string, credential: Uint8Array): bigint {
  return BigInt(`0x${sha256Hex(`seal-weight|${digest}|${toHex(credential)}`).slice(0, WEIGHT_DIGITS)}`)
}

function sealPrefix(digest: string): string {
  return `psephos/seal/1|Ed25519|${digest}|`
}
