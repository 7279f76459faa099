/**
 * Runs the consensus protocol, one height and one input at a time. The runner only ever begins the height
 * that follows the last final block. It sends messages only while the node is up to date with the chain. It
 * recovers an interrupted height from the WAL.
 */

import { MAX_HEIGHT } from '../../consensus/limits.ts'
import type { AuthenticMessage, HeightReport, Signed } from '../../consensus/types.ts'
import { preparesFor } from '../../consensus/vote-counting.ts'
import { assert } from '../../core/base/assert.ts'
import { Mutex } from '../../core/base/mutex.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import type { CommittedBlock } from '../chain/chain.ts'
import { requireSupportedProtocol } from '../chain/protocol-upgrade.ts'
import { stateHasStatement } from '../chain/validators/consensus-message.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { hasVotingBar } from '../chain/validators/wal-record.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { QueueFill } from '../system/meter.ts'
import { BlockPacer } from './block-pacing.ts'
import { BlockTimes } from './block-times.ts'
import { FutureMessages } from './future-messages.ts'
import { HeightRun, type HeightRunDependencies } from './height-run.ts'
import type { RestScheduler } from './idle/rest-scheduler.ts'
import { MAX_INBOX_PER_VALIDATOR, MAX_MAILBOX } from './limits.ts'
import type { Presence } from './presence.ts'
import { usesShortRoundChanges } from './short-round-change.ts'

export interface ConsensusRunnerDependencies
  extends Omit<HeightRunDependencies, 'times' | 'enqueue' | 'maySend'> {
  readonly mempool: Pick<Mempool, 'nextBlockNeededAt' | 'onAdded'>
  readonly rest: Pick<RestScheduler, 'isResting' | 'heartbeatMs' | 'onWake' | 'onFarewell' | 'sendSignOfLife'>
  readonly presence: Presence
  /** Called with a fatal error. The function must stop the node. */
  readonly onFailure: (error: unknown) => void
}

/**
 * The result of giving a message to the consensus core. `new`: the message changed the consensus state.
 * `known`: the state already had the message's statement. `ignore`: the message was dropped or postponed.
 */
export type MessageOutcome = 'new' | 'known' | 'ignore'

export class ConsensusRunner {
  readonly #options: ConsensusOptions
  readonly #dependencies: ConsensusRunnerDependencies
  readonly pacer: BlockPacer
  readonly #blockTimes: BlockTimes
  readonly #futureMessages = new FutureMessages()
  readonly #mutex = new Mutex()
  #run: HeightRun | undefined
  #queuedMessages = 0
  #isAllowed = false
  #isStopped = false
  /** The node warns once per catch-up that the WAL is ahead of the chain. */
  #hasWarnedOfWal = false

  constructor(options: ConsensusOptions, dependencies: ConsensusRunnerDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#blockTimes = new BlockTimes(dependencies)

    const { clock, chain, mempool, rest, presence } = dependencies
    this.pacer = new BlockPacer(() => options.validatorSets.currentAmendedGenesis().parameters, {
      clock,
      chain,
      workDueAt: () => mempool.nextBlockNeededAt(),
      idleMs: () => (rest.isResting ? undefined : rest.heartbeatMs),
      presence,
      onWork: (height) => this.#signalBlockIsDue(height),
      begunAt: () => this.#run?.begunAt,
    })

    rest.onWake(() => this.pacer.beginHeightWhenDue())
    rest.onFarewell(() => void this.#enqueue(async () => this.#skipAbsentProposer()))
    presence.onOverdue(() => this.#enqueue(async () => this.#lookForAbsence()))
    mempool.onAdded((entry) => {
      const { workDueAt } = this.pacer
      if (workDueAt > 0 && mempool.nextBlockNeededAt([entry]) < workDueAt) this.pacer.beginHeightWhenDue()
    })
  }

  start(): Promise<void> {
    return this.#enqueue(() => this.#enterNextHeight())
  }

  /** Forgets the current height, so that `start` can begin it again with another WAL. */
  abandonCurrentHeight(): Promise<void> {
    return this.#enqueue(async () => {
      this.#run?.end()
      this.#run = undefined
    })
  }

