/**
 * Remembers the height of each peer, and which peers not to ask for a while. A peer's height is the last
 * height that it claimed. The height is lowered if the peer does not deliver the blocks, so that a false
 * claim cannot keep the node waiting.
 */
import { LruMap } from '../../core/base/lru-map.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import type { Clock } from '../system/time/clock.ts'
import { MAX_KNOWN_PEERS, MAX_TIMED_REQUESTS, STATUS_SILENCE_MS } from './limits.ts'

interface PeerRecord {
  readonly height: number
  /**
   * The peer is not asked for blocks before this time. All times in this record come from the monotonic
   * clock.
   */
  readonly avoidedUntil: number
  /**
   * When the peer was last asked for blocks. For a peer that has never been asked, when it was first seen.
   * The peer with the earliest time is asked next.
   */
  readonly askedAt: number
  /** Whether the peer delivered all the blocks in time when it was last asked. Such peers are preferred. */
  readonly hasServed: boolean
  /**
   * How far ahead of our clock the peer's clock was when it last reported its status, in milliseconds.
   * Negative if the peer's clock was behind. Only the part of the difference that the request's round trip
   * cannot explain is counted, so the value may be 0.
   */
  readonly clockLeadMs?: number
  /** How long the last status requests took. */
  readonly requestsMs?: readonly number[]
  /**
   * The peer has answered every status request since the time `since`, most recently at the time `last`.
   * Absent if the peer did not answer the last request.
   */
  readonly answers?: { readonly since: number; readonly last: number } | undefined
  /**
   * If the peer has never answered, it is not asked for its status again before this time. Most such peers
   * are clients.
   */
  readonly silentUntil: number
  /** When the peer was last connected, but was not asked because of a rest or punctual blocks. */
  readonly skippedAt?: number
}

const UNKNOWN: PeerRecord = { height: 0, avoidedUntil: 0, askedAt: 0, hasServed: false, silentUntil: 0 }

export class PeerHeights {
  readonly #clock: Clock
  readonly #transport: Transport
  readonly #peers = new LruMap<PeerRecord>(MAX_KNOWN_PEERS)

  constructor(dependencies: { readonly clock: Clock; readonly transport: Transport }) {
    this.#clock = dependencies.clock
    this.#transport = dependencies.transport
  }

  heightOf(peer: PeerName): number | undefined {
    return this.#peers.get(peer)?.height
  }

  /** Whether a peer has ever answered a status request. Nodes answer such requests, and clients do not. */
  hasEverSentStatus(peer: PeerName): boolean {
    return this.#recordOf(peer).clockLeadMs !== undefined
  }

  /** Returns how far the peer's clock is ahead of ours, if it has sent a status. */
  peerClockLeadMs(peer: PeerName): number | undefined {
    return this.#recordOf(peer).clockLeadMs
  }

  /**
   * Returns the time since which the peer has answered every status request, or undefined if it missed the
   * last one.
   */
  peerResponsiveSince(peer: PeerName): number | undefined {
    return this.#recordOf(peer).answers?.since
  }

