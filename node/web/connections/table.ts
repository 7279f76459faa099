/**
 * Keeps all connections of a port, and limits their sum. A connection lasts while its voter reads, because a
 * handshake costs more than all of a voter's requests. But it needs memory, so the table makes room:
 *
 * 1. A crowded port closes idle connections. First go those that last carried a file or a receipt: browsers
 *    have one connection for files and one for requests without cookies, and a loaded page needs only the
 *    second. Then go those that have been idle for long, and then those that have just become idle. If the
 *    longest idle always went, each voter of a crowd would lose the connection just before the next request.
 * 2. A full port takes a connection from the host that has most.
 * 3. If too many requests run in parallel, the host that has most of them loses its busiest connection.
 *
 * No rule closes a connection on which the node works on a ballot.
 *
 * Remaining risks (docs/security/risks.md):
 * - Clients that keep all 8,192 connections busy make a node with TLS use about 800 MB more memory.
 */
import type { Socket } from 'node:net'
import { hostOfIp } from '../../../network/index.ts'
import { type ConnectionLimits, CROWDED_SHARE, MAX_HOST_SHARE } from '../limits.ts'
import { type CallHandler, type CallWire, HttpCall } from './call.ts'
import { WebConnection } from './connection.ts'

interface HostEntry {
  /** The oldest first. */
  readonly connections: Set<WebConnection>
  /** The number of calls beside the first of each connection. */
  parallel: number
}

/** Connections with the time at which each was added, the earliest first. */
type Since = Map<WebConnection, number>

export class ConnectionTable {
  readonly #limits: ConnectionLimits
  readonly #handler: CallHandler
  readonly #all = new Set<WebConnection>()
  readonly #hosts = new Map<string, HostEntry>()
  /** The connections that have had no request yet. A browser does not open them again by itself. */
  readonly #unused: Since = new Map()
  /** The idle connections that will hardly be used again. */
  readonly #spent: Since = new Map()
  /** The other idle connections: at first, and once the port has had room to keep them. */
  readonly #recent: Since = new Map()
  readonly #reading: Since = new Map()
  /** The connections whose clients were asked to leave. */
  readonly #closing: Since = new Map()
  #parallel = 0
  #refused = 0

  constructor(limits: ConnectionLimits, handler: CallHandler) {
    this.#limits = limits
    this.#handler = handler
  }

  get size(): number {
    return this.#all.size
  }

  /** Counts the connections that were refused or cut off for lack of room since the last call. */
  takeRefused(): number {
    const count = this.#refused
    this.#refused = 0
    return count
  }

