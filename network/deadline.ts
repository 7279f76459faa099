/**
 * Deadlines that can be restarted, and helpers that stop waiting when a deadline passes or the caller aborts.
 */
import { NetworkError } from './network-error.ts'

/** Calls `callback` once after `afterMs` milliseconds, unless the timer is cancelled. */
export type DeadlineTimer = (afterMs: number, callback: () => void) => { cancel(): void }

export const setSystemTimer: DeadlineTimer = (afterMs, callback) => {
  const timer = setTimeout(callback, afterMs)
  return { cancel: () => clearTimeout(timer) }
}

/**
 * A time limit that expires `ms` milliseconds after its last restart. It also ends if one of its parent
 * signals is aborted.
 */
export interface RestartableDeadline {
  /**
   * Aborts when the deadline ends. The reason is a `NetworkError`: `timeout` if the time ran out, `aborted`
   * if a parent signal was aborted, or else the error passed to `end`.
   */
  readonly signal: AbortSignal
  restart(): void
  /** Stops the timer until `restart` is called. Use it during delays that the peer has not caused. */
  pause(): void
  end(error: NetworkError): void
  /** Cancels the timer and stops listening to the parent signals. Does not abort `signal`. */
  stop(): void
}

/** Starts a deadline. `what` is the beginning of its error message. */
export type CreateDeadline = (
  ms: number,
  what: string,
  ...parents: readonly (AbortSignal | undefined)[]
) => RestartableDeadline

export const createDeadline: CreateDeadline = createDeadlineFactory()

/**
 * Returns a function that starts deadlines with these timers. It avoids `AbortSignal.any`, which leaks memory
 * if a parent signal lives as long as the host.
 */
export function createDeadlineFactory(setTimer: DeadlineTimer = setSystemTimer): CreateDeadline {
  return (ms, what, ...parents) => {
    const controller = new AbortController()
    let timer: ReturnType<DeadlineTimer> | undefined

    const pause = (): void => timer?.cancel()
    const end = (error: NetworkError): void => {
      pause()
      controller.abort(error)
    }
    const restart = (): void => {
      pause()
      if (controller.signal.aborted) return
      timer = setTimer(ms, () => end(new NetworkError('timeout', `${what}: nothing for ${ms} ms`)))
    }
    const onParentAbort = (): void => {
      const aborted = parents.find((parent) => parent?.aborted)
      end(toAbortError(aborted, what))
    }
    const stop = (): void => {
      pause()
      for (const parent of parents) parent?.removeEventListener('abort', onParentAbort)
    }

    for (const parent of parents) {
      if (parent?.aborted) onParentAbort()
      else parent?.addEventListener('abort', onParentAbort, { once: true })
    }
    restart()

    return { signal: controller.signal, restart, pause, end, stop }
  }
}

/** Returns the error for an aborted signal: its reason if that is a NetworkError, otherwise `aborted`. */
export function toAbortError(signal: AbortSignal | undefined, what: string): NetworkError {
  const reason: unknown = signal?.reason
  return reason instanceof NetworkError ? reason : new NetworkError('aborted', `${what}: given up`, reason)
}

/** Waits for the promise. Rejects with the signal's reason if the signal is aborted first. */
export function awaitUnlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const onAbort = (): void => reject(signal.reason)
    if (signal.aborted) onAbort()
    else signal.addEventListener('abort', onAbort, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort))
  })
}

/**
 * Yields the items of a source. Throws the signal's reason if the signal is aborted, even if the source
 * hangs.
 */
export async function* iterateUntilAborted<T>(
  source: AsyncIterable<T>,
  signal: AbortSignal,
): AsyncGenerator<T> {
  const iterator = source[Symbol.asyncIterator]()
  let isDone = false
  try {
    while (true) {
      signal.throwIfAborted()
      const item = await awaitUnlessAborted(iterator.next(), signal)
      if (item.done === true) {
        isDone = true
        return
      }
      yield item.value
    }
  } finally {
    // Do not await this call, because `return` never settles if the source hangs.
    if (!isDone) iterator.return?.()?.catch(() => undefined)
  }
}

export function sleep(
  ms: number,
  signal: AbortSignal,
  setTimer: DeadlineTimer = setSystemTimer,
): Promise<void> {
  let timer: ReturnType<DeadlineTimer>
  const elapsed = new Promise<void>((resolve) => {
    timer = setTimer(ms, resolve)
  })
  return awaitUnlessAborted(elapsed, signal).finally(() => timer.cancel())
}
