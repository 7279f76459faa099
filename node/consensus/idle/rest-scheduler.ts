/**
 * Decides whether this node rests, and wakes the other nodes. The ledger says how long the network may rest
 * (`restsUntil`). A rest only delays the moment at which a height begins: no block is built and no round's
 * timer runs before then, so the rules of consensus know nothing of rests.
 *
 * The network stays awake for a minute's worth of blocks after a block with transactions, after a decision
 * of the validators takes effect, and after a *call*. Afterwards it rests, or else its heartbeat is as slow
 * as the ledger allows (`computeHeartbeatMs`). If a slow heartbeat is allowed, ballots ask for no such minute.
 *
 * A validator calls if it holds a transaction, has just started, must pass some heights before it may vote,
 * or finds that its clock was set. The call is a pulse that names a height, so all nodes begin the next rest
 * after the same block, whatever their clocks say. A validator repeats its pulse while a block is overdue.
 *
 * A faulty validator can keep the network awake, which costs what a network without rests costs.
 */
import { MAX_HEIGHT } from '../../../consensus/limits.ts'
import { computeHeartbeatMs, isGoverning, restsUntil, restTimesOf } from '../../../core/ledger/blocks/idle.ts'
import type { Pulse } from '../../../network/messages/pulse.ts'
import type { PeerName, ValidationResult } from '../../../network/types.ts'
import type { WriteAheadLog } from '../../../storage/types.ts'
import type { CommittedBlock } from '../../chain/chain.ts'
import type { ConsensusOptions, OwnSeat } from '../../chain/validators/validator-sets.ts'
import { isVotingBarred } from '../../chain/validators/wal-record.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import type { Timer } from '../../system/time/clock.ts'
import { CLOCK_STEP_MS, MIN_AWAKE_BLOCKS, PULSE_INTERVAL_MS, REST_LOOK_MS } from './limits.ts'
import { FAREWELL, type LastPulse, Pulses, type PulsesDependencies } from './pulses.ts'

export interface RestSchedulerDependencies extends PulsesDependencies {
  readonly mempool: Pick<Mempool, 'nextBlockNeededAt' | 'onAdded'>
  readonly wal: Pick<WriteAheadLog, 'height' | 'records'>
}

export class RestScheduler {
  readonly #options: ConsensusOptions
  readonly #dependencies: RestSchedulerDependencies
  readonly #pulses: Pulses
  /** When each validator's last pulse arrived during a rest, by public key in hexadecimal. */
  readonly #heard = new Map<string, number>()
  #onWake = (): void => {}
  #onFarewell = (): void => {}
  /** The end of the rest that the ledger allows after the last block. */
  #restEndsAt: number | undefined
  /** How much longer than usual the ledger lets an empty block wait after the last block. */
  #slowdownMs = 0
  /** The height at which the last check found a transaction that waited for a block. */
  #waitingAt = -1
  /** The node neither rests nor slows down before it has the block of this height. */
  #awakeUntil = 0
  /** The last rest or slowdown, on the monotonic clock. A rest has no end while it lasts. */
  #idleSpan: { readonly from: number; readonly to?: number } = { from: 0, to: 0 }
  #pulseDueAt = 0
  #isAllowed = false
  #isStopped = false
  #timer: Timer | undefined
  readonly #maySend = (): boolean => this.#findVotingSeat() !== undefined

  constructor(options: ConsensusOptions, dependencies: RestSchedulerDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#pulses = new Pulses(options, dependencies)
    dependencies.mempool.onAdded(() => {
      if (this.isResting) this.#wakeNetworkForTransaction()
    })
  }

  get isResting(): boolean {
    return this.#idleSpan.to === undefined
  }

  /** The milliseconds from the last block to the next empty one, unless the node rests. */
  get heartbeatMs(): number {
    return this.#usualHeartbeatMs() + (this.#isHeartbeatSlowed() ? this.#slowdownMs : 0)
  }

  /** Returns the milliseconds of the last rest or slowdown that lie after a time on the monotonic clock. */
  restedMsSince(time: number): number {
    const now = this.#dependencies.clock.monotonic()
    const { from, to = now } = this.#idleSpan
    return Math.max(0, Math.min(to, now) - Math.max(from, time))
  }

