/**
 * Answers `watch`: holds the response back until a block changes an election that the client waits for.
 * Thousands of requests wait at once. They are indexed by subject, so a block touches only those that it
 * answers. The node answers a few at a time. Requests that ask for a voter's proofs go first.
 */

import { sumOf } from '../../core/base/collections.ts'
import { findChangedElections } from '../../core/ledger/state/differences.ts'
import type { State } from '../../core/ledger/state/state.ts'
import { MAX_WATCHED_CHANGES, MAX_WATCHED_VOTER_BYTES, WATCH_MS } from '../../network/limits.ts'
import {
  decodeWatchRequest,
  encodeChanges,
  type VoterRequest,
  type WatchRequest,
  type WatchResponse,
} from '../../network/messages/voting.ts'
import type { RequestHandler } from '../../network/types.ts'
import type { Clock } from '../system/time/clock.ts'
import { requireWellFormed } from './election-queries.ts'
import { HALL_LEAD_MS, MAX_RECENT_CHANGES, PROOFS_AT_ONCE } from './limits.ts'

export interface WatchDependencies {
  readonly chain: { state(): State; onCommit(listener: () => void): void }
  readonly clock: Clock
  /** Returns the chunks of the response to `voter`, or none if the client must ask for them itself. */
  readonly loadVoterProofs: (
    voter: VoterRequest,
    host: string,
  ) => readonly Uint8Array[] | Promise<readonly Uint8Array[]>
}

export function createElectionWatchHandler({
  chain,
  clock,
  loadVoterProofs,
}: WatchDependencies): RequestHandler {
  let state = chain.state()
  const scopes = {
    course: new RecentChanges(state.head.height),
    record: new RecentChanges(state.head.height),
  }

  chain.onCommit(() => {
    const previousState = state
    state = chain.state()

    const due = new Set<Waiter>()
    for (const { uuid, isCourseChanged } of findChangedElections(previousState, state)) {
      for (const scope of isCourseChanged ? [scopes.record, scopes.course] : [scopes.record])
        for (const waiter of scope.recordChange(uuid, state.head.height)) due.add(waiter)
    }
    wakeVoterWatchesFirst([...due], clock)
  })

  return async function* (from, bytes, signal, host = from) {
    const request = requireWellFormed(decodeWatchRequest(bytes))
    const recent = scopes[request.scope]

    const { changed, isComplete } = recent.listChanges(request)
    const isHeld = changed.length === 0 && isComplete
    // Send proofs only after rare changes. Otherwise a client could bypass its limits for `voter`.
    const voter = isHeld && request.scope === 'course' ? request.voter : undefined
    if (isHeld) await recent.waitForChange({ ...request, voter }, clock, signal)

    const changes = { height: state.head.height, ...recent.listChanges(request) }
    yield encodeChanges(changes)

    if (signal.aborted || voter === undefined || !changes.changed.some(({ uuid }) => uuid === voter.uuid))
      return
    const proofs = await loadVoterProofs(voter, host)
    if (sumOf(proofs, ({ length }) => length) <= MAX_WATCHED_VOTER_BYTES) yield* proofs
  }
}

interface Waiter {
  readonly since: number
  readonly hasVoter: boolean
  /** Ends the wait. A further call does nothing. */
  readonly wake: () => void
}

/** Wakes the requests with a voter first. In a hall, the others are the same telephones' second requests. */
function wakeVoterWatchesFirst(waiters: readonly Waiter[], clock: Clock): void {
  const voters = waiters.filter(({ hasVoter }) => hasVoter)
  const others = waiters.filter(({ hasVoter }) => !hasVoter)
  const isHall = voters.length > PROOFS_AT_ONCE
  wakeWatchesInBatches(isHall ? voters : [...voters, ...others], clock)
  if (isHall) clock.setTimer(HALL_LEAD_MS, () => wakeWatchesInBatches(others, clock))
}

/** Wakes `PROOFS_AT_ONCE` requests at a time, so that the thread stays free for consensus. */
function wakeWatchesInBatches(waiters: Waiter[], clock: Clock): void {
  for (const { wake } of waiters.splice(0, PROOFS_AT_ONCE)) wake()
  if (waiters.length > 0) clock.setTimer(0, () => wakeWatchesInBatches(waiters, clock))
}

/** The latest changes in one scope, and the requests that wait for the next one. */
class RecentChanges {
  /** The height of each election's last change, oldest first. */
  readonly #heights = new Map<string, number>()
  readonly #waiters = new Map<string, Set<Waiter>>()
  /** All changes above this height are remembered. */
  #completeAbove: number

  constructor(height: number) {
    this.#completeAbove = height
  }

  /** Records a change, and returns the requests that wait for it. */
  recordChange(uuid: string, height: number): readonly Waiter[] {
    this.#heights.delete(uuid)
    this.#heights.set(uuid, height)

    for (const [oldestUuid, oldestHeight] of this.#heights) {
      if (this.#heights.size <= MAX_RECENT_CHANGES) break
      this.#heights.delete(oldestUuid)
      this.#completeAbove = oldestHeight
    }

    // A subject is any prefix of a uuid.
    const due: Waiter[] = []
    for (let length = 0; length <= uuid.length && this.#waiters.size > 0; length++)
      for (const waiter of this.#waiters.get(uuid.slice(0, length)) ?? [])
        if (height > waiter.since) due.push(waiter)
    return due
  }

  listChanges({ subjects, since }: WatchRequest): Omit<WatchResponse, 'height'> {
    const changed: WatchResponse['changed'][number][] = []
    for (const [uuid, height] of this.#heights) {
      if (height <= since || !subjects.some((subject) => uuid.startsWith(subject))) continue
      if (changed.length === MAX_WATCHED_CHANGES) return { changed, isComplete: false }
      changed.push({ uuid, height })
    }
    return { changed, isComplete: since >= this.#completeAbove }
  }

  /** Waits for a change that the request asks for, but at most `WATCH_MS`, or until the signal aborts. */
  waitForChange({ subjects, since, voter }: WatchRequest, clock: Clock, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve()

      const wake = (): void => {
        timer.cancel()
        signal.removeEventListener('abort', wake)
        for (const subject of subjects) {
          const waiters = this.#waiters.get(subject)
          waiters?.delete(waiter)
          if (waiters?.size === 0) this.#waiters.delete(subject)
        }
        resolve()
      }

      const waiter = { since, hasVoter: voter !== undefined, wake }
      const timer = clock.setTimer(WATCH_MS, wake)
      signal.addEventListener('abort', wake)
      for (const subject of subjects) this.#waiters.getOrInsertComputed(subject, () => new Set()).add(waiter)
    })
  }
}
