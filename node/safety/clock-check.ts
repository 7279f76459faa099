/**
 * Collects the evidence for the rules of `clock-rule.ts`, and says when the guarded clock believes a jump.
 */
import { present } from '../../core/base/present.ts'
import type { Chain } from '../chain/chain.ts'
import { INCIDENT_MEMORY_MS } from '../system/limits.ts'
import type { Logger } from '../system/log/logger.ts'
import type { MachineTime, NtpState } from '../system/time/machine-time.ts'
import { type ClockDoubt, type ClockEvidence, isJumpConfirmed } from './clock-rule.ts'
import type { GuardedClock } from './guarded-clock.ts'
import {
  CLOCK_QUERY_INTERVAL_MS,
  MAX_CONFIRMATION_AGE_MS,
  MIN_JUMP_DURATION_MS,
  NTP_WAIT_MS,
  RECENT_BOOT_MS,
  SLOW_CLOCK_QUERY_INTERVAL_MS,
} from './limits.ts'

export interface ClockFaults {
  /** A recent jump of the machine's clock, negative if backward. While it is held, the node ignores it. */
  readonly clockJump?: { readonly byMs: number; readonly isHeld: boolean }
  /** Why the node has signed nothing since its start, if the cause is the machine's clock. */
  readonly clockDoubt?: ClockDoubt
}

interface Dependencies {
  readonly clock: GuardedClock
  readonly machineTime: MachineTime
  readonly chain: Pick<Chain, 'state'>
  readonly logger: Logger
}

export class ClockCheck {
  readonly #dependencies: Dependencies
  #onChange = (): void => {}
  #ntp: NtpState = 'unknown'
  /** The last confirmation that was loaded. The first one is of an earlier run, and does not count. */
  #confirmedAt: number | undefined
  /** These times are on the monotonic clock. */
  #ntpDeadline = 0
  #queriedAt = 0
  #jumpSince: number | undefined
  #lastJump = { byMs: 0, at: Number.NEGATIVE_INFINITY }
  #isBelieved = false

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies
  }

  /** `onChange` is called after each later query. */
  async start(onChange: () => void): Promise<void> {
    const { clock, machineTime } = this.#dependencies
    const hasJustBooted = (machineTime.uptimeMs?.() ?? 0) < RECENT_BOOT_MS
    this.#ntpDeadline = clock.monotonic() + (hasJustBooted ? NTP_WAIT_MS : 0)
    this.#confirmedAt = await machineTime.loadConfirmation()
    await this.#queryNtpAndOperator()
    this.#onChange = onChange
  }

  /**
   * Returns undefined once the node believes its clock. The witnesses' offsets are from the monotonic clock.
   */
  collectEvidence(witnessOffsets: readonly number[]): ClockEvidence | undefined {
    if (this.#isBelieved) return undefined
    const { clock, chain } = this.#dependencies
    const { height, time } = chain.state().head
    const now = clock.monotonic()
    return {
      wall: clock.wall(),
      // The founders choose the time in the genesis file, so it proves nothing.
      lastBlockTime: height === 0 ? 0 : time,
      witnessTimes: witnessOffsets.map((offset) => now + offset),
      awaitsNtp: this.#ntp === 'pending' && now < this.#ntpDeadline,
    }
  }

  /** Ends the check of a start. From then on, jumps are held. */
  believeAtStart(): void {
    if (!this.#isBelieved) this.#believeClock(undefined)
  }

  /** Applies rule 4, and asks the system if that is due. */
  recheck(): void {
    const { clock, chain } = this.#dependencies
    if (this.#isBelieved && isJumpConfirmed(clock.wall(), clock.now(), chain.state().head.time))
      clock.believe()

    // Keep asking until the first synchronisation, so that a later jump is not mistaken for it.
    const slowMs = this.#ntp === 'synchronised' ? Number.POSITIVE_INFINITY : SLOW_CLOCK_QUERY_INTERVAL_MS
    const isUnsure = !this.#isBelieved || clock.jumpMs() > 0
    if (clock.monotonic() - this.#queriedAt >= (isUnsure ? CLOCK_QUERY_INTERVAL_MS : slowMs))
      void this.#queryNtpAndOperator()
  }

  /** Returns a recent jump, and logs a new one. The health checks call it every few seconds. */
  pollJump(): ClockFaults['clockJump'] {
    const { clock, logger } = this.#dependencies
    const byMs = clock.jumpMs()
    const now = clock.monotonic()
    this.#jumpSince = byMs === 0 ? undefined : (this.#jumpSince ?? now)
    if (this.#jumpSince !== undefined && now - this.#jumpSince >= MIN_JUMP_DURATION_MS) {
      if (this.#lastJump.at < this.#jumpSince)
        logger.error('the clock of this machine has jumped: check it', { byMs })
      this.#lastJump = { byMs, at: now }
    }

    const last = this.#lastJump
    if (now - last.at > INCIDENT_MEMORY_MS) return undefined
    return { byMs: last.byMs, isHeld: last.at === now && byMs > 0 }
  }

  /** Applies rule 1. */
  async #queryNtpAndOperator(): Promise<void> {
    const { clock, machineTime } = this.#dependencies
    this.#queriedAt = Number.POSITIVE_INFINITY

    const confirmedAt = await machineTime.loadConfirmation()
    const isConfirmed =
      confirmedAt !== undefined &&
      confirmedAt !== this.#confirmedAt &&
      Math.abs(clock.wall() - confirmedAt) <= MAX_CONFIRMATION_AGE_MS
    this.#confirmedAt = confirmedAt
    if (isConfirmed) this.#believeClock('the operator')

    if (this.#ntp !== 'synchronised') {
      const ntp = await machineTime.fetchNtpState()
      // One failed query must not end the wait for NTP.
      if (ntp !== 'unknown') this.#ntp = ntp
      if (this.#ntp === 'synchronised' && this.#isBelieved) this.#believeClock('NTP')
    }

    this.#queriedAt = clock.monotonic()
    this.#onChange()
  }

  #believeClock(confirmedBy: string | undefined): void {
    const { clock, logger } = this.#dependencies
    if (confirmedBy === 'the operator' || clock.jumpMs() > 0)
      logger.info('the node believes its clock', present({ confirmedBy }))
    this.#isBelieved = true
    clock.believe()
  }
}
