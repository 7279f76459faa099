/**
 * Agrees with the other validators on the next block. This file is the entry point that the rest of the node
 * uses.
 *
 * `runner.ts` moves from one height to the next. `height-run.ts` runs one height: it feeds the consensus core
 * (`consensus/`), writes the WAL, and gets votes signed (`vote-signer.ts`). This file checks peers'
 * messages before they reach the consensus core. It also detects when another process uses this validator's
 * key.
 */

import type { AuthenticMessage, Evidence, Message, Signed, Statement } from '../../consensus/index.ts'
import { authenticate, decodeMessage, isFlawed } from '../../consensus/index.ts'
import { LruMap, ok } from '../../core/base/index.ts'
import { sha256Hex } from '../../core/crypto/index.ts'
import {
  beleniosElection,
  type Decoded,
  decodeReferring,
  type FindBelenios,
  type ReferringBlock,
  type WholeBlock,
} from '../../core/ledger/index.ts'
import { decodeEnvelope, type PeerName, type Transport, type ValidationResult } from '../../network/index.ts'
import type { ChainStore } from '../../storage/index.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import type { CommittedBlock } from '../chain/chain.ts'
import type { OwnTransactions } from '../gossip/own-transactions.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { QueueFill } from '../metrics/meter.ts'
import { hasOnlyIds, isAttached, isPadded } from './attached-block.ts'
import { BlockAssembly } from './block-assembly.ts'
import { envelopeOf } from './consensus-message.ts'
import { EvidenceSubmitter } from './evidence.ts'
import { KnownStatements } from './known-statements.ts'
import { type LastHeard, LatestVotes } from './latest-votes.ts'
import { MAX_HEIGHTS_AHEAD, MAX_SEEN_MESSAGES, REPEAT_INTERVAL_MS } from './limits.ts'
import { PeerRateLimits } from './peer-rate-limits.ts'
import { PreparedFetches } from './prepared-fetches.ts'
import { Proposer } from './proposer.ts'
import { ConsensusRunner, type ConsensusRunnerDependencies } from './runner.ts'
import { SeatAcceptance } from './seat-acceptance.ts'
import { hasShortForms, isShort } from './short-round-change.ts'
import { SignerRateLimits } from './signer-rate-limits.ts'
import { TwinDetector, type TwinDetectorDependencies } from './twin-detection.ts'
import type { ConsensusOptions } from './validator-sets.ts'

export interface ConsensusReactorDependencies
  extends Omit<ConsensusRunnerDependencies, 'proposer' | 'onEvidence'> {
  readonly mempool: Mempool
  readonly sync: BlockSync
  readonly transport: Transport
  readonly ownTransactions: OwnTransactions
  readonly takeOver: TwinDetectorDependencies['takeOver']
}

export class ConsensusReactor {
  readonly #options: ConsensusOptions
  readonly #dependencies: ConsensusReactorDependencies
  readonly #ownKey: TwinDetector
  readonly #latestVotes: LatestVotes
  readonly #evidence: EvidenceSubmitter
  readonly #acceptance: SeatAcceptance | undefined
  readonly #assembly: BlockAssembly
  readonly #fetches: PreparedFetches
  readonly #runner: ConsensusRunner
  /** When each message was last forwarded, by the hash of the message without its envelope. */
  readonly #passed = new LruMap<number>(MAX_SEEN_MESSAGES)
  readonly #known = new KnownStatements()
  readonly #rateLimits: PeerRateLimits
  readonly #signers: SignerRateLimits

