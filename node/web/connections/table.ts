/**
 * Keeps all connections of a port, and limits their sum. A connection lasts while its voter reads, because a
 * handshake costs more than all of a voter's requests. But it needs memory, so the table makes room:
 *
 * 1. Browsers have one connection for the files and the election, and one without cookies for the code and the
 *    ballot. A connection is *spent* after these, and the table keeps only a few spent ones. A crowded port
 *    closes those too, then those that have been idle for long, and then those that have just become idle. If
 *    the longest idle always went, each voter of a crowd would lose the connection just before the next request.
 * 2. A full port takes the connection of a listener to events, or else one from the host that has most. Listeners
 *    do not make a port crowded.
 * 3. If too many requests run in parallel, a connection with several listeners goes. Otherwise the host that has
 *    most of them loses its busiest connection.
 *
 * No rule closes a connection on which the node works on a ballot.
 *
 * Remaining risks (docs/security/risks.md):
 * - Clients that keep all 8,192 connections busy make a node with TLS use about 800 MB more memory.
 */
import type { Socket } from 'node:net'
import { assert } from '../../../core/base/assert.ts'
import { hostOfIp } from '../../../network/sockets/connection-pruning.ts'
import { type ConnectionLimits, CROWDED_SHARE, MAX_HOST_SHARE } from '../limits.ts'
import { type CallHandler, type CallWire, HttpCall } from './call.ts'
import { WebConnection } from './connection.ts'

interface HostEntry {
  /** The oldest first. */
  readonly connections: Set<WebConnection>
  /** The number of calls beside the first of each connection. */
  parallelCalls: number
}

/** Connections with the time at which each was added, the earliest first. */
type IdleList = Map<WebConnection, number>

export class ConnectionTable {
  readonly #limits: ConnectionLimits
  readonly #handler: CallHandler
  readonly #connections = new Set<WebConnection>()
  readonly #hosts = new Map<string, HostEntry>()
  /** The connections that have had no request yet. A browser does not open them again by itself. */
  readonly #unused: IdleList = new Map()
  /** The idle connections that will hardly be used again. */
  readonly #spent: IdleList = new Map()
  /** The other idle connections: at first, and once the port has had room to keep them. */
  readonly #recent: IdleList = new Map()
  readonly #reading: IdleList = new Map()
  /** The connections whose clients were asked to leave. */
  readonly #closing: IdleList = new Map()
  readonly #listening = new Set<WebConnection>()
  #parallelCalls = 0
  #refusedCount = 0

  constructor(limits: ConnectionLimits, handler: CallHandler) {
    this.#limits = limits
    this.#handler = handler
  }

  get size(): number {
    return this.#connections.size
  }

  /** Counts the connections that were refused or cut off for lack of room since the last call. */
  takeRefusedCount(): number {
    const count = this.#refusedCount
    this.#refusedCount = 0
    return count
  }

  /** Adds a new socket, or destroys it if there is no room. */
  accept(socket: Socket, chunkBytes: number): WebConnection | undefined {
    const host = hostOfIp(socket.remoteAddress ?? '')
    const entry = this.#hosts.get(host) ?? { connections: new Set(), parallelCalls: 0 }
    const destroy = (): void => void socket.destroy()
    if (!this.#makeRoom(host, entry)) {
      this.#refusedCount++
      return void destroy()
    }

    const connection = new WebConnection(host, chunkBytes, { close: destroy, destroy })
    entry.connections.add(connection)
    this.#hosts.set(host, entry)
    this.#connections.add(connection)
    this.#unused.set(connection, performance.now())
    socket.on('close', () => this.#removeConnection(connection))

    this.#closeLongIdleConnections(performance.now())
    return connection
  }

  /** Gives a request to the handler, if there is room for it. */
  dispatchRequest(connection: WebConnection, wire: CallWire, handler: CallHandler = this.#handler): HttpCall {
    const call = new HttpCall(wire, connection)
    if (this.#connections.has(connection)) this.#addCall(connection, call)
    else call.abort()

    if (this.#parallelCalls > this.#limits.maxParallelCalls) {
      const busiest = this.#findListener(({ calls }) => calls.size > 1) ?? this.#findBusiestConnection()
      if (busiest === undefined) call.abort()
      else this.#evict(busiest)
    }

    if (!call.isClosed) handler(call)
    if (call.isListener) {
      this.#listening.add(connection)
      call.onClose(() => {
        if (![...connection.calls].some(({ isListener }) => isListener)) this.#listening.delete(connection)
      })
    }
    return call
  }

  /** Applies the time limits, and the limits of each connection's protocol. */
  enforceLimits(): void {
    const { silenceMs, lingerMs } = this.#limits
    const now = performance.now()
    for (const connection of this.#connections) {
      connection.control.enforceLimits?.(now)
      for (const call of connection.calls) if (now - call.activeAt > silenceMs) call.abort()
    }

    for (const [connection, since] of this.#closing) if (now - since > lingerMs) this.destroy(connection)
    this.#closeLongIdleConnections(now)
  }

  destroy(connection: WebConnection): void {
    connection.control.destroy()
    this.#removeConnection(connection)
  }

  /** Lists the open calls of all connections. */
  listCalls(): readonly HttpCall[] {
    return [...this.#connections].flatMap(({ calls }) => [...calls])
  }

  #addCall(connection: WebConnection, call: HttpCall): void {
    const { calls } = connection
    const entry = this.#hostEntryOf(connection)
    calls.add(call)
    if (calls.size > 1) this.#addParallelCalls(entry, 1)
    this.#removeFromIdleLists(connection)

    call.onClose(() => {
      calls.delete(call)
      if (calls.size > 0) return this.#addParallelCalls(entry, -1)

      const expectsMore = call.method === 'POST' && !call.isLast
      const idle = expectsMore ? this.#recent : this.#spent
      idle.set(connection, performance.now())
    })
  }

  #addParallelCalls(entry: HostEntry, change: number): void {
    entry.parallelCalls += change
    this.#parallelCalls += change
  }

  /** Applies rule 1. */
  #closeLongIdleConnections(now: number): void {
    const { crowdedUnusedMs, crowdedIdleMs, crowdedReadingMs, maxSpent } = this.#limits
    this.#closeExpired(this.#unused, crowdedUnusedMs, now)
    this.#closeExpired(this.#spent, crowdedIdleMs, now, maxSpent)
    this.#closeExpired(this.#reading, crowdedReadingMs, now)
    this.#closeExpired(this.#recent, crowdedIdleMs, now)

    for (const [connection, since] of this.#recent) {
      if (now - since < crowdedIdleMs) break
      this.#recent.delete(connection)
      this.#reading.set(connection, since)
    }
  }

  /** Closes a list's connections after `idleMs`, or after `crowdedMs` while it or the port is crowded. */
  #closeExpired(idle: IdleList, crowdedMs: number, now: number, maxIdle = Number.POSITIVE_INFINITY): void {
    const { maxConnections, crowdedConnections, idleMs } = this.#limits
    const maxUncrowded = Math.min(crowdedConnections, CROWDED_SHARE * maxConnections)
    for (const [connection, since] of idle) {
      const used = this.#connections.size - this.#closing.size - this.#listening.size
      const isCrowded = idle.size > maxIdle || used > maxUncrowded
      if (now - since < (isCrowded ? crowdedMs : idleMs)) break

      idle.delete(connection)
      this.#closing.set(connection, now)
      connection.control.close()
    }
  }

