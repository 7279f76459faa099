/** Small functions on lists. */
import { equalBytes, toHex } from '../../../core/base/index.ts'

/** An item of a list, or nothing. */
export type Optional<T> = T | false | undefined

/** Leaves out the items that are `false` or undefined. */
export function compact<T>(items: readonly Optional<T>[]): T[] {
  return items.filter((item): item is T => item !== false && item !== undefined)
}

/** Returns each item once, in the order of its first appearance. */
export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)]
}

export function includesBytes(list: readonly Uint8Array[], bytes: Uint8Array): boolean {
  return list.some((item) => equalBytes(item, bytes))
}

/** Joins lines, without those that are `false` or undefined. */
export function joinLines(...lines: readonly Optional<string>[]): string {
  return compact(lines).join('\n')
}

export function uniqueBytes(list: readonly Uint8Array[]): Uint8Array[] {
  return [...new Map(list.map((bytes) => [toHex(bytes), bytes])).values()]
}
