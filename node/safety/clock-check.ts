/**
 * Collects the evidence for the rules of `./clock-rule.ts`, and keeps a starting node from
 * signing while they leave a doubt. It has no timer: the node calls `recheck` at each poll of its peers.
 */
import { present } from '../../core/base/index.ts'
import type { PeerName } from '../../network/index.ts'
import { requirePeerIdInAddress } from '../../network/multiaddrs.ts'
import type { Chain } from '../chain/chain.ts'
import { validatorsForGossip } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import { INCIDENT_MEMORY_MS } from '../system/limits.ts'
import type { Logger } from '../system/log/logger.ts'
import type { MachineTime, NtpState } from '../system/time/machine-time.ts'
import { type ClockDoubt, findClockDoubt, isClockJumpBackedByBlock } from './clock-rule.ts'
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
  readonly validatorSets: Pick<ValidatorSets, 'currentAmendedGenesis'>
  /** Returns the addresses of the peers in the settings. */
  readonly peers: () => readonly string[]
  readonly logger: Logger
  /** Called when the node may begin to sign and decrypt, or must pause. */
  readonly onMayAct: (mayAct: boolean) => void
}

export class ClockCheck {
  readonly #hasKeys: boolean
  readonly #dependencies: Dependencies
  /** Each witness's time minus our monotonic clock, so that a step of our wall clock does not change it. */
  readonly #witnesses = new Map<PeerName, number>()
  #ntp: NtpState = 'unknown'
  /** The last confirmation that was loaded. The first one is of an earlier run, and does not count. */
  #confirmedAt: number | undefined
  /** These times are on the monotonic clock. */
  #ntpDeadline = 0
  #queriedAt = 0
  #jumpSince: number | undefined
  #lastJump = { byMs: 0, at: Number.NEGATIVE_INFINITY }
  #loggedReason: ClockDoubt['reason'] | undefined
  #isBelieved = false
  #isAllowed = false
  #mayAct = false
  #isStopped = false

  /** A node without keys signs nothing, so it reports no doubt. */
  constructor({ hasKeys }: { readonly hasKeys: boolean }, dependencies: Dependencies) {
    this.#hasKeys = hasKeys
    this.#dependencies = dependencies
  }

  async start(): Promise<void> {
    const { clock, machineTime } = this.#dependencies
    const hasJustBooted = (machineTime.uptimeMs?.() ?? 0) < RECENT_BOOT_MS
    this.#ntpDeadline = clock.monotonic() + (hasJustBooted ? NTP_WAIT_MS : 0)
    this.#confirmedAt = await machineTime.loadConfirmation()
    await this.#queryNtpAndOperator()
  }

  stop(): void {
    this.#isStopped = true
  }

  /** Records whether the node's other guards let it sign. */
  setMayAct(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.#updateBeliefAndMayAct()
  }

  /** Ignores a peer that is no witness. */
  recordPeerTime(peer: PeerName, time: number): void {
    if (!this.#isBelieved && this.#isWitness(peer))
      this.#witnesses.set(peer, time - this.#dependencies.clock.monotonic())
  }

  /** Applies the rules again. After a commit, call it before consensus begins the next height. */
  recheck(): void {
    const { clock } = this.#dependencies
    this.#updateBeliefAndMayAct()

    // Keep asking until the first synchronisation, so that a later jump is not mistaken for it.
    const slowMs = this.#ntp === 'synchronised' ? Number.POSITIVE_INFINITY : SLOW_CLOCK_QUERY_INTERVAL_MS
    const isUnsure = !this.#isBelieved || clock.jumpMs() > 0
    if (clock.monotonic() - this.#queriedAt >= (isUnsure ? CLOCK_QUERY_INTERVAL_MS : slowMs))
      void this.#queryNtpAndOperator()
  }

  /** Says why the node does not believe its clock yet. */
  get doubt(): ClockDoubt | undefined {
    return this.#isBelieved || !this.#hasKeys ? undefined : this.#findDoubt()
  }

  /** Returns the doubt or a recent jump, and logs a new jump. The health checks call it every few seconds. */
  pollDoubtAndJump(): ClockFaults {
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
    const jump = { byMs: last.byMs, isHeld: last.at === now && byMs > 0 }
    return present({
      clockDoubt: this.doubt,
      clockJump: now - last.at > INCIDENT_MEMORY_MS ? undefined : jump,
    })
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
    this.#updateBeliefAndMayAct()
  }

  #updateBeliefAndMayAct(): void {
    const { clock, chain, logger, onMayAct } = this.#dependencies
    if (this.#isStopped) return

    if (this.#isBelieved) {
      if (isClockJumpBackedByBlock(clock.wall(), clock.now(), chain.state().head.time)) clock.believe()
    } else if (this.#isAllowed) {
      // Judge no earlier, because the other guards wait for the answers that bring the witnesses' times.
      const doubt = this.#findDoubt()
      if (doubt === undefined) this.#believeClock(undefined)
      else if (this.#hasKeys && doubt.reason !== this.#loggedReason) {
        this.#loggedReason = doubt.reason
        logger.warn('the node signs nothing until its clock is checked: see psephos status', { ...doubt })
      }
    }

    const mayAct = this.#isAllowed && this.#isBelieved
    if (mayAct === this.#mayAct) return
    this.#mayAct = mayAct
    onMayAct(mayAct)
  }

  #believeClock(confirmedBy: string | undefined): void {
    const { clock, logger } = this.#dependencies
    if (this.#loggedReason !== undefined || clock.jumpMs() > 0)
      logger.info('the node believes its clock', present({ confirmedBy }))
    this.#loggedReason = undefined
    this.#isBelieved = true
    clock.believe()
  }

  #findDoubt(): ClockDoubt | undefined {
    const { clock, chain } = this.#dependencies
    const { height, time } = chain.state().head
    const now = clock.monotonic()
    return findClockDoubt({
      wall: clock.wall(),
      // The founders choose the time in the genesis file, so it proves nothing.
      lastBlockTime: height === 0 ? 0 : time,
      witnessTimes: [...this.#witnesses].flatMap(([peer, offset]) =>
        this.#isWitness(peer) ? now + offset : [],
      ),
      awaitsNtp: this.#ntp === 'pending' && now < this.#ntpDeadline,
    })
  }

  #isWitness(peer: PeerName): boolean {
    const { validatorSets, peers } = this.#dependencies
    const validators = validatorsForGossip(validatorSets.currentAmendedGenesis().validators).peers
    return validators.has(peer) || peers().some((address) => requirePeerIdInAddress(address) === peer)
  }
}
