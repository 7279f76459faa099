/**
 * Remembers the height of each peer, and which peers not to ask for a while. A height is what the peer last
 * claimed or showed. If it does not deliver the blocks, the height is lowered, so that the node does not wait
 * for a peer because of its claim alone.
 */
import { RecentMap } from '../../core/base/index.ts'
import type { PeerName, Transport } from '../../network/index.ts'
import type { Clock } from '../clock.ts'
import { MAX_KNOWN_PEERS, STATUS_SILENCE_MS } from './limits.ts'

interface Standing {
  readonly height: number
  /** The peer is not asked for blocks before this time. All times here are of the monotonic clock. */
  readonly avoidedUntil: number
  /** When the peer was last asked for blocks, or else first noted. The peer that waited longest is next. */
  readonly askedAt: number
  /** Whether the peer delivered all blocks of its last request in time. Such peers are preferred. */
  readonly hasServed: boolean
  /**
   * How far the peer's clock was at least ahead of ours at its last status, or behind if negative. 0 if the
   * duration of the request explains it.
   */
  readonly clockLeadMs?: number
  /**
   * Since when the peer has answered each time, and when it did so last. Absent if it did not answer the last
   * time.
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

  /** How far the peer's clock is ahead of ours, if it has sent a status. */
  clockLeadMs(peer: PeerName): number | undefined {
    return this.#of(peer).clockLeadMs
  }

  /**
   * Since when the peer has answered all questions for its status. Undefined if it did not answer the last
   * one.
   */
  answersSince(peer: PeerName): number | undefined {
    return this.#of(peer).answers?.since
  }

  worthAsking(): readonly PeerName[] {
    const now = this.#clock.monotonic()
    return this.#connected().filter((peer) => this.#of(peer).silentUntil <= now)
  }

  /** Takes a peer's status. `askedAt` is the time of the request by our wall clock. */
  answered(
    peer: PeerName,
    { height, time }: { readonly height: number; readonly time: number },
    askedAt: number,
  ): void {
    const now = this.#clock.now()
    const clockLeadMs = time > now ? time - now : Math.min(0, time - askedAt)
    const last = this.#clock.monotonic()
    const before = this.#of(peer).answers
    // A peer that was away was not asked meanwhile.
    const isAgain = before !== undefined && last - before.last <= STATUS_SILENCE_MS
    this.#change(peer, { height, clockLeadMs, answers: { since: isAgain ? before.since : last, last } })
  }

  silent(peer: PeerName): void {
    const silentUntil = this.#clock.monotonic() + STATUS_SILENCE_MS
    this.#change(peer, this.hasAnswered(peer) ? { answers: undefined } : { silentUntil })
  }

  /** Takes note that a peer named a height as final. Returns false if this was known. */
  claims(peer: PeerName, height: number): boolean {
    if (height <= this.#of(peer).height) return false
    this.#change(peer, { height })
    return true
  }

  /** A quorum has finalised this height, so assume that every peer has it. */
  claimForAll(height: number): void {
    for (const peer of this.#connected()) this.claims(peer, height)
  }

  /** Lowers a peer's height to what it has delivered. */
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
   * Connected peers above a height that may be asked for blocks. Kept peers come first, because strangers can
   * claim a height with any number of peer ids. Then come peers that delivered their last request, then those
   * that waited longest.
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
