/**
 * Tells a client when to read elections again, so that it need not poll. Two peers each hold a `watch`
 * request until an election changes, so one silent or lying peer hides nothing. Their responses prove
 * nothing, and only cause certified reads. A peer that invents changes makes the client poll, and so does a
 * lack of peers that hold a request. The first peer can send a voter's proofs with its response, which saves
 * that read.
 *
 * All waiting is done by short calls of the reader's `sleep`, one after the other. So no timer outlives a
 * wait, and a caller can end the wait by making `sleep` throw.
 */

import { setOf } from '../../core/base/collections.ts'
import { unique } from '../../core/base/lists.ts'
import { memoize } from '../../core/base/memoize.ts'
import { ok } from '../../core/base/result.ts'
import { MAX_WATCH_MS, MAX_WATCHED_SUBJECTS } from '../../network/limits.ts'
import {
  decodeChanges,
  encodeWatchRequest,
  type VoterRequest,
  type WatchResponse,
  type WatchScope,
} from '../../network/messages/voting.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { PeerName } from '../../network/types.ts'
import {
  POLL_INTERVAL_MS,
  READ_ANYWAY_MS,
  READ_PEERS,
  WATCH_GRACE_MS,
  WATCH_RETRY_MS,
  WATCHED_NAMES_MAX,
  WATCHED_PROOFS_MS,
  WATCHES_MAX,
} from '../limits.ts'
import type { PeerSet } from '../rpc/peer-set.ts'
import type { ChangeHint, UncheckedResponse } from '../rpc/query.ts'
import { type ChainReader, oneChunk } from './certified-reads.ts'

export interface WatchWait {
  /** The uuids of the elections. The id of a poll or a series stands for its members, and '' for all. */
  readonly subjects: readonly string[]
  /** The look-up that the caller will make if its election changes. See {@link ElectionWatch.newsOf}. */
  readonly voter?: VoterRequest | undefined
  /** Minimum length of the wait, and minimum time between two requests to a peer. */
  readonly pauseMs: number
  /** Maximum length of the wait. */
  readonly maxMs?: number
  /** Whether the wait is over, usually because `changedAt` is above the height of the caller's last read. */
  readonly isDue: () => boolean
}

/** A peer that is asked for changes. */
interface Lane {
  /** The peer has told all changes up to this height. */
  since: number
  /** The time from which the pause before the next request counts. */
  askedAt: number
  /** Present while the peer holds a request. */
  request: AbortController | undefined
  /** The election whose proofs the last request asked for. */
  proofsOf?: string | undefined
  /** Whether the client has waited in vain for this peer's proofs. */
  isLate?: boolean
}

/** The watches of a client that may hold requests now. */
const holdersOf = memoize((_: PeerSet) => new Set<ElectionWatch>())

/** The page, if the client runs in a browser. */
interface Page extends EventTarget {
  readonly hidden: boolean
}

/** A watch for changes above the height `since`. The caller must `release` it. */
export class ElectionWatch {
  readonly #reader: ChainReader
  readonly #scope: WatchScope
  readonly #since: number
  readonly #page: Page | undefined
  readonly #lanes = new Map<PeerName, Lane>()
  /** The peers that failed to hold a request. They get another chance when no other peer is left. */
  readonly #failed = new Set<PeerName>()
  /** The height of each election's last change, as far as peers have named it. */
  readonly #named = new Map<string, number>()
  /** Any election may have changed at this height. */
  #unnamedAt: number
  #subjects: readonly string[] = []
  #voter: VoterRequest | undefined
  #proofs: (UncheckedResponse & { readonly uuid: string; readonly height: number }) | undefined
  #lanesNeeded = READ_PEERS
  #searchAt = Number.NEGATIVE_INFINITY
  /** Whether the caller should read once, to find out if the connection works. */
  #isInDoubt = false

  /** A watch for a screen rests while its page is hidden. Others go on. */
  constructor(reader: ChainReader, scope: WatchScope, since: number, isForScreen = true) {
    this.#page = isForScreen ? (globalThis as { document?: Page }).document : undefined
    this.#reader = reader
    this.#scope = scope
    this.#since = since
    this.#unnamedAt = since
  }

