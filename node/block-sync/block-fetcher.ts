/**
 * Fetches missing blocks. The node requests ranges of blocks from several peers at once, as planned by
 * `fetch-plan.ts`. It verifies each block's certificate on arrival, and imports the blocks in order. So only
 * blocks that a quorum has signed are buffered. The proofs in their ballots are verified after the import
 * (`../chain/ballot-recheck.ts`).
 *
 * If a peer fails to deliver its range, another peer gets the range. In addition:
 * - A peer that sends a wrong block is disconnected.
 * - If a peer sends nothing, or fewer blocks than it claims to have, the node lowers its record of that
 *   peer's height.
 * - A peer that has cut or lacks a block is not at fault. If no other peer has it, state sync takes over.
 * - If a peer is so slow that another peer delivers the range first, the slow peer is not asked for a while.
 *
 * The node stops reading a response after `BLOCKS_TIMEOUT_MS`, so that a slow peer cannot hold on to a range.
 */
import { type CodedError, type Result, refuse } from '../../core/base/result.ts'
import { decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isCutBlock, matchesCutRoot } from '../../core/ledger/blocks/cut-block.ts'
import { MAX_BLOCK_BYTES } from '../../network/limits.ts'
import {
  type CertifiedBlock,
  decodeCertifiedBlock,
  encodeBlocksRequest,
} from '../../network/messages/blocks.ts'
import { LACKING_HISTORY, NetworkError } from '../../network/network-error.ts'
import type { PeerName } from '../../network/types.ts'
import {
  type BlockImportOptions,
  commitNextBlocks,
  commitProvenBlock,
  type ProvenBlock,
  verifyCertifiedBlock,
  verifyCertifiedHeader,
} from '../chain/block-import.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { SYNC_PROGRESS_MS } from '../chain/limits.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { sleep, type Timer } from '../system/time/clock.ts'
import { type FetchRange, planBlockRequests } from './fetch-plan.ts'
import {
  BLOCKS_TIMEOUT_MS,
  PENALTY_BAD_BLOCK,
  SYNC_AVOID_MS,
  SYNC_BATCH_BLOCKS,
  SYNC_GRACE_MS,
  SYNC_HEDGE_MS,
  SYNC_PATIENCE_MS,
  SYNC_RANGE_BYTES,
} from './limits.ts'
import type { PeerHeights } from './peer-heights.ts'

export interface BlockFetcherDependencies extends Omit<CommonDependencies, 'onFailure'> {
  readonly peerHeights: PeerHeights
  /** Called when `isBehindByCertificates` may have changed. */
  readonly onChange: () => void
  /** Ends `run` if it returns true. */
  readonly mustPause?: () => boolean
}

interface RangeRequest extends FetchRange {
  from: number
  readonly sinceMs: number
  /** Aborted when all blocks of the range have arrived, or the node stops. */
  readonly done: AbortController
}

export class BlockFetcher {
  readonly #options: BlockImportOptions
  readonly #dependencies: BlockFetcherDependencies
  readonly #requests = new Map<PeerName, RangeRequest>()
  readonly #arrived = new Map<number, ProvenBlock>()
  #heldBytes = 0
  #highestProven = 0
  /**
   * The time at which the node started, or at which a fetched block last showed that the node is behind. A
   * peer cannot change this time merely by claiming to have later blocks.
   */
  #behindAt = 0
  #isBehind = false
  #hasLagged = false
  /**
   * The first height for which the validator set is not known yet. Blocks from this height on are not
   * requested, because their certificates cannot be checked.
   */
  #unknownFrom = Number.POSITIVE_INFINITY
  /** The next height when a peer could not send that block whole, and the time of the first such answer. */
  #blocked: { readonly height: number; readonly since: number } | undefined
  /** Aborted to wake the loop in `run`. */
  #wakeUp = new AbortController()
  #failure: { readonly error: unknown } | undefined

