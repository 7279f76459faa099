/**
 * Counts the entries that an enrolment server accepts and the requests that it refuses, and logs the counts
 * once a day. Individual events are not logged, because their times could reveal which person was behind
 * them.
 */
import type { Logger } from '../../../node/system/index.ts'

/** How often to check whether a new day has begun. */
const LOOK_MS = 60_000

export class DayCount {
  readonly #logger: Logger
  readonly #now: () => number
  readonly #timer: NodeJS.Timeout
  #day: string
  #counts: Record<string, number> = {}
  #lastDay: Readonly<Record<string, number>> = {}
  /** When a request last failed with an internal error, in milliseconds since 1970. */
  failedAt = 0

  constructor(logger: Logger, now: () => number) {
    this.#logger = logger
    this.#now = now
    this.#day = this.#today()
    this.#timer = setInterval(() => this.#rollOver(), LOOK_MS)
    this.#timer.unref()
  }

  /** The counts of the last whole day; empty on the first day. */
  get lastDay(): Readonly<Record<string, number>> {
    this.#rollOver()
    return this.#lastDay
  }

  /** Counts one more, and returns the count of the current day. */
  add(event: string): number {
    this.#rollOver()
    this.#counts[event] = (this.#counts[event] ?? 0) + 1
    return this.#counts[event]
  }

  /** Stops the timer, and logs the counts of the current day. */
  stop(): void {
    clearInterval(this.#timer)
    this.#logCounts()
  }

  #today(): string {
    return new Date(this.#now()).toISOString().slice(0, 10)
  }

  #rollOver(): void {
    const today = this.#today()
    if (today === this.#day) return
    this.#lastDay = this.#counts
    this.#logCounts()
    this.#day = today
  }

  #logCounts(): void {
    if (Object.keys(this.#counts).length > 0)
      this.#logger.info('entries and refusals of a day', { day: this.#day, ...this.#counts })
    this.#counts = {}
  }
}
