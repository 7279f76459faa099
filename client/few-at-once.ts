/**
 * Limits the requests of a client that run at once. A peer refuses further ones, so a program that asks a
 * hundred questions together would read that no peer answers. Here the others wait for their turn.
 */

/**
 * Calls `work` as soon as fewer than `most` with the same key are under way, in the order of the calls.
 * Rejects with the signal's reason if that comes first.
 */
export type FewAtOnce = <T>(
  key: string,
  most: number,
  work: () => Promise<T>,
  signal?: AbortSignal,
) => Promise<T>

interface Line {
  underWay: number
  /** Each call lets one of those that wait begin. */
  readonly waiting: Set<() => void>
}

export function fewAtOnce(): FewAtOnce {
  const lines = new Map<string, Line>()
  return async (key, most, work, signal) => {
    const line = lines.get(key) ?? { underWay: 0, waiting: new Set() }
    lines.set(key, line)
    if (line.underWay < most) line.underWay++
    else await turnIn(line, signal)
    try {
      return await work()
    } finally {
      const [next] = line.waiting
      if (next !== undefined) next()
      else if (--line.underWay === 0) lines.delete(key)
    }
  }
}

function turnIn({ waiting }: Line, signal: AbortSignal | undefined): Promise<void> {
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
