/** Times the node's durable writes: those of the database, the WAL and the last-signed record. */
import { sumOf } from '../../../core/base/collections.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import type { Clock } from '../../system/time/clock.ts'
import { MAX_TIMED_WRITES, MIN_SLOW_WRITES, SLOW_DISK_MS, SLOW_WRITE_MS, WAIT_WINDOW_MS } from './limits.ts'

/** A time in which at least one write was running. */
interface BusyPeriod {
  readonly from: number
  /** Infinity while a write runs. */
  to: number
  /** The sum of all earlier periods. */
  readonly earlierMs: number
}

export class DiskTimer {
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #periods: BusyPeriod[] = []
  #running = 0
  /** The slow batches in a row: when the first and the last ended, and how long the last took. */
  #streak: { from: number; to: number; count: number; tookMs: number } | undefined

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
  }

  /** Counts the time until `write` settles as time of the disk. */
  async time<T>(write: () => Promise<T>): Promise<T> {
    if (this.#running++ === 0) {
      const from = this.#clock.monotonic()
      this.#periods.push({ from, to: Infinity, earlierMs: this.busyMsUntil(from) })
      if (this.#periods.length > MAX_TIMED_WRITES) this.#periods.splice(0, MAX_TIMED_WRITES / 2)
    }

    try {
      return await write()
    } finally {
      const last = this.#periods.at(-1)
      if (--this.#running === 0 && last !== undefined) last.to = this.#clock.monotonic()
    }
  }

  /** Wraps a database, so that its writes are timed. A batch's time includes that of its segment. */
  timeDatabase(database: ChainDatabase): ChainDatabase {
    const { segments } = database
    let segmentMs = 0
    const append: typeof segments.append = async (...range) => {
      const startedAt = this.#clock.monotonic()
      await this.time(() => segments.append(...range))
      segmentMs = this.#clock.monotonic() - startedAt
    }
    const write: ChainDatabase['write'] = async (batch) => {
      const startedAt = this.#clock.monotonic() - segmentMs
      segmentMs = 0
      await this.time(() => database.write(batch))

      const to = this.#clock.monotonic()
      const { from = to, count = 0 } = this.#streak ?? {}
      const tookMs = to - startedAt
      this.#streak = tookMs > SLOW_WRITE_MS ? { from, to, count: count + 1, tookMs } : undefined
    }
    return { ...database, write, segments: { ...segments, append } }
  }

  /** Returns a total that grows while the disk is busy, as it stood at a past time on the monotonic clock. */
  busyMsUntil(at: number): number {
    const period = this.#periods.findLast(({ from }) => from <= at)
    if (period === undefined) return this.#periods[0]?.earlierMs ?? 0
    return period.earlierMs + Math.min(at, period.to) - period.from
  }

  /** Returns the average time of recent writes, weighted by that time, because many calls find nothing to sync. */
  measureWriteMs(): number {
    const now = this.#clock.monotonic()
    const times = this.#periods
      .filter(({ to }) => to > now - WAIT_WINDOW_MS)
      .map(({ from, to }) => Math.min(to, now) - from)
    return (
      sumOf(times, (ms) => ms * ms) /
      Math.max(
        1,
        sumOf(times, (ms) => ms),
      )
    )
  }

  /** Returns how long the last batch took, if all batches have been slow for a while. */
  findSlowWriteMs(): number | undefined {
    const { from = 0, to = 0, count = 0, tookMs } = this.#streak ?? {}
    return to - from >= SLOW_DISK_MS && count >= MIN_SLOW_WRITES ? tookMs : undefined
  }
}
