/**
 * Gives the patches in this folder their only access to private members of libp2p and its packages. Each
 * patch declares an interface with the members that it uses, and the types force it to list a run-time check
 * for each one. If a libp2p upgrade renames a member, the check fails and names that member, so no limit is
 * silently switched off.
 *
 * Members of services are checked when a host is created. Members of listeners, connections and streams are
 * checked when such an object is created, before it is patched.
 */
import { AssertionFailure } from '../../core/base/assert.ts'

/** The kind of a member. `declared` accepts any value, including undefined, if the property exists. */
type Kind = 'function' | 'number' | 'object' | 'map' | 'array' | 'declared'

/**
 * The expected kind of each member of `T`. For a member that is an object, its own members can be listed
 * instead.
 */
export type ExpectedMembers<T> = { readonly [Name in keyof T]-?: Kind | ExpectedMembers<T[Name]> }

interface AnyMembers {
  readonly [name: string]: Kind | AnyMembers
}

/**
 * Asserts that `object` has these members, and returns it with their types. `what` names the object in the
 * error.
 */
export function requireLibp2pInternals<T extends object>(
  object: unknown,
  what: string,
  members: ExpectedMembers<T>,
): T {
  assertMemberTypes(object, what, members as AnyMembers)
  return object as T
}

function assertMemberTypes(object: unknown, path: string, members: AnyMembers): void {
  if (typeNameOf(object) !== 'object') throw createLibp2pChangedError(path, 'object')
  for (const [name, expected] of Object.entries(members)) {
    const value = (object as Record<string, unknown>)[name]
    if (typeof expected === 'object') assertMemberTypes(value, `${path}.${name}`, expected)
    else if (expected === 'declared' ? !(name in (object as object)) : typeNameOf(value) !== expected)
      throw createLibp2pChangedError(`${path}.${name}`, expected)
  }
}

function typeNameOf(value: unknown): string {
  if (value instanceof Map) return 'map'
  if (Array.isArray(value)) return 'array'
  return value === null ? 'null' : typeof value
}

function createLibp2pChangedError(path: string, kind: Kind): AssertionFailure {
  return new AssertionFailure(`libp2p has changed: a patch needs ${path} (${kind}); update network/patches`)
}
