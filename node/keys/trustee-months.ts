/**
 * Month keys let a trustee destroy its part in old elections (docs/guides/forgetting.md). The trustee stores
 * one random key and its month. The key of each later month is a hash of the one before, and an election's
 * secrets follow from the key of the month of its drafted closing. So one backup serves all later elections.
 * To forget, the trustee stores a later key in place of the old one.
 *
 * The seed and the month key are one secret, so that no copy, restore or change of passphrase separates them:
 *
 *     seed (32 bytes) | month key (32) | month (4, big-endian) | 1 if the month key is backed up, else 0
 *
 * A new trustee gets both at once. An older one has only the first 32 bytes, until `psephos trustee month-keys`.
 *
 * Remaining risks (docs/security/risks.md):
 * - A thief of one month's key can compute the keys of all later months.
 * - Elections that use no month key stay readable as long as the trustees keep their seeds.
 */
import { assert } from '../../core/base/assert.ts'
import { bigEndian, concat, toBigEndian } from '../../core/base/bytes.ts'
import { memoize } from '../../core/base/memoize.ts'
import { deriveBytes } from '../../core/crypto/hash.ts'
import type { Random } from '../../core/crypto/random.ts'
import { PRIVATE_KEY_BYTES } from '../../core/crypto/signatures.ts'
import { MAX_MONTHS_AHEAD } from './limits.ts'

const MONTH_BYTES = 4
export const SEED_WITH_MONTHS_BYTES: number = 2 * PRIVATE_KEY_BYTES + MONTH_BYTES + 1

/** The key of the first month that a trustee has not forgotten. */
export interface MonthKey {
  /** The number of months since January of the year 0, in UTC. */
  readonly month: number
  readonly key: Uint8Array
  /** The trustee begins no ceremony with a key that is not backed up. */
  readonly isBackedUp: boolean
}

export interface TrusteeKeys {
  readonly seed: Uint8Array
  readonly months?: MonthKey | undefined
}

/** The month of a new trustee's key: January 2020. It follows no clock, so a wrong one shuts out no election. */
const FIRST_MONTH = 12 * 2020

/** Makes the month key for a new seed. It counts as backed up, because no backup has the seed without it. */
export function createFirstMonthKey(random: Random): MonthKey {
  return { month: FIRST_MONTH, key: random(PRIVATE_KEY_BYTES), isBackedUp: true }
}

/** Returns the month of a time in Unix milliseconds. */
export function timeToMonthNumber(time: number): number {
  const date = new Date(time)
  return 12 * date.getUTCFullYear() + date.getUTCMonth()
}

/** Writes a month as `2031-03`. */
export function formatMonth(month: number): string {
  return `${String(Math.floor(month / 12)).padStart(4, '0')}-${String((month % 12) + 1).padStart(2, '0')}`
}

/** Returns the month that {@link formatMonth} wrote; undefined for any other text. */
export function parseMonth(text: string): number | undefined {
  return /^\d{4}-(?:0[1-9]|1[0-2])$/.test(text) ? timeToMonthNumber(Date.parse(text)) : undefined
}

/** Caches the keys that follow from a stored key, because each step of a ceremony needs one several times. */
const cachedKeysOf = memoize(({ key }: MonthKey) => [key])

/** Derives the key of a month. Returns undefined if the month is forgotten, or too far ahead. */
export function deriveMonthKey(first: MonthKey, month: number): Uint8Array | undefined {
  const steps = month - first.month
  if (!(steps >= 0 && steps <= MAX_MONTHS_AHEAD)) return undefined

  const keys = cachedKeysOf(first)
  while (keys.length <= steps) {
    const latest = keys.at(-1)
    assert(latest !== undefined, 'the cache begins with the stored key')
    keys.push(deriveBytes(latest, 'psephos/trustee/month/1', PRIVATE_KEY_BYTES))
  }
  return keys[steps]
}

/** Joins a trustee's keys into the secret that its key file and its backup hold. */
export function encodeTrusteeRoots({ seed, months }: TrusteeKeys): Uint8Array {
  if (months === undefined) return seed
  const { key, month, isBackedUp } = months
  return concat(seed, key, toBigEndian(BigInt(month), MONTH_BYTES), Uint8Array.of(isBackedUp ? 1 : 0))
}

/** Splits the secret that {@link encodeTrusteeRoots} made. */
export function decodeTrusteeRoots(secret: Uint8Array): TrusteeKeys {
  if (secret.length === PRIVATE_KEY_BYTES) return { seed: secret }
  assert(secret.length === SEED_WITH_MONTHS_BYTES, "a trustee's secret has one of two lengths")

  const seed = secret.slice(0, PRIVATE_KEY_BYTES)
  const key = secret.slice(PRIVATE_KEY_BYTES, 2 * PRIVATE_KEY_BYTES)
  const month = Number(bigEndian(secret.subarray(2 * PRIVATE_KEY_BYTES, -1)))
  return { seed, months: { month, key, isBackedUp: secret.at(-1) === 1 } }
}
