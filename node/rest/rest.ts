/**
 * Decides whether this node rests, and wakes the other nodes. The ledger says how long the network may rest
 * (`restsUntil`). A rest only delays the moment at which a height begins: no block is built and no round's
 * timer runs before then, so the rules of agreement know nothing of rests.
 *
 * The network stays awake for a minute's worth of blocks after a block with transactions, after a decision
 * of the validators takes effect, and after a *call*.
 *
 * A validator calls if it holds a transaction, has just started, must pass some heights before it may vote,
 * or finds that its clock was set. The call is a pulse that names a height, so all nodes begin the next rest
 * after the same block, whatever their clocks say. A validator repeats its pulse while a block is overdue.
 *
 * A faulty validator can keep the network awake, which costs what a network without rests costs.
 */
import { MAX_HEIGHT } from '../../consensus/index.ts'
import { isGoverning, restsUntil, restTimesOf } from '../../core/ledger/index.ts'
import type { PeerName, Pulse, Verdict } from '../../network/index.ts'
import type { Journal } from '../../storage/index.ts'
import { isSilent } from '../agreement/journal-record.ts'
import type { AgreementOptions, Self } from '../agreement/validator-sets.ts'
import type { Committed } from '../chain/chain.ts'
import type { Timer } from '../clock.ts'
import type { Pool } from '../pool/pool.ts'
import { CLOCK_STEP_MS, MIN_AWAKE_BLOCKS, PULSE_INTERVAL_MS, REST_LOOK_MS } from './limits.ts'
import { Pulses, type PulsesDependencies } from './pulses.ts'

export interface RestDependencies extends PulsesDependencies {
  readonly pool: Pick<Pool, 'dueAt' | 'onAdded'>
  readonly journal: Pick<Journal, 'height' | 'records'>
}

export class Rest {
  readonly #options: AgreementOptions
  readonly #dependencies: RestDependencies
  readonly #pulses: Pulses
  /** When each validator's last pulse arrived during a rest, by public key in hexadecimal. */
  readonly #heard = new Map<string, number>()
  #onWake = (): void => {}
  /** The end of the rest that the ledger allows after the last block. */
  #until: number | undefined
  /** The node does not rest before it has the block of this height. */
  #awakeUntil = 0
  /** The last rest, on the monotonic clock. It has no end while it lasts. */
  #span: { readonly from: number; readonly to?: number } = { from: 0, to: 0 }
  #pulseDueAt = 0
  #isAllowed = false
  #isStopped = false
  #timer: Timer | undefined

  constructor(options: AgreementOptions, dependencies: RestDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#pulses = new Pulses(options, dependencies)
    dependencies.pool.onAdded(() => {
      if (this.isResting) this.call()
    })
  }

  get isResting(): boolean {
    return this.#span.to === undefined
  }

