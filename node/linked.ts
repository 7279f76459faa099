/**
 * Combines abort signals. In Node.js 20, `AbortSignal.any` leaks memory at every call if a parent signal
 * lives as long as the node. Here the caller prevents that with `letGo`.
 */

export interface Linked {
  readonly signal: AbortSignal
  abort(): void
  letGo(): void
}

/** Creates a controller that is aborted with any of the parents, immediately if one is already aborted. */
export function linkedTo(...parents: readonly (AbortSignal | undefined)[]): Linked {
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  const letGo = (): void => {
    for (const parent of parents) parent?.removeEventListener('abort', abort)
  }
  for (const parent of parents) {
    if (parent?.aborted === true) abort()
    else parent?.addEventListener('abort', abort, { once: true })
  }
  return { signal: controller.signal, abort, letGo }
}
