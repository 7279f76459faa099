/**
 * Combines abort signals. In Node.js 20, `AbortSignal.any` leaks memory at every call if a parent signal
 * lives as long as the node. `linkedTo` does not leak, provided that the caller finally calls `letGo` to
 * remove the listeners from the parents.
 */

export interface Linked {
  readonly signal: AbortSignal
  abort(): void
  letGo(): void
}

/**
 * Creates an abort controller that is aborted as soon as any parent signal is, even if a parent was aborted
 * before this call.
 */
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
