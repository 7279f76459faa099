/**
 * Estimates the network's time from verified heads, because the device's clock can be wrong by days. A head
 * proves that its time has come, but one peer can show an old head. So the estimate is *confirmed* only after
 * two peers have answered.
 */
import type { PeerName } from '../../network/types.ts'
import { CLOCK_STEP_MS, READ_PEERS } from '../limits.ts'

export class NetworkClock {
  readonly #monotonic: () => number
  readonly #device: () => number
  /** The peers that have answered since the device last slept. */
  readonly #peers = new Set<PeerName>()
  /** The most that a head's time was ahead of the monotonic clock. */
  #headAhead = Number.NEGATIVE_INFINITY
  #deviceAhead = Number.POSITIVE_INFINITY
  /** How long the device seems to have slept since the last head. */
  #sleptMs = 0

  constructor(monotonic: () => number, device: () => number) {
    this.#monotonic = monotonic
    this.#device = device
  }

  /** Records the time of a verified head that a peer has just shown as its newest. */
  recordHeadTime(time: number, peer: PeerName): void {
    this.#detectSleep()
    this.#sleptMs = 0
    this.#headAhead = Math.max(this.#headAhead, time - this.#monotonic())
    if (this.#peers.size < READ_PEERS) this.#peers.add(peer)
  }

  /** Returns the time of the newest head plus the time since, or minus infinity before the first head. */
  now(): number {
    this.#detectSleep()
    return this.#monotonic() + this.#headAhead + this.#sleptMs
  }

  /** Whether one peer with an old head cannot have held the estimate back. */
  isConfirmedByPeers(): boolean {
    this.#detectSleep()
    return this.#peers.size >= READ_PEERS
  }

  /** The monotonic clock stands still during sleep. A clock that the user sets forward looks the same. */
  #detectSleep(): void {
    const ahead = this.#device() - this.#monotonic()
    const stepMs = ahead - this.#deviceAhead
    this.#deviceAhead = ahead
    if (stepMs <= CLOCK_STEP_MS) return
    this.#sleptMs += stepMs
    this.#peers.clear()
  }
}
