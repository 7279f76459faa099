/**
 * Opens a port: HTTP/1.1 without TLS, and with TLS also HTTP/2. ALPN chooses between the two. The option
 * `allowHTTP1` of `node:http2` would do that, too, but our limits for HTTP/1.1 need a server of `node:http`.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { assert } from '../../core/base/assert.ts'
import { limitHttpPipeliningAndChunks } from '../../network/http/server-limits.ts'
import { acceptedSocketOf, ServerCloser } from '../system/http/server-closer.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import type { TlsCertificate } from '../web-link/messages.ts'
import type { CallHandler, CallWire } from './connections/call.ts'
import type { WebConnection } from './connections/connection.ts'
import { Http2Control } from './connections/http2.ts'
import { ConnectionTable } from './connections/table.ts'
import {
  CONNECTION_LIMITS,
  type ConnectionLimits,
  HANDSHAKE_MS,
  MAX_HEADER_BYTES,
  PLAIN_CHUNK_BYTES,
  TLS_CHUNK_BYTES,
} from './limits.ts'
import { sendBusyResponse } from './rpc.ts'
import { createTlsServer } from './tls-server.ts'

export interface WebListener {
  readonly port: number
  readonly countConnections: () => number
  /** Counts the connections that were closed for lack of room since the last call. */
  readonly takeRefusedCount: () => number
  /** Switches to another TLS certificate for new connections. */
  readonly setCertificate: (certificate: TlsCertificate) => void
  /** Closes the port (`server-closer.ts`). Requests that have no response in time are refused as busy. */
  readonly close: (graceMs?: number) => Promise<void>
}

/**
 * Listens at `address` (HOST:PORT), with TLS if there is a certificate. While the certificate is `awaited`,
 * all handshakes fail. Rejects with the system's error if it cannot listen.
 */
export async function startHttpListener(
  address: string,
  certificate: TlsCertificate | 'awaited' | undefined,
  handler: CallHandler,
  overrides: Partial<ConnectionLimits> = {},
): Promise<WebListener> {
  // Without TLS, a connection is cheap, and belongs to a proxy that uses it again.
  const maxSpent = certificate === undefined ? Number.POSITIVE_INFINITY : CONNECTION_LIMITS.maxSpent
  const limits = { ...CONNECTION_LIMITS, maxSpent, ...overrides }
  const { host, port } = requireListenAddress(address)
  const options = {
    maxHeaderSize: MAX_HEADER_BYTES,
    headersTimeout: Math.min(limits.headersMs, limits.requestMs),
    requestTimeout: limits.requestMs,
    keepAliveTimeout: limits.idleMs,
    connectionsCheckingInterval: limits.checkMs,
  }
  const tls =
    certificate &&
    createTlsServer(certificate === 'awaited' ? undefined : certificate, {
      ...options,
      ALPNProtocols: ['h2', 'http/1.1', 'http/1.0'],
      handshakeTimeout: HANDSHAKE_MS,
    })
  if (tls !== undefined) deferTls(tls.server)
  const server: Server = tls?.server ?? createServer(options)

  const table = new ConnectionTable(limits, handler)
  const connections = new WeakMap<Socket, WebConnection | undefined>()
  const connectionOf = (socket: Socket): WebConnection => {
    const connection = connections.get(acceptedSocketOf(socket))
    assert(connection !== undefined, 'only a socket that the table has accepted carries requests')
    return connection
  }
  server.on('connection', (socket: Socket) =>
    connections.set(socket, table.accept(socket, tls ? TLS_CHUNK_BYTES : PLAIN_CHUNK_BYTES)),
  )
  server.on('request', (request, response) =>
    table.dispatchRequest(connectionOf(request.socket), createHttp1CallAdapter(request, response)),
  )
  limitHttpPipeliningAndChunks(server)

  const closer = new ServerCloser(server, () => table.listCalls().forEach(sendBusyResponse))
  if (tls !== undefined)
    divertHttp2(tls.server, (socket) => {
      const connection = connectionOf(socket)
      connection.serverName = socket.servername || undefined
      connection.control = new Http2Control(limits, socket, connection, table)
      closer.setControl(socket, connection.control)
    })

  await new Promise<void>((resolve, reject) => {
    // The listener stays, because a connection that cannot be accepted is an error, too.
    server.on('error', reject)
    server.listen({ host, port, backlog: 1024 }, resolve)
  })
  const checks = setInterval(() => table.enforceLimits(), limits.checkMs).unref()

  return {
    port: (server.address() as AddressInfo).port,
    countConnections: () => table.size,
    takeRefusedCount: () => table.takeRefusedCount(),
    setCertificate: (next) => tls?.setCertificate(next),
    close: async (graceMs) => {
      clearInterval(checks)
      const closed = closer.close(graceMs)
      for (const call of table.listCalls()) {
        if (call.isListener) call.abort()
        else if (call.isWatch) sendBusyResponse(call)
      }
      await closed
    },
  }
}

/**
 * Begins TLS on a socket only when its first bytes have arrived. Node.js then sizes the connection's input
 * buffer by these bytes. Otherwise each connection would keep 64 KiB.
 */
function deferTls(server: Server): void {
  const beginTls = server.listeners('connection')
  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const destroy = (): void => void socket.destroy()
    socket.on('error', destroy).setTimeout(HANDSHAKE_MS, destroy)
    socket.once('readable', () => {
      if (socket.destroyed || socket.readableLength === 0) return destroy()
      socket.setTimeout(0, destroy)
      for (const listener of beginTls) listener.call(server, socket)
    })
  })
}

/** Gives the sockets that have chosen HTTP/2 to `serve`, and leaves the others to the server. */
function divertHttp2(server: Server, serve: (socket: TLSSocket) => void): void {
  const http1 = server.listeners('secureConnection')
  server.removeAllListeners('secureConnection').on('secureConnection', (socket: TLSSocket) => {
    if (socket.alpnProtocol === 'h2') serve(socket)
    else for (const listener of http1) listener.call(server, socket)
  })
}

function createHttp1CallAdapter(request: IncomingMessage, response: ServerResponse): CallWire {
  return {
    method: request.method ?? '',
    url: request.url ?? '',
    headers: request.headers,
    body: request,
    output: response,
    respond: (status, headers, hasBody) => {
      // Closing the connection saves reading the rest of a body that is too long.
      response.writeHead(status, status === 413 ? { ...headers, connection: 'close' } : headers)
      if (!hasBody) response.end()
    },
    reset: () => void response.destroy(),
  }
}
