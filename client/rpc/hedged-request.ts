/**
 * Hedges a query: sends it to several peers, so that a slow peer does not delay the result.
 *
 * A peer is *late* if it has not answered within a time limit. A query is *settled* once the caller could
 * manage with the responses so far, even if it asked for more.
 * - Before the query is settled, the client keeps waiting for a late peer and asks another peer in
 *   parallel. So a query never fails just because a peer is late.
 * - After the query is settled, the client stops waiting for a late peer and asks another peer instead.
 *   If none is left, the query ends, unless the caller insists on a late peer's response.
 */

import { countWhere } from '../../core/base/lists.ts'
import type { DeadlineTimer } from '../../network/deadline.ts'
import { GRACE_MS, LINGER_MS, READ_PEERS } from '../limits.ts'

export function systemSleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

export interface HedgedRequest<P> {
  readonly waiting: P[]
  /**
   * Asks a peer, and calls `onArrival` when the response has arrived but is not checked yet. Never rejects.
   */
  run(peer: P, stop: AbortSignal, onArrival: () => void): Promise<void>
  /** Returns how many more valid responses are needed. */
  missing(): number
  /** Whether the caller could manage with the responses so far, even if some are still missing. */
  isSettled(): boolean
  /** Whether a settled query still waits for this late peer if no other peer is left. */
  isAwaited(peer: P): boolean
  /** How long to wait for this peer once the query is settled. */
  graceMs(peer: P): number
  /** Adds newly found peers to `waiting`. Returns false if it found none. */
  learn(): Promise<boolean>
  /** Whether the peers must be asked one after the other, never in parallel. */
  readonly isSerial: boolean
  readonly setTimer: DeadlineTimer
}

interface RunningRequest<P> {
  readonly peer: P
  readonly stop: AbortController
  timer?: ReturnType<DeadlineTimer>
  isLate?: boolean
  hasArrived?: boolean
  /** Whether another peer was asked because this one was late. */
  isReplaced?: boolean
}

/**
 * Asks peers until enough responses have arrived or no peer is left to wait for. Returns the late peers that
 * have not answered.
 */
export async function sendHedged<P>(rules: HedgedRequest<P>): Promise<readonly P[]> {
  const { waiting, setTimer } = rules
  const running = new Set<RunningRequest<P>>()
  let wake = (): void => {}
  let isSettled = false
  let isOver = false

  const awaitNews = (): Promise<void> => new Promise((resolve) => (wake = resolve))
  const restartTimer = (request: RunningRequest<P>): void => {
    if (isOver) return
    request.timer?.cancel()
    // Double the time limit if the response has arrived and is being checked, because the check may itself
    // wait for another peer.
    const ms = (isSettled ? rules.graceMs(request.peer) : GRACE_MS) * (request.hasArrived ? 2 : 1)
    request.timer = setTimer(ms, () => {
      request.isLate = true
      wake()
    })
  }

  const start = (peer: P): void => {
    const request: RunningRequest<P> = { peer, stop: new AbortController() }
    for (const other of running) if (other.isLate) other.isReplaced = true
    running.add(request)
    restartTimer(request)

    const onArrival = (): void => {
      request.hasArrived = true
      if (isSettled) request.isLate = false
      restartTimer(request)
    }
    void rules.run(peer, request.stop.signal, onArrival).then(() => {
      request.timer?.cancel()
      // Aborting removes this request's listeners from the caller's signal.
      request.stop.abort()
      running.delete(request)
      wake()
    })
  }

  while (rules.missing() > 0) {
    if (isSettled !== rules.isSettled()) {
      isSettled = !isSettled
      for (const request of running) {
        // A peer that a later one has overtaken gets no more time, if a further peer can be asked.
        if (request.isReplaced && !request.hasArrived && waiting.length > 0) continue
        request.isLate = false
        restartTimer(request)
      }
    }

    const lateCount = countWhere([...running], ({ isLate }) => isLate)
    const awaitedCount = running.size - (isSettled ? lateCount : 0)
    // While waiting for a late peer, ask other peers too, but only until `READ_PEERS` requests are running.
    // More requests would only compete for a slow connection.
    const min = lateCount > 0 && !isSettled && !rules.isSerial ? READ_PEERS : 0
    const next = awaitedCount < Math.max(rules.missing(), min) ? waiting.shift() : undefined
    if (next !== undefined) start(next)
    else if (awaitedCount > 0) await awaitNews()
    else if (!(await rules.learn())) {
      if (rules.missing() <= 0 || ![...running].some(({ peer }) => rules.isAwaited(peer))) break
      await awaitNews()
    }
  }

  isOver = true
  for (const request of running) {
    request.timer?.cancel()
    // If responses are still missing, let the request continue: a late response may reveal a fork, and a
    // submission must reach its peer.
    if (rules.missing() > 0) request.timer = setTimer(LINGER_MS, () => request.stop.abort())
    else request.stop.abort()
  }
  return [...running].filter(({ isLate }) => isLate).map(({ peer }) => peer)
}
