/**
 * A copy of an object with other values for some properties. Use it for objects that each block replaces and
 * each ballot reads: V8 gives a copy by `...` a new shape at each of its first generations, and then compiles
 * again all functions that read it.
 */
export function changed<T extends object>(object: T, values: Partial<NoInfer<T>>): T {
  return Object.assign({}, object, values)
}
