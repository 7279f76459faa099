/**
 * Throws if an invariant does not hold, which is a programmer's mistake. The check also runs in production,
 * because a node with a broken invariant must stop.
 */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new AssertionFailure(invariant)
}

export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

/** Marks a place that no value reaches, such as the default of an exhaustive switch. */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable value ${JSON.stringify(value)}`)
}
