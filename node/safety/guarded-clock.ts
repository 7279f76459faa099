/**
 * Holds back jumps of the wall clock, for rules 3 and 4 of `clock-rule.ts`.
 *
 * The guard compares the wall clock with the time that has really passed. It *holds* a jump forward: `now`
 * goes on as if nothing had happened, until the jump has lasted or is believed. It follows a jump back at
 * once, because that may be a correction. So `now` is never ahead of the wall clock, whatever other
 * validators sign (T22). A laptop's sleep is no jump, because the system's uptime counts it.
 */

import { CLOCK_HOLD_MS, MAX_CLOCK_SLEW, UPTIME_PRECISION_MS } from '../system/limits.ts'
import type { Clock } from '../system/time/clock.ts'
import { isWithinClockTolerance } from './clock-rule.ts'

export interface GuardedClock extends Clock {
  wall(): number
  /** Returns the size of the jump that is not yet believed: negative for a jump back, and 0 without one. */
  jumpMs(): number
  /** Believes what the wall clock shows now. Before the first call, `now` is simply the wall clock. */
  believe(): void
}

/** `uptimeMs` reads a clock that cannot be set, and that runs while the machine sleeps. */
export function createJumpGuardedClock(
  system: Clock,
  uptimeMs: () => number = () => system.monotonic(),
): GuardedClock {
  let isGuarding = false
  let readAt = system.monotonic()
  let uptimeReadAt = readAt
  /** How far the uptime is ahead of the monotonic clock. It grows with each sleep. */
  let uptimeLead = Math.round(uptimeMs()) - readAt
  /** The believed offset of the wall clock from the monotonic clock. */
  let believed = system.now() - readAt
  let jump: { readonly offset: number; readonly since: number } | undefined

  const countSleep = (): void => {
    uptimeReadAt = system.monotonic()
    const sleptMs = Math.round(uptimeMs()) - uptimeReadAt - uptimeLead
    if (Math.abs(sleptMs) <= UPTIME_PRECISION_MS) return
    uptimeLead += sleptMs
    believed += sleptMs
  }

  const now = (): number => {
    const [wall, at] = [system.now(), system.monotonic()]
    if (!isGuarding) return wall

    const offset = wall - at
    const slewMs = (at - readAt) * MAX_CLOCK_SLEW
    readAt = at
    // Reading the uptime costs system calls.
    if (!isWithinClockTolerance(offset, jump?.offset ?? believed) || at - uptimeReadAt > UPTIME_PRECISION_MS)
      countSleep()

    if (isWithinClockTolerance(offset, believed)) {
      // Follow slowly, so that many small steps add up to a jump.
      believed += Math.max(-slewMs, Math.min(slewMs, offset - believed))
      jump = undefined
    } else if (jump === undefined || !isWithinClockTolerance(offset, jump.offset))
      jump = { offset, since: at }
    else if (at - jump.since >= CLOCK_HOLD_MS) [believed, jump] = [offset, undefined]
    return jump === undefined ? wall : Math.min(wall, Math.round(at + believed))
  }

  return {
    ...system,
    now,
    wall: () => system.now(),
    jumpMs: () => {
      now()
      return jump === undefined ? 0 : Math.round(jump.offset - believed)
    },
    believe: () => {
      countSleep()
      readAt = system.monotonic()
      believed = system.now() - readAt
      jump = undefined
      isGuarding = true
    },
  }
}