  /** Adds a new socket, or destroys it if there is no room. */
  accept(socket: Socket, chunkBytes: number): WebConnection | undefined {
    const host = hostOfIp(socket.remoteAddress ?? '')
    const entry = this.#hosts.get(host) ?? { connections: new Set(), parallel: 0 }
    const destroy = (): void => void socket.destroy()
    if (!this.#makeRoom(host, entry)) {
      this.#refused++
      return void destroy()
    }
    const connection = new WebConnection(host, chunkBytes, { close: destroy, destroy })
    entry.connections.add(connection)
    this.#hosts.set(host, entry)
    this.#all.add(connection)
    this.#unused.set(connection, performance.now())
    socket.on('close', () => this.#remove(connection))
    this.#closeIdle(performance.now())
    return connection
  }

  /** Gives a request to the handler, if there is room for it. */
  serve(connection: WebConnection, wire: CallWire, handler: CallHandler = this.#handler): HttpCall {
    const call = new HttpCall(wire, connection)
    if (this.#all.has(connection)) this.#add(connection, call)
    else call.abort()
    if (this.#parallel > this.#limits.maxParallelCalls) {
      const { connections } = maxBy(this.#hosts.values(), ({ parallel }) => parallel)!
      const busiest = maxBy(connections, (one) => (one.hasBallot ? 0 : one.calls.size - 1))
      if (busiest === undefined) call.abort()
      else this.#displace(busiest)
    }
    if (!call.isClosed) handler(call)
    return call
  }

  /** Applies the time limits. */
  check(): void {
    const { silenceMs, lingerMs } = this.#limits
    const now = performance.now()
    for (const connection of this.#all) {
      connection.control.check?.(now)
      for (const call of connection.calls) if (now - call.activeAt > silenceMs) call.abort()
    }
    for (const [connection, since] of this.#closing) if (now - since > lingerMs) this.destroy(connection)
    this.#closeIdle(now)
  }

  destroy(connection: WebConnection): void {
    connection.control.destroy()
    this.#remove(connection)
  }

  /** Lists the open calls of all connections. */
  calls(): readonly HttpCall[] {
    return [...this.#all].flatMap(({ calls }) => [...calls])
  }

  #add(connection: WebConnection, call: HttpCall): void {
    const { calls, host } = connection
    const entry = this.#hosts.get(host)!
    const countParallel = (change: number): void => {
      entry.parallel += change
      this.#parallel += change
    }
    if (calls.add(call).size > 1) countParallel(1)
    this.#unlist(connection)
    call.onClose(() => {
      calls.delete(call)
      const idle = call.method === 'POST' && !call.endsVisit ? this.#recent : this.#spent
      if (calls.size > 0) countParallel(-1)
      else idle.set(connection, performance.now())
    })
  }

  #closeIdle(now: number): void {
    const { maxConnections, crowdedConnections, idleMs, crowdedIdleMs, crowdedReadingMs } = this.#limits
    const crowded = Math.min(crowdedConnections, CROWDED_SHARE * maxConnections)
    const closeAmong = (idle: Since, crowdedMs: number): void => {
      for (const [connection, since] of idle) {
        const isCrowded = this.#all.size - this.#closing.size > crowded
        if (now - since < (isCrowded ? crowdedMs : idleMs)) break
        idle.delete(connection)
        this.#closing.set(connection, now)
        connection.control.close()
      }
    }
    closeAmong(this.#unused, this.#limits.crowdedUnusedMs)
    closeAmong(this.#spent, crowdedIdleMs)
    closeAmong(this.#reading, crowdedReadingMs)
    closeAmong(this.#recent, crowdedIdleMs)
    for (const [connection, since] of this.#recent) {
      if (now - since < crowdedIdleMs) break
      this.#recent.delete(connection)
      this.#reading.set(connection, since)
    }
  }

  /** Returns whether a host may have another connection, and closes an older one if that is necessary. */
  #makeRoom(host: string, own: HostEntry): boolean {
    const { maxConnections } = this.#limits
    // All clients behind a local proxy have the loopback address.
    const isOverShare = own.connections.size + 1 > MAX_HOST_SHARE * maxConnections && !isLoopback(host)
    if (!isOverShare && this.#all.size < maxConnections) return true
    const largest = isOverShare ? own : maxBy(this.#hosts.values(), ({ connections }) => connections.size)!
    const hasMore = largest.connections.size > own.connections.size + 1
    let busy: WebConnection | undefined
    for (const connection of largest.connections) {
      if (this.#closing.has(connection) || (hasMore && connection.calls.size === 0))
        return this.#displace(connection)
      if (hasMore && busy === undefined && !connection.hasBallot) busy = connection
    }
    return busy !== undefined && this.#displace(busy)
  }

  #displace(connection: WebConnection): true {
    this.#refused++
    this.destroy(connection)
    return true
  }

  #remove(connection: WebConnection): void {
    if (!this.#all.delete(connection)) return
    for (const call of connection.calls) call.abort()
    this.#unlist(connection)
    const { connections } = this.#hosts.get(connection.host)!
    connections.delete(connection)
    if (connections.size === 0) this.#hosts.delete(connection.host)
  }

  #unlist(connection: WebConnection): void {
    this.#unused.delete(connection)
    this.#spent.delete(connection)
    this.#recent.delete(connection)
    this.#reading.delete(connection)
    this.#closing.delete(connection)
  }
}

/** Returns the first item with the greatest size above 0. */
function maxBy<T>(items: Iterable<T>, sizeOf: (item: T) => number): T | undefined {
  let found: T | undefined
  let max = 0
  for (const item of items) {
    const size = sizeOf(item)
    if (size > max) [found, max] = [item, size]
  }
  return found
}

function isLoopback(host: string): boolean {
  return /^(?:::ffff:)?127\./.test(host) || host === '0:0:0:0'
}
