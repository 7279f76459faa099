/**
 * Lazy properties: an object computes all their values when one of them is first read. All objects of a kind
 * share the same getters. An object literal would have getters of its own, so V8 would store it as a hash
 * table, which takes several times the memory and time of a normal object.
 */

const VALUES = Symbol('values')

interface Lazy<P> {
  readonly [VALUES]: { readonly make: () => P; made: P | undefined }
}

/** Adds the lazy properties to an object, and returns this object. `make` is called at most once. */
export type AddLazily<P> = <T extends object>(object: T, make: () => P) => T & P

/**
 * Declares lazy properties with these names. They are enumerable, so copies and comparisons treat them like
 * normal properties.
 */
export function lazily<P extends object>(...names: readonly (keyof P & string)[]): AddLazily<P> {
  const getters = names.map((name) => ({
    enumerable: true,
    get(this: Lazy<P>): unknown {
      const values = this[VALUES]
      values.made ??= values.make()
      return values.made[name]
    },
  }))
  return <T extends object>(object: T, make: () => P) => {
    Object.defineProperty(object, VALUES, { value: { make, made: undefined } })
    for (const [i, name] of names.entries()) Object.defineProperty(object, name, getters[i]!)
    return object as T & P
  }
}
