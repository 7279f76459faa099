/** Small functions on lists that all layers of the desk use. */

/** Returns the items in the order of their ranks, the lowest first. Items of equal rank keep their order. */
export function sortBy<T>(items: readonly T[], rankOf: (item: T) => number): T[] {
  return items.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** Maps keys to their items. If several items have one key, the last one stays. */
export function indexBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T> {
  return new Map(items.map((item) => [keyOf(item), item]))
}

/** Returns an object with these keys. */
export function objectFrom<K extends string, V>(
  keys: readonly K[],
  valueFor: (key: K, index: number) => V,
): Record<string, V> {
  return Object.fromEntries(keys.map((key, i) => [key, valueFor(key, i)]))
}

/** Returns the choice that a text names; undefined if it names none. */
export function oneOf<T extends string | number>(
  choices: readonly T[],
  text: string | undefined,
): T | undefined {
  return choices.find((choice) => `${choice}` === text)
}

export function listNames(items: readonly { readonly name: string }[]): string[] {
  return items.map(({ name }) => name)
}

/** Like `flatMap`, for work that runs side by side. */
export async function flatMapAsync<T, U>(
  items: readonly T[],
  work: (item: T, index: number) => Promise<readonly U[]>,
): Promise<U[]> {
  return (await Promise.all(items.map(work))).flat() as U[]
}
