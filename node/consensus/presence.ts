/**
 * Collects the signs of life from which `consensus/absence.ts` decides who is absent [R24]. A running validator
 * signs something at each height: a vote, or a pulse if the others were faster. Between blocks it sends pulses or
 * repeats its votes. A validator that stops cleanly says so in a last pulse.
 */
import { findAbsentValidators } from '../../consensus/index.ts'
import { toHex } from '../../core/base/index.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import { EXCUSED_SILENCE_MS } from './idle/limits.ts'
import type { RestScheduler } from './idle/rest-scheduler.ts'
import type { LatestVotes } from './latest-votes.ts'

export interface PresenceDependencies extends Pick<CommonDependencies, 'clock' | 'chain'> {
  readonly votes: Pick<LatestVotes, 'lastHeardByValidator'>
  readonly rest: Pick<RestScheduler, 'lastPulseOf' | 'restedMsSince'>
}

export class Presence {
  readonly #validatorSets: ValidatorSets
  readonly #dependencies: PresenceDependencies
  readonly #startedAt: number
  /** When the last two blocks became final, on the monotonic clock. */
  #committedAt: readonly [earlier: number, last: number]

  constructor(validatorSets: ValidatorSets, dependencies: PresenceDependencies) {
    this.#validatorSets = validatorSets
    this.#dependencies = dependencies
    this.#startedAt = dependencies.clock.monotonic()
    this.#committedAt = [this.#startedAt, this.#startedAt]
  }

  afterCommit(): void {
    this.#committedAt = [this.#committedAt[1], this.#dependencies.clock.monotonic()]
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

  #listSigns(): readonly { readonly silentMs: number; readonly hasLeft: boolean; readonly height: number }[] {
    const { clock, chain, votes, rest } = this.#dependencies
    const next = chain.height() + 1
    const self = this.#validatorSets.ownSeatAt(next)?.index

    return this.#validatorSets.at(next).keys.map((key, index) => {
      if (index === self) return { silentMs: 0, hasLeft: false, height: next }
      const author = toHex(key)
      const [vote, pulse] = [votes.lastHeardByValidator().get(author), rest.lastPulseOf(author)]
      return {
        silentMs: clock.monotonic() - Math.max(this.#startedAt, vote?.at ?? 0, pulse?.at ?? 0),
        // A vote for the height after the pulse's block may be older than the pulse.
        hasLeft: pulse?.isFarewell === true && (vote?.height ?? 0) <= pulse.height + 1,
        height: Math.max(vote?.height ?? 0, pulse?.height ?? 0),
      }
    })
  }
}