  /** Returns whether a host may have another connection, and evicts an older one if necessary (rule 2). */
  #makeRoom(host: string, entry: HostEntry): boolean {
    const { maxConnections } = this.#limits
    // All clients behind a local proxy have the loopback address.
    const isOverShare = entry.connections.size + 1 > MAX_HOST_SHARE * maxConnections && !isLoopback(host)
    if (!isOverShare && this.#connections.size < maxConnections) return true

    const largest = isOverShare ? entry : maxBy(this.#hosts.values(), ({ connections }) => connections.size)
    assert(largest !== undefined, 'a full port has a host with connections')
    const hasMore = largest.connections.size > entry.connections.size + 1
    const evictable =
      this.#findListener((other) => !isOverShare || other.host === host) ??
      this.#findEvictableConnection(largest, hasMore)
    if (evictable === undefined) return false

    this.#evict(evictable)
    return true
  }

  /** Returns the oldest connection that only listens, among those that are wanted. */
  #findListener(isWanted: (connection: WebConnection) => boolean): WebConnection | undefined {
    for (const connection of this.#listening)
      if (isWanted(connection) && [...connection.calls].every((call) => call.isListener)) return connection
    return undefined
  }

  /**
   * Returns a host's oldest connection that is closing or idle, or else its oldest without a ballot. Unless
   * the host `hasMore` than the newcomer's, it only gives up a connection that is closing.
   */
  #findEvictableConnection({ connections }: HostEntry, hasMore: boolean): WebConnection | undefined {
    let oldestBusy: WebConnection | undefined
    for (const connection of connections) {
      if (this.#closing.has(connection)) return connection
      if (!hasMore) continue
      if (connection.calls.size === 0) return connection
      if (oldestBusy === undefined && !connection.hasBallotInProgress) oldestBusy = connection
    }
    return oldestBusy
  }

  /** Returns the connection that rule 3 evicts, unless each candidate has a ballot. */
  #findBusiestConnection(): WebConnection | undefined {
    const busiestHost = maxBy(this.#hosts.values(), ({ parallelCalls }) => parallelCalls)
    assert(busiestHost !== undefined, 'each parallel call belongs to a host')
    return maxBy(busiestHost.connections, ({ hasBallotInProgress, calls }) =>
      hasBallotInProgress ? 0 : calls.size - 1,
    )
  }

  #evict(connection: WebConnection): void {
    this.#refusedCount++
    this.destroy(connection)
  }

  #removeConnection(connection: WebConnection): void {
    if (!this.#connections.delete(connection)) return
    for (const call of connection.calls) call.abort()
    this.#removeFromIdleLists(connection)

    const { connections } = this.#hostEntryOf(connection)
    connections.delete(connection)
    if (connections.size === 0) this.#hosts.delete(connection.host)
  }

  #removeFromIdleLists(connection: WebConnection): void {
    this.#unused.delete(connection)
    this.#spent.delete(connection)
    this.#recent.delete(connection)
    this.#reading.delete(connection)
    this.#closing.delete(connection)
  }

  #hostEntryOf({ host }: WebConnection): HostEntry {
    const entry = this.#hosts.get(host)
    assert(entry !== undefined, 'the host of a connection has an entry')
    return entry
  }
}

/** Returns the first item with the greatest size above 0. */
function maxBy<T>(items: Iterable<T>, sizeOf: (item: T) => number): T | undefined {
  let largest: T | undefined
  let maxSize = 0
  for (const item of items) {
    const size = sizeOf(item)
    if (size <= maxSize) continue
    largest = item
    maxSize = size
  }
  return largest
}

function isLoopback(host: string): boolean {
  return /^(?:::ffff:)?127\./.test(host) || host === '0:0:0:0'
}
