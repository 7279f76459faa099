/**
 * Keeps the states that peers fetch. A state is immutable, so keeping one costs only the memory of what later
 * blocks have replaced, and nothing while no peer asks.
 */
import type { State } from '../../core/ledger/state/state.ts'
import type { Chain } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import { KEPT_IDLE_MS, KEPT_LIFE_MS, KEPT_SAFE_MS, MAX_KEPT_STATES, MAX_RECENT_STATES } from './limits.ts'

interface KeptState {
  readonly state: State
  readonly keptAt: number
  usedAt: number
}

export class KeptStates {
  readonly #clock: Pick<Clock, 'monotonic'>
  /** Both lists have the oldest first. */
  #recent: readonly State[]
  #kept: readonly KeptState[] = []

  constructor(chain: Pick<Chain, 'state' | 'onCommit'>, clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
    this.#recent = [chain.state()]
    chain.onCommit(({ state }) => {
      this.#recent = [...this.#recent.slice(1 - MAX_RECENT_STATES), state]
      this.#dropExpired()
    })
  }

  /** Returns the state of a height, and keeps it if there is room. Undefined if the node no longer has it. */
  keep(height: number): State | undefined {
    this.#dropExpired()
    const now = this.#clock.monotonic()
    const kept = this.#kept.find(({ state }) => state.head.height === height)
    if (kept !== undefined) {
      kept.usedAt = now
      return kept.state
    }

    const state = this.#recent.find(({ head }) => head.height === height)
    if (state !== undefined && this.#hasRoom())
      this.#kept = [...this.#kept.slice(1 - MAX_KEPT_STATES), { state, keptAt: now, usedAt: now }]
    return state
  }

  /** Keeps the newest state, and returns it. If there is no room, the peer shares the newest one that is kept. */
  keepAny(): State | undefined {
    this.#dropExpired()
    const choices = this.#hasRoom() ? this.#recent : this.#kept.map(({ state }) => state)
    return this.keep(Math.max(...choices.map(({ head }) => head.height)))
  }

  #hasRoom(): boolean {
    const isOldestSafe = this.#clock.monotonic() - (this.#kept[0]?.keptAt ?? 0) < KEPT_SAFE_MS
    return this.#kept.length < MAX_KEPT_STATES || !isOldestSafe
  }

  #dropExpired(): void {
    const now = this.#clock.monotonic()
    this.#kept = this.#kept.filter(
      ({ keptAt, usedAt }) => now - usedAt < KEPT_IDLE_MS && now - keptAt < KEPT_LIFE_MS,
    )
  }
}
