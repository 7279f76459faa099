/**
 * Catches up with the chain. The node learns of missing blocks from status requests, from gossiped blocks,
 * and from consensus messages for later heights. `block-fetcher.ts` then fetches those blocks. The node
 * relies only on blocks that a quorum has signed. If a peer cannot deliver the blocks that it claims to have,
 * its claim is dropped.
 *
 * At startup, a validator counts as catching up until it knows the heights of a quorum of validators. After
 * `START_WAIT_MS` it makes do with the peers that it can reach, so that a new network can start. Later, it
 * counts as catching up whenever certificates prove that it is behind, until it has imported the certified
 * blocks. A validator does not vote while it catches up, but this is only to save work. Safety does not
 * depend on it, because the WAL and the last-signed record prevent the validator from equivocating.
 *
 * A node also counts as catching up until it has reached the checkpoint in its home.
 *
 * Status requests and fetching run in separate loops, so that a slow peer in one loop does not delay the
 * other loop. A poll for the peers' status lasts at most `STATUS_TIMEOUT_MS`.
 *
 * A faulty validator could delay another validator's startup by claiming a much greater height and then
 * supplying old blocks slowly (`BlockFetcher.canTrustHeightClaims`). This delay is limited to
 * `BLOCKS_TIMEOUT_MS`. After that time, a validator votes whenever it has imported all certified blocks that
 * it knows of.
 */
import { setMaxListeners } from 'node:events'
import { quorum } from '../../consensus/quorum.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { decodeStatus } from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { sleep, type Timer } from '../system/time/clock.ts'
import { BlockFetcher } from './block-fetcher.ts'
import { keepRefetchingDamagedBlocks } from './block-mender.ts'
import {
  BLOCKS_TIMEOUT_MS,
  MAX_STATUS_PEERS,
  ON_TIME_STATUS_INTERVAL_MS,
  OVERDUE_STATUS_INTERVAL_MS,
  OVERDUE_STATUS_PEERS,
  PENALTY_BAD_BLOCK,
  RESTING_STATUS_INTERVAL_MS,
  START_STATUS_INTERVAL_MS,
  START_WAIT_MS,
  STATUS_INTERVAL_MS,
  STATUS_TIMEOUT_MS,
  SYNC_GRACE_MS,
} from './limits.ts'
import { PeerHeights } from './peer-heights.ts'

/** The last block that a peer claims to have. */
export interface PeerHead {
  readonly height: number
  readonly blockId: Uint8Array
}

/** A way to skip blocks (`../state-sync/`). */
export interface Shortcut {
  /** Is called before blocks are requested. */
  startIfDue(): void
  readonly pausesBlocks: boolean
  /** Whether it has verified a later head. */
  readonly isProvenBehind: boolean
}

/** The callbacks through which sync controls the other parts of the node. */
export interface BlockSyncListener {
  readonly shortcut?: Shortcut
  readonly onMayVote: (mayVote: boolean) => void
  /** Whether the node rests. It then asks each peer less often. */
  readonly isResting: () => boolean
  /** Whether blocks come on time. The node then asks less often those peers whose gossip keeps up. */
  readonly areBlocksOnTime: () => boolean
  /** Called at each poll, also if a rest lets the poll skip all peers. */
  readonly onPoll: () => void
  /**
   * Called for each node that answers a status request. The callback can send that node any further requests
   * that must be answered before this node votes.
   */
  readonly onPeerStatus: (
    peer: PeerName,
    status: PeerHead & { readonly time: number },
    signal: AbortSignal,
  ) => Promise<void>
}

/**
 * The stages of a node after its start, in their order:
 * - `asking-peers`: too few peers have answered a status poll, and `START_WAIT_MS` has not run out;
 * - `fetching-missed`: the node fetches the blocks that these peers claim to have;
 * - `following`: only verified blocks can show that the node is behind.
 */
type SyncStage = 'asking-peers' | 'fetching-missed' | 'following'

interface BlockSyncDependencies extends CommonDependencies {
  readonly blocks: StoredBlocks
}

