/**
 * The client's side of HTTP/2 (RFC 9113) and of its header compression (RFC 7541), with Chromium's settings.
 *
 * Deviations, because a voter makes few requests and needs only their status:
 * - It never enlarges its windows again, so a connection carries at most 15 MiB.
 * - It keeps no table of the node's headers. A status from that table counts as the last one spelled out.
 * - It assumes that the node has a table of the default size for the client's headers.
 */
import { BROWSER_HEADERS, type DeviceRequest, FAILED, type HttpSession } from './http.ts'

const TYPE = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 } as const
const FLAG = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const
const FRAME_HEAD_BYTES = 9
const FRAME_BYTES_MAX = 16_384
const DEFAULT_WINDOW = 65_535
const INITIAL_WINDOW_SETTING = 4

/** Indexes of the static table of headers, and of the first entry behind it. */
const INDEX = { authority: 1, get: 2, post: 3, path: 4, https: 7, status: 8, length: 28, type: 31, own: 62 }
const STATIC_STATUSES = [200, 204, 206, 304, 400, 404, 500]
const [INDEXED, REMEMBERED] = [0x80, 0x40]

const PREFACE = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  // A table of 64 KiB, no push, 6 MiB for each stream, and headers up to 256 KiB.
  encodeFrame(TYPE.settings, 0, 0, Buffer.from('000100010000000200000000000400600000000600040000', 'hex')),
  encodeFrame(TYPE.windowUpdate, 0, 0, Buffer.from('00ef0001', 'hex')),
])
/** The browser's headers in the first request of a connection, and in later ones. Characters stand for bytes. */
const FIRST_HEADERS = BROWSER_HEADERS.map(
  ([name, value]) => byte(REMEMBERED) + encodeString(name) + encodeString(value),
).join('')
const LATER_HEADERS = BROWSER_HEADERS.map((_, i) => byte(INDEXED + INDEX.own + i)).join('')

interface Stream {
  readonly request: DeviceRequest
  readonly chunks: Buffer[]
  status: number
  unsent: Uint8Array | undefined
  /** What the node has added to the initial window, less what was sent. */
  credit: number
}

export class Http2Session implements HttpSession {
  readonly #host: string
  readonly #write: (bytes: Buffer) => void
  readonly #streams = new Map<number, Stream>()
  #outbox: Buffer[] = [PREFACE]
  #nextId = 1
  #isGoingAway = false
  #window = DEFAULT_WINDOW
  #initialWindow = DEFAULT_WINDOW
  #lastStatus = 0
  /** The frame that is arriving: its head, the number of its bytes so far, and the parts that are needed. */
  readonly #head = Buffer.alloc(FRAME_HEAD_BYTES)
  #arrived = 0
  #parts: Buffer[] = []

  constructor(host: string, write: (bytes: Buffer) => void) {
    this.#host = host
    this.#write = write
  }

  isFree(): boolean {
    return !this.#isGoingAway
  }

