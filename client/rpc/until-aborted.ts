/** Ends a wait with a signal. */

/** Starts `work`, unless the signal is aborted. Rejects with the signal's reason as soon as it is. */
export function untilAborted<T>(signal: AbortSignal | undefined, work: () => Promise<T>): Promise<T> {
  let abort = (): void => {}
  return new Promise<T>((resolve, reject) => {
    abort = () => reject(signal?.reason)
    if (signal?.aborted) return abort()
    signal?.addEventListener('abort', abort)
    work().then(resolve, reject)
  }).finally(() => signal?.removeEventListener('abort', abort))
}
