/** Random numbers. Pure code gets its source of randomness as an argument. */
import { bigEndian } from '../base/index.ts'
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
