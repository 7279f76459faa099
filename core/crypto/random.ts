/** Random numbers. Pure code gets its source of randomness as an argument. */
import { assert } from '../base/assert.ts'
import { bigEndian } from '../base/bytes.ts'
import { ORDER } from './group.ts'

/**
 * Returns `length` new random bytes. Nodes and clients use the system's generator; tests use a seeded
 * generator.
 */
export type Random = (length: number) => Uint8Array

/** Draws a random scalar in 0..q-1. It uses 64 random bytes, so the bias is below 2^-250. */
export function randomScalar(random: Random): bigint {
  return bigEndian(random(64)) % ORDER
}

/** Like {@link randomScalar}, for up to 1,024 scalars from one call of the source. */
export function randomScalars(random: Random, count: number): readonly bigint[] {
  const bytes = random(64 * count)
  assert(bytes.length === 64 * count, 'a random source gives as many bytes as it is asked for')
  return Array.from({ length: count }, (_, i) => bigEndian(bytes.subarray(64 * i, 64 * (i + 1))) % ORDER)
}
