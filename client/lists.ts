/** Builds and sorts lists. */

/** Returns the items without `false` and `undefined`, so that an item can be conditional. */
export function compact<T>(items: readonly (T | false | undefined)[]): T[] {
  return items.filter((item): item is T => item !== undefined && item !== false)
}

/** Returns the items in ascending order of their keys. Items with equal keys keep their order. */
export function sortBy<T>(items: Iterable<T>, keyOf: (item: T) => number): T[] {
  return [...items].sort((a, b) => keyOf(a) - keyOf(b))
}

/** Returns the numbers in ascending order. */
export function sortNumbers(numbers: Iterable<number>): number[] {
  return sortBy(numbers, Number)
}

/** Returns each item once, in the order in which it first appears. */
export function distinct<T>(items: Iterable<T>): T[] {
  return [...new Set(items)]
}

/** Returns the items at these indexes, which must exist. */
export function itemsAt<T>(items: readonly T[], indexes: readonly number[]): T[] {
  return indexes.map((index) => items[index]!)
}

/** Returns `count` consecutive numbers that begin with `first`. */
export function countFrom(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i)
}
