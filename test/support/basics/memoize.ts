/** Returns a function that calls `compute` once for each key. The result must depend only on the key. */
export function memoize<A extends readonly unknown[], R>(
  keyOf: (...given: A) => string,
  compute: (...given: A) => R,
): (...given: A) => R {
  const known = new Map<string, R>()
  return (...given) => {
    const key = keyOf(...given)
    if (!known.has(key)) known.set(key, compute(...given))
    return known.get(key) as R
  }
}