  /** Returns when a validator's last pulse arrived during a rest. At other times, only votes show life. */
  lastPulseTimeOf(publicKey: string): number | undefined {
    return this.#heard.get(publicKey)
  }

  lastPulseOf(publicKey: string): LastPulse | undefined {
    return this.#pulses.lastOf(publicKey)
  }

  onFarewell(listener: () => void): void {
    this.#onFarewell = listener
  }

  /** Shows that this validator has reached the last block, although it has not voted for it [R24]. */
  sendSignOfLife(): void {
    const { chain, wal } = this.#dependencies
    const self = this.#findVotingSeat()
    if (self !== undefined && !isVotingBarred(wal, chain.height()))
      void this.#pulses.send(self, chain.height(), this.#maySend)
  }

  /** Tells the other validators not to wait for this one [R24]. Call it after the last vote. */
  async sendFarewell(): Promise<void> {
    const self = this.#findVotingSeat()
    if (self !== undefined) await this.#pulses.sendFarewell(self, this.#maySend)
  }

  onWake(listener: () => void): void {
    this.#onWake = listener
  }

  start(): void {
    this.#planRest()
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.cancel()
  }

  /** Turns this node's pulses on or off, together with its voting. */
  setMayAct(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.wakeNetworkUntilHeight()
  }

  afterCommit({ block, state }: CommittedBlock): void {
    const keepsAwake = block.transactions.some(
      ({ transaction }) => transaction.kind !== 'ballot' || this.#slowdownMs === 0,
    )
    if (keepsAwake || isGoverning(state)) this.#awakeUntil = this.#heightAfterQuietPeriod()
    this.#planRest()
  }

  /** Asks all nodes for blocks up to a height. Does nothing unless this node is a validator that may vote. */
  wakeNetworkUntilHeight(height: number = this.#heightAfterQuietPeriod()): void {
    if (this.#findVotingSeat() === undefined) return
    this.#stayAwakeUntil(height)
    this.#sendPulse()
  }

  #wakeNetworkForTransaction(): void {
    this.wakeNetworkUntilHeight(
      this.#slowdownMs > 0
        ? this.#dependencies.chain.height() + MIN_AWAKE_BLOCKS
        : this.#heightAfterQuietPeriod(),
    )
  }