  send(request: DeviceRequest): void {
    const { path, body, contentType } = request
    const id = this.#nextId
    this.#nextId += 2
    const headers = [
      byte(INDEXED + (body === undefined ? INDEX.get : INDEX.post)),
      byte(INDEXED + INDEX.https),
      encodeField(INDEX.authority, this.#host),
      encodeField(INDEX.path, path),
      id === 1 ? FIRST_HEADERS : LATER_HEADERS,
      body === undefined ? '' : encodeField(INDEX.length, String(body.length)),
      contentType === undefined ? '' : encodeField(INDEX.type, contentType),
    ]

    const flags = FLAG.endHeaders | (body === undefined ? FLAG.endStream : 0)
    this.#streams.set(id, { request, chunks: [], status: 0, unsent: body, credit: 0 })
    this.#outbox.push(encodeFrame(TYPE.headers, flags, id, Buffer.from(headers.join(''), 'latin1')))
    this.#flush()
  }

  receive(bytes: Buffer): void {
    const head = this.#head
    for (let at = 0; at < bytes.length;) {
      while (this.#arrived < FRAME_HEAD_BYTES && at < bytes.length) head[this.#arrived++] = bytes[at++]!
      if (this.#arrived < FRAME_HEAD_BYTES) break
      const [type, id] = [head[3]!, head.readUInt32BE(5)]
      const missing = FRAME_HEAD_BYTES + head.readUIntBE(0, 3) - this.#arrived
      const length = Math.min(missing, bytes.length - at)
      if (type !== TYPE.data || this.#streams.get(id)?.request.keepsReply)
        this.#parts.push(Buffer.from(bytes.subarray(at, at + length)))
      at += length
      this.#arrived = length < missing ? this.#arrived + length : 0
      if (length === missing) this.#takeFrame(type, head[4]!, id, Buffer.concat(this.#parts.splice(0)))
    }
    this.#flush()
  }

  end(): void {
    this.#failAbove(0)
  }

  #takeFrame(type: number, flags: number, id: number, payload: Buffer): void {
    const stream = this.#streams.get(id)
    if (type === TYPE.data || type === TYPE.headers) this.#takeReply(type, flags, id, payload)
    else if (type === TYPE.reset) {
      this.#streams.delete(id)
      stream?.request.resolve(FAILED)
    } else if (type === TYPE.settings && !(flags & FLAG.ack)) {
      for (let at = 0; at + 6 <= payload.length; at += 6)
        if (payload.readUInt16BE(at) === INITIAL_WINDOW_SETTING)
          this.#initialWindow = payload.readUInt32BE(at + 2)
      this.#outbox.push(encodeFrame(type, FLAG.ack, 0, FAILED.body))
    } else if (type === TYPE.ping && !(flags & FLAG.ack))
      this.#outbox.push(encodeFrame(type, FLAG.ack, 0, payload))
    else if (type === TYPE.goAway && payload.length >= 4) this.#failAbove(payload.readUInt32BE())
    else if (type === TYPE.windowUpdate && payload.length >= 4) {
      if (id === 0) this.#window += payload.readUInt32BE()
      else if (stream !== undefined) stream.credit += payload.readUInt32BE()
    }
  }

  #takeReply(type: number, flags: number, id: number, payload: Buffer): void {
    const stream = this.#streams.get(id)
    if (stream === undefined) return

    const content = flags & FLAG.padded ? payload.subarray(1, payload.length - (payload[0] ?? 0)) : payload
    if (type === TYPE.data) stream.chunks.push(content)
    else if (stream.status < 200) stream.status = this.#statusIn(content, flags & FLAG.priority ? 5 : 0)
    if (!(flags & FLAG.endStream)) return

    this.#streams.delete(id)
    stream.request.resolve({ status: stream.status, body: Buffer.concat(stream.chunks) })
  }

  /** Reads the first header of a reply, which is its status. */
  #statusIn(block: Buffer, from: number): number {
    let at = from
    const integer = (bits: number): number => {
      const first = (block[at++] ?? 0) % 2 ** bits
      if (first === 2 ** bits - 1) while ((block[at++] ?? 0) >= 0x80);
      return first
    }

    // Changes of the table's size come first.
    while ((block[at] ?? 0) >> 5 === 1) integer(5)
    const kind = block[at] ?? 0
    if (kind & INDEXED) return STATIC_STATUSES[integer(7) - INDEX.status] ?? this.#lastStatus
    integer(kind & REMEMBERED ? 6 : 4)
    const digits = block.subarray(at + 1, at + 4)
    this.#lastStatus = Number(
      (block[at] ?? 0) & 0x80 ? decodeHuffmanDigits(digits) : digits.toString('latin1'),
    )
    return this.#lastStatus
  }

  #failAbove(lastId: number): void {
    this.#isGoingAway = true
    for (const [id, { request }] of this.#streams)
      if (id > lastId && this.#streams.delete(id)) request.resolve(FAILED)
  }

  /** Writes the waiting frames, and as much of the bodies as the node's windows allow. */
  #flush(): void {
    for (const [id, stream] of this.#streams)
      while (stream.unsent !== undefined) {
        const room = Math.min(FRAME_BYTES_MAX, this.#window, this.#initialWindow + stream.credit)
        if (room <= 0) break
        const chunk = stream.unsent.subarray(0, room)
        stream.unsent = room < stream.unsent.length ? stream.unsent.subarray(room) : undefined
        stream.credit -= chunk.length
        this.#window -= chunk.length
        this.#outbox.push(encodeFrame(TYPE.data, stream.unsent ? 0 : FLAG.endStream, id, chunk))
      }
    if (this.#outbox.length > 0) this.#write(Buffer.concat(this.#outbox.splice(0)))
  }
}

function encodeFrame(type: number, flags: number, id: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEAD_BYTES + payload.length)
  bytes.writeUIntBE(payload.length, 0, 3)
  bytes[3] = type
  bytes[4] = flags
  bytes.writeUInt32BE(id, 5)
  bytes.set(payload, FRAME_HEAD_BYTES)
  return bytes
}

function byte(value: number): string {
  return String.fromCharCode(value)
}

/** Encodes a number whose first byte has this many bits for it (RFC 7541, 5.1). */
function encodeInteger(value: number, bits: number): string {
  const max = 2 ** bits - 1
  const tail = (rest: number): string =>
    rest < 0x80 ? byte(rest) : byte(0x80 | (rest % 0x80)) + tail(rest >> 7)
  return value < max ? byte(value) : byte(max) + tail(value - max)
}

function encodeString(value: string): string {
  return encodeInteger(value.length, 7) + value
}

/** Encodes a header whose name is in the static table, and which the node need not remember. */
function encodeField(index: number, value: string): string {
  return encodeInteger(index, 4) + encodeString(value)
}

/** Decodes three digits (RFC 7541, appendix B): 0 to 2 are themselves in 5 bits, and 3 to 9 are 25 to 31 in 6. */
function decodeHuffmanDigits(bytes: Buffer): string {
  const bits = [...bytes].map((value) => value.toString(2).padStart(8, '0')).join('')
  const codes = (bits.match(/000..|011.../gy) ?? []).slice(0, 3)
  return codes.map((code) => Number.parseInt(code, 2) - (code.length === 5 ? 0 : 22)).join('')
}
