/**
 * Defines overrides for a transport's default limits. Most are for tests that cannot wait for the real time
 * limits.
 */
import type { DeadlineTimer } from './deadline.ts'
import { PROTOCOL_LIMITS, type ProtocolLimits } from './protocol-limits.ts'
import type { Protocol } from './types.ts'

export interface TransportTuning {
  readonly protocols?: Readonly<Partial<Record<Protocol, Partial<ProtocolLimits>>>>
  readonly scores?: PeerScoreOptions
  /** Replaces `MAX_CONNECTIONS`. */
  readonly maxConnections?: number
  /** Multiplies the limits of connections, for a daemon that may open few files. Default: 1. */
  readonly socketShare?: number
  /**
   * The clock that is used to score peers and to detect duplicate messages, in milliseconds. It must never
   * run backwards. Default: `monotonicNowMs`.
   */
  readonly now?: () => number
  /**
   * Sets the timers for the time limits of requests, and for the check of gossip streams. A memory transport
   * uses it for all time limits. Default: the system's timers.
   */
  readonly setTimer?: DeadlineTimer
}

/** Milliseconds since some moment in the past. Changes of the wall clock do not affect it. */
export const monotonicNowMs = (): number => performance.now()

/** The limits of a protocol, with the timer that measures its time limit. */
export type TunedLimits = ProtocolLimits & { readonly setTimer?: DeadlineTimer | undefined }

export function tunedLimitsOf(tuning: TransportTuning | undefined, protocol: Protocol): TunedLimits {
  return { ...PROTOCOL_LIMITS[protocol], ...tuning?.protocols?.[protocol], setTimer: tuning?.setTimer }
}

/** Returns the part of a limit of connections that `socketShare` allows. */
export function scaleSocketLimit(tuning: TransportTuning | undefined, limit: number): number {
  return Math.ceil(limit * (tuning?.socketShare ?? 1))
}

export interface PeerScoreOptions {
  readonly threshold?: number
  readonly denyMs?: number
  readonly maxPeers?: number
}
