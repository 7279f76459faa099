/**
 * Shares the thread's time between connections.
 *
 * Node.js delivers up to 2 MiB from a socket at once, which may be 170,000 frames. So once a connection has
 * caused SLICE_WORK units of work, it stops reading and waits for its next turn. This also slows down the
 * sender.
 *
 * Turns rotate among remote hosts (IP addresses) rather than connections, because one host may have hundreds
 * of connections. A browser's WebSocket cannot be paused, so connections in a browser never wait.
 */
import type { MessageStream } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { assert } from '../../core/base/assert.ts'
import { CLOSE_TIMEOUT_MS } from '../limits.ts'
import { NetworkError } from '../network-error.ts'
import { hostOfMultiaddr } from '../sockets/connection-pruning.ts'
import { monotonicNowMs } from '../tuning.ts'
import { CONNECTIONS_PER_SLICE, MAX_CONNECTION_REPLIES, SLICE_WORK } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'
import { patchByteListToMergeChunks } from './merged-chunks.ts'

interface RawConnection {
  readonly remoteAddr: Multiaddr
  readonly readBuffer: object
  onData(data: Uint8Array): void
}

interface WebSocketConnection {
  readonly websocket: Socket
}

/** A TCP socket, a WebSocket from the `ws` package, or a browser's WebSocket. */
interface Socket {
  readonly bufferedAmount?: number
  pause?(): void
  resume?(): void
  on?(event: 'ping' | 'pong' | 'end' | 'close', listener: () => void): void
  destroy?(): void
}

/** The functions that the multiplexer uses to limit the work that a connection causes. */
export interface ConnectionPacer {
  isWaiting(): boolean
  spend(work: number): void
  unsentBytes(): number
  /** When the last bytes arrived, by `monotonicNowMs`. */
  receivedAt(): number
  /**
   * Marks the connection as established, so that the limits for the handshake no longer apply. `onTurn` is
   * called each time the connection gets its turn after waiting, before the socket is read again.
   */
  establish(onTurn: () => void): void
}

const pacers = new WeakMap<object, ConnectionPacer>()
/** The waiting connections of each host. The most recently served host is last in the map. */
const waitingByHost = new Map<string, (() => void)[]>()

/** Returns the `ConnectionPacer` of a connection that {@link paceConnection} has patched. */
export function pacerOf(connection: object): ConnectionPacer {
  const pacer = pacers.get(connection)
  assert(pacer !== undefined, 'each connection is paced from its start')
  return pacer
}

/** Returns when an established connection last received bytes, by `monotonicNowMs`. */
export function lastReceivedAt(connection: object): number {
  const { maConn } = requireLibp2pInternals<{ maConn: object }>(connection, 'connection', {
    maConn: 'object',
  })
  return pacerOf(maConn).receivedAt()
}

/**
 * Patches a raw transport connection so that it takes turns with the others, and returns it. Call this before
 * the handshake.
 */
export function paceConnection<C extends MessageStream>(connection: C): C {
  const inside = requireLibp2pInternals<RawConnection>(connection, 'connection', {
    remoteAddr: 'object',
    readBuffer: 'object',
    onData: 'function',
  })
  const web = 'websocket' in connection ? requireWebSocketInternals(connection) : undefined
  const socket =
    web?.websocket ??
    requireLibp2pInternals<{ socket: Socket }>(connection, 'TCP connection', { socket: 'object' }).socket
  patchByteListToMergeChunks(inside.readBuffer)

  const host = hostOfMultiaddr(inside.remoteAddr)
  let work = 0
  let receivedAt = monotonicNowMs()
  let isWaiting = false
  let onTurn: (() => void) | undefined
  const resumeReading = (): void => {
    work = 0
    isWaiting = false
    onTurn?.()
    if (!isWaiting) socket.resume?.()
  }
  const spend = (units: number): void => {
    work += units
    if (work < SLICE_WORK || isWaiting || socket.pause === undefined) return
    isWaiting = true
    socket.pause()
    if (waitingByHost.size === 0) setImmediate(resumeWaitingConnections)
    const queue = waitingByHost.get(host) ?? []
    queue.push(resumeReading)
    waitingByHost.set(host, queue)
  }

  const onData = inside.onData.bind(inside)
  inside.onData = (data) => {
    receivedAt = monotonicNowMs()
    onData(data)
    // During the handshake the multiplexer does not count frames yet. So assume the worst case, and count one
    // unit of work for every two bytes.
    spend(onTurn === undefined ? 1 + data.byteLength / 2 : 1)
  }

  if (web === undefined) destroySocketAfterHalfClose(socket)
  else for (const event of ['ping', 'pong'] as const) socket.on?.(event, () => spend(1))

  limitNegotiationReplies(connection, MAX_CONNECTION_REPLIES, () => onTurn !== undefined)
  pacers.set(connection, {
    isWaiting: () => isWaiting,
    spend,
    receivedAt: () => receivedAt,
    unsentBytes: () => connection.writeBufferLength + (socket.bufferedAmount ?? 0),
    establish: (listener) => {
      onTurn = listener
    },
  })
  return connection
}

function requireWebSocketInternals(connection: object): WebSocketConnection {
  return requireLibp2pInternals<WebSocketConnection>(connection, 'WebSocket connection', {
    websocket: 'object',
  })
}

/**
 * Destroys a TCP socket soon after the peer has closed it for writing (a half-close), because libp2p stops
 * tracking the connection at that point. Otherwise, if the peer never reads, the socket and its unsent data
 * would stay forever and count against no limit.
 */
function destroySocketAfterHalfClose(socket: Socket): void {
  socket.on?.('end', () => {
    const timer = setTimeout(() => socket.destroy?.(), CLOSE_TIMEOUT_MS)
    socket.on?.('close', () => clearTimeout(timer))
  })
}

function resumeWaitingConnections(): void {
  const turns: (() => void)[] = []
  // A host with more waiting connections is put back at the end of the map, where this loop visits it again.
  for (const [host, queue] of waitingByHost) {
    waitingByHost.delete(host)
    const resumeReading = queue.shift()
    assert(resumeReading !== undefined, 'a host is listed only while it has waiting connections')
    turns.push(resumeReading)
    if (queue.length > 0) waitingByHost.set(host, queue)
    if (turns.length === CONNECTIONS_PER_SLICE) break
  }

  if (waitingByHost.size > 0) setImmediate(resumeWaitingConnections)
  for (const resumeReading of turns) resumeReading()
}

/**
 * Ends a protocol negotiation that needs more than `max` replies. Without this limit, multistream-select
 * would answer any number of proposed protocols.
 */
export function limitNegotiationReplies(stream: MessageStream, max: number, isAgreed: () => boolean): void {
  const send = stream.send.bind(stream)
  let replies = 0
  stream.send = (data) => {
    if (!isAgreed() && ++replies > max) throw new NetworkError('too-large', 'too many proposals of protocols')
    return send(data)
  }
}
