/**
 * One request and its response, the same for HTTP/1.1 and HTTP/2. Handlers know nothing else of a connection.
 */
import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http'
import type { Readable, Writable } from 'node:stream'

export type CallHandler = (call: HttpCall) => void

/** The parts of a call that depend on the version of HTTP. */
export interface CallWire {
  readonly method: string
  readonly url: string
  readonly headers: IncomingHttpHeaders
  readonly body: Readable
  readonly output: Writable
  /** Sends the response's head. Without `hasBody`, this ends the response. */
  respond(status: number, headers: OutgoingHttpHeaders, hasBody: boolean): void
  /** Tells the client that no whole response follows. */
  reset(): void
}

/** The part of a connection that its calls use. */
export interface CallConnection {
  /** The client's IP address, or its network for IPv6. */
  readonly host: string
  /** The host name for which a client of HTTP/2 has opened the connection, if it gave one. */
  readonly serverName?: string | undefined
  /** Maximum bytes of one write. */
  readonly chunkBytes: number
  /** Calls `write` when the connection may write another chunk. */
  scheduleWrite(write: () => void): void
}

export class HttpCall {
  readonly method: string
  readonly url: string
  readonly headers: IncomingHttpHeaders
  readonly body: Readable
  readonly connection: CallConnection
  /**
   * A handler sets this while the node works on a ballot. The connection then never makes room for others.
   */
  hasBallot = false
  /** A handler sets this if the response waits for a change. A server that stops refuses it at once. */
  isWatch = false
  /** A handler sets this at once if the response never ends. Its connection gives way to all others. */
  isListener = false
  /** A handler sets this if a client usually asks nothing more on this connection. */
  isLast = false
  readonly #wire: CallWire
  readonly #closeListeners = new Set<() => void>()
  #isClosed = false
  #hasAnswer = false
  #activeAt = performance.now()

  constructor(wire: CallWire, connection: CallConnection) {
    this.method = wire.method
    this.url = wire.url
    this.headers = wire.headers
    this.body = wire.body
    this.connection = connection
    this.#wire = wire
    wire.output.on('close', () => this.#close())
  }

  /** Whether the response was sent, or can no longer be sent. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Whether a response has begun. */
  get hasResponseBegun(): boolean {
    return this.#hasAnswer
  }

  /** When the call began, or last wrote a chunk, by `performance.now()`. */
  get activeAt(): number {
    return this.#activeAt
  }

  /** Calls `listener` when the call closes, or at once if it is closed. */
  onClose(listener: () => void): void {
    if (this.#isClosed) listener()
    else this.#closeListeners.add(listener)
  }

  /** Ends the call without a whole response. */
  readonly abort = (): void => {
    if (this.#isClosed) return
    this.#close()
    this.#wire.reset()
  }

  /** Sends a whole response, unless the call is closed or has one. `content` must not change afterwards. */
  send(status: number, headers: OutgoingHttpHeaders, content: Uint8Array | string = ''): void {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content
    const hasBody = bytes.length > 0 && this.method !== 'HEAD'
    const hasLength = status !== 204 && status !== 304
    const fields = hasLength ? { ...headers, 'content-length': bytes.length } : headers

    const hasBegun = this.#beginResponse(status, fields, hasBody)
    if (hasBegun && hasBody) this.#writeInChunks(bytes)
  }

  /** Answers HEAD for content whose length is not known. */
  respondToHead(headers: OutgoingHttpHeaders): void {
    this.#beginResponse(200, headers, false)
  }

  /** Sends one or more parts as fast as the client reads them. Rejects if the call closes before the end. */
  async stream(headers: OutgoingHttpHeaders, parts: AsyncIterable<Uint8Array>): Promise<void> {
    let wake = (): void => undefined
    this.onClose(() => wake())

    let hasBegun = false
    for await (const part of parts) {
      hasBegun ||= this.#beginResponse(200, headers, true)
      if (!hasBegun) return
      if (this.#isClosed) break
      await new Promise<void>((resolve) => {
        wake = resolve
        this.#writeInChunks(part, resolve)
      })
    }

    if (this.#isClosed) throw new Error('the client has left')
    this.#wire.output.end()
  }

  #beginResponse(status: number, headers: OutgoingHttpHeaders, hasBody: boolean): boolean {
    if (this.#isClosed || this.#hasAnswer) return false
    this.#hasAnswer = true
    this.#wire.respond(status, headers, hasBody)
    return true
  }

  /** Calls `onWritten` after the last chunk. Without `onWritten`, the last chunk ends the response. */
  #writeInChunks(bytes: Uint8Array, onWritten?: () => void): void {
    const { connection } = this
    const { output } = this.#wire
    let offset = 0
    const writeChunk = (): void => {
      if (this.#isClosed) return
      this.#activeAt = performance.now()
      const chunk = bytes.subarray(offset, offset + connection.chunkBytes)
      offset += chunk.length
      if (offset < bytes.length) output.write(chunk, () => connection.scheduleWrite(writeChunk))
      else if (onWritten === undefined) output.end(chunk)
      else output.write(chunk, onWritten)
    }

    if (bytes.length <= connection.chunkBytes) writeChunk()
    else connection.scheduleWrite(writeChunk)
  }

  #close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    for (const listener of this.#closeListeners) listener()
    this.#closeListeners.clear()
  }
}
