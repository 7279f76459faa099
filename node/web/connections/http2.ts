/**
 * Speaks HTTP/2 on a connection, within limits for one connection (RFC 9113, section 10.5). `table.ts` limits
 * the sum over all connections.
 *
 * Node.js reports no PRIORITY, WINDOW_UPDATE, padding or unknown frame. So a session compares the bytes that
 * its socket has read with those that its requests and answers explain.
 */
import {
  constants,
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2'
import type { TLSSocket } from 'node:tls'
import { createTinyChunkLimiter } from '../../../network/http/server-limits.ts'
import type { ConnectionControl } from '../../system/http/server-closer.ts'
import {
  type ConnectionLimits,
  MAX_CONTROL_FRAMES,
  MAX_HEADER_BYTES,
  MAX_HEADER_FIELDS,
  MAX_OVERHEAD_BYTES,
  MAX_RESETS,
  MAX_SESSION_MEGABYTES,
  MAX_STREAMS,
} from '../limits.ts'
import type { CallHandler, CallWire, HttpCall } from './call.ts'
import type { WebConnection } from './connection.ts'
import type { ConnectionTable } from './table.ts'

const OPTIONS = {
  // The setting counts 32 further bytes for each field.
  settings: {
    maxConcurrentStreams: MAX_STREAMS,
    maxHeaderListSize: MAX_HEADER_BYTES + 32 * MAX_HEADER_FIELDS,
  },
  maxHeaderListPairs: MAX_HEADER_FIELDS,
  maxSessionMemory: MAX_SESSION_MEGABYTES,
  maxSessionRejectedStreams: MAX_RESETS,
  maxSessionInvalidFrames: MAX_RESETS,
}
/** The bytes of frames that a request or a chunk of its body explains, beside its content. */
const FRAMING_BYTES = 64
/** The bytes of WINDOW_UPDATE frames that one sent byte explains: two frames for each packet. */
const WINDOW_UPDATE_SHARE = 1 / 50
const ABORTED = new Error('the answer was aborted')

const ignore = (): void => undefined
const refuseOversizedHeaders: CallHandler = (call) => call.send(431, {})

export class Http2Control implements ConnectionControl {
  readonly #socket: TLSSocket
  readonly #session: ServerHttp2Session
  readonly #connection: WebConnection
  readonly #table: ConnectionTable
  readonly #limits: ConnectionLimits
  readonly #openedAt = performance.now()
  /** The calls whose bodies are still arriving, with their deadlines. */
  readonly #uploads = new Map<HttpCall, number>()
  /** The counts since the last check. */
  #resets = 0
  #controlFrames = 0
  #explainedBytes = 0
  /** The socket's counters at the last check. */
  #bytesRead = 0
  #bytesWritten = 0

  constructor(
    limits: ConnectionLimits,
    socket: TLSSocket,
    connection: WebConnection,
    table: ConnectionTable,
  ) {
    this.#socket = socket
    this.#connection = connection
    this.#table = table
    this.#limits = limits

    const countFrame = (): void => {
      if (++this.#controlFrames > MAX_CONTROL_FRAMES) this.#disconnectForAbuse()
    }
    this.#session = performServerHandshake(socket, OPTIONS)
    this.#session.on('error', ignore).on('ping', countFrame).on('remoteSettings', countFrame)
    this.#session.on('goaway', countFrame)
    this.#session.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) =>
      this.#serveStream(stream, headers),
    )
  }

  /** Sends GOAWAY, so that the client repeats a request that is on its way on a new connection. */
  close(): void {
    this.#session.close()
  }

  destroy(): void {
    this.#session.destroy()
    // The session would wait for a client that reads nothing. It may be reading from the socket right now.
    setImmediate(() => this.#socket.destroy())
  }

  enforceLimits(now: number): void {
    for (const [call, deadline] of this.#uploads) if (now > deadline) call.abort()

    // Node.js applies the limit on headers only after the client has acknowledged it.
    const isAckOverdue = this.#session.pendingSettingsAck && now - this.#openedAt > this.#limits.headersMs
    if (isAckOverdue) this.#disconnectForAbuse()

    const { bytesRead } = this.#socket
    if (bytesRead === this.#bytesRead) return
    const { bytesWritten } = this.#socket
    const explained = this.#explainedBytes + WINDOW_UPDATE_SHARE * (bytesWritten - this.#bytesWritten)
    if (bytesRead - this.#bytesRead - explained > MAX_OVERHEAD_BYTES) this.#disconnectForAbuse()

    this.#bytesRead = bytesRead
    this.#bytesWritten = bytesWritten
    this.#resets = this.#controlFrames = this.#explainedBytes = 0
  }

  #serveStream(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
    stream.on('error', ignore)
    if (stream.closed || stream.destroyed) {
      stream.destroy()
      return void this.#countReset()
    }

    const headerBytes = countHeaderBytes(headers)
    this.#explainedBytes += FRAMING_BYTES + headerBytes
    if (headers.expect === '100-continue') stream.additionalHeaders({ ':status': 100 })
    const handler = headerBytes > MAX_HEADER_BYTES ? refuseOversizedHeaders : undefined
    const call = this.#table.dispatchRequest(
      this.#connection,
      createHttp2CallAdapter(stream, headers),
      handler,
    )

    stream.on('aborted', call.abort)
    // This also counts the resets that a client provokes with a wrong frame.
    call.onClose(() => {
      if (stream.aborted || stream.rstCode !== constants.NGHTTP2_NO_ERROR) this.#countReset()
    })
    if (!stream.endAfterHeaders) this.#limitSlowBody(stream, call)
  }

  /** Limits a body's time and chunks. It also drops the chunks that no handler reads. */
  #limitSlowBody(stream: ServerHttp2Stream, call: HttpCall): void {
    const endUpload = (): void => void this.#uploads.delete(call)
    this.#uploads.set(call, performance.now() + this.#limits.requestMs)
    call.onClose(endUpload)
    stream.on('end', endUpload)

    const allowsChunk = createTinyChunkLimiter()
    stream.on('data', ({ length }: Uint8Array) => {
      this.#explainedBytes += FRAMING_BYTES + length
      if (!allowsChunk(length)) this.#disconnectForAbuse()
    })
  }

  #countReset(): void {
    if (++this.#resets > MAX_RESETS) this.#disconnectForAbuse()
  }

  #disconnectForAbuse(): void {
    if (!this.#session.destroyed) this.#session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM)
    this.#table.destroy(this.#connection)
  }
}

function createHttp2CallAdapter(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): CallWire {
  return {
    method: headers[':method'] ?? '',
    url: headers[':path'] ?? '',
    headers,
    body: stream,
    output: stream,
    respond: (status, fields, hasBody) => {
      if (stream.closed || stream.destroyed) stream.destroy()
      else stream.respond({ ':status': status, ...fields }, { endStream: !hasBody })
    },
    reset: () => void stream.destroy(ABORTED),
  }
}

function countHeaderBytes(headers: IncomingHttpHeaders): number {
  let bytes = 0
  for (const name in headers) bytes += name.length + String(headers[name]).length
  return bytes
}
