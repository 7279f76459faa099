/**
 * Copies an object with new values for some properties. Use this instead of spread syntax (`...`) for objects
 * that are copied for each block and read for each ballot.
 *
 * Spreading is slow for such objects. When an object is spread repeatedly, V8 gives each of the first few
 * copies a new hidden class, and then has to recompile every function that reads the object.
 */
export function copyWith<T extends object>(object: T, values: Partial<NoInfer<T>>): T {
  return Object.assign({}, object, values)
}