  /** Whether too few peers hold a request, so that the caller must read after each pause. */
  get isPolling(): boolean {
    if (this.#page?.hidden) return false
    return this.#lanes.size < this.#lanesNeeded || !holdersOf(this.#reader.peers).has(this)
  }

  /** Returns the greatest height at which this election, or else any election, may have changed. */
  changedAt(uuid?: string): number {
    if (this.isPolling) return Number.POSITIVE_INFINITY
    return Math.max(this.#unnamedAt, ...(uuid === undefined ? this.#named.values() : [this.namedAt(uuid)]))
  }

  /** Returns the greatest height for which a peer has named this election as changed, or 0. */
  namedAt(uuid: string): number {
    return this.#named.get(uuid) ?? 0
  }

  /** Returns what helps to look the voter up in an election that has changed at the height `since`. */
  newsOf(uuid: string, since: number): ChangeHint {
    const proofs = this.#proofs?.uuid === uuid && this.#proofs.height >= since ? this.#proofs : undefined
    if (proofs !== undefined) this.#proofs = undefined
    const late = [...this.#lanes].filter(([, { isLate }]) => isLate)
    return { since, received: proofs, askedLast: setOf(late, ([peer]) => peer) }
  }

  /** Waits until the caller should read again. The peers go on holding their requests afterwards. */
  async next({ subjects, voter, pauseMs, maxMs = READ_ANYWAY_MS, isDue }: WatchWait): Promise<void> {
    const { now, sleep } = this.#reader
    const until = now() + maxMs
    this.#voter = voter
    this.#setSubjects(subjects)
    this.#renew(pauseMs)

    await sleep(pauseMs)
    while (!isDue() && (this.#page?.hidden || (!this.#isInDoubt && now() < until))) {
      this.#renew(pauseMs)
      await sleep(POLL_INTERVAL_MS)
    }
    this.#isInDoubt = false
    await this.#waitForProofs()
  }

  /** Waits a moment if one peer has named a change, and the other has not sent its proofs yet. */
  async #waitForProofs(): Promise<void> {
    const { now, sleep } = this.#reader
    const until = now() + WATCHED_PROOFS_MS
    for (const [peer, lane] of [...this.#lanes]) {
      const isAwaited = (): boolean =>
        lane.request !== undefined && !lane.isLate && this.namedAt(lane.proofsOf ?? '') > lane.since
      while (isAwaited() && now() < until) await sleep(POLL_INTERVAL_MS)
      if (!isAwaited()) continue
      // The first lane asks for proofs, so the other peer gets that task.
      lane.isLate = true
      this.#lanes.delete(peer)
      this.#lanes.set(peer, lane)
    }
  }

  /** Ends the requests. A further wait sends new ones, and misses no change. */
  readonly release = (): void => {
    holdersOf(this.#reader.peers).delete(this)
    this.#proofs = undefined
    this.#page?.removeEventListener('visibilitychange', this.release)
    for (const lane of this.#lanes.values()) {
      lane.request?.abort()
      lane.request = undefined
      lane.askedAt = Number.NEGATIVE_INFINITY
    }
  }

  #setSubjects(wanted: readonly string[]): void {
    const distinct = unique(wanted)
    const needed = distinct.filter(
      (subject) => !distinct.some((other) => other !== subject && subject.startsWith(other)),
    )
    const subjects = needed.length > MAX_WATCHED_SUBJECTS ? [''] : needed
    if (JSON.stringify(subjects) === JSON.stringify(this.#subjects)) return
    this.#subjects = subjects
    this.release()
    for (const lane of this.#lanes.values()) lane.since = this.#since
  }

  /** Sends the requests that are missing, and gives up those that are overdue. */
  #renew(pauseMs: number): void {
    // A hidden page holds no request, because all tabs share six connections to a host, and because the
    // connections of a sleeping telephone die.
    if (this.#page?.hidden) return
    const holders = holdersOf(this.#reader.peers)
    if (!holders.has(this) && holders.size >= WATCHES_MAX) return
    holders.add(this)
    this.#page?.addEventListener('visibilitychange', this.release)

    const now = this.#reader.now()
    for (const [peer, lane] of this.#lanes) {
      if (lane.request === undefined && now - lane.askedAt >= pauseMs) void this.#ask(peer, lane)
      else if (lane.request !== undefined && now - lane.askedAt > MAX_WATCH_MS + WATCH_GRACE_MS)
        this.#fail(peer)
    }
    if (this.#lanes.size < this.#lanesNeeded && now >= this.#searchAt) void this.#search()
  }

  /** Finds peers for the free lanes. */
  async #search(): Promise<void> {
    const { peers, now } = this.#reader
    this.#searchAt = Number.POSITIVE_INFINITY
    // This query only dials and sends nothing, because `query` would count a peer that waits as late.
    const { answers, silent } = await peers.query(
      {
        protocol: 'watch',
        request: new Uint8Array(0),
        except: new Set([...this.#lanes.keys(), ...this.#failed]),
        read: async () => ok(undefined),
      },
      READ_PEERS - this.#lanes.size,
    )

    for (const { peer } of answers) {
      const lane: Lane = { since: this.#since, askedAt: Number.NEGATIVE_INFINITY, request: undefined }
      this.#lanes.set(peer, lane)
      if (holdersOf(peers).has(this)) void this.#ask(peer, lane)
    }

    const isOnlyPeer = this.#lanes.size === 1 && this.#failed.size + silent.length === 0
    this.#lanesNeeded = isOnlyPeer ? 1 : READ_PEERS
    this.#searchAt = now() + (answers.length > 0 ? 0 : WATCH_RETRY_MS)
    if (answers.length === 0) this.#failed.clear()
  }

  async #ask(peer: PeerName, lane: Lane): Promise<void> {
    const request = new AbortController()
    lane.request = request
    lane.askedAt = this.#reader.now()
    const voter = this.#lanes.keys().next().value === peer ? this.#voter : undefined
    lane.proofsOf = voter?.uuid
    if (voter !== undefined) lane.isLate = false

    const [chunk, ...chunks] = await this.#reader.peers
      .collect(peer, {
        protocol: 'watch',
        request: encodeWatchRequest({
          subjects: this.#subjects,
          since: lane.since,
          scope: this.#scope,
          voter,
        }),
        chunksMax: PROTOCOL_LIMITS.watch.chunks,
        bytesMax: PROTOCOL_LIMITS.watch.responseBytes,
        signal: request.signal,
      })
      .catch(() => [])
    if (request.signal.aborted) return

    const response = oneChunk(chunk, decodeChanges)
    // A peer that is still behind after a whole wait is of no use.
    if (!response.ok || response.value.height < lane.since) return this.#fail(peer)

    lane.request = undefined
    lane.since = response.value.height
    if (voter !== undefined && chunks.length > 0)
      this.#proofs = { uuid: voter.uuid, height: lane.since, peer, chunks }
    // Pause before the next request, so that the nodes first answer other telephones.
    if (this.#voter !== undefined && response.value.changed.length > 0) lane.askedAt = this.#reader.now()
    this.#note(response.value)
  }

  #note({ height, changed, isComplete }: WatchResponse): void {
    for (const change of changed)
      this.#named.set(change.uuid, Math.max(change.height, this.namedAt(change.uuid)))
    if (!isComplete) this.#unnamedAt = Math.max(this.#unnamedAt, height)
    if (this.#named.size <= WATCHED_NAMES_MAX) return
    this.#unnamedAt = Math.max(this.#unnamedAt, ...this.#named.values())
    this.#named.clear()
  }

  #fail(peer: PeerName): void {
    this.#lanes.get(peer)?.request?.abort()
    this.#lanes.delete(peer)
    this.#failed.add(peer)
    this.#isInDoubt = true
  }
}
