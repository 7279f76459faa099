/**
 * Fetches a certified state in the place of many blocks. The node does so if it is far behind, or if its peers no
 * longer serve the next block whole. An *attempt* verifies a head (`trusted-head.ts`), fetches the pieces of its
 * state (`piece-download.ts`), and installs both in one step. `../backfill/` then fetches the older blocks.
 *
 * Block sync pauses while a distant state is fetched, and runs between two attempts. So a node never hangs because no
 * peer has a state, as below protocol version 7. A peer's claim alone pauses only a chain without blocks. An attempt
 * ends if blocks reach its head first. Each attempt verifies the staged pieces against its own head, so an earlier
 * attempt can only save it work.
 */
import { compareBytes } from '../../core/base/bytes.ts'
import { loadLiveState, type ReadImage } from '../../core/ledger/loading/load.ts'
import { planSnapshot, type SnapshotPlan } from '../../core/ledger/snapshot/plan.ts'
import type { Change } from '../../core/ledger/types.ts'
import type { PeerName } from '../../network/types.ts'
import type { Staging } from '../../storage/types.ts'
import type { BlockSync, Shortcut } from '../block-sync/block-sync.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { SYNC_PROGRESS_MS } from '../chain/limits.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import {
  BLOCKED_WAIT_MS,
  FIRST_PATIENCE_MS,
  FIRST_RETRY_MS,
  MAX_RETRY_MS,
  MAX_SOURCES,
  MIN_LAG,
  MIN_LAG_OF_EMPTY,
} from './limits.ts'
import { PieceDownload } from './piece-download.ts'
import { StagedPieces } from './staged-pieces.ts'
import { HeadFinder, type PeerAhead, type SyncTarget } from './trusted-head.ts'

/** How far a state sync has come. The number of known pieces grows as pieces arrive. */
export interface StateSyncProgress {
  readonly height: number
  readonly pieces: number
  readonly known: number
}

interface Options extends ConsensusOptions {
  /** Whether the node executes every block, and so never fetches a state. */
  readonly isReplaying: boolean
}

interface Dependencies extends CommonDependencies {
  readonly staging: Staging
  readonly sync: Pick<BlockSync, 'listNodePeers' | 'peerHeightOf' | 'blockedSince' | 'afterShortcut'>
}

export class StateSync implements Shortcut {
  readonly #options: Options
  readonly #dependencies: Dependencies
  readonly #staged: StagedPieces
  readonly #stopping = new AbortController()
  /** The running attempt, or the removal of pieces that no attempt needs. */
  #work: Promise<void> | undefined
  #isSearching = false
  #fetching: { readonly height: number; readonly plan: SnapshotPlan; readonly abort: () => void } | undefined
  #attempts = 0
  #retryAt = 0
  #retryMs = FIRST_RETRY_MS
  #patienceMs = FIRST_PATIENCE_MS
  #hasWarnedOfReplay = false

  constructor(options: Options, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#staged = new StagedPieces(dependencies.staging)
  }

