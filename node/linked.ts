/**
 * Combines abort signals. In Node.js 20, `AbortSignal.any` leaks memory at every call if a parent signal
 * lives as long as the node. With `linkedTo`, the caller avoids the leak by calling `letGo`, which removes
 * the listeners.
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
