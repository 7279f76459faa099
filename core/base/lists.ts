/** Builds, filters and sorts lists. No function changes its arguments. */

/** A short list, or anything with `has`, such as a set or the keys of a map. */
type Members<T> = readonly unknown[] | { has(item: NoInfer<T>): boolean }

function isMember<T>(item: T, members: Members<T>): boolean {
  return 'has' in members ? members.has(item) : members.includes(item)
}

/** Returns `length` items, each made from its index. */
export function tabulate<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, i) => create(i))
}

/** Returns `count` consecutive numbers that begin with `first`. */
export function countFrom(first: number, count: number): number[] {
  return tabulate(count, (i) => first + i)
}

/** Returns the items without `false` and `undefined`, so that an item can be conditional. */
export function compact<T>(items: readonly (T | false | undefined)[]): T[] {
  return items.filter((item): item is T => item !== undefined && item !== false)
}

/** Like `flatMap`, but `find` may also return nothing for an item. */
export function collect<T, U>(
  items: readonly T[],
  find: (item: T) => U | readonly U[] | null | undefined,
): U[] {
  return items.flatMap((item) => find(item) ?? [])
}

/** Returns each item once, in the order in which it first appears. */
export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)]
}

/** Leaves out the items that are among `unwanted`. */
export function without<T>(items: readonly T[], unwanted: Members<T>): T[] {
  return items.filter((item) => !isMember(item, unwanted))
}

/** Keeps the items that are among `wanted`, in the order of `items`. */
export function intersect<T>(items: readonly T[], wanted: Members<T>): T[] {
  return items.filter((item) => isMember(item, wanted))
}

/** Whether at least one of the items is among `members`. */
export function includesAny<T>(members: Members<T>, items: readonly T[]): boolean {
  return items.some((item) => isMember(item, members))
}

/** Whether all items are among `members`. */
export function includesAll<T>(members: Members<T>, items: readonly T[]): boolean {
  return items.every((item) => isMember(item, members))
}

/** Returns the items at these indexes, which must exist. */
export function itemsAt<T>(items: readonly T[], indexes: readonly number[]): T[] {
  return indexes.map((index) => items[index]!)
}

/** Returns the indexes of the items that pass a test. */
export function indexesWhere<T>(items: readonly T[], test: (item: T, index: number) => unknown): number[] {
  return items.flatMap((item, i) => (test(item, i) ? [i] : []))
}

/** Counts the items that pass a test. */
export function countWhere<T>(items: readonly T[], test: (item: T) => unknown): number {
  return items.filter(test).length
}

/** Counts the different keys of the items. */
export function countDistinct<T>(items: readonly T[], keyOf: (item: T) => unknown): number {
  return new Set(items.map(keyOf)).size
}

/** Returns the items in ascending order of their keys. Items with equal keys keep their order. */
export function sortBy<T>(items: Iterable<T>, keyOf: (item: T) => number): T[] {
  return [...items].sort((a, b) => keyOf(a) - keyOf(b))
}

/** Like {@link sortBy}, with the highest key first. */
export function sortDescending<T>(items: Iterable<T>, keyOf: (item: T) => number): T[] {
  return sortBy(items, (item) => -keyOf(item))
}

/** Like {@link sortBy}, for texts that differ. It compares code units, and so is the same in all languages. */
export function sortByText<T>(items: Iterable<T>, textOf: (item: T) => string): T[] {
  return [...items].sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1))
}

/** Returns the items from the index `first` on, followed by those before it. */
export function rotate<T>(items: readonly T[], first: number): T[] {
  return [...items.slice(first), ...items.slice(0, first)]
}

/** Returns the numbers in ascending order. */
export function sortNumbers(numbers: Iterable<number>): number[] {
  return sortBy(numbers, Number)
}

/** Like `map`, for work that runs side by side. Rejects as soon as the work for one item does. */
export function mapAsync<T, U>(
  items: readonly T[],
  work: (item: T, index: number) => U,
): Promise<Awaited<U>[]> {
  return Promise.all(items.map(work))
}

/** Like `flatMap`, for work that runs side by side. */
export async function flatMapAsync<T, U>(
  items: readonly T[],
  work: (item: T, index: number) => Promise<readonly U[]>,
): Promise<U[]> {
  return (await mapAsync(items, work)).flat() as U[]
}
