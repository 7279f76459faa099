/**
 * Decides whether a node believes its machine's wall clock. The chain's time never goes back, so one block
 * with a time in the future closes elections for good. A block with a time in the past takes ballots after
 * their closing. A clock is least reliable after a power cut, so it is checked before the first signature.
 *
 * 1. The clock is right at the moment when the operator confirms it. Nothing below can then make the node
 *    wait. The system's word that NTP has synchronised it proves less: chrony says so while it slews by
 *    hours.
 * 2. Otherwise a starting node signs nothing while there is a *doubt*:
 *    a. The clock is before the last block. Other clocks cannot excuse that, because they may be wrong alike.
 *    b. At most half of the known clocks agree with it. These are its own and those of its *witnesses*: the
 *       other validators, and the peers in its settings, such as a live copy. A stranger is no witness.
 *    c. The machine has just booted, and its NTP service has not set the clock yet. This doubt ends after
 *       `NTP_WAIT_MS`, so an unreachable time server needs no operator.
 *    The length of an outage is no doubt, nor is a machine without NTP, nor a witness that has never
 *    answered. A witness's last answer stays in force.
 * 3. Until the node believes the clock, it follows each step at once, and applies rule 2 to the new time.
 * 4. Afterwards it holds a jump forward (`guarded-clock.ts`), until rule 1 applies, NTP sets the clock for
 *    the first time, a final block has the new time, or the jump has lasted for `CLOCK_HOLD_MS`. Witnesses
 *    end no hold: they may share the wrong step.
 *
 * Consensus has its own rules for the times of other validators' blocks (consensus/README.md, [T1] to [T4]).
 *
 * Assumptions, and so the remaining risks (docs/security/risks.md):
 * - The operator and the first synchronisation are right.
 * - A clock that is wrong but not before the last block passes if most witnesses are wrong
 *   alike, or if none has answered. So a network's only validator needs a live copy.
 * - A wrong jump forward is corrected within `CLOCK_HOLD_MS`.
 * - The pause of a virtual machine may look like a jump. The only validator of a network then dates its
 *   blocks in the past during the hold, and takes ballots although the closing may have passed.
 */
import { assert } from '../../core/base/assert.ts'
import { MAX_CLOCK_STEP_MS, MAX_WITNESS_DIFFERENCE_MS } from '../system/limits.ts'

/** All times are in milliseconds since 1970. */
export interface ClockEvidence {
  /** The machine's wall clock. */
  readonly wall: number
  readonly lastBlockTime: number
  /** What the clock of each witness that has answered shows now. */
  readonly witnessTimes: readonly number[]
  /** Whether rule 2c applies. */
  readonly awaitsNtp: boolean
}

/** Why a starting node does not believe its machine's clock. */
export interface ClockDoubt {
  /** It is before the last block, it differs from other nodes' clocks, or NTP has not set it yet. */
  readonly reason: 'last-block' | 'peers' | 'ntp'
  /** How far it is ahead of that block or of those clocks, negative if behind. 0 for `ntp`. */
  readonly aheadMs: number
}

/** Applies rule 2. Returns undefined if there is no doubt. */
export function findClockDoubt(evidence: ClockEvidence): ClockDoubt | undefined {
  const { wall, lastBlockTime, witnessTimes, awaitsNtp } = evidence
  if (wall < lastBlockTime && !isWithinClockTolerance(wall, lastBlockTime))
    return { reason: 'last-block', aheadMs: wall - lastBlockTime }

  const differing = witnessTimes
    .filter((time) => Math.abs(time - wall) > MAX_WITNESS_DIFFERENCE_MS)
    .sort((a, b) => a - b)
  if (2 * differing.length >= witnessTimes.length + 1) {
    const median = differing[Math.floor(differing.length / 2)]
    assert(median !== undefined, 'at least one witness differs')
    return { reason: 'peers', aheadMs: wall - median }
  }

  return awaitsNtp ? { reason: 'ntp', aheadMs: 0 } : undefined
}

/** Applies rule 4: whether the last block has the wall clock's time, and not the time that the node holds. */
export function isJumpConfirmed(wall: number, heldTime: number, lastBlockTime: number): boolean {
  return heldTime < wall && heldTime < lastBlockTime && isWithinClockTolerance(lastBlockTime, wall)
}

/** Whether two readings count as the same time. */
export function isWithinClockTolerance(a: number, b: number): boolean {
  return Math.abs(a - b) <= MAX_CLOCK_STEP_MS
}
