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

export interface Pinging<C extends object> {
  readonly connections: () => readonly C[]
  /** Resolves to true when the peer responds, or to false if the ping fails. Never rejects. */
  readonly ping: (connection: C) => Promise<boolean>
  /** Called once for a connection whose peer has been silent for PING_INTERVAL_MS plus PING_TIMEOUT_MS. */
  readonly onSilent: (connection: C) => void
}

const CHECKS_BEFORE_PING: number = PING_INTERVAL_MS / SILENCE_CHECK_MS
const CHECKS_BEFORE_END: number = CHECKS_BEFORE_PING + PING_TIMEOUT_MS / SILENCE_CHECK_MS

/** Checks all connections every SILENCE_CHECK_MS. Returns a function that stops the checks. */
function watchForSilentConnections<C extends object>({
  connections,
  ping,
  onSilent,
}: Pinging<C>): () => void {
  const silences = new WeakMap<C, number>()
  const pinged = new WeakSet<C>()
  const checkSilence = (connection: C): void => {
    const silence = (silences.get(connection) ?? 0) + 1
    silences.set(connection, silence)
    if (silence === CHECKS_BEFORE_END) onSilent(connection)
    if (silence < CHECKS_BEFORE_PING || silence >= CHECKS_BEFORE_END || pinged.has(connection)) return

    pinged.add(connection)
    ping(connection).then((isAlive) => {
      pinged.delete(connection)
      if (isAlive) silences.set(connection, 0)
    })
  }

  const timer = setInterval(() => connections().forEach(checkSilence), SILENCE_CHECK_MS)
  return () => clearInterval(timer)
}

/**
 * Pings all peers of a node. Calls `onLate` if an answer takes `LATE_ANSWER_MS`. Records the ping times in the
 * metric that libp2p's own monitor would use.
 */
export function startPingingPeers(
  libp2p: Libp2p,
  onLate: (connection: Connection) => void,
  onSilent: (connection: Connection) => void,
): () => void {
  const times = libp2p.metrics?.registerMetricGroup('libp2p_connection_monitor_ping_time_milliseconds')
  let average: number | undefined
  const onAnswer = (roundTripMs: number): void => {
    average = average === undefined ? roundTripMs : 0.9 * average + 0.1 * roundTripMs
    times?.update({ success: roundTripMs, successMovingAverage: average })
  }
  return watchForSilentConnections({
    connections: () => libp2p.getConnections().filter(isOpen),
    ping: (connection) => {
      const timer = setTimeout(() => onLate(connection), LATE_ANSWER_MS)
      return ping(connection, onAnswer).finally(() => clearTimeout(timer))
    },
    onSilent,
  })
}

/**
 * Sends one ping of yamux, which costs far less than a stream of libp2p's ping protocol. `onAnswer` receives
 * the round-trip time in milliseconds.
 */
async function ping(connection: Connection, onAnswer: (ms: number) => void): Promise<boolean> {
  const startedAt = performance.now()
  try {
    await muxerOf(connection).ping()
  } catch {
    return false
  }
  onAnswer(performance.now() - startedAt)
  return true
}
