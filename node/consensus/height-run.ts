/**
 * Runs one height: feeds inputs to the consensus core (`consensus/`), and carries out the effects that the
 * core asks for. Safety depends on this order:
 *
 * 1. An input that changes the state is appended to the WAL before its effects are carried out.
 * 2. The WAL is synced to disk before the node signs (persist, then speak). Only the prepare for our own proposal
 *    needs no sync, because a replay makes that proposal again. Finalising needs none either, because the chain
 *    stores the block with its certificate.
 * 3. Before a message is sent, the last-signed record must allow its signature. If the record refuses, the
 *    message is dropped.
 * 4. After a restart, the node replays the WAL's inputs without sending anything. Then it carries out
 *    those requests from the core that are still unanswered.
 *
 * An input that leaves the state unchanged and has no effects is not written to the WAL, because a replay
 * does not need it.
 *
 * A validator must be able to supply a prepared block after all validators have lost power [R9]. So a block is stored
 * with its first input: a large one as the chain store's candidate, where it stays if it becomes final, and any
 * other in the WAL. A repaired database may lack the candidate, and the other validators must then finalise the
 * height. If they are no quorum, every block goes into the WAL.
 */

import { shouldSkipRound } from '../../consensus/absence.ts'
import { encodeEvidence } from '../../consensus/evidence.ts'
import { MAX_ROUNDS_AHEAD, MAX_ROUNDS_BEHIND } from '../../consensus/limits.ts'
import { phaseOf, report } from '../../consensus/report.ts'
import type { Rule } from '../../consensus/rule-numbers.ts'
import { createState, type State } from '../../consensus/state.ts'
import { step } from '../../consensus/step.ts'
import type {
  AuthenticMessage,
  BlockId,
  Certificate,
  Effect,
  Evidence,
  HeightReport,
  Input,
  MessageRefusalCode,
} from '../../consensus/types.ts'
import { wasPrepared } from '../../consensus/vote-counting.ts'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { present } from '../../core/base/present.ts'
import type { CodedError } from '../../core/base/result.ts'
import { decodeWholeBlock, transactionIn, type WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import type { WriteAheadLog } from '../../storage/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import type { Chain } from '../chain/chain.ts'
import { catchLackingHistory } from '../chain/damaged-block.ts'
import { createDivergenceError } from '../chain/divergence.ts'
import { LACKING_RETRY_MS } from '../chain/limits.ts'
import { blockIdOfInput } from '../chain/validators/consensus-message.ts'
import type { OwnSeat } from '../chain/validators/validator-sets.ts'
import { decodeWalRecord, encodeWalRecord, hasVotingBar, IN_STORE } from '../chain/validators/wal-record.ts'
import { canOthersFormQuorum } from '../safety/signing-recovery.ts'
import { NodeError } from '../system/error.ts'
import type { Meter, QueueFill } from '../system/meter.ts'
import { sleep, type Timer } from '../system/time/clock.ts'
import type { BlockTimes } from './block-times.ts'
import { MAX_BLOCKS_PER_HEIGHT } from './limits.ts'
import { type PendingEffect, PendingEffects } from './pending-effects.ts'
import type { Presence } from './presence.ts'
import type { Proposer } from './proposer.ts'
import { restorePreparesInInput, stripPreparesFromInput } from './short-round-change.ts'
import { VoteSigner, type VoteSignerDependencies, type VoteSignerOptions } from './vote-signer.ts'

export interface HeightRunOptions extends Omit<VoteSignerOptions, 'self'> {
  /** Undefined for an observer. */
  readonly self: OwnSeat | undefined
}

export interface HeightRunDependencies extends VoteSignerDependencies {
  readonly chain: Chain
  readonly wal: WriteAheadLog
  readonly meter: Meter
  /** Fetches a final block that this node does not have. */
  readonly sync: Pick<BlockSync, 'requestMissingBlock' | 'pollPeersUntilHeight'>
  readonly times: BlockTimes
  readonly proposer: Proposer
  readonly presence: Pick<Presence, 'findAbsent' | 'expectProposal'>
  /** Queues work behind all earlier inputs of the consensus core. If the work fails, the node stops. */
  readonly enqueue: (work: () => Promise<void>) => void
  /** Called when a validator has signed two conflicting statements. */
  readonly onEvidence: (evidence: Evidence) => void
}

/** When each validator's first proposal and its last message of each other kind came, by its index, on the monotonic clock. */
type MessageArrivals = Readonly<Record<AuthenticMessage['kind'], Map<number, number>>>

export class HeightRun {
  readonly height: number
  /** When this height began on this node, by the monotonic clock. Undefined until it has begun. */
  begunAt: number | undefined
  readonly arrivals: MessageArrivals = {
    proposal: new Map(),
    prepare: new Map(),
    commit: new Map(),
    roundChange: new Map(),
  }
  /** Whether this validator has sent a message at this height. */
  hasSigned = false
  readonly #dependencies: HeightRunDependencies
  readonly #pendingEffects: PendingEffects
  readonly #blocks = new LruMap<WholeBlock>(MAX_BLOCKS_PER_HEIGHT)
  readonly #blocksInWal = new Set<BlockId>()
  readonly #signer: VoteSigner | undefined
  readonly #ended = new AbortController()
  readonly #hasShortForms: boolean
  #state: State
  #roundTimer: Timer | undefined
  /** Whether this node carries out all requests of the consensus core. If false, it only finalises blocks. */
  #isActive = false

  constructor(options: HeightRunOptions, dependencies: HeightRunDependencies) {
    this.height = options.height
    this.#hasShortForms = options.hasShortForms
    this.#dependencies = dependencies

    const { height, validators, timing, self } = options
    this.#pendingEffects = new PendingEffects(self?.index)
    const maySend = (): boolean => this.#isActive && dependencies.maySend()
    this.#signer =
      self && new VoteSigner({ ...options, self }, { ...dependencies, maySend }, (id) => this.#blocks.get(id))
    this.#state = createState(present({ height, validators, timing, self: self?.index }))
  }

  buildProgressReport(): HeightReport {
    return report(this.#state)
  }

  queues(): readonly QueueFill[] {
    const rounds = this.buildProgressReport().rounds.length
    return [
      { queue: 'blocks of a height', length: this.#blocks.size, limit: MAX_BLOCKS_PER_HEIGHT },
      { queue: 'rounds of a height', length: rounds, limit: MAX_ROUNDS_BEHIND + 1 + MAX_ROUNDS_AHEAD },
    ]
  }

  get state(): State {
    return this.#state
  }

  get isOver(): boolean {
    return this.#ended.signal.aborted
  }

  /** Rebuilds the consensus state from the WAL's records. Signs and sends nothing, and starts no timer. */
  replayWal(records: readonly Uint8Array[]): void {
    this.#logStep('replay', ['R21'])
    for (const [index, bytes] of records.entries()) {
      if (index === 0 && hasVotingBar(records)) continue
      const record = decodeWalRecord(bytes)
      if (!record.ok) {
        throw new NodeError('storage-damaged', `journal record ${index}: ${record.error.detail}`)
      }

      const { block } = record.value
      const input = restorePreparesInInput(record.value.input, this.#state)
      if (block !== undefined) this.#restoreBlockFromWal(input, block, index)
      if (input.type === 'message') this.#signer?.rememberForResending(input.message)
      this.#stepStateMachine(input)
    }
  }

  /** Commits this height's block if the replayed WAL shows that it is already final. Signs nothing. */
  async commitIfFinal(): Promise<void> {
    await this.#carryOutEffects([])
  }

  /** Starts to take part in this height: carries out the consensus core's pending and future requests. */
  async startVoting(): Promise<void> {
    if (this.isOver || this.#isActive) return
    this.#isActive = true
    this.#signer?.startResending()
    this.#dependencies.meter.enterConsensusStep(phaseOf(this.#state))
    await this.#carryOutEffects([])
    this.skipAbsentProposer()
  }

  /** Stops signing until the next call of `startVoting`. */
  pauseVoting(): void {
    this.#isActive = false
    this.#dependencies.meter.enterConsensusStep(undefined)
    this.#signer?.stopResending()
  }

  end(): void {
    this.#isActive = false
    this.#signer?.stopResending()
    this.#roundTimer?.cancel()
    this.#ended.abort()
  }

  findBlock(id: BlockId): WholeBlock | undefined {
    return this.#blocks.get(id)
  }

  /** Finds a transaction in the blocks of this height, by id. */
  findTransaction(id: string): Decoded | undefined {
    for (const [, block] of this.#blocks.entries()) {
      const found = transactionIn(block, id)
      if (found !== undefined) return found
    }
    return undefined
  }

  /**
   * Feeds an input to the consensus core, and then feeds it each message that this validator signs as a
   * result. If the input is a message and the core refuses it, resolves with the reason.
   */
  async processInput(input: Input, block?: WholeBlock): Promise<CodedError<MessageRefusalCode> | undefined> {
    if (this.isOver) return undefined

    const timedInput: Input = this.#isLateProposal(input, block) ? { ...input, isLate: true } : input
    const effects = await this.#stepAndRecord(timedInput, block)
    await this.#carryOutEffects(effects)

    return effects.find((effect) => effect.type === 'refuse')?.reason
  }

  /** Whether the input is a proposal of a new block that arrives too late by our clock [R23]. */
  #isLateProposal(
    input: Input,
    block: WholeBlock | undefined,
  ): input is Input & { readonly type: 'message' } {
    if (input.type !== 'message' || input.message.kind !== 'proposal' || block === undefined) return false
    const { signed, prepares } = input.message

    if (prepares.length > 0 || this.#isFinal()) return false
    return this.#dependencies.times.isProposalHarmfullyOld(block, signed.statement.round)
  }

  /** Steps the consensus core, keeps the input's block, and appends both to the WAL if a replay needs them. */
  async #stepAndRecord(input: Input, attached?: WholeBlock): Promise<readonly Effect[]> {
    const isCommit = input.type === 'message' && input.message.kind === 'commit'
    if (isCommit && this.#signer !== undefined) this.#dependencies.sync.pollPeersUntilHeight(this.height)

    const before = this.#state
    const effects = this.#stepStateMachine(input)
    const changedNothing = this.#state === before && effects.every(({ type }) => type === 'refuse')

    const id = blockIdOfInput(input)
    if (
      id !== undefined &&
      attached !== undefined &&
      (!changedNothing || this.#pendingEffects.needsBlock(id))
    ) {
      this.#blocks.set(id, attached)
    }

    if (changedNothing) {
      if (id !== undefined && attached !== undefined) await this.#finaliseIfCertified(id)
      return effects
    }

    const block = id === undefined || this.#blocksInWal.has(id) ? undefined : this.#blocks.get(id)
    const storedInput = this.#hasShortForms ? stripPreparesFromInput(input, before) : input
    const storedBlock = block && ((await this.#saveCandidate(block)) ? IN_STORE : block.bytes)
    await this.#dependencies.wal.append(encodeWalRecord({ input: storedInput, block: storedBlock }))
    if (id !== undefined && block !== undefined) this.#blocksInWal.add(id)
    return effects
  }

  async #saveCandidate(block: WholeBlock): Promise<boolean> {
    if (this.#signer === undefined || !canOthersFormQuorum(this.#state.n)) return false
    return this.#dependencies.chain.saveCandidate(block)
  }

  /**
   * Whether a request from the consensus core can be carried out now. `checkBlock` must wait until this node
   * has the block's bytes. The bytes may be missing when a block from an earlier round is proposed again.
   */
  #canStartEffect(request: PendingEffect): boolean {
    if (request.type === 'finalise') return true
    return this.#isActive && (request.type !== 'checkBlock' || this.#blocks.has(request.blockId))
  }

  #stepStateMachine(input: Input): readonly Effect[] {
    const next = step(this.#state, input)
    if (next.fired.size > 0) this.#logStep(input.type, [...next.fired])
    if (next.fired.has('R23') && input.type === 'message') this.#logLateProposal(input.message)

    const isNews = input.type === 'message' && next.state !== this.#state
    this.#state = next.state
    if (this.#isActive) this.#dependencies.meter.enterConsensusStep(phaseOf(next.state))
    if (phaseOf(next.state) !== 'waiting-for-work') this.begunAt ??= this.#dependencies.clock.monotonic()
    if (isNews) this.#noteArrival(input.message)

    this.#pendingEffects.removeAnsweredBy(input)
    for (const effect of next.effects) this.#pendingEffects.add(effect)
    return next.effects
  }

  /** Carries out every pending request that can start now, and repeats until no new requests appear. */
  async #carryOutEffects(effects: readonly Effect[]): Promise<void> {
    this.#resendAndReportEvidence(effects)
    let hasJustProposed = false
    for (;;) {
      if (this.isOver) return
      const requests = this.#pendingEffects.claimStartable((request) => this.#canStartEffect(request))
      if (requests.length === 0) return

      const needsSync = (request: PendingEffect): boolean =>
        request.type === 'sign' && !(hasJustProposed && request.draft.kind === 'prepare')
      if (requests.some(needsSync)) await this.#dependencies.timeWrite(() => this.#dependencies.wal.sync())

      const ownMessages: AuthenticMessage[] = []
      for (const request of requests) {
        if (this.isOver) return
        const message = await this.#carryOutEffect(request)
        if (message !== undefined) ownMessages.push(message)
      }

      hasJustProposed = ownMessages.at(-1)?.kind === 'proposal'
      for (const message of ownMessages)
        this.#resendAndReportEvidence(await this.#stepAndRecord({ type: 'message', message }))
    }
  }

  async #carryOutEffect(request: PendingEffect): Promise<AuthenticMessage | undefined> {
    switch (request.type) {
      case 'sign': {
        assert(this.#signer !== undefined, 'only a validator is asked to sign')
        // Sign nothing if this height is already final. A peer may have delivered the final block while the
        // current input was being processed, and this `HeightRun` cannot end until that input is done.
        const message = this.#isFinal() ? undefined : await this.#signer.signAndPublish(request.draft)
        if (message === undefined) this.#pendingEffects.drop(request)
        else this.hasSigned = true
        return message
      }
      case 'finalise':
        await this.#finalise(request.certificate)
        return undefined
      case 'setTimer':
        this.#setRoundTimer(request.round, request.afterMs)
        this.skipAbsentProposer()
        return undefined
      case 'checkBlock':
        this.#runInBackground(() => this.#checkBlock(request.blockId))
        return undefined
      case 'buildBlock':
        this.#runInBackground(() => this.#buildBlock(request.round))
        return undefined
    }
  }

  /** [R24] Lets the round time out as soon as it only waits for an absent proposer. */
  skipAbsentProposer(): void {
    const { presence } = this.#dependencies
    if (!this.#isActive || this.#signer === undefined || !this.#state.isBegun) return

    presence.expectProposal(this.height)
    if (shouldSkipRound(this.#state, presence.findAbsent())) {
      this.#logStep('timeout', ['R24'])
      this.#setRoundTimer(this.#state.round, 0)
    }
  }

  #setRoundTimer(round: number, afterMs: number): void {
    this.#roundTimer?.cancel()
    this.#roundTimer = this.#dependencies.clock.setTimer(afterMs, () =>
      this.#enqueueInput({ type: 'timeout', round }),
    )
  }

  #enqueueInput(input: Input, block?: WholeBlock): void {
    this.#dependencies.enqueue(async () => void (await this.processInput(input, block)))
  }

  /** Tells whether the chain already has this height's block. */
  #isFinal(): boolean {
    return this.#dependencies.chain.height() >= this.height
  }

  #runInBackground(work: () => Promise<void>): void {
    // Rethrow a failure inside the queue of inputs, because a failure there stops the node.
    work().catch((error: unknown) => this.#dependencies.enqueue(() => Promise.reject(error)))
  }

  async #buildBlock(round: number): Promise<void> {
    const block = await this.#dependencies.proposer.buildBlock(round)
    this.#enqueueInput({ type: 'blockBuilt', round, blockId: block.id }, block)
  }

  /**
   * Executes a proposed block, and tells the consensus core whether the block is valid. If the block's
   * timestamp is too far ahead of our clock, this method first waits until our clock has caught up or a
   * quorum has prepared the block.
   */
  async #checkBlock(id: BlockId): Promise<void> {
    const block = this.#blocks.get(id)
    // The block is missing if newer proposals have evicted it from memory. Its round is then long over.
    if (block === undefined) return

    const { chain, logger, times } = this.#dependencies
    const isExempt = (): boolean => this.#isFinal() || wasPrepared(this.#state, id)
    await times.waitForBlockTime(block, isExempt, this.#ended.signal)
    if (this.isOver || this.#isFinal()) return

    const executed = await catchLackingHistory(chain.executeBlock(block))
    if (executed === undefined) {
      await sleep(this.#dependencies.clock, LACKING_RETRY_MS, this.#ended.signal)
      return this.#checkBlock(id)
    }
    if (this.isOver || this.#isFinal()) return
    if (!executed.ok) {
      const { code, detail } = executed.error
      logger.warn('a proposed block is refused', { height: this.height, blockId: id, code, detail })
    }

    this.#enqueueInput({ type: 'blockChecked', blockId: id, isValid: executed.ok })
  }

  async #finalise(certificate: Certificate): Promise<void> {
    const { chain, sync, times } = this.#dependencies
    const block = this.#blocks.get(certificate.blockId)
    let executed = chain.findExecutedBlock(certificate.blockId)
    if (executed === undefined) {
      if (block === undefined) return sync.requestMissingBlock(this.height)
      const outcome = await catchLackingHistory(chain.executeBlock(block))
      if (outcome === undefined) return sync.requestMissingBlock(this.height)
      if (!outcome.ok) {
        if (this.#isFinal()) return
        throw createDivergenceError(this.height, outcome.error.code)
      }
      executed = outcome.value
    }

    await chain.commit(executed, certificate)
    times.noteFinalisedBlockAge(certificate.blockId, this.#state.n)
  }

  /** Finalises a block whose bytes have just arrived, if its commit certificate arrived earlier. */
  async #finaliseIfCertified(id: BlockId): Promise<void> {
    for (const request of this.#pendingEffects.list()) {
      if (request.type !== 'finalise' || request.certificate.blockId !== id || this.isOver) continue
      await this.#finalise(request.certificate)
    }
  }

  #restoreBlockFromWal(input: Input, bytes: Uint8Array, index: number): void {
    const id = blockIdOfInput(input)
    const { chain, logger } = this.#dependencies
    const isInStore = equalBytes(bytes, IN_STORE)
    const block = decodeWholeBlock(isInStore ? (chain.candidate() ?? bytes) : bytes)

    if (block.ok && block.value.id === id) {
      this.#blocks.set(id, block.value)
      this.#blocksInWal.add(id)
    } else if (isInStore)
      logger.warn('the database lacks a block of the journal', { height: this.height, blockId: id })
    else throw new NodeError('storage-damaged', `journal record ${index} has a block which its input lacks`)
  }

  #noteArrival({ kind, signed: { validator } }: AuthenticMessage): void {
    if (kind !== 'proposal' || !this.arrivals.proposal.has(validator))
      this.arrivals[kind].set(validator, this.#dependencies.clock.monotonic())
  }

  #logStep(input: Input['type'] | 'replay', rules: readonly Rule[]): void {
    this.#dependencies.logger.debug('step', { height: this.height, input, rules })
  }

  #logLateProposal({ signed: { validator, statement } }: AuthenticMessage): void {
    const { height, round } = statement
    const fields = { height, round, validator }
    this.#dependencies.logger.warn('a proposal is not supported: its time is too far in the past', fields)
  }

  /**
   * Handles the effects for which the consensus core expects no answer: resends messages and reports
   * evidence. Not called during a replay.
   */
  #resendAndReportEvidence(effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type === 'resend') this.#signer?.resend(effect.message)
      if (effect.type === 'evidence') this.#reportEvidence(effect.evidence)
    }
  }

  #reportEvidence(evidence: Evidence): void {
    const { validator, statement } = evidence.first
    const { kind, height, round } = statement
    this.#dependencies.logger.error('a validator contradicted itself', {
      validator,
      kind,
      height,
      round,
      first: toHex(evidence.first.signature),
      second: toHex(evidence.second.signature),
      evidence: toHex(encodeEvidence(evidence)),
    })
    this.#dependencies.onEvidence(evidence)
  }
}
