/**
 * Copies an object with new values for some properties. Use it instead of `...` for objects that are copied
 * for each block and read for each ballot. When an object is spread repeatedly, V8 gives each of the first
 * few copies a new hidden class, and recompiles every function that reads the object.
 */
export function changed<T extends object>(object: T, values: Partial<NoInfer<T>>): T {
  return Object.assign({}, object, values)
}
