/**
 * Verifies that one peer's header descends from the trusted blocks, and stores the blocks in between. It asks
 * that peer for these blocks, and applies the rules of `verify-header.ts` and `checkpoint.ts`.
 *
 * The stored blocks may be the false ones, because the forger's peer may have answered first. So a head that
 * does not follow from them makes the client look for the stored block at which the peer's chain differs.
 * That search ends at the floor of the checkpoint: a peer that differs there or below has lied, and proves no
 * fork.
 */
import { assert } from '../../core/base/assert.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import type { PeerName } from '../../network/types.ts'
import { LIGHT_TIMEOUT_MS } from '../limits.ts'
import type { PeerSet } from '../rpc/peer-set.ts'
import { combineSignals } from '../rpc/query.ts'
import type { LightBlock, SignedHead, SignedHeader } from '../types.ts'
import { checkpointHeadOrGenesis, verifyAgainstCheckpoint } from './checkpoint.ts'
import { type TrustedHead, toTrustedHead } from './light-block.ts'
import type { ClientOptions } from './options.ts'
import type { ForkEvidence, LightStore } from './trusted-store.ts'
import {
  type LightRejection,
  type TrustLevel,
  type TrustTiming,
  verifyHeader,
  verifyHeaderCommit,
} from './verify-header.ts'
import {
  createLightBlockQuery,
  decodeLightTrace,
  headOfTrace,
  type LightBlockProvider,
  type LightTrace,
  verifySkipping,
} from './verify-skipping.ts'

const TWO_HEADS = refuse('bad-proof', 'answers under one head and shows another of its height')

export class AncestryVerifier {
  /** Number of requests answered so far, and the total bytes of the responses. */
  readonly cost: { requests: number; bytes: number } = { requests: 0, bytes: 0 }
  readonly #options: ClientOptions
  readonly #store: LightStore
  readonly #peers: PeerSet
  readonly #wallClock: (() => number) | undefined
  readonly #start: TrustedHead
  readonly #overlap: TrustLevel
  /** The peer whose response to a read brought a block into the store. */
  readonly #sources = new WeakMap<LightBlock, PeerName>()

  constructor(options: ClientOptions, store: LightStore, peers: PeerSet, wallClock?: () => number) {
    this.#options = options
    this.#store = store
    this.#peers = peers
    this.#wallClock = wallClock
    this.#start = checkpointHeadOrGenesis(options.trust)
    this.#overlap = options.overlap ?? 'quorum'
  }

  /** Returns the inputs of the rules about the clock, or undefined if the client has no clock. */
  currentTrustTiming(): TrustTiming | undefined {
    const now = this.#wallClock?.()
    return now === undefined ? undefined : { now, trustingPeriodMs: this.#options.trustingPeriodMs }
  }

  /** Only a trusting period needs a right clock. Without one, the device's clock refuses no header (L3). */
  #timingIfTrustingPeriodSet(): TrustTiming | undefined {
    return this.#options.trustingPeriodMs === undefined ? undefined : this.currentTrustTiming()
  }

