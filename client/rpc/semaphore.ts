/**
 * Limits how many of a client's requests run at once; the others wait their turn. Peers limit concurrent
 * requests and refuse the excess. Without this queue, a program that makes a hundred calls at once would fail
 * with `no-peer`.
 */

/**
 * Calls `work` as soon as fewer than `max` calls with the same key are running. Waiting calls start in order
 * of arrival. Rejects with the signal's reason if the signal aborts before the call starts.
 */
export type Semaphore = <T>(
  key: string,
  max: number,
  work: () => Promise<T>,
  signal?: AbortSignal,
) => Promise<T>

interface CallQueue {
  underWay: number
  /** Holds a function for each waiting call. Calling the function starts the call. */
  readonly waiting: Set<() => void>
}

export function createSemaphore(): Semaphore {
  const queues = new Map<string, CallQueue>()
  return async (key, max, work, signal) => {
    const queue = queues.get(key) ?? { underWay: 0, waiting: new Set() }
    queues.set(key, queue)
    if (queue.underWay < max) queue.underWay++
    else await waitForSemaphoreSlot(queue, signal)

    try {
      return await work()
    } finally {
      const [next] = queue.waiting
      if (next !== undefined) next()
      else if (--queue.underWay === 0) queues.delete(key)
    }
  }
}

function waitForSemaphoreSlot({ waiting }: CallQueue, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const leave = (): void => {
      waiting.delete(begin)
      signal?.removeEventListener('abort', giveUp)
    }
    const begin = (): void => {
      leave()
      resolve()
    }
    const giveUp = (): void => {
      leave()
      reject(signal?.reason)
    }
    waiting.add(begin)
    signal?.addEventListener('abort', giveUp)
    if (signal?.aborted) giveUp()
  })
}
