/**
 * Loads the lists of evicted elections for answers, and checks them against their records. A load runs in
 * slices of about a millisecond.
 *
 * One small and one large election load at a time, so a meeting's past motions do not wait for a city's roll.
 * Clients' hosts take turns, and all requests for one election share its load. A request that waits too long
 * is refused as `busy`, but a load that has begun goes on, so the next request succeeds.
 *
 * Damaged lists, and those that a state sync has skipped, are refused, so that the client asks another node. The
 * node keeps running.
 */
import { assert } from '../../core/base/assert.ts'
import { refuse } from '../../core/base/result.ts'
import { loadElectionLists } from '../../core/ledger/loading/load.ts'
import type { ElectionState } from '../../core/ledger/state/election-state.ts'
import { estimateElectionListsMemory } from '../../core/ledger/state/eviction.ts'
import { electionRecord, findElectionEntry, type State } from '../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { BUSY_LOADING, DISPOSED_OF, NetworkError } from '../../network/network-error.ts'
import { StorageError } from '../../storage/errors.ts'
import type { ChainStore } from '../../storage/types.ts'
import { JobLanes } from '../system/job-lanes.ts'
import type { Clock } from '../system/time/clock.ts'
import { LackingHistoryError } from './damaged-block.ts'
import { LIST_WAIT_MS, MAX_LIST_WAITERS, SMALL_LIST_BYTES } from './limits.ts'
import { ListCache } from './list-cache.ts'

/** The stored lists of an election that do not match its record. */
export interface ListDamage {
  readonly uuid: string
  readonly name: string
  readonly reason: string
}

export interface ListLoaderDependencies {
  readonly store: Pick<ChainStore, 'stateEntries' | 'missingHistory'>
  readonly clock: Clock
  /** Whether the latest state has disposed of an election. Its lists may then be partly erased. */
  readonly isDisposed: (uuid: string) => boolean
  /** Is called once for each damaged election. */
  readonly onDamage?: ((damage: ListDamage) => void) | undefined
}

interface Waiter {
  readonly uuid: string
  readonly host: string
  readonly settle: (outcome: Promise<ElectionState>) => void
}

export class ListLoader {
  readonly cache: ListCache
  readonly #dependencies: ListLoaderDependencies
  readonly #lanes = { small: new JobLanes(1), large: new JobLanes(1) }
  readonly #waiters = new Set<Waiter>()
  readonly #damaged = new Set<string>()
  #isStopped = false

  constructor(dependencies: ListLoaderDependencies) {
    this.#dependencies = dependencies
    this.cache = new ListCache(dependencies.clock)
  }

  /** Returns the lists of an election that `state` has evicted. Refuses with a `NetworkError`. */
  async loadEvictedElection(state: State, uuid: string, host: string): Promise<ElectionState> {
    if (this.#dependencies.isDisposed(uuid)) throw createDisposedError(uuid)
    const cached = this.cache.get(uuid)
    if (cached !== undefined) return cached
    if (this.#damaged.has(uuid)) throw createDamagedElectionError()
    if (this.#dependencies.store.missingHistory().lists.has(findElectionEntry(state, uuid)!.index))
      throw new LackingHistoryError(`the roll and the board of ${uuid}`)

    // A host gets half as many slots as stay free, so that there is room for the next host.
    const hostWaiters = [...this.#waiters].filter((waiter) => waiter.host === host).length
    if (this.#isStopped || 2 * hostWaiters >= MAX_LIST_WAITERS - this.#waiters.size) throw createBusyError()

    return new Promise((resolve) => {
      const timer = this.#dependencies.clock.setTimer(LIST_WAIT_MS, () =>
        settle(Promise.reject(createBusyError())),
      )
      const settle: Waiter['settle'] = (outcome) => {
        timer.cancel()
        this.#waiters.delete(waiter)
        resolve(outcome)
      }
      const waiter = { uuid, host, settle }
      this.#waiters.add(waiter)

      const size =
        estimateElectionListsMemory(requireElectionRecord(state, uuid)) <= SMALL_LIST_BYTES
          ? 'small'
          : 'large'
      void this.#lanes[size].run(host, () => this.#serveWaiter(waiter, state))
    })
  }

  /** Drops an election's lists before they are erased. */
  forget(uuid: string): void {
    this.cache.delete(uuid)
  }

  /** Refuses all waiting requests. A running load ends after its slice. */
  stop(): void {
    this.#isStopped = true
    for (const { settle } of this.#waiters) settle(Promise.reject(createBusyError()))
  }

  async #serveWaiter(waiter: Waiter, state: State): Promise<void> {
    if (!this.#waiters.has(waiter)) return
    const outcome = this.#loadAndCache(state, waiter.uuid)
    await outcome.catch(() => undefined)
    for (const { uuid, settle } of this.#waiters) if (uuid === waiter.uuid) settle(outcome)
  }

  async #loadAndCache(state: State, uuid: string): Promise<ElectionState> {
    const { store, clock, onDamage } = this.#dependencies
    let pausedAt = Number.NEGATIVE_INFINITY
    const pause = async (): Promise<void> => {
      if (this.#isStopped) throw createBusyError()
      // Many slices are nearly empty, and on a busy node each pause is long.
      if (clock.monotonic() === pausedAt) return
      await clock.pause()
      pausedAt = clock.monotonic()
    }

    const loaded = await loadElectionLists(state, uuid, (range) => store.stateEntries(range), pause).catch(
      (error) => {
        if (error instanceof StorageError && error.code === 'damaged')
          return refuse(error.code, error.message)
        throw error
      },
    )
    if (this.#dependencies.isDisposed(uuid)) throw createDisposedError(uuid)
    if (loaded.ok) {
      if (!this.#isStopped) this.cache.add(loaded.value)
      return loaded.value
    }

    this.#damaged.add(uuid)
    onDamage?.({ uuid, name: requireElectionRecord(state, uuid).draft.name, reason: loaded.error.detail })
    throw createDamagedElectionError()
  }
}

function requireElectionRecord(state: State, uuid: string): ElectionRecord {
  const record = electionRecord(state, uuid)
  assert(record !== undefined, 'an evicted election keeps its record')
  return record
}

function createBusyError(): NetworkError {
  return new NetworkError('refused', `${BUSY_LOADING} from its disk, try again later`)
}

function createDisposedError(uuid: string): NetworkError {
  return new NetworkError('refused', `election ${uuid} ${DISPOSED_OF}`)
}

function createDamagedElectionError(): NetworkError {
  return new NetworkError('refused', "this node's copy of the election is damaged; ask another node")
}
