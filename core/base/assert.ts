/**
 * Provides assertions, which throw if a programming error has broken an invariant. They also run in
 * production, because a node with a broken invariant must stop.
 */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new AssertionFailure(invariant)
}

export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

/** Marks code that should be unreachable, such as the default case of an exhaustive switch. Always throws. */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable value ${JSON.stringify(value)}`)
}
