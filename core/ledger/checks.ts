/** The small parts that the ledger's checks have in common. */
import { equalBytes } from '../base/bytes.ts'
import { isPlainLine } from '../election/rules/provisions.ts'

/** The outcome of a check that has found no fault. */
export const PASSED = { ok: true, value: undefined } as const

/** Whether a value is a whole number from `min` to `max`. */
export function isIntegerIn(value: number, min: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= min && value <= max
}

export function includesKey(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((other) => equalBytes(other, key))
}

/** Describes why a text cannot be the public reason of an act; undefined if it can. */
export function findReasonError(reason: string): string | undefined {
  return isPlainLine(reason) ? undefined : 'the reason must be one line of text without control characters'
}