  start(): Promise<void> {
    const { chain, logger } = this.#dependencies
    if (this.#options.isReplaying && chain.installedHeight() > 0)
      logger.warn('this home has skipped blocks: to replay all of them, start an observer in a new home', {
        height: chain.installedHeight(),
      })
    return this.#staged.start()
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#work
  }

  get isProvenBehind(): boolean {
    return this.#provenLag > 0
  }

  /** Any peer can call the next block cut, and then send a near state slowly. So blocks go on beside that. */
  get pausesBlocks(): boolean {
    const isEmpty = this.#dependencies.chain.height() === 0
    return this.#provenLag >= MIN_LAG_OF_EMPTY || (this.#isSearching && isEmpty)
  }

  get #provenLag(): number {
    return (this.#fetching?.height ?? 0) - this.#dependencies.chain.height()
  }

  get progress(): StateSyncProgress | undefined {
    if (this.#fetching === undefined) return undefined
    const { done, known } = this.#fetching.plan.progress()
    return { height: this.#fetching.height, pieces: done, known }
  }

  /** Whether the node must execute every block, and its peers do not serve the next one whole. */
  get isReplayBlocked(): boolean {
    return this.#options.isReplaying && this.#isBlocked
  }

  get #isBlocked(): boolean {
    const { sync, clock } = this.#dependencies
    return sync.blockedSince !== undefined && clock.monotonic() - sync.blockedSince >= BLOCKED_WAIT_MS
  }

  startIfDue(): void {
    const { chain, clock, logger } = this.#dependencies
    if (this.isReplayBlocked && !this.#hasWarnedOfReplay) {
      this.#hasWarnedOfReplay = true
      logger.warn('the replay cannot go on, because no peer has the next block whole: see psephos status', {
        height: chain.height() + 1,
      })
    }
    if (this.#options.isReplaying || this.#work !== undefined || clock.monotonic() < this.#retryAt) return

    const minHeight = this.#computeMinHeight()
    const peers = this.#pickPeers(minHeight)
    if (peers.length > 0) this.#run(() => this.#attempt(peers, minHeight))
  }

  /** Drops the attempt and its staged pieces once blocks have made them needless. They hold rolls and boards. */
  afterCommit(): void {
    if (!this.isProvenBehind) this.#fetching?.abort()
    if (this.#staged.isEmpty || this.#work !== undefined) return
    if (this.#pickPeers(this.#computeMinHeight()).length === 0) this.#run(() => this.#staged.clear())
  }

  #run(work: () => Promise<void>): void {
    if (this.#stopping.signal.aborted) return
    this.#work = work().then(
      () => {
        this.#work = undefined
      },
      (error: unknown) => {
        if (!this.#stopping.signal.aborted) this.#dependencies.onFailure(error)
      },
    )
  }

  /** Returns the lowest height whose state is worth fetching. */
  #computeMinHeight(): number {
    const height = this.#dependencies.chain.height()
    if (this.#isBlocked) return height + 1
    return height + (height === 0 || !this.#staged.isEmpty ? MIN_LAG_OF_EMPTY : MIN_LAG)
  }

  /** Validators and configured peers come first, because a stranger can have many names. Attempts take turns. */
  #pickPeers(minHeight: number): readonly PeerAhead[] {
    const { sync, transport } = this.#dependencies
    const ahead = sync
      .listNodePeers()
      .map((peer) => ({ peer, height: sync.peerHeightOf(peer) ?? 0 }))
      .filter(({ height }) => height >= minHeight)

    const listInTurn = (isPersistent: boolean): readonly PeerAhead[] => {
      const group = ahead.filter(({ peer }) => (transport.isPersistent?.(peer) === true) === isPersistent)
      const first = this.#attempts % group.length
      return [...group.slice(first), ...group.slice(0, first)]
    }
    return [...listInTurn(true), ...listInTurn(false)].slice(0, MAX_SOURCES)
  }

  async #attempt(peers: readonly PeerAhead[], minHeight: number): Promise<void> {
    const { chain, clock, logger, sync } = this.#dependencies
    this.#attempts++
    this.#isSearching = true
    const finder = new HeadFinder(this.#options, this.#dependencies)
    const target = await finder.find(peers, minHeight, this.#stopping.signal)
    this.#isSearching = false
    if (target === undefined && this.#isBlocked && this.#retryMs === MAX_RETRY_MS)
      logger.warn(
        'no peer has the next block, or proves a state that follows this chain: start a node that has the whole ' +
          'history. If none is left, keep this home, and make another with psephos restore --without-chain',
        { height: chain.height() + 1 },
      )

    const isInstalled =
      target !== undefined && target.header.height > chain.height() && (await this.#fetchAndInstall(target))
    this.#fetching = undefined
    this.#retryAt = clock.monotonic() + this.#retryMs
    this.#retryMs = isInstalled ? FIRST_RETRY_MS : Math.min(2 * this.#retryMs, MAX_RETRY_MS)
    sync.afterShortcut(isInstalled)
    if (isInstalled) await this.#staged.clear()
  }

  async #fetchAndInstall(target: SyncTarget): Promise<boolean> {
    const { chain, logger, sync } = this.#dependencies
    const { height } = target.header
    const plan = planSnapshot(target.header)
    const { signal, abort, letGo } = createLinkedAbortController(this.#stopping.signal)
    this.#fetching = { height, plan, abort }
    sync.afterShortcut(false)

    const image = await this.#download(plan, target, signal).finally(letGo)
    if (image === undefined) return false

    const { genesis, networkId, release } = chain.state()
    const state = await loadLiveState(genesis, networkId, createImageReader(image), release)
    if (!state.ok) {
      logger.error(
        'a certified state cannot be loaded, so the node executes blocks: compare releases with other operators',
        {
          height,
          reason: state.error.detail,
        },
      )
      await this.#staged.clear()
      return false
    }

    const isInstalled = await chain.installState(state.value, image, target)
    if (isInstalled)
      logger.info('state installed', { height, blockId: target.id, pieces: plan.progress().done })
    return isInstalled
  }

  /** Returns the state's entries; undefined if the peers do not send all pieces. */
  async #download(
    plan: SnapshotPlan,
    { header: { height }, peer: first }: SyncTarget,
    signal: AbortSignal,
  ): Promise<Change[] | undefined> {
    const { clock, logger } = this.#dependencies
    // More peers may have connected while the head was verified.
    const listSources = (): readonly PeerName[] => {
      const others = this.#pickPeers(this.#dependencies.chain.height() + 1).map(({ peer }) => peer)
      return [...new Set([first, ...others])].slice(0, MAX_SOURCES)
    }
    const peers = listSources()
    const hasNewPeer = (): boolean => listSources().some((peer) => !peers.includes(peer))

    let loggedAt = Number.NEGATIVE_INFINITY
    const onProgress = (): void => {
      if (clock.monotonic() - loggedAt < SYNC_PROGRESS_MS) return
      loggedAt = clock.monotonic()
      logger.info('fetching the state', { ...this.progress, peers: download.sourceCount })
    }
    const download = new PieceDownload(
      { plan, height, peers, patienceMs: this.#patienceMs },
      { ...this.#dependencies, staged: this.#staged, onProgress, hasNewPeer },
    )
    onProgress()

    const outcome = await download.run(signal)
    if (outcome === 'complete') return download.image
    if (outcome === 'overdue') this.#patienceMs *= 2
    if (!signal.aborted)
      logger.warn('the peers did not send the whole state: the node keeps its pieces, and tries again', {
        ...this.progress,
      })
    return undefined
  }
}

/** Sorts the entries, and returns a function that reads a range of them. */
function createImageReader(image: Change[]): ReadImage {
  image.sort((a, b) => compareBytes(a.key, b.key))
  return async function* ({ from, to }) {
    let [low, high] = [0, image.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (compareBytes(image[middle]!.key, from) < 0) low = middle + 1
      else high = middle
    }

    for (let index = low; index < image.length; index++) {
      const { key, value } = image[index]!
      if (to !== undefined && compareBytes(key, to) >= 0) return
      if (value !== undefined) yield [key, value]
    }
  }
}
