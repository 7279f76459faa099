/** Waits for a signal, such as that of Ctrl+C. */
import { addAbortListener, once } from 'node:events'

/** Resolves once the signal is aborted. */
export async function untilAborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort')
}

/** Resolves to the promise's value, or to undefined as soon as the signal is aborted. */
export async function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  const aborted = Promise.withResolvers<undefined>()
  using _listener = addAbortListener(signal, () => aborted.resolve(undefined))
  return await Promise.race([promise, aborted.promise])
}