export class BlockSync {
  readonly #options: ConsensusOptions
  readonly #dependencies: BlockSyncDependencies
  readonly #peerHeights: PeerHeights
  readonly #fetcher: BlockFetcher
  readonly #stopping = new AbortController()
  #listener: BlockSyncListener | undefined
  #startedAt = 0
  /** If there are many peers, each poll asks different ones. */
  #pollCount = 0
  #stage: SyncStage = 'asking-peers'
  /** The state that was last logged. `#updateCaughtUp` derives it from the stage and the fetcher. */
  #isCaughtUp = false
  /** The value that was last given to `onMayVote`. */
  #mayVote = false
  /** Requests in progress for the last block of a peer that has our height but reports a different block. */
  readonly #comparisons = new Map<PeerName, Promise<void>>()
  /** Status requests in progress that `pollPeersUntilHeight` has sent. */
  readonly #overdueRequests = new Map<PeerName, Promise<void>>()
  #overdueTimer: Timer | undefined
  #waking = new AbortController()
  #graceTimer: Timer | undefined
  #loops: readonly Promise<void>[] = []

  constructor(options: ConsensusOptions, dependencies: BlockSyncDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#peerHeights = new PeerHeights(dependencies)
    this.#fetcher = new BlockFetcher(options, {
      ...dependencies,
      peerHeights: this.#peerHeights,
      onChange: () => this.#updateCaughtUp(),
      mustPause: () => {
        this.#listener?.shortcut?.startIfDue()
        return this.#listener?.shortcut?.pausesBlocks === true
      },
    })
  }

  start(listener: BlockSyncListener): void {
    this.#listener = listener
    // Lift the limit on abort listeners, because each request in progress adds one. The number of requests is
    // bounded by the number of peers.
    setMaxListeners(Number.POSITIVE_INFINITY, this.#stopping.signal)

    this.#startedAt = this.#dependencies.clock.monotonic()
    this.#fetcher.start()

    const dependencies = { ...this.#dependencies, peerHeights: this.#peerHeights }
    const mending = keepRefetchingDamagedBlocks(this.#options, dependencies, this.#stopping.signal)
    this.#loops = [this.#keepPollingPeerStatus(), this.#keepFetching(), mending].map((loop) =>
      this.#stopOnFailure(loop),
    )
  }

  #stopOnFailure(work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => {
      if (this.#stopping.signal.aborted) return
      this.#stopping.abort()
      this.#dependencies.onFailure(error)
    })
  }

  afterCommit(): void {
    this.#overdueTimer?.cancel()
    this.#overdueTimer = undefined
    this.#fetcher.wake()
    this.#updateCaughtUp()
  }

  /** Call it when the shortcut has changed its answers. After a jump, the node catches up as after a start. */
  afterShortcut(hasJumped: boolean): void {
    if (hasJumped) {
      this.#stage = 'fetching-missed'
      this.#startedAt = this.#dependencies.clock.monotonic()
      this.#fetcher.start()
    }
    this.#updateCaughtUp()
    this.#wakeFetcher()
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#graceTimer?.cancel()
    this.#overdueTimer?.cancel()
    await Promise.all([...this.#loops, ...this.#overdueRequests.values()])
    await Promise.all(this.#comparisons.values())
  }

  get isCaughtUp(): boolean {
    return this.#isCaughtUp
  }

  /**
   * Whether verified blocks show that this node is behind. A peer's claim counts only while such blocks keep
   * arriving, because a node with a slow connection never holds two of them at once.
   */
  get isProvenBehind(): boolean {
    const { chain } = this.#dependencies
    if (this.#isBehindByProof) return true
    return this.#fetcher.wasJustBehind && this.#peerHeights.listPeersAbove(chain.height() + 1).length > 0
  }

  get #isBehindByProof(): boolean {
    const isSkipping = this.#listener?.shortcut?.isProvenBehind === true
    return isSkipping || this.#fetcher.isBehindByCertificates || this.#dependencies.chain.isBelowCheckpoint()
  }

  /** When a peer first served the next block cut, or refused it as lacking, on the monotonic clock. */
  get blockedSince(): number | undefined {
    return this.#fetcher.blockedSince
  }

  /** Whether a peer is a node rather than a client. Only nodes answer status requests. */
  isPeerANode(peer: PeerName): boolean {
    return this.#peerHeights.hasEverSentStatus(peer)
  }

  listNodePeers(): readonly PeerName[] {
    const peers = this.#dependencies.transport.peers().map(({ id }) => id)
    return peers.filter((peer) => this.isPeerANode(peer))
  }

  peerHeightOf(peer: PeerName): number | undefined {
    return this.#peerHeights.heightOf(peer)
  }

  /**
   * Returns the monotonic time since which a peer has answered every status request, or undefined if it
   * missed the last one.
   */
  peerResponsiveSince(peer: PeerName): number | undefined {
    return this.#peerHeights.peerResponsiveSince(peer)
  }

  peerRequestMs(peer: PeerName): number | undefined {
    return this.#peerHeights.peerRequestMs(peer)
  }

  peerClockLeadMs(peer: PeerName): number | undefined {
    return this.#peerHeights.peerClockLeadMs(peer)
  }

  /**
   * Records a peer's claim that a height is final. If this node is missing just one block, it waits briefly
   * for gossip to deliver the block before requesting it.
   */
  notePeerHeight(peer: PeerName, height: number): void {
    const { chain, clock } = this.#dependencies
    if (!this.#peerHeights.noteClaimedHeight(peer, height) || height <= chain.height()) return
    if (height > chain.height() + 1) this.#wakeFetcher()

    this.#graceTimer ??= clock.setTimer(SYNC_GRACE_MS, () => {
      this.#graceTimer = undefined
      if (this.#isAnyPeerAhead()) this.#wakeFetcher()
    })
  }

  /** Requests a missing final block at once. */
  requestMissingBlock(height: number): void {
    this.#peerHeights.assumeAllPeersReached(height)
    this.#wakeFetcher()
  }

  /**
   * Polls a few nodes for their heights until this node has the final block at `height`. Polling is needed
   * because the other validators may have finalised that block and stopped voting on it, while a faulty
   * proposer keeps quiet about it. A validator calls this when it sees a commit vote, because the block
   * cannot be final before then.
   */
  pollPeersUntilHeight(height: number): void {
    if (height > this.#dependencies.chain.height() && this.#overdueTimer === undefined)
      this.#repeatExtraStatusPolls(0)
  }

  #repeatExtraStatusPolls(turn: number): void {
    const { clock } = this.#dependencies
    if (this.#stopping.signal.aborted) return
    this.#overdueTimer = clock.setTimer(OVERDUE_STATUS_INTERVAL_MS, () => {
      for (const peer of this.#pickPeers(this.listNodePeers(), OVERDUE_STATUS_PEERS, turn))
        this.#runOncePerPeer(this.#overdueRequests, peer, () => this.#fetchStatus(peer))
      this.#repeatExtraStatusPolls(turn + 1)
    })
  }

  async #keepPollingPeerStatus(): Promise<void> {
    const { signal } = this.#stopping
    while (!signal.aborted) {
      this.#listener?.onPoll()
      await this.#pollPeers()

      if (this.#stage === 'asking-peers' && this.#hasEnoughPeerStatuses()) this.#stage = 'fetching-missed'
      this.#updateCaughtUp()
      if (this.#isAnyPeerAhead()) this.#wakeFetcher()

      const waitMs = this.#stage === 'following' ? STATUS_INTERVAL_MS : START_STATUS_INTERVAL_MS
      await sleep(this.#dependencies.clock, waitMs, signal)
    }
  }

  async #keepFetching(): Promise<void> {
    const { signal } = this.#stopping
    while (!signal.aborted) {
      this.#waking = new AbortController()
      this.#listener?.shortcut?.startIfDue()
      if (this.#isAnyPeerAhead()) await this.#fetcher.run(signal)
      await sleep(this.#dependencies.clock, STATUS_INTERVAL_MS, this.#waking.signal, signal)
    }
  }

  #isAnyPeerAhead(): boolean {
    return this.#peerHeights.listPeersAbove(this.#dependencies.chain.height()).length > 0
  }

  #wakeFetcher(): void {
    this.#fetcher.wake()
    this.#waking.abort()
  }

  #hasEnoughPeerStatuses(): boolean {
    const { validatorSets } = this.#options
    const { clock, chain } = this.#dependencies
    const next = chain.height() + 1
    const answered = this.listNodePeers().length
    // An observer needs only one response.
    const needed =
      validatorSets.ownSeatAt(next) === undefined ? 1 : quorum(validatorSets.at(next).keys.length) - 1
    return answered >= needed || clock.monotonic() - this.#startedAt >= START_WAIT_MS
  }

  #updateCaughtUp(): void {
    if (this.#stopping.signal.aborted) return
    if (this.#stage === 'fetching-missed') {
      const mayMissBlocks = this.#fetcher.canTrustHeightClaims && this.#isAnyPeerAhead()
      if (!mayMissBlocks) this.#stage = 'following'
    }

    const isBehind = this.#isBehindByProof
    const isCaughtUp = this.#stage === 'following' && !isBehind
    const hasWaited = this.#dependencies.clock.monotonic() - this.#startedAt >= BLOCKS_TIMEOUT_MS
    const mayVote = isCaughtUp || (this.#stage === 'fetching-missed' && hasWaited && !isBehind)

    if (mayVote !== this.#mayVote) {
      this.#mayVote = mayVote
      this.#listener?.onMayVote(mayVote)
    }

    if (isCaughtUp === this.#isCaughtUp) return
    this.#isCaughtUp = isCaughtUp
    const height = this.#dependencies.chain.height()
    // A node without peers cannot know whether it has caught up.
    const level = isCaughtUp && this.listNodePeers().length === 0 ? 'debug' : 'info'
    this.#dependencies.logger[level](isCaughtUp ? 'caught up' : 'catching up', { height })
  }

  async #pollPeers(): Promise<void> {
    const { transport, chain } = this.#dependencies
    const isResting = this.#listener?.isResting()
    const areBlocksOnTime = this.#isCaughtUp && this.#listener?.areBlocksOnTime()
    const pauseMs = (height: number): number => {
      if (isResting) return RESTING_STATUS_INTERVAL_MS
      return areBlocksOnTime && Math.abs(height - chain.height()) <= 1 ? ON_TIME_STATUS_INTERVAL_MS : 0
    }

    const nodes =
      this.#stage === 'following'
        ? this.#peerHeights.selectPeersToPoll(pauseMs)
        : transport.peers().map(({ id }) => id)

    const asked = this.#pickPeers(nodes, MAX_STATUS_PEERS, this.#pollCount++)
    await Promise.all(asked.map((peer) => this.#fetchStatus(peer)))
  }

  /** Picks up to `count` persistent peers, and as many others, so that strangers cannot crowd them out. */
  #pickPeers(peers: readonly PeerName[], count: number, turn: number): readonly PeerName[] {
    const isPersistent = (peer: PeerName): boolean =>
      this.#dependencies.transport.isPersistent?.(peer) === true
    const groups = [peers.filter(isPersistent), peers.filter((peer) => !isPersistent(peer))]
    return groups.flatMap((group) => pickRotatingSlice(group, count, turn))
  }

  #runOncePerPeer(underWay: Map<PeerName, Promise<void>>, peer: PeerName, work: () => Promise<void>): void {
    if (underWay.has(peer)) return
    const working = this.#stopOnFailure(work())
    underWay.set(peer, working)
    void working.then(() => underWay.delete(peer))
  }

  async #fetchStatus(peer: PeerName): Promise<void> {
    const { transport, chain, logger, clock } = this.#dependencies
    const requestEnd = createLinkedAbortController(this.#stopping.signal)
    const timer = clock.setTimer(STATUS_TIMEOUT_MS, requestEnd.abort)
    const askedAt = clock.now()
    const { signal } = requestEnd
    try {
      for await (const chunk of transport.request(peer, 'status', new Uint8Array(0), signal)) {
        const status = decodeStatus(chunk)
        if (!status.ok || !equalBytes(status.value.networkId, this.#options.networkId)) {
          return transport.penalise(peer, PENALTY_BAD_BLOCK, 'a status of another network')
        }

        const { height, blockId: id } = status.value
        this.#peerHeights.noteStatus(peer, status.value, askedAt)
        await this.#listener?.onPeerStatus(peer, status.value, signal)
        if (height > chain.height()) this.#wakeFetcher()
        // The peer claims a different block at our height: either it lies or the chain has forked. Fetch its
        // block to find out.
        if (height > 0 && height === chain.height() && !equalBytes(id, chain.state().head.id))
          this.#runOncePerPeer(this.#comparisons, peer, () =>
            this.#fetcher.checkForFork(peer, this.#stopping.signal),
          )
      }
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      // Clients are not logged, because no log may link a client's connection to the arrival of a ballot
      // (T38).
      if (this.#peerHeights.hasEverSentStatus(peer))
        logger.debug('a peer sent no status', { peer, code: error.code })
      this.#peerHeights.noteUnansweredPoll(peer)
      if (signal.aborted) this.#peerHeights.noteRequestTime(peer, STATUS_TIMEOUT_MS)
    } finally {
      timer.cancel()
      requestEnd.letGo()
    }
  }
}

/** Picks at most `count` items. Successive turns rotate through the list. */
function pickRotatingSlice<T>(items: readonly T[], count: number, turn: number): readonly T[] {
  if (items.length <= count) return items
  const first = (turn * count) % items.length
  return [...items.slice(first), ...items.slice(0, first)].slice(0, count)
}
