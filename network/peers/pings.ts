/**
 * Detects connections whose peer has stopped responding. This replaces libp2p's own connection monitor, which
 * closes healthy connections in two cases:
 * - If the wall clock is set back by an hour, it closes all connections.
 * - If a peer pauses for ten seconds, it sends a second ping while the first is pending. Only one ping is
 *   allowed at a time, so the connection is closed.
 *
 * Silence is measured by counting checks rather than by the clock, so that a node that wakes from suspension
 * does not think that its peers were silent.
 */
import type { Connection, Libp2p } from '@libp2p/interface'
import { LATE_ANSWER_MS, PING_INTERVAL_MS, PING_TIMEOUT_MS, SILENCE_CHECK_MS } from '../limits.ts'
import { muxerOf } from '../patches/muxer.ts'
import { isOpen } from '../sockets/connection-pruning.ts'

const CHECKS_BEFORE_PING: number = PING_INTERVAL_MS / SILENCE_CHECK_MS
const CHECKS_BEFORE_END: number = CHECKS_BEFORE_PING + PING_TIMEOUT_MS / SILENCE_CHECK_MS

/**
 * Checks all connections of a node every SILENCE_CHECK_MS, and pings the silent ones. Calls `onLate` if an
 * answer takes LATE_ANSWER_MS, and `onSilent` once if a peer has been silent for PING_INTERVAL_MS plus
 * PING_TIMEOUT_MS. Records the ping times in the metric that libp2p's own monitor would use. Returns a
 * function that stops the checks.
 */
export function startPingingPeers(
  libp2p: Libp2p,
  onLate: (connection: Connection) => void,
  onSilent: (connection: Connection) => void,
): () => void {
  const times = libp2p.metrics?.registerMetricGroup('libp2p_connection_monitor_ping_time_milliseconds')
  const silences = new WeakMap<Connection, number>()
  const pinged = new WeakSet<Connection>()
  let average: number | undefined

  const checkSilence = async (connection: Connection): Promise<void> => {
    const silence = (silences.get(connection) ?? 0) + 1
    silences.set(connection, silence)
    if (silence === CHECKS_BEFORE_END) onSilent(connection)
    if (silence < CHECKS_BEFORE_PING || silence >= CHECKS_BEFORE_END || pinged.has(connection)) return

    pinged.add(connection)
    const lateTimer = setTimeout(onLate, LATE_ANSWER_MS, connection)
    const startedAt = performance.now()
    try {
      // A ping of yamux costs far less than a stream of libp2p's ping protocol.
      await muxerOf(connection).ping()
    } catch {
      return
    } finally {
      clearTimeout(lateTimer)
      pinged.delete(connection)
    }

    silences.set(connection, 0)
    const roundTripMs = performance.now() - startedAt
    average = average === undefined ? roundTripMs : 0.9 * average + 0.1 * roundTripMs
    times?.update({ success: roundTripMs, successMovingAverage: average })
  }

  const timer = setInterval(
    () => libp2p.getConnections().filter(isOpen).forEach(checkSilence),
    SILENCE_CHECK_MS,
  )
  return () => clearInterval(timer)
}
