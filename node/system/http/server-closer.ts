/**
 * Closes an HTTP server, the same way for all servers of psephos:
 *
 * 1. The server stops listening, and closes its idle connections.
 * 2. It asks the other clients to leave after their responses: with `Connection: close`, or with GOAWAY (RFC
 *    9113, section 6.8).
 * 3. It waits for these responses, but only for a grace period.
 * 4. It refuses the requests that still have no response, and destroys the remaining connections.
 */
import type { Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { STOP_GRACE_MS, STOP_REFUSAL_MS } from '../limits.ts'

/** The acts on a connection that depend on its protocol. */
export interface ConnectionControl {
  /** Closes the connection so that the client loses no response. */
  close(): void
  destroy(): void
  /** Applies the protocol's own limits. It is called at regular intervals. */
  enforceLimits?(now: number): void
}

/** Answers the requests that have no response yet. It gets the responses of those that came over HTTP/1.1. */
type RefuseOpen = (responses: readonly ServerResponse[]) => void

export class ServerCloser {
  readonly #server: Server
  readonly #refuse: RefuseOpen
  readonly #connections = new Map<Socket, ConnectionControl>()
  /** The last open response of each connection with HTTP/1.1. */
  readonly #responses = new Map<Socket, ServerResponse>()

  /**
   * Create it before the server listens. `refuse` is called after the grace period. Without it, the clients
   * that still wait see a broken connection.
   */
  constructor(server: Server, refuse: RefuseOpen = () => undefined) {
    this.#server = server
    this.#refuse = refuse
    // `server.close` calls this method, which also cuts a response that is complete but not yet sent.
    server.closeIdleConnections = () => undefined

    server.on('connection', (socket: Socket) => {
      this.#connections.set(socket, {
        close: () => this.#closeAfterResponse(socket),
        destroy: () => socket.destroy(),
      })
      socket.once('close', () => {
        this.#connections.delete(socket)
        this.#responses.delete(socket)
      })
    })

    server.prependListener('request', (request, response) => {
      const socket = acceptedSocketOf(request.socket)
      this.#responses.set(socket, response)
      response.once('close', () => {
        if (this.#responses.get(socket) === response) this.#responses.delete(socket)
      })
    })
  }

  /** Tells how to close a connection that has chosen another protocol than HTTP/1.1. */
  setControl(socket: Socket, control: ConnectionControl): void {
    const accepted = acceptedSocketOf(socket)
    if (this.#connections.has(accepted)) this.#connections.set(accepted, control)
  }

  /** Resolves when all connections are closed. A further call can shorten the grace period. */
  async close(graceMs: number = STOP_GRACE_MS): Promise<void> {
    await Promise.all([
      new Promise((resolve) => this.#server.close(resolve)),
      this.drainOpenConnections(graceMs),
    ])
  }

  /** Closes the present connections in the same way, but goes on listening. */
  async drainOpenConnections(graceMs: number = STOP_GRACE_MS): Promise<void> {
    const closed = [...this.#connections.keys()].map(
      (socket) => new Promise((resolve) => socket.once('close', resolve)),
    )
    for (const connection of this.#connections.values()) connection.close()

    let timer = setTimeout(() => {
      this.#refuse([...this.#responses.values()].filter(({ headersSent }) => !headersSent))
      timer = setTimeout(() => {
        for (const connection of this.#connections.values()) connection.destroy()
      }, STOP_REFUSAL_MS)
    }, graceMs)
    await Promise.all(closed)
    clearTimeout(timer)
  }

  /** Closes a connection with HTTP/1.1 after its open response. */
  #closeAfterResponse(socket: Socket): void {
    const response = this.#responses.get(socket)
    if (response === undefined) return void socket.destroy()

    if (!response.headersSent) response.setHeader('connection', 'close')
    // With TLS, this is another socket than the accepted one.
    const requestSocket = response.req.socket
    response.once('close', () => requestSocket.destroySoon())
  }
}

/** Returns the socket that the server has accepted. A TLS socket has it as its `_parent`. */
export function acceptedSocketOf(socket: Socket & { readonly _parent?: Socket | null }): Socket {
  return socket._parent ?? socket
}
