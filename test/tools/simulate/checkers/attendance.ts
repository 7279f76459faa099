/**
 * Tracks which correct nodes run and vote, and since when the network delivers every message promptly. Each
 * checker has its own instance, and shows it every happening first.
 */
import type { Happening, SimulationFacts } from '../types.ts'

/** Maximum time that a message needs in a sound network, with the writes before it. */
export const SOUND_DELAY_MS = 150

/** When a node went down. `hasSaidFarewell`: it was voting, and stopped cleanly. */
export interface Departure {
  readonly atMs: number
  readonly hasSaidFarewell: boolean
}

export class Attendance {
  /** Infinite while the network may lose messages. */
  soundSinceMs: number
  readonly #running = new Set<string>()
  readonly #firstVotes = new Map<string, number>()
  readonly #departures = new Map<string, Departure>()

  constructor({ hasSoundNetwork }: SimulationFacts) {
    this.soundSinceMs = hasSoundNetwork ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY
  }

  observe(happening: Happening): void {
    const { atMs } = happening
    switch (happening.type) {
      case 'healed':
        this.soundSinceMs = Math.min(this.soundSinceMs, atMs)
        return
      case 'started':
        this.#running.add(happening.seat)
        this.#departures.delete(happening.seat)
        return
      case 'said':
        if (this.#running.has(happening.seat) && !this.#firstVotes.has(happening.seat))
          this.#firstVotes.set(happening.seat, atMs)
        return
      case 'stopping':
      case 'killed':
      case 'failed': {
        if (!this.#running.delete(happening.seat)) return
        const wasVoting = this.#firstVotes.delete(happening.seat)
        const hasSaidFarewell = wasVoting && happening.type === 'stopping'
        this.#departures.set(happening.seat, { atMs, hasSaidFarewell })
        return
      }
    }
  }

  /** Whether a node has run and voted in a sound network ever since this time. */
  hasAttendedSince(seat: string, atMs: number): boolean {
    return Math.max(this.soundSinceMs, this.#firstVotes.get(seat) ?? Number.POSITIVE_INFINITY) <= atMs
  }

  /** Undefined unless the node has run before and is down now. */
  departureOf(seat: string): Departure | undefined {
    return this.#departures.get(seat)
  }
}
