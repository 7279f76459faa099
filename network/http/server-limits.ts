/**
 * Applies the limits that all of psephos's HTTP servers share. Without them, Node.js would parse and queue
 * any number of requests and body chunks, and would answer some requests before a handler sees them.
 */
import type { IncomingMessage, Server } from 'node:http'
import type { Server as NetServer, Socket } from 'node:net'
import { limitSocketsFairlyByHost } from '../sockets/socket-limits.ts'
import {
  MAX_HTTP_SOCKETS,
  MAX_MISSING_CHUNK_BYTES,
  MAX_PIPELINED_REQUESTS,
  MIN_BODY_CHUNK_BYTES,
} from '../wire-limits.ts'

/** The state of a connection's unanswered requests. */
interface ConnectionState {
  /** Number of pipelined requests that wait for an earlier request to be answered. */
  waiting: number
  readonly admitChunk: (bytes: number) => boolean
}

/**
 * Limits the sockets and requests of a server. The server's request handler must already be attached. Pass
 * `accepting` if another server accepts the sockets for `server`.
 */
export function limitHttpSocketsAndRequests(
  server: Server,
  maxSockets: number = MAX_HTTP_SOCKETS,
  accepting: NetServer = server,
): void {
  limitSocketsFairlyByHost(accepting, maxSockets)
  limitHttpPipeliningAndChunks(server)
}

/**
 * Like {@link limitHttpSocketsAndRequests}, for a server that limits its sockets itself.
 *
 * The handler is called for a pipelined request only after the earlier requests have been answered, so that
 * a connection has one request at work.
 */
export function limitHttpPipeliningAndChunks(server: Server): void {
  // Stop Node.js from answering by itself when a request has no `Host` header or an unknown `Expect` header.
  // Those answers would be queued without any limit.
  Object.assign(server, { requireHostHeader: false })
  server.on('checkExpectation', ({ socket }) => destroySocketAndParser(socket))

  const handlers = server.listeners('request')
  const connections = new WeakMap<Socket, ConnectionState>()
  server.removeAllListeners('request').on('request', (request, response) => {
    const { socket } = request
    const isFirst = response.socket !== null
    const connection = (isFirst ? undefined : connections.get(socket)) ?? {
      waiting: 0,
      admitChunk: createTinyChunkLimiter(),
    }
    connections.set(socket, connection)
    closeSocketOnTinyChunks(request, connection)
    // Read the rest of an unread body here. If Node.js discarded it, `closeSocketOnTinyChunks` would not see its chunks.
    response.prependOnceListener('finish', () => request.resume())

    const callHandlers = (): void => {
      if (!socket.destroyed) for (const handler of handlers) handler.call(server, request, response)
    }
    if (isFirst) return callHandlers()
    if (++connection.waiting > MAX_PIPELINED_REQUESTS) return destroySocketAndParser(socket)
    response.once('socket', () => {
      connection.waiting--
      // Defer the start, because Node.js is still assigning the socket to this response.
      queueMicrotask(callHandlers)
    })
  })
}

/** Returns a function that takes the size of each chunk of a body, and refuses if too many are tiny. */
export function createTinyChunkLimiter(): (bytes: number) => boolean {
  let missing = 0
  return (bytes) => {
    missing = Math.max(0, missing + MIN_BODY_CHUNK_BYTES - bytes)
    return missing <= MAX_MISSING_CHUNK_BYTES
  }
}

/** Ends the connection if a body keeps arriving in tiny packets. Node.js joins the chunks of one read. */
function closeSocketOnTinyChunks(request: IncomingMessage, connection: ConnectionState): void {
  const { socket } = request
  const push = request.push.bind(request)
  request.push = (chunk: Uint8Array | null) => {
    if (chunk !== null && !connection.admitChunk(chunk.length) && !socket.destroyed)
      destroySocketAndParser(socket)
    return !socket.destroyed && push(chunk)
  }
}

/**
 * Closes a socket and stops its parser, which might otherwise keep parsing thousands of buffered requests.
 */
function destroySocketAndParser(
  socket: Socket & { readonly parser?: { onIncoming: () => number } | null },
): void {
  // Returning -1 makes llhttp, Node's HTTP parser, stop with an error.
  if (socket.parser) socket.parser.onIncoming = () => -1
  socket.destroy()
}
