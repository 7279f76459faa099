/**
 * Caches the lists of evicted elections (`core/ledger/state/eviction.ts`), and drops the least recently used.
 *
 * The limit does not count the largest group of elections with one closing, such as the ballot papers of a
 * vote. The node has held these together before, and on election night they would push each other out.
 */
import { addTo, sumOf } from '../../core/base/collections.ts'
import type { ElectionState } from '../../core/ledger/state/election-state.ts'
import { estimateElectionListsMemory } from '../../core/ledger/state/eviction.ts'
import type { Clock } from '../system/time/clock.ts'
import { LIST_IDLE_MS, MAX_CACHED_LIST_BYTES } from './limits.ts'

interface Cached {
  readonly lists: ElectionState
  readonly bytes: number
  readonly usedAt: number
}

export class ListCache {
  readonly #clock: Pick<Clock, 'monotonic'>
  /** By uuid, the least recently used first. */
  readonly #cached = new Map<string, Cached>()
  /** The lists that long answers are reading. They are in memory anyway, so no second copy is loaded. */
  readonly #pinned = new Set<{ readonly lists: ElectionState }>()

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
  }

  get(uuid: string): ElectionState | undefined {
    const cached = this.#cached.get(uuid)
    if (cached === undefined)
      return [...this.#pinned].find(({ lists }) => lists.record.draft.uuid === uuid)?.lists

    this.#cached.delete(uuid)
    this.#cached.set(uuid, { ...cached, usedAt: this.#clock.monotonic() })
    return cached.lists
  }

  add(lists: ElectionState): void {
    const { record } = lists
    this.#cached.set(record.draft.uuid, {
      lists,
      bytes: estimateElectionListsMemory(record),
      usedAt: this.#clock.monotonic(),
    })

    for (const uuid of this.#cached.keys()) {
      if (this.#sumSmallerGroups() <= MAX_CACHED_LIST_BYTES) break
      this.#cached.delete(uuid)
    }
  }

  /** Lets `get` find an election's cached lists until the returned function is called. */
  pin(uuid: string): () => void {
    const lists = this.get(uuid)
    if (lists === undefined) return () => undefined
    const pin = { lists }
    this.#pinned.add(pin)
    return () => void this.#pinned.delete(pin)
  }

  delete(uuid: string): void {
    this.#cached.delete(uuid)
  }

  dropIdle(): void {
    for (const [uuid, { usedAt }] of this.#cached) {
      if (this.#clock.monotonic() - usedAt < LIST_IDLE_MS) return
      this.#cached.delete(uuid)
    }
  }

  #sumSmallerGroups(): number {
    const byClosing = new Map<number, number>()
    for (const { lists, bytes } of this.#cached.values()) addTo(byClosing, lists.record.draft.closesAt, bytes)
    return sumOf(byClosing.values()) - Math.max(0, ...byClosing.values())
  }
}
