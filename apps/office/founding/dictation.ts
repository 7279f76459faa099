/** Compares a number that a person has heard by telephone, such as a network id, with the expected one. */

/** The typed number has a wrong number of digits, or differs first in this group of four, counted from 1. */
export type DictationMismatch = { readonly count: number } | { readonly group: number }

/** Returns undefined if both have the same digits. Ignores case, blanks and punctuation. */
export function mismatchOf(typed: string, expected: string): DictationMismatch | undefined {
  const heard = digitsOf(typed)
  const digits = digitsOf(expected)
  if (heard.length !== digits.length) return { count: heard.length }
  const index = [...digits].findIndex((digit, i) => digit !== heard[i])
  return index === -1 ? undefined : { group: Math.floor(index / 4) + 1 }
}

/** Returns a typed number in small letters, without blanks and punctuation. */
export function digitsOf(text: string): string {
  return text.toLowerCase().replace(/[^0-9a-z]/g, '')
}
