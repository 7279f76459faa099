/** Small operations on lists and maps that older browsers lack. */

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
