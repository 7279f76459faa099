/**
 * Puts one question to several peers, so that a slow one does not hold up the answers of the others.
 *
 * A question is settled once the answers so far are enough for the caller. Until then, a late peer may
 * continue, and one more peer is asked in parallel, so lateness alone never fails a question. Afterwards,
 * another peer replaces a late one.
 */
import { GRACE_MS, LINGER_MS, READ_PEERS } from './limits.ts'

export type SetTimer = (afterMs: number, callback: () => void) => { cancel(): void }

export const systemTimer: SetTimer = (afterMs, callback) => {
  const timer = setTimeout(callback, afterMs)
  return { cancel: () => clearTimeout(timer) }
}

export interface Race<P> {
  readonly waiting: P[]
  /** Asks a peer, and calls `onArrival` when only the check of its answer remains. Never rejects. */
  run(peer: P, stop: AbortSignal, onArrival: () => void): Promise<void>
  /** How many credible answers are still missing. */
  missing(): number
  /** Whether the answers so far are enough for the caller. */
  isSettled(): boolean
  /** How long to wait for this peer once the question is settled. */
  graceMs(peer: P): number
  /** Adds peers to `waiting`. False if there are none. */
  learn(): Promise<boolean>
  /** Whether two peers must never answer at the same time. */
  readonly isSerial: boolean
  readonly setTimer: SetTimer
}

interface Runner<P> {
  readonly peer: P
  readonly stop: AbortController
  timer?: ReturnType<SetTimer>
  isLate?: boolean
  hasArrived?: boolean
}

/**
 * Asks until no answer is missing or no peer is worth waiting for. Returns the late peers that have not
 * answered.
 */
export async function race<P>(rules: Race<P>): Promise<readonly P[]> {
  const { waiting, setTimer } = rules
  const running = new Set<Runner<P>>()
  let wake = (): void => {}
  let isSettled = false
  let isOver = false
  const wind = (runner: Runner<P>): void => {
    if (isOver) return
    runner.timer?.cancel()
    // Wait twice as long for an answer that has arrived, because its check may itself wait for another peer.
    const ms = (isSettled ? rules.graceMs(runner.peer) : GRACE_MS) * (runner.hasArrived ? 2 : 1)
    runner.timer = setTimer(ms, () => {
      runner.isLate = true
      wake()
    })
  }
  const start = (peer: P): void => {
    const runner: Runner<P> = { peer, stop: new AbortController() }
    running.add(runner)
    wind(runner)
    const onArrival = (): void => {
      runner.hasArrived = true
      if (isSettled) runner.isLate = false
      wind(runner)
    }
    void rules.run(peer, runner.stop.signal, onArrival).then(() => {
      runner.timer?.cancel()
      // Removes the listeners from the caller's signal.
      runner.stop.abort()
      running.delete(runner)
      wake()
    })
  }
  while (rules.missing() > 0) {
    if (isSettled !== rules.isSettled()) {
      isSettled = !isSettled
      for (const runner of running) {
        runner.isLate = false
        wind(runner)
      }
    }
    const late = [...running].filter(({ isLate }) => isLate).length
    const awaited = running.size - (isSettled ? late : 0)
    // Beside a late peer, ask only a few others at once, because more would only compete for a slow line.
    const least = late > 0 && !isSettled && !rules.isSerial ? READ_PEERS : 0
    if (waiting.length > 0 && awaited < Math.max(rules.missing(), least)) start(waiting.shift()!)
    else if (awaited > 0) await new Promise<void>((resolve) => (wake = resolve))
    else if (!(await rules.learn())) break
  }
  isOver = true
  for (const runner of running) {
    runner.timer?.cancel()
    // Let the request continue: a missing answer may reveal a fork, and a submission must arrive.
    if (rules.missing() > 0) runner.timer = setTimer(LINGER_MS, () => runner.stop.abort())
    else runner.stop.abort()
  }
  return [...running].filter(({ isLate }) => isLate).map(({ peer }) => peer)
}
