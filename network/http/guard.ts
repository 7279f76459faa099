/**
 * The limits that every HTTP server of psephos has, whatever it serves. Node.js itself parses and queues any
 * number of requests and of pieces of a body, and answers some requests before a handler sees them.
 */
import type { IncomingMessage, Server } from 'node:http'
import type { Server as NetServer, Socket } from 'node:net'
import { shareSockets } from '../peers/socket-places.ts'
import {
  MAX_HTTP_SOCKETS,
  MAX_MISSING_PIECE_BYTES,
  MAX_PIPELINED_REQUESTS,
  MIN_BODY_PIECE_BYTES,
} from '../wire-limits.ts'

/** The state of a connection's unanswered requests. */
interface Held {
  /** Number of requests that wait behind another one. */
  waiting: number
  /** The total bytes by which the latest pieces of bodies fell short of `MIN_BODY_PIECE_BYTES`. */
  missing: number
}

/**
 * Limits the sockets and requests of a server that already has its handler. `accepting` is the server that
 * accepts the sockets, if that is a different one.
 *
 * A pipelined request begins only when the earlier ones are answered. On Node.js 20, a waiting response gets
 * no `close` when its connection ends, so its handler would keep its place in a queue forever.
 */
export function guardHttp(
  server: Server,
  maxSockets: number = MAX_HTTP_SOCKETS,
  accepting: NetServer = server,
): void {
  shareSockets(accepting, maxSockets)
  // Node.js would queue its own answers to a missing `Host` or an unknown `Expect` outside every limit.
  Object.assign(server, { requireHostHeader: false })
  server.on('checkExpectation', ({ socket }) => cut(socket))
  const handlers = server.listeners('request')
  const connections = new WeakMap<Socket, Held>()
  server.removeAllListeners('request').on('request', (request, response) => {
    const { socket } = request
    const isFirst = response.socket !== null
    const held = (isFirst ? undefined : connections.get(socket)) ?? { waiting: 0, missing: 0 }
    connections.set(socket, held)
    limitPieces(request, held)
    // Node.js would discard the rest of an unread body itself, and its pieces would not be counted.
    response.prependOnceListener('finish', () => request.resume())
    const begin = (): void => {
      if (!socket.destroyed) for (const handler of handlers) handler.call(server, request, response)
    }
    if (isFirst) return begin()
    if (++held.waiting > MAX_PIPELINED_REQUESTS) return cut(socket)
    response.once('socket', () => {
      held.waiting--
      // Node.js is still handing over the socket.
      queueMicrotask(begin)
    })
  })
}

/** Ends the connection if a body keeps arriving in tiny pieces, whether they are chunks or packets. */
function limitPieces(request: IncomingMessage, held: Held): void {
  const { socket } = request
  const push = request.push.bind(request)
  request.push = (piece: Uint8Array | null) => {
    if (piece !== null) held.missing = Math.max(0, held.missing + MIN_BODY_PIECE_BYTES - piece.length)
    if (held.missing > MAX_MISSING_PIECE_BYTES && !socket.destroyed) cut(socket)
    return !socket.destroyed && push(piece)
  }
}

/** Closes a socket and stops its parser, which might otherwise go on with thousands of buffered requests. */
function cut(socket: Socket & { readonly parser?: { onIncoming: () => number } | null }): void {
  // For llhttp, -1 is an error.
  if (socket.parser) socket.parser.onIncoming = () => -1
  socket.destroy()
}
