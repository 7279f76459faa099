/**
 * Keeps a connection open to a peer that is listed in the settings or the genesis file. If the connection is
 * lost, redials indefinitely with exponential backoff.
 */
import { REDIAL_CAP_MS, REDIAL_FIRST_MS } from '../limits.ts'

export interface PersistentPeer {
  readonly isConnected: () => boolean
  readonly dial: (signal: AbortSignal) => Promise<unknown>
  /** Waits for `ms` milliseconds. May resolve or reject early if the signal is aborted. */
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>
  /** Waits until the host checks its connections again. May reject if the host stops. */
  readonly nextCheck: () => Promise<void>
  /** Called when a dial fails, but only once for each outage. */
  readonly onFailure: (error: unknown) => void
}

/** Keeps the peer connected until the signal is aborted. Never rejects. */
export async function keepConnected(peer: PersistentPeer, signal: AbortSignal): Promise<void> {
  let waitMs = REDIAL_FIRST_MS
  let isReported = false
  while (!signal.aborted) {
    try {
      if (!peer.isConnected()) await peer.dial(signal)
      waitMs = REDIAL_FIRST_MS
      isReported = false
      await peer.nextCheck()
    } catch (error) {
      if (signal.aborted) return
      if (!isReported) peer.onFailure(error)
      isReported = true
      await peer.sleep(waitMs, signal).catch(() => undefined)
      waitMs = Math.min(2 * waitMs, REDIAL_CAP_MS)
    }
  }
}
