/**
 * Races several addresses of one peer, some of which may be dead, as in Happy Eyeballs (RFC 8305). Each
 * attempt starts `headStartMs` after the previous one, or as soon as the previous one fails. The first
 * success wins. So an unresponsive address delays the next by only `headStartMs`, and a slow address still
 * gets its full timeout.
 */

/**
 * Resolves to the first successful result and aborts the other attempts. If all attempts fail, rejects with
 * an AggregateError. If there is only one target, rejects with that target's own error instead.
 */
export function raceStaggered<A, T>(
  targets: readonly A[],
  headStartMs: number,
  signal: AbortSignal,
  attempt: (target: A, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const waiting = [...targets]
  const running = new Set<AbortController>()
  const failures: unknown[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  const abortAll = (): void => {
    clearTimeout(timer)
    waiting.length = 0
    for (const controller of running) controller.abort(signal.reason)
  }

  return new Promise<T>((resolve, reject) => {
    const startNext = (): void => {
      clearTimeout(timer)
      const target = waiting.shift()
      if (target === undefined) return

      const controller = new AbortController()
      running.add(controller)
      if (waiting.length > 0) timer = setTimeout(startNext, headStartMs)
      attempt(target, controller.signal).then(
        (result) => {
          running.delete(controller)
          resolve(result)
        },
        (error: unknown) => {
          running.delete(controller)
          failures.push(error)
          if (waiting.length > 0) startNext()
          else if (running.size === 0) reject(targets.length === 1 ? error : new AggregateError(failures))
        },
      )
    }

    if (signal.aborted) reject(signal.reason)
    else startNext()
    signal.addEventListener('abort', abortAll, { once: true })
  }).finally(() => {
    signal.removeEventListener('abort', abortAll)
    abortAll()
  })
}
