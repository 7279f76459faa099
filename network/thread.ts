/**
 * Shares the node's only thread among its peers and web visitors by the time that they use (start-time fair
 * queueing: Goyal, Vin and Cheng, 1996). Work never waits while the thread is free. It is never refused
 * either, so each caller must limit its waiting turns. If a caller frees a place when a request ends, it must
 * pass the request's signal.
 *
 * Each peer has a line for each kind of work. The line that has used the least time goes next, so costly work
 * delays only its own line. Peer ids cost nothing, so all peers that are not kept share one half of the time.
 *
 * A turn lasts until no promise is ready to go on. So it covers all that the work causes before it waits for
 * a socket, the disk or another thread. Costly work after such a wait must take another turn.
 */
import { RecentMap } from '../core/base/index.ts'
import { abortedBy } from './deadline.ts'
import { MAX_CHARGE_MS, MAX_SLICE_MS, MAX_THREAD_LINES, MIN_SLICE_MS } from './limits.ts'
import { monotonic } from './tuning.ts'
import type { IsKept, TakeTurn } from './types.ts'

interface Line {
  /** The time that the line has used, in milliseconds. Comparable only within its group. */
  used: number
  readonly waiting: Set<() => void>
}

/** The lines of the kept peers, or those of all others. */
class Group {
  /** The lines that wait or run, in the order of their last turns. */
  readonly busy = new Map<string, Line>()
  readonly #usedByIdle = new RecentMap<number>(MAX_THREAD_LINES)
  /**
   * The time that a line would have used if it had always been busy. An idle line rejoins at this level or
   * above.
   */
  #level = 0
  #running: Line | undefined

  add(key: string, begin: () => void): void {
    const line = this.busy.get(key) ?? {
      used: Math.max(this.#level, this.#usedByIdle.get(key) ?? 0),
      waiting: new Set(),
    }
    line.waiting.add(begin)
    this.busy.set(key, line)
  }

  /** Removes a turn that still waits. Its line keeps the time that it has used. */
  remove(key: string, begin: () => void): void {
    const line = this.busy.get(key)!
    line.waiting.delete(begin)
    if (line.waiting.size > 0 || line === this.#running) return
    this.busy.delete(key)
    this.#usedByIdle.set(key, line.used)
  }

  /** Begins the next turn, and returns the key of its line. */
  begin(): string {
    let next: readonly [string, Line] | undefined
    for (const entry of this.busy) if (next === undefined || entry[1].used < next[1].used) next = entry
    const [key, line] = next!
    this.#level = Math.max(this.#level, line.used)
    const [begin] = line.waiting
    line.waiting.delete(begin!)
    this.#running = line
    begin!()
    return key
  }

  end(key: string, tookMs: number): void {
    const line = this.busy.get(key)!
    line.used += tookMs
    // Raise the level. Otherwise a series of new peer ids would always be ahead of a line that has had a
    // turn.
    this.#level += tookMs / this.busy.size
    this.#running = undefined
    this.busy.delete(key)
    if (line.waiting.size > 0) this.busy.set(key, line)
    else this.#usedByIdle.set(key, line.used)
  }
}

/**
 * Creates the scheduler of one host. `now` must never go back. If it stands still, lines simply alternate.
 */
export function shareThread(isKept: IsKept, now: () => number = monotonic): TakeTurn {
  const kept = new Group()
  const others = new Group()
  /** How much more time the kept peers have used than the others, while both groups have had work. */
  let leadMs = 0
  /** The time that is left until the event loop must run. */
  let sliceMs = MIN_SLICE_MS
  let isRunning = false

  const run = async (): Promise<void> => {
    isRunning = true
    await promisesSettled()
    while (kept.busy.size + others.busy.size > 0) {
      if (kept.busy.size === 0 || others.busy.size === 0) leadMs = 0
      const group = kept.busy.size > 0 && leadMs <= 0 ? kept : others
      const begunAt = now()
      const key = group.begin()
      await promisesSettled()
      const endedAt = now()
      const chargeMs = Math.min(endedAt - begunAt, MAX_CHARGE_MS)
      group.end(key, chargeMs)
      leadMs += group === kept ? chargeMs : -chargeMs
      sliceMs -= endedAt - begunAt
      if (sliceMs > 0) continue
      await new Promise((resolve) => setImmediate(resolve))
      // The lines get as much time as the event loop took, so that a busy node still reads its messages.
      sliceMs = Math.min(Math.max(now() - endedAt, MIN_SLICE_MS), MAX_SLICE_MS)
    }
    isRunning = false
  }

  return (peer, work, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(abortedBy(signal, work))
      const group = isKept(peer) ? kept : others
      const key = `${work} ${peer}`
      const begin = (): void => {
        signal?.removeEventListener('abort', giveUp)
        resolve()
      }
      const giveUp = (): void => {
        group.remove(key, begin)
        reject(abortedBy(signal!, work))
      }
      signal?.addEventListener('abort', giveUp, { once: true })
      group.add(key, begin)
      if (!isRunning) void run()
    })
}

/** Resolves when no other promise is ready to continue. Node.js runs a tick only after all microtasks. */
function promisesSettled(): Promise<void> {
  return new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)))
}
