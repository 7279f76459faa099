/**
 * Answers `watch`: holds the answer back until a block changes an election that the client waits for.
 * Thousands of requests wait at once. They are indexed by subject, so a block touches only those that it
 * answers.
 */
import { changedElections, type State } from '../../core/ledger/index.ts'
import {
  type Changes,
  decodeWatchRequest,
  encodeChanges,
  MAX_WATCHED_CHANGES,
  type RequestHandler,
  WATCH_MS,
  type WatchRequest,
} from '../../network/index.ts'
import type { Clock } from '../clock.ts'
import { accepted } from './answers.ts'
import { MAX_REMEMBERED_CHANGES } from './limits.ts'

export interface WatchDependencies {
  readonly chain: { state(): State; onCommit(listener: () => void): void }
  readonly clock: Clock
}

export function watchAnswer({ chain, clock }: WatchDependencies): RequestHandler {
  let state = chain.state()
  const scopes = {
    course: new RecentChanges(state.head.height),
    record: new RecentChanges(state.head.height),
  }
  chain.onCommit(() => {
    const before = state
    state = chain.state()
    for (const { uuid, isCourseChanged } of changedElections(before, state)) {
      scopes.record.note(uuid, state.head.height)
      if (isCourseChanged) scopes.course.note(uuid, state.head.height)
    }
  })
  return async function* (_from, bytes, signal) {
    const request = accepted(decodeWatchRequest(bytes))
    const recent = scopes[request.scope]
    const { changed, isComplete } = recent.since(request)
    if (changed.length === 0 && isComplete) await recent.next(request, clock, signal)
    yield encodeChanges({ height: state.head.height, ...recent.since(request) })
  }
}

interface Waiter {
  readonly since: number
  readonly wake: () => void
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

  note(uuid: string, height: number): void {
    this.#heights.delete(uuid)
    this.#heights.set(uuid, height)
    if (this.#heights.size > MAX_REMEMBERED_CHANGES) {
      const [oldest, itsHeight] = this.#heights.entries().next().value!
      this.#heights.delete(oldest)
      this.#completeAbove = itsHeight
    }
    for (let length = 0; length <= uuid.length && this.#waiters.size > 0; length++)
      for (const { since, wake } of this.#waiters.get(uuid.slice(0, length)) ?? []) if (height > since) wake()
  }

  since({ subjects, since }: WatchRequest): Omit<Changes, 'height'> {
    const changed: Changes['changed'][number][] = []
    for (const [uuid, height] of this.#heights) {
      if (height <= since || !subjects.some((subject) => uuid.startsWith(subject))) continue
      if (changed.length === MAX_WATCHED_CHANGES) return { changed, isComplete: false }
      changed.push({ uuid, height })
    }
    return { changed, isComplete: since >= this.#completeAbove }
  }

  /** Waits for a change that the request asks for, but at most `WATCH_MS`, or until the signal aborts. */
  next({ subjects, since }: WatchRequest, clock: Clock, signal: AbortSignal): Promise<void> {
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
      const waiter = { since, wake }
      const timer = clock.setTimer(WATCH_MS, wake)
      signal.addEventListener('abort', wake)
      for (const subject of subjects)
        this.#waiters.set(subject, (this.#waiters.get(subject) ?? new Set()).add(waiter))
    })
  }
}
