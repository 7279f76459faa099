/**
 * Remembers the height of each peer, and which peers not to ask for a while. The height is the peer's last
 * claim. It is lowered if the peer does not deliver the blocks, so that the node does not wait for a peer
 * because of its claim alone.
 */
import { RecentMap } from '../../core/base/index.ts'
import type { PeerName, Transport } from '../../network/index.ts'
import type { Clock } from '../clock.ts'
import { MAX_KNOWN_PEERS, STATUS_SILENCE_MS } from './limits.ts'

interface Standing {
  readonly height: number
  /** The peer is not asked for blocks before this time. All times here are of the monotonic clock. */
  readonly avoidedUntil: number
  /**
   * When the peer was last asked for blocks, or else first seen. The peer that has waited longest is next.
   */
  readonly askedAt: number
  /** Whether the peer delivered all blocks of its last request in time. Such peers are preferred. */
  readonly hasServed: boolean
  /**
   * How far the peer's clock was at least ahead of ours at its last status; negative if it was behind. 0 if
   * the duration of the request explains the difference.
   */
  readonly clockLeadMs?: number
  /**
   * The times of the first and last answer in the peer's current run of answers. Absent after a missed one.
   */
  readonly answers?: { readonly since: number; readonly last: number } | undefined
  /**
   * A peer that never answered is not asked for its status before this time. Most such peers are clients,
   * which do not answer.
   */
  readonly silentUntil: number
}

const UNKNOWN: Standing = { height: 0, avoidedUntil: 0, askedAt: 0, hasServed: false, silentUntil: 0 }

export class Standings {
  readonly #clock: Clock
  readonly #transport: Transport
  readonly #peers = new RecentMap<Standing>(MAX_KNOWN_PEERS)

  constructor(dependencies: { readonly clock: Clock; readonly transport: Transport }) {
    this.#clock = dependencies.clock
    this.#transport = dependencies.transport
  }

  heightOf(peer: PeerName): number | undefined {
    return this.#peers.get(peer)?.height
  }

  /** Whether a peer has sent a status, which only nodes do. */
  hasAnswered(peer: PeerName): boolean {
    return this.#of(peer).clockLeadMs !== undefined
  }

  /** Returns how far the peer's clock is ahead of ours, if it has sent a status. */
  clockLeadMs(peer: PeerName): number | undefined {
    return this.#of(peer).clockLeadMs
  }

  /** Returns since when the peer has answered all status requests, or undefined if it missed the last one. */
  answersSince(peer: PeerName): number | undefined {
    return this.#of(peer).answers?.since
  }

  worthAsking(): readonly PeerName[] {
    const now = this.#clock.monotonic()
    return this.#connected().filter((peer) => this.#of(peer).silentUntil <= now)
  }

  /** Records a peer's status. `askedAt` is the time of the request by our wall clock. */
  answered(
    peer: PeerName,
    { height, time }: { readonly height: number; readonly time: number },
    askedAt: number,
  ): void {
    const now = this.#clock.now()
    const clockLeadMs = time > now ? time - now : Math.min(0, time - askedAt)
    const last = this.#clock.monotonic()
    const before = this.#of(peer).answers
    // After a long gap the run of answers begins anew, because a disconnected peer is not asked.
    const isAgain = before !== undefined && last - before.last <= STATUS_SILENCE_MS
    this.#change(peer, { height, clockLeadMs, answers: { since: isAgain ? before.since : last, last } })
  }

  silent(peer: PeerName): void {
    const silentUntil = this.#clock.monotonic() + STATUS_SILENCE_MS
    this.#change(peer, this.hasAnswered(peer) ? { answers: undefined } : { silentUntil })
  }

  /** Records that a peer named a height as final. Returns false if this was known. */
  claims(peer: PeerName, height: number): boolean {
    if (height <= this.#of(peer).height) return false
    this.#change(peer, { height })
    return true
  }

  /** Assumes that every peer has a height that a quorum has finalised. */
  claimForAll(height: number): void {
    for (const peer of this.#connected()) this.claims(peer, height)
  }

  /** Lowers a peer's height to the last block that it has delivered. */
  showed(peer: PeerName, height: number): void {
    this.#change(peer, { height: Math.min(height, this.#of(peer).height) })
  }

  asked(peer: PeerName): void {
    this.#change(peer, { askedAt: this.#clock.monotonic(), hasServed: false })
  }

  served(peer: PeerName): void {
    this.#change(peer, { hasServed: true })
  }

  avoid(peer: PeerName, forMs: number): void {
    const until = this.#clock.monotonic() + forMs
    this.#change(peer, { avoidedUntil: Math.max(until, this.#of(peer).avoidedUntil), hasServed: false })
  }

  /**
   * Lists the connected peers above a height that may be asked for blocks. Kept peers come first, because
   * strangers can claim a height with any number of peer ids. Next are peers that delivered their last
   * request, then the peers that have waited longest.
   */
  above(height: number): readonly { readonly peer: PeerName; readonly height: number }[] {
    const now = this.#clock.monotonic()
    return this.#connected()
      .map((peer) => ({ peer, isKept: this.#transport.isKept?.(peer) === true, ...this.#of(peer) }))
      .filter((one) => one.height > height && one.avoidedUntil <= now)
      .sort(
        (a, b) =>
          Number(b.isKept) - Number(a.isKept) ||
          Number(b.hasServed) - Number(a.hasServed) ||
          a.askedAt - b.askedAt,
      )
  }

  #connected(): readonly PeerName[] {
    return this.#transport.peers().map(({ id }) => id)
  }

  #of(peer: PeerName): Standing {
    return this.#peers.get(peer) ?? UNKNOWN
  }

  #change(peer: PeerName, change: Partial<Standing>): void {
    // A new peer id joins the end of the line.
    const before = this.#peers.get(peer) ?? { ...UNKNOWN, askedAt: this.#clock.monotonic() }
    this.#peers.set(peer, { ...before, ...change })
  }
}
