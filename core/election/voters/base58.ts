/** Writes numbers in base58, for credentials and identifiers. */

import type { Random } from '../../crypto/random.ts'

export const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
const RADIX = BigInt(BASE58.length)
/**
 * Taken modulo 58, the bytes below this limit give each base58 character equally often. Any other random byte
 * is discarded, and a new one is drawn.
 */
const FAIR_BYTES = 256 - (256 % BASE58.length)

/** Returns the lowest `length` base58 digits of a number, most significant first. */
export function base58Digits(number: bigint, length: number): string {
  let text = ''
  for (let rest = number; text.length < length; rest /= RADIX) text = BASE58[Number(rest % RADIX)]! + text
  return text
}

export function randomBase58(random: Random, length: number): string {
  let text = ''
  while (text.length < length)
    for (const byte of random(length - text.length))
      if (byte < FAIR_BYTES) text += BASE58[byte % BASE58.length]!
  return text
}