  /** Lists the peers to ask for their status. Skips those that answered within the pause for their height. */
  selectPeersToPoll(pauseMs: (height: number) => number): readonly PeerName[] {
    const now = this.#clock.monotonic()
    return this.#connectedPeers().filter((peer) => {
      const { silentUntil, answers, height } = this.#recordOf(peer)
      const isSkipped = answers !== undefined && now < answers.last + pauseMs(height)
      if (isSkipped) this.#updateRecord(peer, { skippedAt: now })
      return silentUntil <= now && !isSkipped
    })
  }

  /** Records a peer's status. `askedAt` is when the request was sent, according to our wall clock. */
  noteStatus(
    peer: PeerName,
    { height, time }: { readonly height: number; readonly time: number },
    askedAt: number,
  ): void {
    const now = this.#clock.now()
    const clockLeadMs = time > now ? time - now : Math.min(0, time - askedAt)
    this.noteRequestTime(peer, now - askedAt)

    const last = this.#clock.monotonic()
    const before = this.#recordOf(peer).answers
    // Reset `since` after a long gap between answers. The peer was probably disconnected during the gap. It
    // did not miss any request, but only because none was sent.
    const isUnbroken =
      before !== undefined &&
      last - Math.max(before.last, this.#recordOf(peer).skippedAt ?? 0) <= STATUS_SILENCE_MS
    this.#updateRecord(peer, {
      height,
      clockLeadMs,
      answers: { since: isUnbroken ? before.since : last, last },
    })
  }

  noteRequestTime(peer: PeerName, ms: number): void {
    const { requestsMs = [] } = this.#recordOf(peer)
    this.#updateRecord(peer, { requestsMs: [...requestsMs, Math.max(0, ms)].slice(-MAX_TIMED_REQUESTS) })
  }

  /** Returns the time of the fastest of the last status requests. A busy peer delays only some of them. */
  peerRequestMs(peer: PeerName): number | undefined {
    const { requestsMs } = this.#recordOf(peer)
    return requestsMs && Math.min(...requestsMs)
  }

  noteUnansweredPoll(peer: PeerName): void {
    const silentUntil = this.#clock.monotonic() + STATUS_SILENCE_MS
    this.#updateRecord(peer, this.hasEverSentStatus(peer) ? { answers: undefined } : { silentUntil })
  }

  /**
   * Records a peer's claim that a height is final. Returns false if the peer has already claimed that height
   * or a higher one.
   */
  noteClaimedHeight(peer: PeerName, height: number): boolean {
    if (height <= this.#recordOf(peer).height) return false
    this.#updateRecord(peer, { height })
    return true
  }

  /** Assumes that every connected peer has reached this height, which a quorum has finalised. */
  assumeAllPeersReached(height: number): void {
    for (const peer of this.#connectedPeers()) this.noteClaimedHeight(peer, height)
  }

  /** Lowers a peer's recorded height to the height of the last block that it has delivered. */
  lowerHeight(peer: PeerName, height: number): void {
    this.#updateRecord(peer, { height: Math.min(height, this.#recordOf(peer).height) })
  }

  noteBlocksRequested(peer: PeerName): void {
    this.#updateRecord(peer, { askedAt: this.#clock.monotonic(), hasServed: false })
  }

  noteBlocksDelivered(peer: PeerName): void {
    this.#updateRecord(peer, { hasServed: true })
  }

  avoidPeerFor(peer: PeerName, forMs: number): void {
    const until = this.#clock.monotonic() + forMs
    this.#updateRecord(peer, {
      avoidedUntil: Math.max(until, this.#recordOf(peer).avoidedUntil),
      hasServed: false,
    })
  }

  /**
   * Lists the connected peers that claim a height above `height` and may be asked for blocks. Validators and
   * configured peers come first, because an attacker can claim a height under any number of peer ids. Next
   * come the peers that answered their last request in full, then the peers that were least recently asked.
   */
  listPeersAbove(height: number): readonly { readonly peer: PeerName; readonly height: number }[] {
    const now = this.#clock.monotonic()
    return this.#connectedPeers()
      .map((peer) => ({
        peer,
        isPersistent: this.#transport.isPersistent?.(peer) === true,
        ...this.#recordOf(peer),
      }))
      .filter((record) => record.height > height && record.avoidedUntil <= now)
      .sort(
        (a, b) =>
          Number(b.isPersistent) - Number(a.isPersistent) ||
          Number(b.hasServed) - Number(a.hasServed) ||
          a.askedAt - b.askedAt,
      )
  }

  #connectedPeers(): readonly PeerName[] {
    return this.#transport.peers().map(({ id }) => id)
  }

  #recordOf(peer: PeerName): PeerRecord {
    return this.#peers.get(peer) ?? UNKNOWN
  }

  #updateRecord(peer: PeerName, change: Partial<PeerRecord>): void {
    // Treat a new peer as if it had just been asked, so that known peers are asked for blocks first.
    const before = this.#peers.get(peer) ?? { ...UNKNOWN, askedAt: this.#clock.monotonic() }
    this.#peers.set(peer, { ...before, ...change })
  }
}
