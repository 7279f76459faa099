/**
 * Imitates the connections of one browser: HTTP/2 if a node offers it with TLS, and otherwise HTTP/1.1. It
 * writes to sockets itself, because Node.js' clients would cost the load test as much as it costs the nodes.
 */
import { connect, type Socket } from 'node:net'
import { connect as connectTls, type SecureContext, type TLSSocket } from 'node:tls'
import { type DeviceRequest, type DeviceResponse, FAILED, type HttpSession } from './http.ts'
import { Http1Session } from './http1.ts'
import { Http2Session } from './http2.ts'

export interface DeviceOptions {
  /** The IP address of this machine from which the device connects. */
  readonly localAddress?: string | undefined
  /** The certificates that the device trusts. Default: those of Node.js. */
  readonly secureContext?: SecureContext | undefined
  /** Replaces the TLS of Node.js, for a benchmark that shares its machine with the nodes. */
  readonly startTls?: ((link: TlsLink) => TlsClient) | undefined
  /** Whether replies have the content of files. By default, it is read and dropped. */
  readonly keepsFiles?: boolean | undefined
  /** Called if the connection to a node fails or ends while the device waits for a reply. */
  readonly onFailure?: ((node: URL) => void) | undefined
}

/** TLS on one connection. It takes plain bytes to send, and the socket's bytes. */
export interface TlsClient {
  send(bytes: Buffer): void
  receive(bytes: Buffer): void
}

/** The socket below a {@link TlsClient}, and the session above it. */
export interface TlsLink {
  write(bytes: Buffer): void
  /** Called after the handshake, with the protocol that ALPN has chosen. */
  onSecure(protocol: string): void
  onData(bytes: Buffer): void
}

/** All sockets read into this buffer, which costs less than a stream's events. */
const READ_BUFFER = Buffer.alloc(65_536)

interface Connection {
  readonly node: URL
  /** Browsers keep requests without cookies, such as the page's questions, on connections of their own. */
  readonly isForFiles: boolean
  readonly socket: Socket
  /** Undefined during the handshake of TLS. */
  session?: HttpSession
}

export class SimulatedBrowser {
  requests = 0
  /** The number of connections that were ever opened. */
  connections = 0
  /** Bytes of HTTP, in both directions. */
  bytes = 0
  isClosed = false
  /** Whether requests with a body use the connection for files, as a page's first question does. */
  sendsCookies = false
  readonly #options: DeviceOptions
  readonly #open = new Set<Connection>()

  constructor(options: DeviceOptions = {}) {
    this.#options = options
  }

  get openConnections(): number {
    return this.#open.size
  }

  /** Posts `body` to a path below a node's address, or gets the path if there is no body. Never rejects. */
  async send(node: URL, path: string, body?: Uint8Array, contentType?: string): Promise<DeviceResponse> {
    if (this.isClosed) return FAILED
    this.requests++
    const keepsReply = body !== undefined || this.#options.keepsFiles === true
    const by = (send: (request: DeviceRequest) => void): Promise<DeviceResponse> =>
      new Promise((resolve) => send({ path: node.pathname + path, body, contentType, keepsReply, resolve }))
    const isForFiles = body === undefined || this.sendsCookies
    const session = this.#open
      .values()
      .find((open) => open.node === node && open.isForFiles === isForFiles && open.session?.isFree())?.session
    let reply = session === undefined ? FAILED : await by((request) => session.send(request))
    // As browsers do, also try a new connection if the node has just closed an idle one.
    if (reply === FAILED && !this.isClosed)
      reply = await by((request) => this.#connect(node, isForFiles, request))
    if (reply === FAILED && !this.isClosed) this.#options.onFailure?.(node)
    return reply
  }

  /** Closes all connections. Waiting and further requests fail. */
  close(): void {
    this.isClosed = true
    for (const { socket } of this.#open) socket.destroy()
  }

  #connect(node: URL, isForFiles: boolean, first: DeviceRequest): void {
    const onData = (bytes: Buffer): void => {
      this.bytes += bytes.length
      connection.session?.receive(bytes)
    }
    const onSecure = (protocol: string): void => {
      const Session = protocol === 'h2' ? Http2Session : Http1Session
      connection.session = new Session(node.host, (bytes) => {
        this.bytes += bytes.length
        send(bytes)
      })
      connection.session.send(first)
    }

    const { socket, send } = openSocket(node, this.#options, { onData, onSecure })
    const connection: Connection = { node, socket, isForFiles }
    socket.setNoDelay(true)
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.#open.delete(connection)
      first.resolve(FAILED)
      connection.session?.end()
    })
    this.connections++
    this.#open.add(connection)
    if (node.protocol === 'http:') onSecure('http/1.1')
  }
}

function openSocket(
  node: URL,
  { localAddress, secureContext, startTls }: DeviceOptions,
  events: Omit<TlsLink, 'write'>,
): { readonly socket: Socket; send(bytes: Buffer): void } {
  const hasTls = node.protocol === 'https:'
  const host = node.hostname.replace(/^\[|\]$/g, '')
  const onRead = (length: number): boolean => {
    if (tls === undefined) events.onData(READ_BUFFER.subarray(0, length))
    else tls.receive(READ_BUFFER.subarray(0, length))
    return true
  }

  const target = {
    host,
    port: Number(node.port || (hasTls ? 443 : 80)),
    ...(localAddress && { localAddress }),
    onread: { buffer: READ_BUFFER, callback: onRead },
  }
  const name = /[a-z]$/i.test(host) && { servername: host }

  const socket: Socket =
    hasTls && startTls === undefined
      ? connectTls({ ...target, ...name, secureContext, ALPNProtocols: ['h2', 'http/1.1'] }, () =>
          events.onSecure((socket as TLSSocket).alpnProtocol || 'http/1.1'),
        )
      : connect(target)
  const write = (bytes: Buffer): void => void socket.write(bytes)
  const tls = hasTls ? startTls?.({ ...events, write }) : undefined
  return { socket, send: tls === undefined ? write : (bytes) => tls.send(bytes) }
}
