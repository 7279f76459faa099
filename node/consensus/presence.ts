/**
 * Collects the signs of life from which `consensus/absence.ts` decides who is absent [R24]. A running validator
 * signs something at each height: a vote, or a pulse if the others were faster. Between blocks it sends pulses or
 * repeats its votes. A validator that stops cleanly says so in a last pulse.
 *
 * A crash shows sooner in the validator's connections [R25]. From when this node would have proposed until the block is
 * final, it looks at them again and again (`reachability.ts`).
 */
import { findAbsentValidators, type SignOfLife } from '../../consensus/index.ts'
import { toHex } from '../../core/base/index.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { peerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import type { Timer } from '../system/time/clock.ts'
import { EXCUSED_SILENCE_MS } from './idle/limits.ts'
import type { RestScheduler } from './idle/rest-scheduler.ts'
import type { LatestVotes } from './latest-votes.ts'
import { ABSENCE_LOOK_MS } from './limits.ts'
import { type Contact, Reachability } from './reachability.ts'

export interface PresenceDependencies extends CommonDependencies {
  readonly votes: Pick<LatestVotes, 'lastHeardByValidator'>
  readonly rest: Pick<RestScheduler, 'lastPulseOf' | 'restedMsSince'>
}

interface Signs extends SignOfLife, Contact {
  /** The highest height at which the validator has voted or sent a pulse. */
  readonly height: number
}

export class Presence {
  readonly #validatorSets: ValidatorSets
  readonly #dependencies: PresenceDependencies
  readonly #startedAt: number
  /** When the last two blocks became final, on the monotonic clock. */
  #committedAt: readonly [earlier: number, last: number]
  readonly #reachability: Reachability
  #onOverdue = async (): Promise<void> => {}
  #timer: Timer | undefined
  #isStopped = false

  constructor(validatorSets: ValidatorSets, dependencies: PresenceDependencies) {
    this.#validatorSets = validatorSets
    this.#dependencies = dependencies
    this.#startedAt = dependencies.clock.monotonic()
    this.#committedAt = [this.#startedAt, this.#startedAt]
    this.#reachability = new Reachability({ ...dependencies, listContacts: () => this.#listSigns() })
  }

  afterCommit(): void {
    const now = this.#dependencies.clock.monotonic()
    this.#committedAt = [this.#committedAt[1], now]
    this.#timer?.cancel()
    this.#timer = undefined
    if (this.#findOwnIndex() !== undefined) this.#reachability.refreshLinks()
  }

  /** Sets the listener that is called again and again while a block is overdue, each time after its last call has ended. */
  onOverdue(listener: () => Promise<void>): void {
    this.#onOverdue = listener
  }

  /** Notes that a height is due. Only the first call for the next height counts. */
  expectProposal(height: number): void {
    const isNext = height === this.#dependencies.chain.height() + 1
    if (isNext && this.#timer === undefined && this.#findOwnIndex() !== undefined) this.#scheduleLook()
  }

  /** [R25] Asks the other validators about those that we have lost. Returns whether more are absent now. */
  inquire(): Promise<boolean> {
    const excused = [this.#findOwnIndex(), ...this.findAbsent()]
    return this.#reachability.inquire(this.#listSigns().filter((_, index) => !excused.includes(index)))
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.cancel()
    this.#reachability.stop()
  }

  /** Returns the indices of the validators that are absent at the next height. */
  findAbsent(): readonly number[] {
    const { clock, rest } = this.#dependencies
    const { parameters } = this.#validatorSets.currentAmendedGenesis()
    // The votes for the last block may still be on their way, so a validator must have missed the one before.
    const [since] = this.#committedAt
    const restedMs = Math.min(EXCUSED_SILENCE_MS, rest.restedMsSince(since))
    const maxQuietMs = restedMs + parameters.heartbeatMs + parameters.roundTimeoutMs
    return findAbsentValidators(
      this.#listSigns(),
      Math.min(clock.monotonic() - since, maxQuietMs),
      parameters,
    )
  }

  /** Whether each validator that is not absent has taken part in this height, or in a later one. */
  haveAllReached(height: number): boolean {
    const absent = this.findAbsent()
    return this.#listSigns().every((last, index) => last.height >= height || absent.includes(index))
  }

  #scheduleLook(): void {
    if (this.#isStopped) return
    const timer = this.#dependencies.clock.setTimer(ABSENCE_LOOK_MS, async () => {
      await this.#onOverdue()
      if (this.#timer === timer) this.#scheduleLook()
    })
    this.#timer = timer
  }

  #findOwnIndex(): number | undefined {
    return this.#validatorSets.ownSeatAt(this.#dependencies.chain.height() + 1)?.index
  }

  #listSigns(): readonly Signs[] {
    const { clock, chain, votes, rest } = this.#dependencies
    const next = chain.height() + 1
    const self = this.#findOwnIndex()
    const peers = this.#validatorSets.currentAmendedGenesis().validators.map(peerOfValidator)

    return this.#validatorSets.at(next).keys.map((key, index) => {
      const peer = peers[index]
      if (index === self)
        return {
          peer,
          signedAt: clock.monotonic(),
          silentMs: 0,
          hasLeft: false,
          isCutOff: false,
          height: next,
        }
      const author = toHex(key)
      const [vote, pulse] = [votes.lastHeardByValidator().get(author), rest.lastPulseOf(author)]
      const signedAt = Math.max(this.#startedAt, vote?.at ?? 0, pulse?.at ?? 0)
      return {
        peer,
        signedAt,
        silentMs: clock.monotonic() - signedAt,
        isCutOff: this.#reachability.isCutOff({ peer, signedAt }),
        // A vote for the height after the pulse's block may be older than the pulse.
        hasLeft: pulse?.isFarewell === true && (vote?.height ?? 0) <= pulse.height + 1,
        height: Math.max(vote?.height ?? 0, pulse?.height ?? 0),
      }
    })
  }
}
