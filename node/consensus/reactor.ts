/**
 * Agrees with the other validators on the next block. This file is the entry point that the rest of the node
 * uses.
 *
 * `runner.ts` moves from one height to the next. `height-run.ts` runs one height: it feeds the consensus core
 * (`consensus/`), writes the WAL, and gets votes signed (`vote-signer.ts`). This file checks peers'
 * messages before they reach the consensus core. It also detects when another process uses this validator's
 * key.
 */

import { authenticate } from '../../consensus/authenticate.ts'
import { isFlawed } from '../../consensus/justification.ts'
import { decodeMessage } from '../../consensus/message.ts'
import type { AuthenticMessage, Evidence, Message, Signed, Statement } from '../../consensus/types.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { sha256Hex } from '../../core/crypto/hash.ts'
import { decodeReferring, findOnlyIds, type ReferringBlock } from '../../core/ledger/blocks/compact-block.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { beleniosElection } from '../../core/ledger/state/state.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import { decodeEnvelope } from '../../network/messages/blocks.ts'
import type { PeerName, Transport, ValidationResult } from '../../network/types.ts'
import type { ChainStore } from '../../storage/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import type { CommittedBlock } from '../chain/chain.ts'
import { encodeMessageWithBlock } from '../chain/validators/consensus-message.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import type { Mempool } from '../mempool/mempool.ts'
import { TwinDetector, type TwinDetectorDependencies } from '../safety/twin-detection.ts'
import type { QueueFill } from '../system/meter.ts'
import { hasDuplicateTransaction, isNamedBlockAttached } from './attached-block.ts'
import { BlockAssembly } from './block-assembly.ts'
import type { BlockPacer } from './block-pacing.ts'
import { EvidenceSubmitter } from './evidence.ts'
import type { RestScheduler } from './idle/rest-scheduler.ts'
import { KnownStatements } from './known-statements.ts'
import { type LastHeard, LatestVotes } from './latest-votes.ts'
import { MAX_HEIGHTS_AHEAD, MAX_SEEN_MESSAGES, REPEAT_INTERVAL_MS } from './limits.ts'
import { createPeerRateLimiter } from './peer-rate-limits.ts'
import { createRoundChangeFetcher, type RoundChangeFetcher } from './prepared-fetches.ts'
import { Presence } from './presence.ts'
import { Proposer } from './proposer.ts'
import { ConsensusRunner, type ConsensusRunnerDependencies } from './runner.ts'
import { createSeatAcceptor } from './seat-acceptance.ts'
import { isShortRoundChange, usesShortRoundChanges } from './short-round-change.ts'
import { SignerRateLimits } from './signer-rate-limits.ts'

export interface ConsensusReactorDependencies
  extends Omit<ConsensusRunnerDependencies, 'proposer' | 'onEvidence' | 'presence' | 'rest'> {
  readonly mempool: Mempool
  readonly keyHolder: KeyHolder
  readonly rest: RestScheduler
  readonly sync: BlockSync
  readonly transport: Transport
  readonly ownTransactions: { gossipPendingBatch(): void }
  readonly tryRecoverFrom: TwinDetectorDependencies['tryRecoverFrom']
}

/** A gossiped message as it arrived. */
interface Arrival {
  readonly from: PeerName
  readonly payload: Uint8Array
  /** The hash of the message without its envelope. */
  readonly hash: string
  readonly blockBytes: Uint8Array | undefined
}

export class ConsensusReactor {
  readonly #options: ConsensusOptions
  readonly #dependencies: ConsensusReactorDependencies
  readonly #twinDetector: TwinDetector
  readonly #latestVotes: LatestVotes
  readonly #evidence: EvidenceSubmitter
  readonly #submitIfSeatOffered: () => void
  readonly #assembly: BlockAssembly
  readonly #fetchFullRoundChange: RoundChangeFetcher
  readonly #stopping = new AbortController()
  readonly #runner: ConsensusRunner
  /** When each message was last fed to the runner, by the hash of the message without its envelope. */
  readonly #fedAt = new LruMap<number>(MAX_SEEN_MESSAGES)
  readonly #knownStatements = new KnownStatements()
  readonly #tryChargeMessage: (from: PeerName, payload: Uint8Array) => boolean
  readonly #signerLimits: SignerRateLimits