  /** Leaves out the trusting period, because the trusted block below a head may be old. */
  #timingWithoutTrustingPeriod(): TrustTiming | undefined {
    const timing = this.#timingIfTrustingPeriodSet()
    return timing && { now: timing.now }
  }

  /**
   * Verifies a certified head and returns it with its validators' keys. If the head cannot be verified
   * directly from a trusted block, asks the peer for the light blocks in between.
   */
  async verifyHead(signed: SignedHead, peer: PeerName): Promise<Result<SignedHeader, CodedError>> {
    const { trust } = this.#options
    const { header } = signed
    if (!equalBytes(header.networkId, trust.networkId))
      return refuse('wrong-network', 'a head of another network')

    const fitsCheckpoint = verifyAgainstCheckpoint(trust, signed)
    if (!fitsCheckpoint.ok) return fitsCheckpoint

    const keys = this.#store.keysOf(header.validatorsRoot)
    if (keys !== undefined) {
      const whole = { ...signed, validators: keys }
      const step = this.#verifyFromNearestTrusted(whole)
      if (step !== undefined) return step.ok ? ok(whole) : step
    }

    const from = await this.#fetchCommonAncestor(header.height, peer)
    const path = from.ok ? await this.#fetchAndVerifyPathTo(signed, from.value, peer) : from
    if (!path.ok) return path

    const whole = { ...signed, validators: headOfTrace(path.value).validators }
    const commit = verifyHeaderCommit(whole, trust.networkId)
    if (!commit.ok) return commit

    for (const block of path.value) this.#sources.set(block, peer)
    await this.storePathOrFork(path.value)
    return ok(whole)
  }

  /** Verifies a peer's response to a request for the blocks above the newest trusted head. */
  verifyPathFromTrustedHead(
    trusted: TrustedHead,
    response: LightTrace,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<LightTrace, CodedError>> {
    return verifySkipping(
      trusted,
      response,
      this.createLightBlockProvider(peer, signal),
      this.#timingIfTrustingPeriodSet(),
      this.#overlap,
    )
  }

  /** Verifies the path to `target` from a trusted block below it. */
  async verifyPathTo(
    target: LightBlock,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<LightTrace, CodedError>> {
    const fitsCheckpoint = verifyAgainstCheckpoint(this.#options.trust, target)
    const step = fitsCheckpoint.ok ? this.#verifyFromNearestTrusted(target) : fitsCheckpoint
    if (step !== undefined) return step.ok ? ok([target]) : step
    const from = await this.#fetchCommonAncestor(target.header.height, peer, signal)
    return from.ok ? this.#fetchAndVerifyPathTo(target, from.value, peer, signal) : from
  }

  /**
   * Verifies a header directly from the highest trusted block below it. Returns undefined if the header does
   * not follow from that block, but might follow from another.
   */
  #verifyFromNearestTrusted(head: SignedHeader): Result<void, LightRejection> | undefined {
    const from = this.#store.below(head.header.height)
    const step = verifyHeader(from, head, this.#timingWithoutTrustingPeriod(), this.#overlap)
    if (step.ok || step.error.code === 'upgrade-needed' || step.error.code === 'from-the-future') return step
    if (from.height < this.#start.height) return step
    if (from.height === this.#start.height && step.error.code !== 'not-enough-trust') return step
    return verifyHeaderCommit(head, from.networkId).ok ? undefined : step
  }

  /**
   * Returns the last trusted block below `height` that is on the peer's chain. If the peer has another block
   * in place of the next stored one, verifies the peer's block, stores the fork, and refuses.
   */
  async #fetchCommonAncestor(
    height: number,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<TrustedHead, CodedError>> {
    let shared = this.#start
    const stored = this.#store.blocks().filter(({ header }) => header.height > shared.height)
    const lower = stored.filter(({ header }) => header.height < height)
    let fork: ForkEvidence | undefined

    // The highest block is nearly always shared. If not, bisect, because a forger can fill the store.
    for (let low = 0, high = lower.length, at = high - 1; low < high; at = (low + high) >> 1) {
      const first = lower[at]
      assert(first !== undefined, 'the search stays within the list')
      const second = await this.#fetchBlockAt(peer, first.header.height, signal)
      if (!second.ok) return second
      if (second.value.id === first.id) {
        shared = toTrustedHead(first)
        low = at + 1
      } else {
        fork = { first, second: second.value, shownBy: ['the store', peer] }
        high = at
      }
    }

    if (fork === undefined) return ok(shared)
    const path = await this.#fetchAndVerifyPathTo(fork.second, shared, peer, signal)
    if (!path.ok) return path
    await this.#store.addFork({ ...fork, second: headOfTrace(path.value) })
    return refuse('not-adjacent', `is on the other side of a fork at height ${fork.first.header.height}`)
  }

  /** Asks a peer for the light blocks that lead from a trusted block to `head`, and verifies them. */
  async #fetchAndVerifyPathTo(
    { header, id }: SignedHead,
    from: TrustedHead,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<LightTrace, CodedError>> {
    const provider = this.createLightBlockProvider(peer, signal)
    const request = { from: from.height, to: header.height }
    const response = decodeLightTrace(await provider(request), request)
    if (!response.ok) return response

    const path = await verifySkipping(
      from,
      response.value,
      provider,
      this.#timingWithoutTrustingPeriod(),
      this.#overlap,
    )
    return !path.ok || headOfTrace(path.value).id === id ? path : TWO_HEADS
  }

  /** Fetches a peer's block at the height of `known`, and verifies the block if it differs from `known`. */
  async fetchVerifiedSameHeightHeader(
    peer: PeerName,
    known: SignedHeader,
  ): Promise<Result<SignedHeader, CodedError>> {
    const target = await this.#fetchBlockAt(peer, known.header.height)
    if (!target.ok) return target
    if (target.value.id === known.id) return ok(known)
    const path = await this.verifyPathTo(target.value, peer)
    return path.ok ? target : path
  }

  /** Verifies a peer's head from a lower verified header that the peer has shown. */
  async verifyDescent(
    peer: PeerName,
    lower: SignedHeader,
    higher: SignedHeader,
  ): Promise<Result<LightTrace, CodedError>> {
    const from = await this.#fetchBlockAt(peer, lower.header.height)
    if (!from.ok) return from
    return from.value.id === lower.id
      ? this.#fetchAndVerifyPathTo(higher, toTrustedHead(from.value), peer)
      : TWO_HEADS
  }

  /** Asks a peer for its light block at a height. Verifies nothing. */
  async #fetchBlockAt(
    peer: PeerName,
    to: number,
    signal?: AbortSignal,
  ): Promise<Result<LightBlock, LightRejection>> {
    const request = { from: to - 1, to }
    const response = decodeLightTrace(await this.createLightBlockProvider(peer, signal)(request), request)
    return response.ok ? ok(headOfTrace(response.value)) : response
  }

  /**
   * Returns a function that asks this peer for the light blocks that lead to one head. All requests made
   * through that function share one time limit.
   */
  createLightBlockProvider(peer: PeerName, signal?: AbortSignal): LightBlockProvider {
    const deadline = AbortSignal.timeout(LIGHT_TIMEOUT_MS)
    return async (request) => {
      // Ending the request removes its listener from the caller's signal, which can last for days.
      const ended = new AbortController()
      const limited = combineSignals(combineSignals(ended.signal, deadline), signal)
      const query = { ...createLightBlockQuery(request, limited), timeoutMs: undefined }
      const chunks = await this.#peers.collect(peer, query).finally(() => ended.abort())
      this.countResponseTraffic(chunks)
      return chunks
    }
  }

  /** Adds a response to {@link cost}. */
  countResponseTraffic(chunks: readonly Uint8Array[]): void {
    this.cost.requests++
    for (const { length } of chunks) this.cost.bytes += length
  }

  /** Stores a verified path. If one of its blocks contradicts a trusted block, stores the fork instead. */
  async storePathOrFork(path: LightTrace): Promise<void> {
    const store = this.#store
    // The proof of a fork is checked against the stored blocks, so they must stay as they are.
    if (store.fork() !== undefined) return

    for (const block of path) {
      const known = store.at(block.header.height)
      if (known !== undefined && known.id !== block.id) return store.addFork({ first: known, second: block })
    }
    await store.add(path)
  }

  /** Returns the stored blocks above a verified block that the store cannot link to it. */
  #listUnlinkedBlocksAbove(lower: LightBlock): readonly LightBlock[] {
    const unlinked: LightBlock[] = []
    let from = lower
    for (const block of this.#store.blocks()) {
      if (block.header.height <= lower.header.height) continue
      if (verifyHeader(toTrustedHead(from), block).ok) from = block
      else unlinked.push(block)
    }
    return unlinked
  }

  /** Whether the stored head follows from a verified block, or is not above it. */
  isConsistentWithStoredHead(lower: LightBlock): boolean {
    return this.#listUnlinkedBlocksAbove(lower).at(-1)?.id !== this.#store.newest().blockId
  }

  /**
   * Removes the blocks that a peer brought and that do not follow from `lower`. All others stay, because a
   * peer could otherwise roll the client back by failing a comparison on purpose.
   */
  async removeUnlinkedPeerBlocks(peer: PeerName, lower: SignedHeader): Promise<void> {
    const store = this.#store
    if (store.fork() !== undefined) return
    const nextValidators = store.keysOf(lower.header.nextValidatorsRoot) ?? lower.validators
    const unlinked = this.#listUnlinkedBlocksAbove({ ...lower, nextValidators })
    await store.remove(unlinked.filter((block) => this.#sources.get(block) === peer))
  }
}
