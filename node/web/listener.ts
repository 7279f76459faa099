/**
 * Creates the HTTP or HTTPS server, with a limit on the number of connections and a timeout for each phase of
 * a request.
 */
import { createServer, type RequestListener, type Server } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { guardHttp, hostOfIp } from '../../network/index.ts'
import type { Certificate } from './certificate.ts'
import {
  CROWDED_SHARE,
  HEADERS_TIMEOUT_MS,
  KEEP_ALIVE_MS,
  MAX_CONNECTIONS,
  MAX_HEADER_BYTES,
  MAX_HOST_SHARE,
  REQUEST_TIMEOUT_MS,
  SILENCE_MS,
} from './limits.ts'
import { parseHttpListen } from './listen.ts'

export interface Listener {
  readonly port: number
  /** Counts the open connections. */
  readonly connections: () => number
  /** Counts the connections that were closed for lack of room since the last call. */
  readonly takeRefused: () => number
  /** Switches to another TLS certificate for new connections. */
  readonly renew: (certificate: Certificate) => void
  /** Closes all connections. */
  readonly close: () => Promise<void>
}

/** Limits of a connection, with the names that Node.js gives them. */
export interface ConnectionLimits {
  readonly maxConnections: number
  readonly maxHeaderSize: number
  readonly headersTimeout: number
  readonly requestTimeout: number
  readonly keepAliveTimeout: number
  /** How often Node.js checks the time limits. */
  readonly connectionsCheckingInterval: number
  /** How long a connection may be silent. */
  readonly silenceMs: number
}

const LIMITS: ConnectionLimits = {
  maxConnections: MAX_CONNECTIONS,
  maxHeaderSize: MAX_HEADER_BYTES,
  headersTimeout: HEADERS_TIMEOUT_MS,
  requestTimeout: REQUEST_TIMEOUT_MS,
  keepAliveTimeout: KEEP_ALIVE_MS,
  connectionsCheckingInterval: HEADERS_TIMEOUT_MS / 2,
  silenceMs: SILENCE_MS,
}

/**
 * Listens at `place` (HOST:PORT), with TLS if there is a certificate. While the certificate is `awaited`, all
 * handshakes fail. Rejects with the system's error if it cannot listen.
 */
export async function listen(
  place: string,
  certificate: Certificate | 'awaited' | undefined,
  handler: RequestListener,
  changes: Partial<ConnectionLimits> = {},
): Promise<Listener> {
  const { maxConnections, ...limits } = { ...LIMITS, ...changes }
  const { host, port } = parseHttpListen(place)!
  const pem = typeof certificate === 'object' ? pemOf(certificate) : {}
  const tls =
    certificate && createTlsServer({ ...limits, ...pem, handshakeTimeout: HEADERS_TIMEOUT_MS }, handler)
  const server: Server = tls ?? createServer(limits, handler)
  guardHttp(server, maxConnections)
  server.timeout = limits.silenceMs
  const counts = countConnections(server, maxConnections)
  await new Promise<void>((resolve, reject) => {
    // The listener stays, because a connection that cannot be accepted is an error, too.
    server.on('error', reject)
    server.listen({ host, port, backlog: 1024 }, resolve)
  })
  return {
    port: (server.address() as AddressInfo).port,
    ...counts,
    renew: (next) => tls?.setSecureContext(pemOf(next)),
    close: async () => {
      const closed = new Promise((resolve) => server.close(resolve))
      server.closeAllConnections()
      await closed
    },
  }
}

function pemOf({ cert, key }: Certificate): { readonly cert: Buffer; readonly key: Buffer } {
  return { cert, key }
}

/**
 * Counts the open connections. Refuses a new connection if its client host already has too many. Closes idle
 * connections when the total reaches `CROWDED_SHARE` of `max`.
 */
function countConnections(server: Server, max: number): Pick<Listener, 'connections' | 'takeRefused'> {
  const hosts = new Map<string, number>()
  let all = 0
  let refused = 0
  let crowdedAt = Number.NEGATIVE_INFINITY
  server.on('connection', (socket: Socket) => {
    const host = hostOfIp(socket.remoteAddress ?? '')
    const ofHost = (hosts.get(host) ?? 0) + 1
    // Exempt the loopback address from the limit, because all clients behind a local proxy appear to come
    // from that address.
    if (ofHost > MAX_HOST_SHARE * max && !isLocal(host)) socket.destroy()
    // If the server is full, `guardHttp` has closed this connection or an older one.
    if (socket.destroyed || all >= max) refused++
    hosts.set(host, ofHost)
    all++
    socket.once('close', () => {
      all--
      const left = hosts.get(host)! - 1
      if (left === 0) hosts.delete(host)
      else hosts.set(host, left)
    })
    if (all < CROWDED_SHARE * max || performance.now() < crowdedAt + 1000) return
    crowdedAt = performance.now()
    server.closeIdleConnections()
  })
  const takeRefused = (): number => {
    const count = refused
    refused = 0
    return count
  }
  return { connections: () => all, takeRefused }
}

/** Whether a client's address is this machine's loopback address, as it is behind a local proxy. */
export function isLocal(host: string): boolean {
  return /^(?:::ffff:)?127\./.test(host) || host === '::1' || host === '0:0:0:0'
}
