/** The client's side of HTTP/1.1 (RFC 9112), for nodes, which state the length of every answer with a body. */
import { BROWSER_HEADERS, type DeviceRequest, FAILED, type HttpSession } from './http.ts'

const HEADERS = BROWSER_HEADERS.map(([name, value]) => `${name}: ${value}\r\n`).join('')
const LAST_CHUNK = '0\r\n\r\n'

export class Http1Session implements HttpSession {
  readonly #host: string
  readonly #write: (bytes: Buffer) => void
  #request: DeviceRequest | undefined
  #received = FAILED.body
  /** Set once the head of the reply has come. `missing` counts bytes, and is NaN if the length is unknown. */
  #head: { readonly status: number; missing: number } | undefined

  constructor(host: string, write: (bytes: Buffer) => void) {
    this.#host = host
    this.#write = write
  }

  isFree(): boolean {
    return this.#request === undefined
  }

  send(request: DeviceRequest): void {
    const { path, body, contentType } = request
    const line = `${body === undefined ? 'GET' : 'POST'} ${path} HTTP/1.1`
    const length = body === undefined ? '' : `content-length: ${body.length}\r\n`
    const type = contentType === undefined ? '' : `content-type: ${contentType}\r\n`
    const text = `${line}\r\nhost: ${this.#host}\r\nconnection: keep-alive\r\n${HEADERS}${length}${type}\r\n`
    const head = Buffer.from(text, 'latin1')
    this.#request = request
    this.#write(body === undefined ? head : Buffer.concat([head, body]))
  }

  receive(bytes: Buffer): void {
    const request = this.#request
    if (request === undefined) return
    if (request.keepsReply || !this.#head?.missing) this.#received = Buffer.concat([this.#received, bytes])
    if (this.#head === undefined) this.#takeHead()
    else this.#head.missing -= bytes.length
    if (this.#head === undefined || this.#head.missing > 0) return

    const { status, missing } = this.#head
    const isChunked = Number.isNaN(missing)
    if (isChunked && this.#received.subarray(-LAST_CHUNK.length).toString('latin1') !== LAST_CHUNK) return
    request.resolve({ status, body: request.keepsReply && !isChunked ? this.#received : FAILED.body })
    this.#request = undefined
    this.#head = undefined
    this.#received = FAILED.body
  }

  end(): void {
    this.#request?.resolve(FAILED)
  }

  #takeHead(): void {
    const end = this.#received.indexOf('\r\n\r\n') + 4
    if (end < 4) return
    const head = this.#received.toString('latin1', 0, end)
    const length = Number(/\r\ncontent-length: *(\d+)/i.exec(head)?.[1])
    this.#received = this.#received.subarray(end)
    this.#head = { status: Number(head.slice(9, 12)), missing: length - this.#received.length }
  }
}
