/**
 * Combines abort signals. A signal of `AbortSignal.any` that has a listener leaks if a parent signal
 * lives as long as the node. `createLinkedAbortController` does not leak, as long as the caller calls `letGo` when it is done.
 * That call removes the listeners from the parent signals.
 */

export interface LinkedAbortController {
  readonly signal: AbortSignal
  abort(): void
  letGo(): void
}

/**
 * Creates an abort controller that aborts as soon as any parent signal aborts. If a parent is already
 * aborted, the controller aborts immediately.
 */
export function createLinkedAbortController(
  ...parents: readonly (AbortSignal | undefined)[]
): LinkedAbortController {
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
