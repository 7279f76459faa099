/**
 * The light client decides which headers belong to the network's chain, by checking the validators'
 * signatures on the headers that peers send. It starts from its checkpoint (`checkpoint.ts`) or the genesis
 * file, and from the trusted blocks in its store. The client relies on it to verify every certified response.
 * A *head* is a block header with its certificate.
 *
 * The light client never takes a peer's word for a header. It verifies that the header descends from a
 * trusted one (`ancestry.ts`).
 *
 * That cannot detect a fork, in which more than a third of the validators have signed two chains. So the
 * client compares each head with another peer's head (`fork-detector.ts`). Two different certified blocks at
 * the same height above the checkpoint prove a fork. The client then stores the proof and fails all later
 * calls, because people must decide which chain is the real one.
 */

import { equalBytes } from '../../core/base/bytes.ts'
import { clamp } from '../../core/base/collections.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { type CodedError, ok, type Result } from '../../core/base/result.ts'
import { longestRestMs, maxAwakeGapMs, NEWEST_VERSION } from '../../core/ledger/protocol-version.ts'
import type { CertifiedHead } from '../../network/messages/queries.ts'
import type { PeerName } from '../../network/types.ts'
import type { ClientError } from '../error.ts'
import { CACHED_HEADS_MAX, READ_PEERS, SAFE_VALIDATORS, WITNESS_MS } from '../limits.ts'
import { systemSleep } from '../rpc/hedged-request.ts'
import { createPeerSet, type PeerQuery, type PeerSet } from '../rpc/peer-set.ts'
import { monotonicNow, type QueryWaitRules } from '../rpc/query.ts'
import type { Checkpoint, LightBlock, SignedHead, SignedHeader } from '../types.ts'
import { AncestryVerifier } from './ancestry.ts'
import { checkpointHeadOrGenesis, createOutdatedHeadRefusal, hasReplacedValidators } from './checkpoint.ts'
import { completeHeaderProof } from './fetch-header-proof.ts'
import { createForkDetector, type ForkDetector } from './fork-detector.ts'
import { changesValidatorSet, decodeSignedHead, encodeSignedHead, type TrustedHead } from './light-block.ts'
import { MAX_DRIFT_MS } from './limits.ts'
import { NetworkClock } from './network-clock.ts'
import type { ClientOptions, LightDependencies } from './options.ts'
import { ReachedHeights } from './reached-heights.ts'
import { type LightSyncResult, syncToLatest } from './sync.ts'
import { createForkError, type ForkEvidence, type LightStore, memoryLightStore } from './trusted-store.ts'
import { isPastTrustingPeriod } from './verify-header.ts'
import { buildStoredHeaderProof, type HeaderProof } from './verify-sequential.ts'
import { createLightBlockQuery, decodeLightTrace, headOfTrace } from './verify-skipping.ts'

/** Follows the block headers of one network. This object must be the only writer to its store. */
export class HeaderClient {
  readonly #options: ClientOptions
  readonly #dependencies: LightDependencies
  readonly #store: LightStore
  readonly #peers: PeerSet
  readonly #forkDetector: ForkDetector
  readonly #ancestry: AncestryVerifier
  /** The floor of the checkpoint, or else the genesis. */
  readonly #start: TrustedHead
  /** Verified headers, by block id, with their encoded certificates. */
  readonly #verified = new LruMap<{ whole: SignedHeader; certificate: Uint8Array }>(CACHED_HEADS_MAX)
  readonly #deviceTime: () => number
  readonly #clock: NetworkClock
  readonly #reached: ReachedHeights
  #hasWarnedOfClock = false