  constructor(options: BlockImportOptions, dependencies: BlockFetcherDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  start(): void {
    this.#behindAt = this.#dependencies.clock.monotonic()
  }

  /** Makes `run` plan its requests again. Call when the chain has grown or a peer claims a higher block. */
  wake(): void {
    // Each call of `abort` creates an error with a stack trace, even if the signal is aborted already.
    if (!this.#wakeUp.signal.aborted) this.#wakeUp.abort()
  }

  /**
   * Whether a peer's unproven claim to have later blocks is enough for this node to count as catching up.
   * This is true for `BLOCKS_TIMEOUT_MS` after the node starts, and again for `BLOCKS_TIMEOUT_MS` whenever a
   * fetched block shows that the node is behind.
   */
  get canTrustHeightClaims(): boolean {
    return this.#dependencies.clock.monotonic() - this.#behindAt < BLOCKS_TIMEOUT_MS
  }

  /** Like {@link canTrustHeightClaims}, but only after a fetched block, and not after the start. */
  get wasJustBehind(): boolean {
    return this.#hasLagged && this.canTrustHeightClaims
  }

  /**
   * Whether certificates have proved that this node is missing blocks. Stays true until the node has imported
   * every block whose certificate it has verified. The heights that peers claim and the timestamps of blocks
   * are ignored, because a faulty validator can choose both freely.
   */
  get isBehindByCertificates(): boolean {
    if (this.#highestProven <= this.#dependencies.chain.height()) this.#isBehind = false
    return this.#isBehind
  }

  get blockedSince(): number | undefined {
    return this.#blocked?.height === this.#dependencies.chain.height() + 1 ? this.#blocked.since : undefined
  }

  /**
   * Fetches and imports blocks until the signal is aborted, or until no available peer claims to have a later
   * block. Rejects with a `NodeError` if the node must stop. Only one call may run at a time.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, onChange } = this.#dependencies
    const logProgress = this.#createProgressLog()
    const tasks = new Set<Promise<void>>()

    try {
      while (!signal.aborted && this.#dependencies.mustPause?.() !== true) {
        this.#wakeUp = new AbortController()
        if (this.#failure !== undefined) throw this.#failure.error

        await this.#dropImported()
        for (const range of this.#planRanges()) {
          const task = this.#fetchRange(range)
          tasks.add(task)
          void task.then(() => tasks.delete(task))
        }

        const blocks = this.#listImportableBlocks()
        if (blocks[0] !== undefined) {
          await commitNextBlocks(blocks, this.#dependencies)
          this.#noteWhetherBehind(blocks[0].height)
          onChange()
          logProgress()
          await clock.pause()
          continue
        }

        if (this.#requests.size === 0) break
        await sleep(clock, SYNC_GRACE_MS, this.#wakeUp.signal, signal)
      }
    } finally {
      for (const { done } of this.#requests.values()) done.abort()
      await Promise.all(tasks)
      this.#arrived.clear()
      // Reset `#highestProven`, because the buffered blocks are discarded. The node must not wait for those
      // blocks, because a faulty validator may be the only peer with their certificates.
      this.#highestProven = 0
      this.#heldBytes = 0
    }
    onChange()
  }

  /** Returns the arrived blocks that follow the chain's last block without a gap, but at most one batch. */
  #listImportableBlocks(): readonly ProvenBlock[] {
    const first = this.#dependencies.chain.height() + 1
    const blocks: ProvenBlock[] = []
    for (let height = first; height < first + SYNC_BATCH_BLOCKS; height++) {
      const block = this.#arrived.get(height)
      if (block === undefined) break
      blocks.push(block)
    }
    return blocks
  }

  /**
   * Records whether an imported block shows that this node is behind. A node that is missing only one recent
   * block does not count as behind. Otherwise a peer could stop the node from voting just by relaying each
   * new block to it.
   */
  #noteWhetherBehind(imported: number): void {
    const { chain, clock } = this.#dependencies
    const isHeadOld = clock.now() - chain.state().head.time >= BLOCKS_TIMEOUT_MS
    const isBehind = this.#highestProven > imported + 1
    if (isBehind) this.#isBehind = true

    if (!isBehind && !isHeadOld) return
    this.#behindAt = clock.monotonic()
    this.#hasLagged = true
  }

  /**
   * Fetches a peer's block at the height of our last block. Rejects with `fork` if the peer's block differs
   * from ours and a quorum has signed it.
   */
  async checkForFork(peer: PeerName, signal: AbortSignal): Promise<void> {
    const { chain, clock } = this.#dependencies
    const from = chain.height()
    const range = { peer, from, to: from + 1, sinceMs: clock.monotonic(), done: new AbortController() }

    const found: ProvenBlock[] = []
    await this.#requestAndVerifyBlocks(range, (block) => found.push(block), signal)
    for (const block of found) await commitProvenBlock(block, 'certificate', this.#dependencies)
  }

  #planRanges(): readonly FetchRange[] {
    const { chain, clock, peerHeights, transport } = this.#dependencies
    const head = chain.height()
    if (this.#options.validatorSets.isSettledAt(this.#unknownFrom))
      this.#unknownFrom = Number.POSITIVE_INFINITY

    const free = peerHeights.listPeersAbove(head).filter(({ peer }) => !this.#requests.has(peer))
    const isPersistent = ({ peer }: { readonly peer: PeerName }): boolean =>
      transport.isPersistent?.(peer) === true
    // If a validator or configured peer has the next block, ask that peer for the block even if other peers
    // have already been asked.
    const isReliedOn = (range: RangeRequest): boolean =>
      range.from > head + 1 || isPersistent(range) || !free.some(isPersistent)

    return planBlockRequests({
      head,
      end: this.#unknownFrom,
      nowMs: clock.monotonic(),
      free,
      underWay: [...this.#requests.values()].filter(isReliedOn),
      hasArrived: (height) => this.#arrived.has(height),
      heldBytes: this.#heldBytes,
    })
  }

  async #fetchRange(range: FetchRange): Promise<void> {
    const { clock, peerHeights } = this.#dependencies
    const request: RangeRequest = { ...range, sinceMs: clock.monotonic(), done: new AbortController() }
    this.#requests.set(range.peer, request)
    peerHeights.noteBlocksRequested(range.peer)

    try {
      await this.#requestAndVerifyBlocks(request, (block) => this.#bufferBlock(block))
    } catch (error) {
      this.#failure ??= { error }
    } finally {
      this.#requests.delete(range.peer)
      this.#wakeUp.abort()
    }
  }

  async #requestAndVerifyBlocks(
    range: RangeRequest,
    onBlock: (block: ProvenBlock) => void,
    signal?: AbortSignal,
  ): Promise<void> {
    const { clock, transport, peerHeights, logger } = this.#dependencies
    const { peer, to, done } = range
    const requestEnd = createLinkedAbortController(done.signal, signal)
    const startTimer = (): Timer => clock.setTimer(BLOCKS_TIMEOUT_MS, requestEnd.abort)
    let timer = startTimer()
    const first = range.from
    let bytes = 0

    try {
      const request = encodeBlocksRequest({ from: first, count: to - first })
      for await (const chunk of transport.request(peer, 'blocks', request, requestEnd.signal)) {
        timer.cancel()
        timer = startTimer()

        const proven = this.#decodeAndVerifyBlock(chunk, range.from)
        // The error `unknown-set` is not the peer's fault if this node does not yet know the validator set at
        // the requested height. Otherwise the error means that the peer has sent a block from a different
        // height.
        const isEarly = !this.#options.validatorSets.isSettledAt(range.from)
        if (!proven.ok && proven.error.code === 'unknown-set' && isEarly) {
          this.#unknownFrom = Math.min(range.from, this.#unknownFrom)
          return
        }

        if (!proven.ok && proven.error.code === 'cut') return this.#noteUnavailable(range)
        if (!proven.ok) {
          const { code, detail } = proven.error
          logger.warn('a peer sent a wrong block', { peer, height: range.from, code, detail })
          transport.penalise(peer, PENALTY_BAD_BLOCK, `a wrong block: ${code}`)
          return peerHeights.avoidPeerFor(peer, SYNC_AVOID_MS)
        }

        range.from++
        bytes += chunk.length
        onBlock(proven.value)
        if (range.from === to || bytes >= SYNC_RANGE_BYTES || done.signal.aborted) break
        if (clock.monotonic() - range.sinceMs >= BLOCKS_TIMEOUT_MS) return
      }
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      logger.debug('a peer sent no blocks', { peer, code: error.code })
      if (error.message.includes(LACKING_HISTORY)) return this.#noteUnavailable(range)
    } finally {
      timer.cancel()
      requestEnd.letGo()
    }

    if (range.from === to && clock.monotonic() - range.sinceMs < SYNC_HEDGE_MS)
      peerHeights.noteBlocksDelivered(peer)
    if (range.from === to || done.signal.aborted || signal?.aborted === true) return
    if (range.from === first) peerHeights.avoidPeerFor(peer, SYNC_PATIENCE_MS)
    // Lower the peer's assumed height only if its response is well below the size limit. A longer answer may
    // have ended because of that limit, and not because the peer has no more blocks.
    if (bytes <= SYNC_RANGE_BYTES - MAX_BLOCK_BYTES) peerHeights.lowerHeight(peer, range.from - 1)
  }

  #decodeAndVerifyBlock(chunk: Uint8Array, height: number): Result<ProvenBlock, CodedError<string>> {
    const certified = decodeCertifiedBlock(chunk)
    if (!certified.ok) return certified
    const proven = verifyCertifiedBlock(certified.value, this.#options)
    if (!proven.ok)
      return this.#isCutCopy(certified.value, height) ? refuse('cut', 'the block is cut') : proven
    if (proven.value.height === height) return proven
    return refuse('wrong-range', `height ${proven.value.height} instead of ${height}`)
  }

  #isCutCopy({ block: bytes, certificate }: CertifiedBlock, height: number): boolean {
    const block = decodeBlock(bytes)
    if (!block.ok || block.value.header.height !== height || !isCutBlock(block.value)) return false
    return (
      verifyCertifiedHeader(block.value.header, certificate, this.#options).ok && matchesCutRoot(block.value)
    )
  }

  /** Notes that a peer does not have the next block of its range whole. */
  #noteUnavailable({ peer, from: height }: RangeRequest): void {
    const { chain, clock, peerHeights } = this.#dependencies
    peerHeights.avoidPeerFor(peer, SYNC_PATIENCE_MS)
    if (height === chain.height() + 1 && this.#blocked?.height !== height)
      this.#blocked = { height, since: clock.monotonic() }
  }

  #bufferBlock(block: ProvenBlock): void {
    const { chain } = this.#dependencies
    const { height } = block
    this.#highestProven = Math.max(height, this.#highestProven)
    if (height < chain.height() || this.#arrived.has(height)) return

    this.#arrived.set(height, block)
    this.#heldBytes += block.bytes.length
    this.#cancelOvertakenRequests()
    if (height <= chain.height() + 1) this.#wakeUp.abort()
  }

  /**
   * Removes buffered blocks at heights that the chain has already reached. Stops the node if it finds a fork:
   * a buffered block that differs from the chain's last block but has the same height.
   */
  async #dropImported(): Promise<void> {
    const { chain } = this.#dependencies
    for (const [height, block] of this.#arrived) {
      if (height > chain.height()) continue
      this.#arrived.delete(height)
      this.#heldBytes -= block.bytes.length
      await commitProvenBlock(block, 'certificate', this.#dependencies)
    }
    this.#cancelOvertakenRequests()
  }

  /**
   * Cancels requests whose blocks have all arrived from other peers. If a cancelled request was overdue, its
   * peer is not asked for a while.
   */
  #cancelOvertakenRequests(): void {
    const { chain, clock, peerHeights } = this.#dependencies
    for (const { peer, from, to, sinceMs, done } of this.#requests.values()) {
      let missing = Math.max(from, chain.height() + 1)
      while (missing < to && this.#arrived.has(missing)) missing++
      if (missing < to || from === to || done.signal.aborted) continue
      if (clock.monotonic() - sinceMs >= SYNC_HEDGE_MS) peerHeights.avoidPeerFor(peer, SYNC_AVOID_MS)
      done.abort()
    }
  }

  #createProgressLog(): () => void {
    const { chain, clock, peerHeights, logger } = this.#dependencies
    let last = { at: clock.monotonic(), height: chain.height() }
    return () => {
      const height = chain.height()
      const at = clock.monotonic()
      if (at - last.at < SYNC_PROGRESS_MS) return

      const claimed = peerHeights.listPeersAbove(height).map((peer) => peer.height)
      const remaining = Math.max(height, this.#highestProven, ...claimed) - height
      const blocksPerSecond = Math.round((1000 * (height - last.height)) / (at - last.at))
      logger.info('fetching blocks', { height, remaining, blocksPerSecond, peers: this.#requests.size })
      last = { at, height }
    }
  }
}
