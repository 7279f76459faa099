/**
 * Collects the signs of life from which `consensus/absence.ts` decides who is absent [R24]. A running validator
 * signs something at each height: a vote, or a pulse if the others were faster. Between blocks it sends pulses or
 * repeats its votes. A validator that stops cleanly says so in a last pulse.
 *
 * A crash shows sooner in the validator's connections [R25]. From when this node would have proposed until the block is
 * final, it looks at them again and again (`reachability.ts`).
 */
import { awaitsProposal, findAbsentValidators, type SignOfLife } from '../../consensus/absence.ts'
import { proposerOf } from '../../consensus/quorum.ts'
import type { State } from '../../consensus/state.ts'
import { toHex } from '../../core/base/bytes.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { listActiveElections } from '../../core/ledger/state/state.ts'
import type { CommittedBlock, CommonDependencies } from '../chain/chain.ts'
import { peerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { Timer } from '../system/time/clock.ts'
import { electionsDueAt } from './block-pacing.ts'
import { EXCUSED_SILENCE_MS } from './idle/limits.ts'
import type { RestScheduler } from './idle/rest-scheduler.ts'
import type { LastHeard, LatestVotes } from './latest-votes.ts'
import { ABSENCE_LOOK_MS, MAX_CLOCK_LEAD_MS, MAX_SURPLUS_BALLOTS, MAX_TIMED_ROUNDS } from './limits.ts'
import { type Contact, Reachability } from './reachability.ts'

export interface PresenceDependencies extends CommonDependencies {
  readonly mempool: Pick<Mempool, 'size' | 'waitingBallotCount' | 'verifyingCount'>
  readonly votes: Pick<LatestVotes, 'lastHeardByValidator'>
  readonly rest: Pick<RestScheduler, 'lastPulseOf' | 'restedMsSince'>
}

interface Signs extends SignOfLife, Contact {
  /** The highest height at which the validator has voted or sent a pulse. */
  readonly height: number
  readonly vote?: LastHeard | undefined
}

export class Presence {
  readonly #validatorSets: ValidatorSets
  readonly #dependencies: PresenceDependencies
  readonly #startedAt: number
  /** When the last two blocks became final, on the monotonic clock. */
  #committedAt: readonly [earlier: number, last: number]
  readonly #reachability: Reachability
  /** The last heights that ended in round 0: the time from their beginning here, and their number of transactions. */
  #rounds: readonly { readonly ms: number; readonly transactions: number }[] = []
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

  /** `begunAt` is when the block's height began on this node. */
  afterCommit({ round, block }: CommittedBlock, begunAt: number | undefined): void {
    const now = this.#dependencies.clock.monotonic()
    this.#committedAt = [this.#committedAt[1], now]
    this.#timer?.cancel()
    this.#timer = undefined
    if (this.#findOwnIndex() !== undefined) this.#reachability.refreshLinks()

    if (round > 0 || begunAt === undefined) return
    const timed = { ms: now - begunAt, transactions: block.transactions.length }
    this.#rounds = [...this.#rounds, timed].slice(-MAX_TIMED_ROUNDS)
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

  /** [R25] Looks for validators that are cut off. Returns whether more are absent now. */
  inquire(state: State): Promise<boolean> {
    const { height, round, n, timing } = state
    const [signs, proposer] = [this.#listSigns(), proposerOf(height, round, n)]
    // A proposer prepares its own block at once. Its line may then be busy with the transactions that we lack.
    const vote = signs[proposer]?.vote
    const hasProposed = vote?.height === height && vote.round === round && vote.kind !== 'roundChange'
    const isWaiting = height > this.#dependencies.chain.height() && awaitsProposal(state) && !hasProposed
    if (isWaiting) this.#reachability.countSilence(this.#findSlowestRoundMs(), timing)

    const excused = [this.#findOwnIndex(), ...this.findAbsent()]
    const verdict = this.#reachability.inquire(signs.filter((_, index) => !excused.includes(index)))
    if (isWaiting)
      this.#reachability
        .probe([...signs.slice(proposer), ...signs.slice(0, proposer)])
        .catch(this.#dependencies.onFailure)
    return verdict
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

  /**
   * Returns the longest recent round, or infinity if it says nothing about the next. After a rest, memory may be paged
   * out. Other work than the usual ballots can keep a proposer's main thread busy.
   */
  #findSlowestRoundMs(): number {
    const { clock, chain, mempool } = this.#dependencies
    if (this.#rounds.length === 0 || clock.monotonic() - this.#committedAt[0] > EXCUSED_SILENCE_MS)
      return Infinity

    const usualBallots = 2 * Math.max(...this.#rounds.map(({ transactions }) => transactions))
    const isCrowd = mempool.size + mempool.verifyingCount > usualBallots + MAX_SURPLUS_BALLOTS
    if (isCrowd || mempool.size > mempool.waitingBallotCount) return Infinity

    const state = chain.state()
    const isCounting = listActiveElections(state).some(({ record }) => statusOf(record) === 'decrypting')
    if (isCounting || electionsDueAt(state) <= clock.now() + MAX_CLOCK_LEAD_MS) return Infinity
    return Math.max(...this.#rounds.map(({ ms }) => ms))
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
        vote,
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