  /** `key` is the validator's private key. Without a key, the node follows the chain as an observer. */
  constructor(
    options: ConsensusOptions,
    key: Uint8Array | undefined,
    dependencies: ConsensusReactorDependencies,
  ) {
    this.#options = options
    this.#dependencies = dependencies
    const { networkId, validatorSets } = options
    const { clock, sync } = dependencies
    this.#rateLimits = new PeerRateLimits(validatorSets, clock)
    this.#signers = new SignerRateLimits(clock)
    const onFailure = (error: unknown): void => this.#runner.halt(error)
    this.#ownKey = new TwinDetector(options, { ...dependencies, onFailure })
    this.#latestVotes = new LatestVotes(validatorSets, clock, (signed) => this.#ownKey.hear(signed))
    this.#evidence = new EvidenceSubmitter(options, dependencies)
    this.#acceptance = key && new SeatAcceptance(networkId, key, dependencies)
    const find = (id: string): Decoded | undefined => this.transaction(id)
    const electionBy: FindBelenios = (uuid) => beleniosElection(dependencies.chain.state(), uuid)
    this.#assembly = new BlockAssembly({ ...dependencies, find, electionBy, nodes: () => sync.nodes() })
    this.#fetches = new PreparedFetches({
      ...dependencies,
      isMissing: (signed) => this.#runner.prepared(signed) === undefined,
      receive: (from, payload) => this.receive(from, payload),
    })
    this.#runner = new ConsensusRunner(options, {
      ...dependencies,
      proposer: new Proposer(() => validatorSets.genesis().parameters, dependencies),
      onEvidence: (evidence) => this.#onEvidence(evidence),
    })
  }

  /** Recovers the current height from the WAL. The node sends no vote until `allow(true)` is called. */
  async start(store: Pick<ChainStore, 'height' | 'block'>): Promise<void> {
    await this.#latestVotes.recall(store, this.#dependencies.wal)
    await this.#runner.start()
  }

  /** Turns this node's voting on or off. */
  allow(isAllowed: boolean): void {
    this.#runner.allow(isAllowed)
    if (isAllowed) this.#acceptance?.submit()
  }

  afterCommit(committed: CommittedBlock): void {
    this.#latestVotes.noteCertificate(committed.certificate)
    this.#evidence.afterCommit(committed)
    this.#runner.afterCommit(committed)
    if (this.#runner.isAllowed) this.#acceptance?.submit()
  }

  async stop(): Promise<void> {
    this.#assembly.stop()
    this.#fetches.stop()
    await this.#runner.stop()
  }

  /** Checks a gossiped consensus message, with the cheap checks first, and gives it to the consensus core. */
  async receive(from: PeerName, payload: Uint8Array): Promise<ValidationResult> {
    const { clock, chain, sync, meter } = this.#dependencies
    if (!this.#rateLimits.take(from, payload)) return 'ignore'
    const envelope = decodeEnvelope(payload)
    if (!envelope.ok) return 'reject'
    const hash = sha256Hex(envelope.value.message)
    const passedAt = this.#passed.get(hash)
    if (passedAt !== undefined && clock.monotonic() - passedAt < REPEAT_INTERVAL_MS) return 'ignore'
    const decoded = decodeMessage(envelope.value.message)
    if (!decoded.ok) return 'reject'
    const { signed } = decoded.value
    const { height, kind } = signed.statement
    const next = chain.height() + 1
    if (height < next) meter.lateVote(kind)
    // A vote for a height that is already final is only worth checking if it may be evidence, if another
    // process may be using our key, or if the vote may be the only sign that a slow validator is alive.
    const contradicted = height < next ? this.#known.contradictedBy(signed) : undefined
    const isUseful = (): boolean =>
      contradicted !== undefined ||
      this.#ownKey.isForeign(signed) ||
      this.#latestVotes.isNews(signed, chain.height())
    if (height < next && !isUseful()) return 'ignore'
    const { validatorSets, networkId } = this.#options
    const message = authenticate(decoded.value, validatorSets.at(height), networkId, this.#known.has)
    // If this node is far behind, it may not know the validators of the message's height yet.
    if (!message.ok) return validatorSets.isCertain(height) ? 'reject' : 'ignore'
    this.#latestVotes.noteMessage(message.value)
    if (height < next) {
      if (contradicted !== undefined) this.#onEvidence({ first: contradicted, second: signed })
      this.#latestVotes.hear(signed)
      return 'ignore'
    }
    sync.noteHeight(from, height - 1)
    // Ignore the message if the validator set of its height can still change, because the signer may lose its
    // seat. Check this before any `await`: afterwards the set could be final, but differ from the set that
    // authenticated the message.
    if (height > next + MAX_HEIGHTS_AHEAD || !validatorSets.isCertain(height)) return 'ignore'
    const bytes = envelope.value.block
    if (bytes === undefined && isShort(message.value) && hasShortForms(chain.state(), height))
      return this.#receiveShort(from, payload, message.value, hash)
    // Check the message for errors here, because the consensus core does not check it if the core already
    // knows its statement. Without this check, this node could forward a flawed copy, which other nodes would
    // reject.
    if (isFlawed(message.value, validatorSets.at(height).keys.length)) return 'reject'
    if (!isAttached(decoded.value, bytes)) return 'reject'
    const round = this.#runner.roundAt(height)
    if (!this.#signers.admits(signed, round)) return 'ignore'
    this.#known.note(message.value)
    // Ignore a repeated message whose block has whole transactions instead of their ids. Validators send only
    // ids, and forwarding the larger copy would waste the bandwidth and time of honest peers.
    if (bytes !== undefined && this.#signers.wasForwarded(signed) && !hasOnlyIds(bytes)) return 'ignore'
    const block = bytes === undefined ? ok(undefined) : decodeReferring(bytes)
    if (!block.ok) return 'reject'
    if (block.value !== undefined && isPadded(decoded.value, block.value)) return 'ignore'
    // Mark the message as seen only after its block is complete. A peer may send a valid message with wrong
    // transaction ids, and that copy must not make the node ignore a correct copy.
    const whole = block.value && (await this.#assembly.complete(block.value, from))
    if (whole === false) return 'reject'
    if (block.value !== undefined && whole === undefined) return 'ignore'
    return this.#feed(message.value, whole, hash, round)
  }

  /** Completes the short form of a round change with our own prepares and block, or has them fetched. */
  async #receiveShort(
    from: PeerName,
    payload: Uint8Array,
    short: AuthenticMessage,
    hash: string,
  ): Promise<ValidationResult> {
    const { signed } = short
    const { height } = signed.statement
    const round = this.#runner.roundAt(height)
    if (!this.#signers.admits(signed, round)) return 'ignore'
    this.#known.note(short)
    const found = this.#runner.prepared(signed)
    if (found === undefined) {
      // Do not wait for the answer, because a faulty sender could then block the validation of gossip.
      if (height === this.#dependencies.chain.height() + 1) void this.#fetches.fetch(from, signed, payload)
      return 'ignore'
    }
    const message = { ...short, prepares: found.prepares }
    if (isFlawed(message, this.#options.validatorSets.at(height).keys.length)) return 'reject'
    return this.#feed(message, found.block, hash, round)
  }

  /** Encodes a round change with its prepares and block, for a peer that got its short form. */
  wholeRoundChange(signed: Signed): Uint8Array | undefined {
    const found = this.#runner.prepared(signed)
    return (
      found && envelopeOf({ kind: 'roundChange', signed, prepares: found.prepares } as Message, found.block)
    )
  }

  async #feed(
    message: AuthenticMessage,
    whole: WholeBlock | undefined,
    hash: string,
    round: number,
  ): Promise<ValidationResult> {
    const { signed } = message
    this.#passed.set(hash, this.#dependencies.clock.monotonic())
    this.#latestVotes.hear(signed)
    const outcome = await this.#runner.receive(message, whole)
    if (outcome === 'ignore') return outcome
    return this.#signers.forwards(signed, outcome, round) ? 'accept' : 'ignore'
  }

  #onEvidence(evidence: Evidence): void {
    this.#evidence.submit(evidence)
    this.#ownKey.hearEvidence(evidence)
  }

  complete(block: ReferringBlock, from: PeerName): Promise<WholeBlock | false | undefined> {
    return this.#assembly.complete(block, from)
  }

  /** Finds a transaction that is not final yet, by id: in the mempool or in a proposed block. */
  transaction(id: string): Decoded | undefined {
    return this.#dependencies.mempool.find(id) ?? this.#runner.transaction(id)
  }

  /**
   * Asks a peer for the last vote that the peer has received from this validator, unless the peer has
   * answered before and `isAgain` is false. Returns whether the peer has answered.
   */
  askForOwnVote(peer: PeerName, signal: AbortSignal, isAgain: boolean): Promise<boolean> {
    return this.#ownKey.ask(peer, signal, isAgain)
  }

  /** Takes note of an encoded statement that a relay has passed on, if this validator has signed it. */
  hearOwnVote(bytes: Uint8Array): void {
    this.#ownKey.hearEncoded(bytes)
  }

  slackMs(): number {
    return this.#runner.slackMs()
  }

  ownVote(): Statement | undefined {
    return this.#ownKey.lastHeard
  }

  /** Leaves the current height because the guards are locked. Resolves when the WAL is no longer used. */
  locked(): Promise<void> {
    return this.#runner.leave()
  }

  /**
   * Resumes consensus once the WAL and the last-signed record are unlocked. Both start out locked if the
   * node's home directory was restored from a backup.
   */
  unlocked(): void {
    const { signer } = this.#options.validatorSets
    const own = signer && this.#latestVotes.of(signer.publicKey)
    // Check our latest known vote now. It could not be checked while the last-signed record was locked.
    if (own !== undefined) this.#ownKey.hear(own)
    // Start the runner now instead of after the next commit. The chain may already be past the heights at
    // which this validator must not vote, and the next block may need this validator's vote.
    void this.#runner.start()
  }

  latestVote(publicKey: Uint8Array): Signed | undefined {
    return this.#latestVotes.of(publicKey)
  }

  heard(): ReadonlyMap<string, LastHeard> {
    return this.#latestVotes.heard()
  }

  current(): ReturnType<ConsensusRunner['current']> {
    return this.#runner.current()
  }

  queues(): readonly QueueFill[] {
    return [...this.#assembly.queues(), ...this.#runner.queues()]
  }
}
