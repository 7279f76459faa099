/** Adds up, limits and splits values, and builds maps, sets and objects. Also runs in older browsers. */

/** Adds up numbers, or the amounts of other items. */
export function sumOf(items: Iterable<number>): number
export function sumOf<T>(items: Iterable<T>, amountOf: (item: T) => number): number
export function sumOf<T>(items: Iterable<T>, amountOf: (item: T) => number = Number): number {
  let sum = 0
  for (const item of items) sum += amountOf(item)
  return sum
}

/** Like {@link sumOf}, for `bigint`. */
export function sumBigInts(items: Iterable<bigint>): bigint
export function sumBigInts<T>(items: Iterable<T>, amountOf: (item: T) => bigint): bigint
export function sumBigInts<T>(items: Iterable<T>, amountOf = (item: T): bigint => item as bigint): bigint {
  let sum = 0n
  for (const item of items) sum += amountOf(item)
  return sum
}

/** Limits a number to a range. If `low` is above `high`, the result is `high`. */
export function clamp(value: number, low: number, high: number): number {
  return Math.min(high, Math.max(low, value))
}

/** Returns the highest amount of the items, and at least `floor`. */
export function maxOf<T>(
  items: readonly T[],
  amountOf: (item: T) => number,
  floor: number = -Infinity,
): number {
  return items.reduce((max, item) => Math.max(max, amountOf(item)), floor)
}

/** Returns the lowest amount of the items, and at most `ceiling`. */
export function minOf<T>(
  items: readonly T[],
  amountOf: (item: T) => number,
  ceiling: number = Infinity,
): number {
  return items.reduce((min, item) => Math.min(min, amountOf(item)), ceiling)
}

/** Splits a list into batches of `size` items. The last one may be shorter. */
export function batchesOf<T>(items: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) =>
    items.slice(i * size, (i + 1) * size),
  )
}

/** Splits bytes like {@link batchesOf}. The parts share the memory of `bytes`. */
export function splitBytes(bytes: Uint8Array, size: number): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.subarray(i * size, (i + 1) * size),
  )
}

/** Returns the value of a key. If the map has none, first stores the result of `create`. */
export function getOrInsert<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  create: () => NoInfer<V>,
): V {
  let value = map.get(key)
  if (value === undefined) {
    value = create()
    map.set(key, value)
  }
  return value
}

/** Appends an item to the list of a key. */
export function appendTo<K, T>(lists: Map<K, T[]>, key: K, item: T): void {
  // A push to an empty array would reserve room for 17 items, and most lists keep one.
  const list = lists.get(key)
  if (list === undefined) lists.set(key, [item])
  else list.push(item)
}

/** Adds an amount to the count of a key. */
export function addTo<K>(counts: Map<K, number>, key: K, amount = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + amount)
}

/** Groups items by their keys. The groups, and the items in each, keep the order of `items`. */
export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>()
  for (const item of items) appendTo(groups, keyOf(item), item)
  return groups
}

/** Maps keys to their items. If several items have one key, the last one stays. */
export function indexBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T> {
  return new Map(items.map((item) => [keyOf(item), item]))
}

/** Returns the set of the items' keys. */
export function setOf<T, K>(items: readonly T[], keyOf: (item: T) => K): Set<K> {
  return new Set(items.map(keyOf))
}

/** Returns an object with these keys. */
export function objectFrom<K extends string, V>(
  keys: readonly K[],
  valueFor: (key: K, index: number) => V,
): Record<string, V> {
  return Object.fromEntries(keys.map((key, i) => [key, valueFor(key, i)]))
}

/** Returns an object with the same keys and converted values. */
export function mapValues<T, V>(
  object: Readonly<Record<string, T>> | object,
  convert: (value: T, key: string) => V,
): Record<string, V> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, convert(value, key)]))
}

/** Whether an object has an enumerable field of its own. */
export function hasFields(value: object): boolean {
  return Object.keys(value).length > 0
}
