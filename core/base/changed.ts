/**
 * Copies an object with new values for some properties. Use it instead of `...` for objects that each block
 * replaces and each ballot reads. V8 gives the first generations of spread copies new shapes, and recompiles
 * every function that reads them.
 */
export function changed<T extends object>(object: T, values: Partial<NoInfer<T>>): T {
  return Object.assign({}, object, values)
}
