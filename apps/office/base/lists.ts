/** Small functions on lists. */

import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { indexBy } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'

/** An item of a list, or nothing. */
export type Optional<T> = T | false | undefined

export function includesBytes(list: readonly Uint8Array[], bytes: Uint8Array): boolean {
  return list.some((item) => equalBytes(item, bytes))
}

/** Joins lines, without those that are `false` or undefined. */
export function joinLines(...lines: readonly Optional<string>[]): string {
  return compact(lines).join('\n')
}

export function uniqueBytes(list: readonly Uint8Array[]): Uint8Array[] {
  return [...indexBy(list, toHex).values()]
}

/** Whether a list has an item twice. */
export function hasRepeats(items: readonly unknown[]): boolean {
  return new Set(items).size < items.length
}

/** Finds the first item of a short list that equals an earlier one. */
export function findRepeat<T>(items: readonly T[]): T | undefined {
  return items.find((item, i) => items.indexOf(item) < i)
}

/** Whether more than half of the items pass a test. */
export function isMost<T>(items: readonly T[], test: (item: T, index: number) => unknown): boolean {
  return 2 * items.filter(test).length > items.length
}