  /**
   * Pass `peers` to share a `PeerSet` object with other code. By default, a new one is created from the
   * addresses in `options`.
   */
  constructor(
    options: ClientOptions,
    dependencies: LightDependencies,
    peers: PeerSet = createPeerSet(options.peers, dependencies.transport, dependencies.onWarning, {
      ...options,
      ...dependencies,
    }),
  ) {
    const { trust } = options

    this.#options = options
    this.#dependencies = dependencies
    this.#store = dependencies.store ?? memoryLightStore(trust)
    this.#peers = peers
    this.#start = checkpointHeadOrGenesis(trust)

    this.#reached = dependencies.reached ?? new ReachedHeights()
    this.#ancestry = new AncestryVerifier(options, this.#store, peers, dependencies.wallClock)
    this.#deviceTime = dependencies.wallClock ?? dependencies.timeOfDay ?? (() => 0)
    this.#clock = new NetworkClock(dependencies.now ?? monotonicNow, this.#deviceTime)
    this.#forkDetector = createForkDetector(this.#store, peers, this.#ancestry, (head) =>
      this.#isFresh(head, this.#latestTimeOfAnySource()),
    )
  }

  /**
   * The newest trusted head. Before the first {@link sync}, this is the head in the store, the floor of the
   * checkpoint, or the genesis at height 0.
   */
  head(): TrustedHead {
    return this.#store.newest()
  }

  /** Returns the heads verified so far, which a response about the present must reach. */
  reachedHeights(): ReachedHeights {
    this.#reached.recordNewestStoredHeader(this.#store)
    return this.#reached
  }

  /** Returns the light blocks that link the genesis to a verified head, as far as the store has them. */
  storedHeaderProof(head: SignedHead): HeaderProof {
    return buildStoredHeaderProof(head, this.#store, this.#options.trust)
  }

  /**
   * Returns the light blocks that are needed to verify `head` offline, for use in receipts and challenges.
   * `head` must already be verified. Asks peers if the store lacks the blocks.
   */
  fetchCompleteHeaderProof(head: SignedHead): Promise<Result<HeaderProof, ClientError>> {
    return completeHeaderProof(head, this.storedHeaderProof(head), this.#options.trust, this.#peers, (peer) =>
      this.#ancestry.createLightBlockProvider(peer),
    )
  }

  /**
   * Returns the rules that tell a read when to stop waiting for late peers: as soon as one response comes
   * from a fresh block, if two peers have confirmed the network's time. Any other response is still valid,
   * but the client keeps waiting for a second one. So a wrong clock or a stalled chain only delays a read.
   */
  createQueryWaitRules<T>(headOf: (response: T) => Pick<SignedHead, 'header'>): QueryWaitRules<T> {
    const time = this.#latestTimeOfAnySource()
    return {
      settles: (responses) => responses.some((response) => this.#isFresh(headOf(response), time)),
      awaitsLate: !this.#clock.isConfirmedByPeers(),
    }
  }

  /** Whether a head can still be the newest one at this time, in a network that is awake. */
  #isFresh({ header }: Pick<SignedHead, 'header'>, time: number): boolean {
    const { parameters } = this.#options.trust.genesis
    return time - header.time <= maxAwakeGapMs(parameters, header.version) + parameters.roundTimeoutMs
  }

  /** Returns the latest time that any source shows. So the device's clock can only make a head look older. */
  #latestTimeOfAnySource(): number {
    return Math.max(this.#deviceTime(), this.#clock.now(), this.head().time, this.#forkDetector.latestTime())
  }

  /**
   * Estimates the network's time from verified heads. The device's clock can add up to one rest, because the
   * head of a resting network is old. Use the result to schedule requests, and never to refuse.
   */
  estimateNetworkTime(): number {
    const proved = this.#clock.now()
    return clamp(this.#deviceTime(), proved, proved + longestRestMs(NEWEST_VERSION))
  }

  /**
   * Returns a predicate that tells whether a verified head of one peer needs no second response. Such a head
   * is fresh. It was also compared with a recent head of another peer, or {@link isFreshHeadOfServingNode} holds. Returns
   * undefined if no peer's head can be enough.
   */
  createSinglePeerTrustCheck(): ((head: SignedHead, peer: PeerName) => boolean) | undefined {
    const time = this.#latestTimeOfAnySource()
    const witnesses = (): readonly PeerName[] => this.#forkDetector.witnessesSince(time - WITNESS_MS)
    const hasTwo = this.#clock.isConfirmedByPeers() && witnesses().length >= READ_PEERS
    if (!hasTwo && !this.canTrustServingNode) return undefined

    return (head, peer) =>
      this.#isFresh(head, time) &&
      (this.isFreshHeadOfServingNode(head, peer) || (hasTwo && witnesses().some((other) => other !== peer)))
  }

  /** Whether a node has served the client's code, and no validator's key alone can sign a second chain. */
  get canTrustServingNode(): boolean {
    return this.#options.ownNode !== undefined && this.#start.validators.length >= SAFE_VALIDATORS
  }

  /** Whether a head comes from that node, and the device's clock agrees with its time. */
  isFreshHeadOfServingNode({ header }: SignedHead, peer: PeerName): boolean {
    const { heartbeatMs, roundTimeoutMs } = this.#options.trust.genesis.parameters
    const time = this.#deviceTime()
    const isOnTime = this.#isFresh({ header }, time) && header.time <= time + heartbeatMs + roundTimeoutMs
    return this.canTrustServingNode && peer === this.#options.ownNode && isOnTime
  }

  /**
   * Makes the client ask the peer with the highest head first. That peer has shown the other peers' heads, so
   * its next head needs no request for a comparison.
   */
  preferPeerWithHighestHead(): void {
    const furthest = this.#forkDetector.furthestPeer()
    if (furthest !== undefined) this.#peers.prefer(furthest)
  }

  /** The proof of a fork, if one was found. */
  fork(): ForkEvidence | undefined {
    return this.#store.fork()
  }

  /** The error with which calls fail after a fork, including one that has no proof at a single height. */
  forkError(): ClientError | undefined {
    const fork = this.fork()
    return fork === undefined ? this.#reached.fork : createForkError(fork)
  }

  /**
   * Follows the chain to the newest head that the peers report, and stores that head. Asks at least two
   * peers. Fails with `fork` if the peers contradict each other or the store. Fails with `expired` if the
   * trusted head is older than the trusting period. Fails with `untrusted-answer` if the stored head is above
   * all peers' heads and does not follow from the highest, or if a read has shown a higher head than both.
   * Rejects if the signal is aborted.
   */
  async sync({
    signal,
  }: {
    readonly signal?: AbortSignal
  } = {}): Promise<Result<LightSyncResult, ClientError>> {
    const refused = this.#findForkOrExpiryError()
    if (refused !== undefined) return { ok: false, error: refused }

    const { now = monotonicNow, sleep = systemSleep } = this.#dependencies
    const asker = { peers: this.#peers, light: this, now, sleep }
    const parts = {
      trust: this.#options.trust,
      store: this.#store,
      asker,
      ancestry: this.#ancestry,
      forkDetector: this.#forkDetector,
      waitRules: this.createQueryWaitRules<LightBlock>((head) => head),
      onWarning: this.#dependencies.onWarning,
    }
    const synced = await syncToLatest(parts, signal)
    if (!synced.ok) return synced

    this.#reached.recordNewestStoredHeader(this.#store)
    for (const { time, peer } of synced.value.peers) this.#clock.recordHeadTime(time, peer)
    this.#warnIfLocalClockLags(synced.value.head)
    return synced
  }

  #warnIfLocalClockLags({ time }: TrustedHead): void {
    const { wallClock, onWarning } = this.#dependencies
    const aheadMs = time - (wallClock?.() ?? time)
    if (aheadMs <= MAX_DRIFT_MS || this.#hasWarnedOfClock) return
    this.#hasWarnedOfClock = true
    onWarning?.(
      `the newest block is ${Math.round(aheadMs / 60_000)} minutes ahead of this machine's clock; ` +
        "if this clock is right, tell the network's operators",
    )
  }

  /**
   * Verifies that a head sent by `peer` belongs to the network's chain and can certify the present state. If
   * necessary, asks that peer for the blocks that link the head to a trusted block. Refuses with `behind` if
   * the validators have changed since that head. If `isCompared` is false, skips the requests that compare
   * the head with other peers' heads. Pass false only if the peer's response is used for nothing but
   * scheduling the next request.
   */
  async verifyReceivedCurrentHead(
    head: CertifiedHead,
    peer: PeerName,
    isCompared = true,
  ): Promise<Result<SignedHead, CodedError>> {
    const signed = decodeSignedHead(head)
    if (!signed.ok) return signed
    if (signed.value.header.height < this.#start.height) return createOutdatedHeadRefusal(signed.value)

    const verified = await this.#verifyAndCrossCheckHead(signed.value, head, peer, isCompared)
    if (!verified.ok) return verified

    // A stored change may be false, unlike one in the checkpoint. So the head is compared first, which finds
    // the fork or takes the false change back.
    if (
      hasReplacedValidators(signed.value, this.#store.blocks()) ||
      this.#reached.hasReplacedValidators(signed.value)
    )
      return createOutdatedHeadRefusal(signed.value)
    this.#clock.recordHeadTime(signed.value.header.time, peer)
    return verified
  }

  /**
   * Like {@link verifyReceivedCurrentHead}, for a block whose height the caller has chosen. That block may be
   * old.
   */
  async verifyReceivedPastHead(head: CertifiedHead, peer: PeerName): Promise<Result<SignedHead, CodedError>> {
    const signed = decodeSignedHead(head)
    return signed.ok ? this.#verifyAndCrossCheckHead(signed.value, head, peer, true) : signed
  }

  /** Returns the query for the verified header of a block that is known to exist. */
  createVerifiedHeaderQuery(height: number): PeerQuery<LightBlock> {
    const request = { from: height - 1, to: height }
    return {
      ...createLightBlockQuery(request),
      check: async (chunks, peer) => {
        const path = decodeLightTrace(chunks, request)
        if (!path.ok) return path
        const block = headOfTrace(path.value)
        const verified = await this.verifyReceivedPastHead(encodeSignedHead(block), peer)
        return verified.ok ? ok(block) : verified
      },
    }
  }

  /**
   * Returns all changes of validators that the client trusts. Some may be missing, so do not store the
   * result.
   */
  buildCheckpointOfStoredChanges(): Checkpoint {
    return { changes: this.#store.blocks().filter(changesValidatorSet), addresses: [] }
  }

  async #verifyAndCrossCheckHead(
    signed: SignedHead,
    { certificate }: CertifiedHead,
    peer: PeerName,
    isCompared: boolean,
  ): Promise<Result<SignedHead, CodedError>> {
    const refused = this.#findForkOrExpiryError()
    if (refused?.code === 'expired') return { ok: false, error: refused }

    // Use the cached header only if the certificate is the same. The certificate goes into receipts, so a
    // different one must be verified, too.
    const known = this.#verified.get(signed.id)
    const isKnown = known !== undefined && equalBytes(known.certificate, certificate)
    const whole = isKnown ? ok(known.whole) : await this.#ancestry.verifyHead(signed, peer)
    if (!whole.ok) return whole
    if (!isKnown) this.#verified.set(signed.id, { whole: whole.value, certificate })

    const { height } = signed.header
    if (height < this.#start.height) {
      await this.#forkDetector.requireUndisputed(whole.value, peer)
      return ok(signed)
    }

    // Compare a cached head, too, because its peer may have evaded the first comparison.
    const checked = await this.#forkDetector.crossCheck(whole.value, peer, isCompared)
    if (!checked.ok) return checked

    this.#reached.recordVerifiedHeader(signed.header)
    this.#reached.recordNewestStoredHeader(this.#store)
    return ok(signed)
  }

  /** If a fork is known or the trusted head has expired, returns the error with which calls must fail. */
  #findForkOrExpiryError(): ClientError | undefined {
    const fork = this.forkError()
    if (fork !== undefined) return fork

    const newest = this.head()
    const timing = this.#ancestry.currentTrustTiming()
    if (timing === undefined || !isPastTrustingPeriod(newest, timing)) return undefined
    return {
      code: 'expired',
      detail: `the newest trusted head, of height ${newest.height}, is older than the trusting period; begin again with a new store, and a genesis file that you trust today`,
    }
  }
}
