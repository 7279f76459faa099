/**
 * Shares the node's main thread among its peers and web visitors by the time that they use (start-time fair
 * queueing: Goyal, Vin and Cheng, 1996). Work never waits while the thread is free. Work is never refused
 * either, so each caller must limit how many of its turns are waiting. If a caller stops counting a request
 * once it ends, the caller must pass the request's signal, so that the request's waiting turn is removed too.
 *
 * Each peer has a queue, called a *line*, for each kind of work. The line that has used the least time goes
 * next, so costly work delays only its own line. Anyone can create many peer ids, so kept peers, such as
 * validators, get one half of the time, and all other peers share the other half.
 *
 * A turn lasts until no promise is ready to continue. So a turn covers everything that the work does before
 * it waits for a socket, the disk or another thread. Costly work after such a wait must take another turn.
 */
import { RecentMap } from '../core/base/index.ts'
import { abortedBy } from './deadline.ts'
import { MAX_CHARGE_MS, MAX_SLICE_MS, MAX_THREAD_LINES, MIN_SLICE_MS } from './limits.ts'
import { monotonic } from './tuning.ts'
import type { IsKept, TakeTurn } from './types.ts'

interface Line {
  /**
   * The thread time that this queue has used, in milliseconds. Comparable only with queues of the same group.
   */
  used: number
  readonly waiting: Set<() => void>
}

/** A group of work queues (lines): either those of all kept peers, or those of all other peers. */
class Group {
  /** The lines that have waiting or running work, in the order of their last turns. */
  readonly busy = new Map<string, Line>()
  readonly #usedByIdle = new RecentMap<number>(MAX_THREAD_LINES)
  /**
   * The time that a line would have used if it had always been busy. When an idle line gets work again, its
   * used time is raised to at least this level.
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

  /** Removes a turn that has not begun. The line's used time is remembered. */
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
    // Raise the level. Otherwise each new peer id would start with less used time than a line that has had a
    // turn, and a series of new ids could starve that line.
    this.#level += tookMs / this.busy.size
    this.#running = undefined
    this.busy.delete(key)
    if (line.waiting.size > 0) this.busy.set(key, line)
    else this.#usedByIdle.set(key, line.used)
  }
}

/**
 * Creates the scheduler of one host. `now` must never go back. If `now` stands still, the lines simply
 * alternate.
 */
export function shareThread(isKept: IsKept, now: () => number = monotonic): TakeTurn {
  const kept = new Group()
  const others = new Group()
  /**
   * How much more time the kept peers have used than the other peers, during the period in which both groups
   * have had work.
   */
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
      // Let the next slice of peers' work last as long as the event loop's other work just took, so that a
      // busy node still reads its messages.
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