  afterCommit(committed: CommittedBlock): void {
    const run = this.#run?.height === committed.height ? this.#run : undefined
    this.pacer.afterCommit(committed, run?.begunAt)
    this.#dependencies.presence.afterCommit(committed, run?.begunAt)
    if (run?.hasSigned !== true) this.#dependencies.rest.sendSignOfLife()
    void this.#enqueue(() => this.#enterNextHeight())
  }

  setVotingAllowed(isAllowed: boolean): void {
    if (this.#isAllowed === isAllowed) return
    this.#isAllowed = isAllowed
    void this.#enqueue(async () => {
      if (this.#isAllowed) await this.#startVotingAtHeight()
      else this.#run?.pauseVoting()
    })
  }

  get isVotingAllowed(): boolean {
    return this.#isAllowed
  }

  /** Skips an absent proposer. The question to the witnesses [R25] holds up no input. */
  #lookForAbsence(): void {
    if (this.#run === undefined || !this.#isAllowed) return
    this.#dependencies.presence.inquire(this.#run.state).then(
      (isCutOff) => (isCutOff ? this.#enqueue(async () => this.#skipAbsentProposer()) : undefined),
      (error: unknown) => this.halt(error),
    )
    this.#skipAbsentProposer()
  }

  #skipAbsentProposer(): void {
    this.pacer.beginHeightWhenDue()
    this.#run?.skipAbsentProposer()
  }

  #signalBlockIsDue(height: number): void {
    void this.#enqueue(async () => {
      if (this.#run?.height === height) await this.#run.processInput({ type: 'work' })
    })
  }

  findTransaction(id: string): Decoded | undefined {
    return this.#run?.findTransaction(id)
  }

  /**
   * Returns a report on the current height, and the time at which that height began. Returns undefined while
   * the node is catching up.
   */
  buildHeightReport():
    | ({ readonly report: HeightReport } & Pick<HeightRun, 'begunAt' | 'arrivals'>)
    | undefined {
    const run = this.#isAllowed ? this.#run : undefined
    return run && { report: run.buildProgressReport(), begunAt: run.begunAt, arrivals: run.arrivals }
  }

  /** Finds the prepared block that a round change names, and a quorum of prepares for it. */
  findPrepared(
    signed: Signed,
  ): { readonly prepares: readonly Signed<'prepare'>[]; readonly block: WholeBlock } | undefined {
    const run = this.#run
    const prepares = run && preparesFor(run.state, signed)
    if (run === undefined || prepares === undefined) return undefined

    const [first] = prepares
    assert(first !== undefined, 'a quorum of prepares is not empty')
    const block = run.findBlock(first.statement.blockId)
    return block && { prepares, block }
  }

  /** Returns this node's round at a height, or 0 if that is not the current height. */
  roundAt(height: number): number {
    return this.#run?.height === height ? this.#run.state.round : 0
  }

  /** Whether this validator votes at a height, and has not been prepared in this round or a later one. */
  isUnprepared(height: number, round: number): boolean {
    const state = this.#run?.height === height ? this.#run.state : undefined
    return state?.self !== undefined && (state.prepared?.round ?? -1) < round
  }

  queues(): readonly QueueFill[] {
    return [
      { queue: 'mailbox', length: this.#queuedMessages, limit: MAX_MAILBOX },
      {
        queue: 'inbox of a validator',
        length: this.#futureMessages.longestQueueLength,
        limit: MAX_INBOX_PER_VALIDATOR,
      },
      ...(this.#run?.queues() ?? []),
    ]
  }

  /**
   * Gives a message and its block to the consensus core. The caller must have checked the message with
   * `isFlawed`, and authenticated it against a validator set that can no longer change. Returns `ignore` if
   * the message is dropped or this node cannot judge it yet.
   */
  async receive(message: AuthenticMessage, block: WholeBlock | undefined): Promise<MessageOutcome> {
    const { height } = message.signed.statement
    const next = this.#dependencies.chain.height() + 1
    if (height < next || this.#isStopped) return 'ignore'
    if (height > next || this.#run?.height !== height || !this.#isAllowed) {
      this.#futureMessages.put(message, block, next)
      return 'ignore'
    }
    if (this.#queuedMessages >= MAX_MAILBOX) return 'ignore'

    let outcome: MessageOutcome = 'ignore'
    this.#queuedMessages++
    await this.#enqueue(async () => {
      const run = this.#run
      if (run?.height !== height || run.isOver) return

      const before = run.state
      const refusal = await run.processInput({ type: 'message', message }, block)

      // Forward the message only if this node has stored its block, because peers will ask this node for the
      // block's transactions.
      const canServe = block === undefined || run.findBlock(block.id) !== undefined
      if (refusal !== undefined || !canServe) return
      if (stateHasStatement(before, message.signed)) outcome = 'known'
      else if (run.state !== before) outcome = 'new'
    })
    this.#queuedMessages--
    return outcome
  }

  /** Stops at once after a failure. From then on, this node signs nothing and begins no new height. */
  halt(error: unknown): void {
    this.#isStopped = true
    this.#run?.end()
    this.#dependencies.onFailure(error)
  }

  async stop(): Promise<void> {
    this.pacer.stop()
    this.#dependencies.presence.stop()
    this.#isStopped = true
    this.#run?.end()
    await this.#mutex.waitForUnlock()
  }

  /**
   * Queues work behind all earlier work. If the work fails, the node stops, because voting is unsafe if a
   * WAL write may have been lost.
   */
  #enqueue(work: () => Promise<void>): Promise<void> {
    return this.#mutex.runExclusive(async () => {
      if (!this.#isStopped) await work().catch((error: unknown) => this.halt(error))
    })
  }

  /**
   * Moves to the height after the last final block. Stops the node instead if this release does not know that
   * height's protocol version.
   */
  async #enterNextHeight(): Promise<void> {
    const { chain, wal, logger } = this.#dependencies
    const height = chain.height() + 1
    if (this.#run !== undefined && this.#run.height >= height) return

    this.#run?.end()
    this.#run = undefined
    requireSupportedProtocol(chain.state())

    if (wal.height() > height) {
      // The WAL is ahead of the chain if the database was lost and its blocks are being fetched again. Do
      // not reset the WAL, because this validator must not contradict the statements in it.
      if (!this.#hasWarnedOfWal && wal.height() < MAX_HEIGHT) {
        logger.warn('the journal is ahead of the chain', { height, journal: wal.height() })
      }
      this.#hasWarnedOfWal = true
      return
    }
    this.#hasWarnedOfWal = false

    const isRecovered = wal.height() === height
    if (!isRecovered) await wal.reset(height)
    if (this.#isStopped) return

    const run = this.#createHeightRun(height, isRecovered && hasVotingBar(wal.records()))
    this.#run = run
    if (isRecovered && wal.records().length > 0) {
      run.replayWal(wal.records())
      logger.info('height recovered from the journal', { height, records: wal.records().length })
      await run.commitIfFinal()
    }
    if (this.#isAllowed) await this.#startVotingAtHeight()
  }

  /** Starts to take part in the current height, and processes the messages that arrived for it earlier. */
  async #startVotingAtHeight(): Promise<void> {
    const run = this.#run
    if (run === undefined || run.isOver) return
    await run.startVoting()

    this.pacer.setAwaitedHeight(run.state)
    for (const { message, block } of this.#futureMessages.takeForHeight(run.height)) {
      await run.processInput({ type: 'message', message }, block)
    }
  }

  /** Creates the run of a height. If `isSilent`, this validator follows the height without voting [R20]. */
  #createHeightRun(height: number, isSilent: boolean): HeightRun {
    assert(!this.#isStopped, 'a stopped runner begins nothing')
    if (isSilent)
      this.#dependencies.logger.warn('no vote at this height: the storage was repaired', { height })

    const { networkId, validatorSets } = this.#options
    const self = isSilent ? undefined : validatorSets.ownSeatAt(height)
    const timing = validatorSets.currentAmendedGenesis().parameters
    return new HeightRun(
      {
        networkId,
        height,
        validators: validatorSets.at(height),
        timing,
        self,
        hasShortForms: usesShortRoundChanges(this.#dependencies.chain.state(), height),
      },
      {
        ...this.#dependencies,
        times: this.#blockTimes,
        enqueue: (work) => void this.#enqueue(work),
        // `pauseVoting` waits in the queue behind a slow signature.
        maySend: () => this.#isAllowed,
      },
    )
  }
}
