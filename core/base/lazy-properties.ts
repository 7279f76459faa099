/**
 * Adds lazy properties to objects. When one lazy property is first read, the object computes the values of
 * all of them.
 *
 * All objects of the same kind share one set of getters. With getters in an object literal, each object would
 * have its own. V8 would then store the object as a hash table, which takes several times as much memory and
 * time as a normal object.
 */

const VALUES = Symbol('values')

interface Lazy<P> {
  readonly [VALUES]: { readonly make: () => P; made: P | undefined }
}

/** Adds the lazy properties to an object, and returns this object. `make` is called at most once. */
export type AddLazyProperties<P> = <T extends object>(object: T, make: () => P) => T & P

/**
 * Declares lazy properties with these names. They are enumerable, so copies and comparisons treat them like
 * normal properties.
 */
export function lazyProperties<P extends object>(
  ...names: readonly (keyof P & string)[]
): AddLazyProperties<P> {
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
