/**
 * Imitates the connections of one browser: HTTP/1.1, kept open between requests, with a browser's headers. It
 * writes to sockets itself, because `node:http` would cost the load test as much as it costs the nodes.
 */
import { connect, type Socket } from 'node:net'
import { connect as connectTls, type SecureContext } from 'node:tls'

export interface Reply {
  /** The HTTP status, or 0 if the connection failed. */
  readonly status: number
  readonly body: Buffer
}

export interface DeviceOptions {
  /** The IP address of this machine from which the device connects. */
  readonly localAddress?: string | undefined
  /** The certificates that the device trusts. Default: those of Node.js. */
  readonly secureContext?: SecureContext | undefined
  /** Called if the connection to a node fails or ends while the device waits for a reply. */
  readonly onFailure?: ((node: URL) => void) | undefined
}

const HEADERS = [
  'connection: keep-alive',
  'pragma: no-cache',
  'cache-control: no-cache',
  'user-agent: Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) psephos-load/1',
  'accept: */*',
  'origin: null',
  'sec-fetch-site: cross-site',
  'sec-fetch-mode: cors',
  'sec-fetch-dest: empty',
  'accept-encoding: gzip, deflate, br, zstd',
  'accept-language: en-GB,en;q=0.9',
].join('\r\n')
const FAILED: Reply = { status: 0, body: Buffer.alloc(0) }
const LAST_CHUNK = '0\r\n\r\n'
/** All sockets read into this buffer, which costs less than a stream's events. */
const READ_BUFFER = Buffer.alloc(65_536)

interface Connection {
  readonly node: URL
  readonly socket: Socket
  /** Takes the bytes of the awaited reply, or undefined if the connection has ended. Undefined while idle. */
  take: ((bytes: Buffer | undefined) => void) | undefined
}

export class Device {
  requests = 0
  /** Bytes of HTTP, in both directions. */
  bytes = 0
  isClosed = false
  readonly #options: DeviceOptions
  readonly #connections = new Set<Connection>()

  constructor(options: DeviceOptions = {}) {
    this.#options = options
  }

  /** Posts `body` to a path below a node's address, or gets the path if there is no body. Never rejects. */
  send(node: URL, path: string, body?: Uint8Array): Promise<Reply> {
    if (this.isClosed) return Promise.resolve(FAILED)
    const length = body === undefined ? '' : `\r\ncontent-length: ${body.length}`
    const line = `${body === undefined ? 'GET' : 'POST'} ${node.pathname}${path} HTTP/1.1`
    const head = Buffer.from(`${line}\r\nhost: ${node.host}\r\n${HEADERS}${length}\r\n\r\n`, 'latin1')
    const request = body === undefined ? head : Buffer.concat([head, body])
    const connection = this.#idle(node) ?? this.#open(node)
    this.requests++
    this.bytes += request.length
    connection.socket.write(request)
    return new Promise((resolve) => {
      let received: Buffer | undefined
      connection.take = (bytes) => {
        if (bytes === undefined) return resolve(FAILED)
        this.bytes += bytes.length
        received = received === undefined ? bytes : Buffer.concat([received, bytes])
        const reply = replyIn(received)
        if (reply === undefined) return
        connection.take = undefined
        resolve(reply)
      }
    })
  }

  /** Closes all connections. Waiting and further requests fail. */
  close(): void {
    this.isClosed = true
    for (const { socket } of this.#connections) socket.destroy()
  }

  #idle(node: URL): Connection | undefined {
    for (const one of this.#connections) if (one.node === node && one.take === undefined) return one
    return undefined
  }

  #open(node: URL): Connection {
    const { localAddress, secureContext } = this.#options
    const hasTls = node.protocol === 'https:'
    const host = node.hostname.replace(/^\[|\]$/g, '')
    const onRead = (length: number): boolean => {
      connection.take?.(Buffer.copyBytesFrom(READ_BUFFER, 0, length))
      return true
    }
    const place = {
      host,
      port: Number(node.port || (hasTls ? 443 : 80)),
      ...(localAddress && { localAddress }),
      onread: { buffer: READ_BUFFER, callback: onRead },
    }
    const socket = hasTls
      ? connectTls({ ...place, secureContext, ...(/[a-z]$/i.test(host) && { servername: host }) })
      : connect(place)
    const connection: Connection = { node, socket, take: undefined }
    socket.setNoDelay(true)
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.#connections.delete(connection)
      if (connection.take !== undefined && !this.isClosed) this.#options.onFailure?.(node)
      connection.take?.(undefined)
    })
    this.#connections.add(connection)
    return connection
  }
}

/** Returns the reply once all of it is there. Nodes state the length of every answer that has a body. */
function replyIn(bytes: Buffer): Reply | undefined {
  const end = bytes.indexOf('\r\n\r\n') + 4
  if (end < 4) return undefined
  const head = bytes.toString('latin1', 0, end)
  const status = Number(head.slice(9, 12))
  const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1]
  if (length !== undefined)
    return bytes.length < end + Number(length) ? undefined : { status, body: bytes.subarray(end) }
  const hasEnded = bytes.toString('latin1', Math.max(end, bytes.length - LAST_CHUNK.length)) === LAST_CHUNK
  return hasEnded ? { ...FAILED, status } : undefined
}