  receivePulse(from: PeerName, payload: Uint8Array): ValidationResult {
    const { chain, clock } = this.#dependencies
    const grantedHeight = ({ awakeUntil }: Pulse): number =>
      Math.min(awakeUntil, this.#heightAfterQuietPeriod())
    const isCall = (pulse: Pulse): boolean =>
      pulse.height === chain.height() && grantedHeight(pulse) > Math.max(this.#awakeUntil, chain.height())
    const pulse = this.#pulses.decodeAndVerify(from, payload, isCall)
    if (typeof pulse === 'string') return pulse

    if (pulse.awakeUntil === FAREWELL) this.#onFarewell()
    else if (this.isResting) this.#heard.set(pulse.author, clock.monotonic())
    if (isCall(pulse)) this.#stayAwakeUntil(grantedHeight(pulse))
    // A node that forwards a pulse claims to have its block.
    return pulse.height <= chain.height() ? 'accept' : 'ignore'
  }

  /**
   * Begins a rest after the last block, if the ledger allows one and no validator has asked for more blocks.
   */
  #planRest(): void {
    const { chain, clock, mempool, wal } = this.#dependencies
    const now = clock.monotonic()
    this.#restEndsAt = restsUntil(chain.state())
    this.#slowdownMs = computeHeartbeatMs(chain.state()) - this.#usualHeartbeatMs()

    this.#endIdleSpan(now)
    if (this.#restEndsAt !== undefined && chain.height() >= this.#awakeUntil) this.#idleSpan = { from: now }
    else if (this.#isHeartbeatSlowed()) this.#idleSpan = { from: now, to: now + this.#slowdownMs }
    this.#pulseDueAt = now + REST_LOOK_MS + (this.isResting ? 0 : this.heartbeatMs)

    if (this.isResting && Number.isFinite(mempool.nextBlockNeededAt())) this.wakeNetworkUntilHeight()
    if ((this.isResting || this.#isHeartbeatSlowed()) && isVotingBarred(wal, chain.height()))
      this.wakeNetworkUntilHeight()
    if (this.#timer === undefined && restTimesOf(chain.state()) !== undefined) this.#scheduleChecks()
  }

  /** Checks the clocks again and again, because one long timer would miss a step of the wall clock. */
  #scheduleChecks(): void {
    if (this.#isStopped) return
    const { chain, clock } = this.#dependencies
    const offset = clock.now() - clock.monotonic()
    this.#timer = clock.setTimer(REST_LOOK_MS, () => {
      if (Math.abs(clock.now() - clock.monotonic() - offset) >= CLOCK_STEP_MS) this.wakeNetworkUntilHeight()
      if (this.isResting && this.#isRestOver()) {
        this.#stayAwakeUntil(chain.height() + 1)
        this.#sendPulse()
      }

      if (this.#isHeartbeatSlowed()) this.#wakeForTransactions()
      if (clock.monotonic() >= this.#pulseDueAt) this.#sendPulse()
      this.#scheduleChecks()
    })
  }

  /** Asks both clocks, because the chain's time may be ahead of the wall clock. */
  #isRestOver(): boolean {
    const { chain, clock } = this.#dependencies
    const until = this.#restEndsAt ?? 0
    return clock.now() >= until || clock.monotonic() - this.#idleSpan.from >= until - chain.state().head.time
  }

  #isHeartbeatSlowed(): boolean {
    return this.#slowdownMs > 0 && !this.isResting && this.#dependencies.chain.height() >= this.#awakeUntil
  }

  /** Calls if a transaction has waited from one check to the next, because the others may not have it. */
  #wakeForTransactions(): void {
    const { mempool, chain, clock } = this.#dependencies
    if (
      clock.monotonic() - chain.lastCommittedAt() < REST_LOOK_MS ||
      mempool.nextBlockNeededAt() > clock.now()
    )
      return
    if (this.#waitingAt === chain.height()) this.#wakeNetworkForTransaction()
    this.#waitingAt = chain.height()
  }

  #stayAwakeUntil(height: number): void {
    const wasIdle = this.isResting || this.#isHeartbeatSlowed()
    this.#awakeUntil = Math.max(this.#awakeUntil, height)
    if (!wasIdle) return

    const now = this.#dependencies.clock.monotonic()
    this.#endIdleSpan(now)
    this.#pulseDueAt = now + REST_LOOK_MS
    this.#onWake()
  }

  #endIdleSpan(now: number): void {
    const { from, to = now } = this.#idleSpan
    this.#idleSpan = { from, to: Math.min(now, to) }
  }

  #sendPulse(): void {
    const self = this.#findVotingSeat()
    if (self === undefined || (this.#restEndsAt === undefined && this.#slowdownMs === 0)) return

    void this.#pulses.send(self, this.#awakeUntil, this.#maySend)
    const pauseMs = this.isResting ? PULSE_INTERVAL_MS : REST_LOOK_MS
    this.#pulseDueAt = this.#dependencies.clock.monotonic() + pauseMs
  }

  #findVotingSeat(): OwnSeat | undefined {
    const { chain, wal } = this.#dependencies
    const isLocked = wal.height() >= MAX_HEIGHT
    if (!this.#isAllowed || this.#isStopped || isLocked) return undefined
    return this.#options.validatorSets.ownSeatAt(chain.height() + 1)
  }

  /** Returns the height that the chain reaches after a quiet minute. */
  #heightAfterQuietPeriod(): number {
    const { chain } = this.#dependencies
    const quietMs = restTimesOf(chain.state())?.quietMs ?? 0
    return chain.height() + Math.max(MIN_AWAKE_BLOCKS, Math.ceil(quietMs / this.#usualHeartbeatMs()))
  }

  #usualHeartbeatMs(): number {
    return this.#options.validatorSets.currentAmendedGenesis().parameters.heartbeatMs
  }
}
