/**
 * Polyfills two functions that libp2p calls but older browsers lack: `Promise.withResolvers` (added
 * in Chrome 119 and Safari 17.4) and `AbortSignal.any` (added in Chrome 116 and Safari 17.4).
 * Each is defined only if it is missing, and behaves as its standard describes. Import this file before
 * libp2p.
 */

/** Defines a missing function the way built-in functions are defined: writable and not enumerable. */
function definePolyfill(target: object, name: string, value: (...args: never[]) => unknown): void {
  if (!(name in target))
    Object.defineProperty(target, name, { value, writable: true, configurable: true, enumerable: false })
}

definePolyfill(Promise, 'withResolvers', function withResolvers(this: PromiseConstructor) {
  let settle: readonly [(value: unknown) => void, (reason?: unknown) => void] | undefined
  const promise = new this((resolve, reject) => {
    settle = [resolve, reject]
  })
  return { promise, resolve: settle?.[0], reject: settle?.[1] }
})

definePolyfill(AbortSignal, 'any', (signals: Iterable<AbortSignal>) => {
  const any = new AbortController()
  for (const signal of signals) {
    if (signal.aborted) any.abort(signal.reason)
    if (any.signal.aborted) break
    signal.addEventListener('abort', () => any.abort(signal.reason), { once: true, signal: any.signal })
  }
  return any.signal
})