  constructor(options: ConsensusOptions, dependencies: ConsensusReactorDependencies) {
    this.#options = options
    this.#dependencies = dependencies

    const { validatorSets } = options
    const { clock, sync } = dependencies
    this.#tryChargeMessage = createPeerRateLimiter(validatorSets, clock)
    this.#signerLimits = new SignerRateLimits(clock)

    const onFailure = (error: unknown): void => this.#runner.halt(error)
    this.#twinDetector = new TwinDetector(options, {
      ...dependencies,
      isUnprepared: ({ height, round }) => this.#runner.isUnprepared(height, round),
      onFailure,
    })
    this.#latestVotes = new LatestVotes(validatorSets, clock, (signed) =>
      this.#twinDetector.checkStatement(signed),
    )

    this.#evidence = new EvidenceSubmitter(options, dependencies)
    this.#submitIfSeatOffered = createSeatAcceptor(
      options,
      dependencies,
      () => this.#runner.isVotingAllowed && !this.#stopping.signal.aborted,
    )

    this.#assembly = new BlockAssembly({
      ...dependencies,
      find: (id) => this.findPendingTransaction(id),
      electionBy: (uuid) => beleniosElection(dependencies.chain.state(), uuid),
      nodes: () => sync.listNodePeers(),
    })
    this.#fetchFullRoundChange = createRoundChangeFetcher(
      {
        ...dependencies,
        isMissing: (signed) => this.#runner.findPrepared(signed) === undefined,
        receive: (from, payload) => this.receive(from, payload),
      },
      this.#stopping.signal,
    )

    this.#runner = new ConsensusRunner(options, {
      ...dependencies,
      proposer: new Proposer(() => validatorSets.currentAmendedGenesis().parameters, dependencies),
      onEvidence: (evidence) => this.#onEvidence(evidence),
      presence: new Presence(validatorSets, { ...dependencies, votes: this.#latestVotes }),
    })
  }

  /** Recovers the current height from the WAL. The node sends no vote until `setMayAct(true)` is called. */
  async start(store: Pick<ChainStore, 'height' | 'loadBlock'>): Promise<void> {
    await this.#latestVotes.loadRecentVotes(store, this.#dependencies.wal)
    await this.#runner.start()
  }

  /** Turns this node's voting on or off. */
  setMayAct(isAllowed: boolean): void {
    this.#runner.setVotingAllowed(isAllowed)
    this.#submitIfSeatOffered()
  }

  afterCommit(committed: CommittedBlock): void {
    this.#latestVotes.noteCertificate(committed.certificate)
    this.#latestVotes.followNewKeys(committed.state)
    this.#evidence.afterCommit(committed)
    this.#runner.afterCommit(committed)
    this.#submitIfSeatOffered()
  }

  async stop(): Promise<void> {
    this.#assembly.stop()
    this.#stopping.abort()
    await this.#runner.stop()
  }

  /**
   * Checks a gossiped consensus message, with the cheap checks first, and gives it to the consensus core.
   * Gossip forwards the message after `accept`, drops it after `ignore`, and also penalises the peer after
   * `reject`. So `reject` is only for a message that no honest peer forwards.
   */
  async receive(from: PeerName, payload: Uint8Array): Promise<ValidationResult> {
    const { clock, chain } = this.#dependencies
    if (!this.#tryChargeMessage(from, payload)) return 'ignore'

    const envelope = decodeEnvelope(payload)
    if (!envelope.ok) return 'reject'
    const hash = sha256Hex(envelope.value.message)
    const fedAt = this.#fedAt.get(hash)
    if (fedAt !== undefined && clock.monotonic() - fedAt < REPEAT_INTERVAL_MS) return 'ignore'

    const decoded = decodeMessage(envelope.value.message)
    if (!decoded.ok) return 'reject'
    const isHeightFinal = decoded.value.signed.statement.height <= chain.height()
    if (isHeightFinal) return this.#receiveForPastHeight(decoded.value, envelope.value.block !== undefined)
    return this.#receiveForOpenHeight(decoded.value, {
      from,
      payload,
      hash,
      blockBytes: envelope.value.block,
    })
  }

  /** Authenticates a message for a height that is not final yet, and passes it on if the height is near. */
  #receiveForOpenHeight(unverified: Message, arrival: Arrival): ValidationResult | Promise<ValidationResult> {
    const { chain, sync } = this.#dependencies
    const { validatorSets } = this.#options
    const { height } = unverified.signed.statement

    const message = this.#authenticate(unverified, height)
    // If this node is far behind, it may not know the validators of the message's height yet.
    if (!message.ok) return validatorSets.isSettledAt(height) ? 'reject' : 'ignore'
    this.#latestVotes.noteMessage(message.value)
    sync.notePeerHeight(arrival.from, height - 1)

    // Ignore the message if the validator set of its height can still change, because the signer may lose its
    // seat. Check this before any `await`: afterwards the set could be final, but differ from the set that
    // authenticated the message.
    const isTooFarAhead = height > chain.height() + 1 + MAX_HEIGHTS_AHEAD
    if (isTooFarAhead || !validatorSets.isSettledAt(height)) return 'ignore'

    const isShort =
      arrival.blockBytes === undefined &&
      isShortRoundChange(message.value) &&
      usesShortRoundChanges(chain.state(), height)
    if (isShort) return this.#receiveShortRoundChange(message.value, arrival)
    return this.#receiveFullMessage(message.value, arrival)
  }

  /** Checks the content of an authentic message, completes its block if it has one, and feeds the runner. */
  async #receiveFullMessage(
    message: AuthenticMessage,
    { from, hash, blockBytes }: Arrival,
  ): Promise<ValidationResult> {
    const { signed } = message
    const { height } = signed.statement

    // Check the message for errors here, because the consensus core does not check it if the core already
    // knows its statement. Without this check, this node could forward a flawed copy, which other nodes would
    // reject.
    if (isFlawed(message, this.#options.validatorSets.at(height).keys.length)) return 'reject'
    if (!isNamedBlockAttached(message, blockBytes)) return 'reject'

    const round = this.#runner.roundAt(height)
    if (!this.#signerLimits.tryChargeStatement(signed, round)) return 'ignore'
    this.#knownStatements.note(message)
    if (blockBytes === undefined) return this.#feedRunner(message, undefined, hash, round)

    // Ignore a repeated message whose block has whole transactions instead of their ids. Validators send only
    // ids, and forwarding the larger copy would waste the bandwidth and time of honest peers.
    if (this.#signerLimits.wasForwarded(signed) && !findOnlyIds(blockBytes)) return 'ignore'
    const block = decodeReferring(blockBytes)
    if (!block.ok || hasDuplicateTransaction(message, block.value)) return 'reject'

    // Mark the message as seen only after its block is complete. A peer may send a valid message with wrong
    // transaction ids, and that copy must not make the node ignore a correct copy.
    const wholeBlock = await this.#assembly.fillInTransactions(block.value, from)
    if (wholeBlock === false) return 'reject'
    if (wholeBlock === undefined) return 'ignore'
    return this.#feedRunner(message, wholeBlock, hash, round)
  }

  /**
   * Handles a message for a height that is already final. It is only worth verifying if it may be evidence,
   * if another process may be using our key, or if it may be the only sign that a slow validator is alive.
   */
  #receiveForPastHeight(unverified: Message, hasBlock: boolean): ValidationResult {
    const { chain, meter } = this.#dependencies
    const { signed } = unverified
    const { height, kind } = signed.statement
    meter.countLateVote(kind)

    const contradicted = this.#knownStatements.findContradicted(signed)
    const isSignOfLife = this.#latestVotes.provesPresence(signed, chain.height())
    const isUseful =
      contradicted !== undefined || this.#twinDetector.isSuspectedTwinStatement(signed) || isSignOfLife
    if (!isUseful) return 'ignore'

    const message = this.#authenticate(unverified, height)
    if (!message.ok) return 'reject'

    this.#latestVotes.noteMessage(message.value)
    if (contradicted !== undefined) this.#onEvidence({ first: contradicted, second: signed })
    this.#latestVotes.noteSignOfLife(signed)
    // Validators without a link to a slow one must hear it, too [R24]. A block or attachments are not passed on.
    const isVote = kind === 'prepare' || kind === 'commit'
    return isSignOfLife && isVote && !hasBlock ? 'accept' : 'ignore'
  }

  /** Completes the short form of a round change with our own prepares and block, or has them fetched. */
  async #receiveShortRoundChange(
    short: AuthenticMessage,
    { from, payload, hash }: Arrival,
  ): Promise<ValidationResult> {
    const { signed } = short
    const { height } = signed.statement
    const round = this.#runner.roundAt(height)
    if (!this.#signerLimits.tryChargeStatement(signed, round)) return 'ignore'
    this.#knownStatements.note(short)

    const prepared = this.#runner.findPrepared(signed)
    if (prepared === undefined) {
      // Do not wait for the answer, because a faulty sender could then block the validation of gossip.
      if (height === this.#dependencies.chain.height() + 1)
        void this.#fetchFullRoundChange(from, signed, payload)
      return 'ignore'
    }

    const message = { ...short, prepares: prepared.prepares }
    if (isFlawed(message, this.#options.validatorSets.at(height).keys.length)) return 'reject'
    return this.#feedRunner(message, prepared.block, hash, round)
  }

  /** Encodes a round change with its prepares and block, for a peer that got its short form. */
  encodeFullRoundChange(signed: Signed): Uint8Array | undefined {
    const prepared = this.#runner.findPrepared(signed)
    if (prepared === undefined) return undefined
    return encodeMessageWithBlock(
      { kind: 'roundChange', signed, prepares: prepared.prepares } as Message,
      prepared.block,
    )
  }

  async #feedRunner(
    message: AuthenticMessage,
    block: WholeBlock | undefined,
    hash: string,
    round: number,
  ): Promise<ValidationResult> {
    const { signed } = message
    this.#fedAt.set(hash, this.#dependencies.clock.monotonic())
    this.#latestVotes.noteSignOfLife(signed)

    const outcome = await this.#runner.receive(message, block)
    if (outcome === 'ignore') return outcome
    return this.#signerLimits.tryChargeForwarding(signed, outcome, round) ? 'accept' : 'ignore'
  }

  #authenticate(message: Message, height: number): ReturnType<typeof authenticate> {
    const { validatorSets, networkId } = this.#options
    return authenticate(message, validatorSets.at(height), networkId, this.#knownStatements.has)
  }

  #onEvidence(evidence: Evidence): void {
    this.#evidence.submit(evidence)
    this.#twinDetector.checkOwnEvidence(evidence)
  }

  /** Fills in a block's transactions. Returns false if they are wrong, and undefined if some are missing. */
  fillInBlockTransactions(block: ReferringBlock, from: PeerName): Promise<WholeBlock | false | undefined> {
    return this.#assembly.fillInTransactions(block, from)
  }

  /** Finds a transaction that is not final yet, by id: in the mempool or in a proposed block. */
  findPendingTransaction(id: string): Decoded | undefined {
    return this.#dependencies.mempool.find(id) ?? this.#runner.findTransaction(id)
  }

  /**
   * Asks a peer for the last vote that the peer has received from this validator, unless the peer has
   * answered before and `isAgain` is false. Returns whether the peer has answered.
   */
  fetchOwnLastVote(peer: PeerName, signal: AbortSignal, isAgain: boolean): Promise<boolean> {
    return this.#twinDetector.fetchOwnLastVote(peer, signal, isAgain)
  }

  /** Checks an encoded statement that a relay has passed on, if this validator has signed it. */
  checkVoteForTwin(bytes: Uint8Array): void {
    this.#twinDetector.checkEncodedStatement(bytes)
  }

  /** Tells how busy the node is, and how long a ballot may wait for its batch. */
  get pacer(): Pick<BlockPacer, 'computeHarmlessDelayMs'> {
    return this.#runner.pacer
  }

  highestOwnVote(): Statement | undefined {
    return this.#twinDetector.highestOwnVoteHeard
  }

  /** Leaves the current height because the guards are locked. Resolves when the WAL is no longer used. */
  abandonCurrentHeight(): Promise<void> {
    return this.#runner.abandonCurrentHeight()
  }

  /**
   * Resumes consensus once the WAL and the last-signed record are unlocked. Both start out locked if the
   * node's home directory was restored from a backup.
   */
  resumeAfterWalUnlock(): void {
    // Check our latest known votes now. They could not be checked while the last-signed record was locked.
    for (const publicKey of this.#options.validatorSets.ownKeys) {
      const ownVote = this.#latestVotes.highestVoteOf(publicKey)
      if (ownVote !== undefined) this.#twinDetector.checkStatement(ownVote)
    }

    // Start the runner now instead of after the next commit. The chain may already be past the heights at
    // which this validator must not vote, and the next block may need this validator's vote.
    void this.#runner.start()
  }

  highestVoteOf(publicKey: Uint8Array): Signed | undefined {
    return this.#latestVotes.highestVoteOf(publicKey)
  }

  lastHeardByValidator(): ReadonlyMap<string, LastHeard> {
    return this.#latestVotes.lastHeardByValidator()
  }

  buildHeightReport(): ReturnType<ConsensusRunner['buildHeightReport']> {
    return this.#runner.buildHeightReport()
  }

  queues(): readonly QueueFill[] {
    return [...this.#assembly.queues(), ...this.#runner.queues()]
  }
}
