/**
 * Fetches the pieces of one state from several peers. Each peer takes the next missing pieces as soon as it is free,
 * so a fast peer sends more. Overdue pieces also go to a second peer. A peer that sends a false piece is
 * disconnected, and a peer that sends none is left out. No deadline applies while all peers are left, and no
 * better one has come.
 */
import { tabulate } from '../../core/base/lists.ts'
import type { MissingPiece, SnapshotPlan } from '../../core/ledger/snapshot/plan.ts'
import type { Change } from '../../core/ledger/types.ts'
import { MAX_PIECES_PER_REQUEST } from '../../network/limits.ts'
import type { PeerName } from '../../network/types.ts'
import { fetchSnapshotPieces } from '../block-sync/fetch-piece.ts'
import { PENALTY_BAD_BLOCK } from '../block-sync/limits.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { sleep, type Timer } from '../system/time/clock.ts'
import { MAX_FAILED_REQUESTS, PIECES_HEDGE_MS, PIECES_RETRY_MS, REQUESTS_PER_SOURCE } from './limits.ts'
import type { StagedPieces } from './staged-pieces.ts'

interface Options {
  readonly plan: SnapshotPlan
  readonly height: number
  readonly peers: readonly PeerName[]
  /** How long the download goes on after a peer is left out, or a better one has come. */
  readonly patienceMs: number
}

interface Dependencies extends Pick<CommonDependencies, 'clock' | 'transport' | 'logger'> {
  readonly staged: StagedPieces
  readonly onProgress: () => void
  /** Whether a new attempt would ask a peer that this one does not. */
  readonly hasNewPeer: () => boolean
}

export class PieceDownload {
  /** The entries of all accepted pieces. */
  readonly image: Change[] = []
  readonly #options: Options
  readonly #dependencies: Dependencies
  /** The peers that are left, each with the number of requests in a row that it has failed. */
  readonly #sources: Map<PeerName, number>
  /** For each piece that is requested: the peers that owe it, and when the last was asked. */
  readonly #requested = new WeakMap<MissingPiece, { readonly peers: Set<PeerName>; at: number }>()
  readonly #lookedUp = new WeakSet<MissingPiece>()
  readonly #done = new AbortController()
  /** Aborted when further pieces may be free. */
  #changed = new AbortController()
  #patience: Timer | undefined
  #isOverdue = false

  constructor(options: Options, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#sources = new Map(options.peers.map((peer) => [peer, 0]))
  }

  get sourceCount(): number {
    return this.#sources.size
  }

  /** Rejects only if the disk fails. */
  async run(signal: AbortSignal): Promise<'complete' | 'overdue' | 'failed'> {
    const end = (): void => this.#done.abort()
    if (signal.aborted) end()
    signal.addEventListener('abort', end)

    const loops = this.#options.peers.flatMap((peer) =>
      tabulate(REQUESTS_PER_SOURCE, () => this.#keepFetching(peer)),
    )
    try {
      await Promise.all(loops)
    } finally {
      end()
      await Promise.allSettled(loops)
      signal.removeEventListener('abort', end)
      this.#patience?.cancel()
    }

    if (this.#options.plan.isComplete()) return 'complete'
    return this.#isOverdue ? 'overdue' : 'failed'
  }

  async #keepFetching(peer: PeerName): Promise<void> {
    const { clock, onProgress, hasNewPeer } = this.#dependencies
    const { signal } = this.#done
    while (!signal.aborted && this.#sources.has(peer)) {
      if (hasNewPeer()) this.#startPatience()
      const pieces = this.#takePieces(peer)
      if (pieces.length === 0) {
        await sleep(clock, PIECES_RETRY_MS, this.#changed.signal, signal)
        continue
      }

      const hasFailed = !(await this.#fetchPieces(peer, await this.#acceptStaged(pieces)))
      for (const piece of pieces) this.#requested.get(piece)?.peers.delete(peer)
      if (this.#options.plan.isComplete()) return this.#done.abort()

      const changed = this.#changed
      this.#changed = new AbortController()
      changed.abort()
      onProgress()
      await (hasFailed ? sleep(clock, PIECES_RETRY_MS, signal) : clock.pause())
    }
  }

  /** Assigns pieces that no peer owes, or else overdue ones. */
  #takePieces(peer: PeerName): readonly MissingPiece[] {
    const now = this.#dependencies.clock.monotonic()
    const [free, overdue]: [MissingPiece[], MissingPiece[]] = [[], []]
    for (const piece of this.#options.plan.missing()) {
      const { peers, at = 0 } = this.#requested.get(piece) ?? {}
      if (!peers?.size) free.push(piece)
      else if (!peers.has(peer) && now - at >= PIECES_HEDGE_MS) overdue.push(piece)
      if (free.length === MAX_PIECES_PER_REQUEST) break
    }

    const taken = free.length > 0 ? free : overdue.slice(0, MAX_PIECES_PER_REQUEST)
    for (const piece of taken) {
      const peers = this.#requested.get(piece)?.peers ?? new Set<PeerName>()
      this.#requested.set(piece, { peers: peers.add(peer), at: now })
    }
    return taken
  }

  /** Returns the pieces that are not on disk, or have changed since. */
  async #acceptStaged(pieces: readonly MissingPiece[]): Promise<readonly MissingPiece[]> {
    const left: MissingPiece[] = []
    for (const piece of pieces) {
      const bytes = this.#lookedUp.has(piece) ? undefined : await this.#dependencies.staged.load(piece)
      this.#lookedUp.add(piece)
      if (bytes === undefined || this.#accept(piece, bytes) === 'bad-piece') left.push(piece)
    }
    return left
  }

  /** Returns false if the peer has failed. */
  async #fetchPieces(peer: PeerName, pieces: readonly MissingPiece[]): Promise<boolean> {
    if (pieces.length === 0) return true
    const { transport, logger, staged } = this.#dependencies
    const { height } = this.#options
    const received = await fetchSnapshotPieces(
      peer,
      { height, pieces },
      this.#dependencies,
      this.#done.signal,
    )

    const accepted: [MissingPiece, Uint8Array][] = []
    for (const [piece, bytes] of received.map((bytes, i) => [pieces[i] as MissingPiece, bytes] as const)) {
      const outcome = this.#accept(piece, bytes)
      if (outcome === 'accepted') accepted.push([piece, bytes])
      if (outcome !== 'bad-piece') continue

      logger.warn('a peer sent a wrong piece of the state', { peer, height, piece: piece.kind })
      transport.penalise(peer, PENALTY_BAD_BLOCK, 'a wrong piece of the state')
      this.#dropSource(peer)
      break
    }
    await staged.save(accepted)

    const failures = this.#sources.get(peer)
    if (failures === undefined) return false
    if (received.length === 0 && failures + 1 >= MAX_FAILED_REQUESTS) this.#dropSource(peer)
    else this.#sources.set(peer, received.length === 0 ? failures + 1 : 0)
    return received.length > 0
  }

  #accept(piece: MissingPiece, bytes: Uint8Array): 'accepted' | 'bad-piece' | 'not-missing' {
    const changes = this.#options.plan.accept(piece, bytes)
    if (!changes.ok) return changes.error.code
    for (const change of changes.value) this.image.push(change)
    return 'accepted'
  }

  #dropSource(peer: PeerName): void {
    this.#sources.delete(peer)
    this.#startPatience()
  }

  #startPatience(): void {
    this.#patience ??= this.#dependencies.clock.setTimer(this.#options.patienceMs, () => {
      this.#isOverdue = true
      this.#done.abort()
    })
  }
}