  /** Returns the milliseconds of the last rest that lie after a time on the monotonic clock. */
  restedSince(time: number): number {
    const { from, to = this.#dependencies.clock.monotonic() } = this.#span
    return Math.max(0, to - Math.max(from, time))
  }

  /** Returns when a validator's last pulse arrived during a rest. At other times, only votes show life. */
  heardAt(publicKey: string): number | undefined {
    return this.#heard.get(publicKey)
  }

  onWake(listener: () => void): void {
    this.#onWake = listener
  }

  start(): void {
    this.#follow()
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.cancel()
  }

  /** Turns this node's pulses on or off, together with its voting. */
  allow(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.call()
  }

  afterCommit({ block, state }: Committed): void {
    if (block.transactions.length > 0 || isGoverning(state)) this.#awakeUntil = this.#quietHeight()
    this.#follow()
  }

  /** Asks all nodes for a minute of blocks. Does nothing unless this node is a validator that may vote. */
  call(): void {
    if (this.#self() === undefined) return
    this.#wake(this.#quietHeight())
    this.#pulse()
  }

  receive(from: PeerName, payload: Uint8Array): Verdict {
    const { chain, clock } = this.#dependencies
    if (restTimesOf(chain.state()) === undefined) return 'ignore'
    const granted = ({ awakeUntil }: Pulse): number => Math.min(awakeUntil, this.#quietHeight())
    const isCall = (pulse: Pulse): boolean => granted(pulse) > Math.max(this.#awakeUntil, chain.height())
    const pulse = this.#pulses.check(from, payload, isCall)
    if (typeof pulse === 'string') return pulse
    if (this.isResting) this.#heard.set(pulse.author, clock.monotonic())
    if (isCall(pulse)) this.#wake(granted(pulse))
    return 'accept'
  }

  /** Begins a rest after the last block, if the ledger allows one and no validator has asked for more blocks. */
  #follow(): void {
    const { chain, clock } = this.#dependencies
    const now = clock.monotonic()
    this.#until = restsUntil(chain.state())
    if (this.#until !== undefined && chain.height() >= this.#awakeUntil) this.#span = { from: now }
    else if (this.isResting) this.#span = { ...this.#span, to: now }
    this.#pulseDueAt = now + REST_LOOK_MS + (this.isResting ? 0 : this.#heartbeatMs())
    if (this.isResting && this.#needsBlocks()) this.call()
    if (this.#timer === undefined && restTimesOf(chain.state()) !== undefined) this.#keepLooking()
  }

  /** Looks at the clocks again and again, because one long timer would miss a step of the wall clock. */
  #keepLooking(): void {
    if (this.#isStopped) return
    const { chain, clock } = this.#dependencies
    const offset = clock.now() - clock.monotonic()
    this.#timer = clock.setTimer(REST_LOOK_MS, () => {
      if (Math.abs(clock.now() - clock.monotonic() - offset) >= CLOCK_STEP_MS) this.call()
      if (this.isResting && this.#isOver()) {
        this.#wake(chain.height() + 1)
        this.#pulse()
      }
      if (clock.monotonic() >= this.#pulseDueAt) this.#pulse()
      this.#keepLooking()
    })
  }

  /** Asks both clocks, because the chain's time may be ahead of the wall clock. */
  #isOver(): boolean {
    const { chain, clock } = this.#dependencies
    const until = this.#until ?? 0
    return clock.now() >= until || clock.monotonic() - this.#span.from >= until - chain.state().head.time
  }

  #needsBlocks(): boolean {
    const { pool, journal, chain } = this.#dependencies
    const votesFrom = journal.height() + (isSilent(journal.records()) ? 1 : 0)
    return Number.isFinite(pool.dueAt()) || votesFrom > chain.height() + 1
  }

  #wake(height: number): void {
    this.#awakeUntil = Math.max(this.#awakeUntil, height)
    if (!this.isResting) return
    const now = this.#dependencies.clock.monotonic()
    this.#span = { ...this.#span, to: now }
    this.#pulseDueAt = now + REST_LOOK_MS
    this.#onWake()
  }

  #pulse(): void {
    const self = this.#self()
    if (self === undefined || this.#until === undefined) return
    this.#pulses.send(self, this.#awakeUntil)
    const pauseMs = this.isResting ? PULSE_INTERVAL_MS : REST_LOOK_MS
    this.#pulseDueAt = this.#dependencies.clock.monotonic() + pauseMs
  }

  #self(): Self | undefined {
    const { chain, journal } = this.#dependencies
    const isLocked = journal.height() >= MAX_HEIGHT
    if (!this.#isAllowed || this.#isStopped || isLocked) return undefined
    return this.#options.validatorSets.selfAt(chain.height() + 1)
  }

  /** Returns the height that the chain reaches after a quiet minute. */
  #quietHeight(): number {
    const { chain } = this.#dependencies
    const quietMs = restTimesOf(chain.state())?.quietMs ?? 0
    return chain.height() + Math.max(MIN_AWAKE_BLOCKS, Math.ceil(quietMs / this.#heartbeatMs()))
  }

  #heartbeatMs(): number {
    return this.#options.validatorSets.genesis().parameters.heartbeatMs
  }
}
