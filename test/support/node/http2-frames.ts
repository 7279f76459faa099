/**
 * A client of a test's own server that writes HTTP/2 frame by frame (RFC 9113), to reach the server's limits.
 */
import { once } from 'node:events'
import { connect, createSecureContext, type TLSSocket } from 'node:tls'
import { LOCAL_CERTIFICATE } from './tls-server.ts'

export const FRAME = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  window: 8,
  continuation: 9,
} as const
const [END_STREAM, ACK, END_HEADERS] = [1, 1, 4]
const MAX_FRAME_BYTES = 16_384
const secureContext = createSecureContext({ ca: LOCAL_CERTIFICATE.cert })

export function frame(type: number, stream: number, payload: Uint8Array = Buffer.of(), flags = 0): Buffer {
  const head = Buffer.of(0, payload.length >> 8, payload.length, type, flags, 0, 0, 0, 0)
  head.writeUInt32BE(stream, 5)
  return Buffer.concat([head, payload])
}

/** Encodes a string as RFC 7541, section 5.2, does without Huffman codes. */
function literal(value: string): Buffer {
  const length = [Math.min(value.length, 127)]
  if (value.length >= 127) {
    let rest = value.length - 127
    for (; rest >= 128; rest >>= 7) length.push(128 | (rest & 127))
    length.push(rest)
  }
  return Buffer.concat([Buffer.from(length), Buffer.from(value)])
}

/** The HEADERS of a request, and its CONTINUATION frames if they are long. A POST stays open for its body. */
export function requestFrame(stream: number, path: string, method = 'GET', more: object = {}): Buffer {
  const fields = { ':method': method, ':scheme': 'https', ':authority': 'localhost', ':path': path, ...more }
  const block = Buffer.concat(
    Object.entries(fields).flatMap(([name, value]) => [Buffer.of(0), literal(name), literal(value)]),
  )

  const frames: Buffer[] = []
  for (let start = 0; start < block.length; start += MAX_FRAME_BYTES) {
    const end = start + MAX_FRAME_BYTES
    const flags = (end >= block.length ? END_HEADERS : 0) | (start > 0 || method === 'POST' ? 0 : END_STREAM)
    frames.push(
      frame(start === 0 ? FRAME.headers : FRAME.continuation, stream, block.subarray(start, end), flags),
    )
  }
  return Buffer.concat(frames)
}

export const cancelFrame = (stream: number): Buffer => frame(FRAME.reset, stream, Buffer.of(0, 0, 0, 8))

/** The setting that lets the server send no byte of any body. */
export const NO_WINDOW: Buffer = frame(FRAME.settings, 0, Buffer.of(0, 4, 0, 0, 0, 0))

export class FrameClient {
  readonly closed: Promise<unknown>
  readonly socket: TLSSocket
  /** The number of received frames of each type. */
  readonly #counts: number[] = []
  #wake = (): void => undefined
  #stream = -1

  private constructor(socket: TLSSocket) {
    this.socket = socket.on('error', () => undefined).on('close', () => this.#wake())
    this.closed = new Promise((resolve) => socket.once('close', resolve))
    let unread = Buffer.of()
    socket.on('data', (part: Buffer) => {
      unread = Buffer.concat([unread, part])
      while (unread.length >= 9 && unread.length >= 9 + unread.readUIntBE(0, 3)) {
        this.#counts[unread[3]!] = this.count(unread[3]!) + 1
        unread = unread.subarray(9 + unread.readUIntBE(0, 3))
      }
      this.#wake()
    })
  }

  static async open(port: number, acknowledges = true): Promise<FrameClient> {
    const socket = connect({ host: '127.0.0.1', port, secureContext, ALPNProtocols: ['h2'] }).setNoDelay()
    const client = new FrameClient(socket)
    await once(socket, 'secureConnect')
    socket.write(Buffer.concat([Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'), frame(FRAME.settings, 0)]))
    await client.receives(FRAME.settings)
    if (acknowledges) socket.write(frame(FRAME.settings, 0, undefined, ACK))
    return client
  }

  count(type: number): number {
    return this.#counts[type] ?? 0
  }

  /** Writes the frames for this many new streams at once. */
  send(streams: number, framesOf: (stream: number) => Buffer | readonly Buffer[]): Promise<unknown> {
    const first = this.#stream + 2
    this.#stream += 2 * streams
    const frames = Array.from({ length: streams }, (_, i) => framesOf(first + 2 * i)).flat()
    return new Promise((resolve) => this.socket.write(Buffer.concat(frames), () => setImmediate(resolve)))
  }

  /** Waits until this many frames of a type have come. Returns false if the connection closes before. */
  async receives(type: number, count = 1): Promise<boolean> {
    while (this.count(type) < count && !this.socket.destroyed)
      await new Promise<void>((resolve) => (this.#wake = resolve))
    return this.count(type) >= count
  }

  /** Whether the server still answers after all frames so far. */
  async isAlive(): Promise<boolean> {
    const pings = this.count(FRAME.ping)
    this.socket.write(frame(FRAME.ping, 0, Buffer.alloc(8)))
    return (await this.receives(FRAME.ping, pings + 1)) && this.count(FRAME.goAway) === 0
  }
}
