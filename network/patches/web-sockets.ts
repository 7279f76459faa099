/**
 * Adds limits to libp2p's WebSocket transport in Node.js. The unpatched transport has three weaknesses:
 * - It accepts frames of up to 100 MiB from anyone.
 * - An invalid frame ends the whole process, because nothing listens for the error.
 * - It keeps any number of sockets open that never upgrade to a WebSocket.
 */

import type { Server as HttpServer, ServerResponse } from 'node:http'
import type { Server, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { webSockets } from '@libp2p/websockets'
import type { Libp2pOptions } from 'libp2p'
import { assert } from '../../core/base/index.ts'
import { limitHttpSocketsAndRequests } from '../http/server-limits.ts'
import {
  CLOSE_TIMEOUT_MS,
  MAX_WEBSOCKET_FRAME_BYTES,
  MAX_WEBSOCKET_SOCKETS,
  UPGRADE_TIMEOUT_MS,
} from '../limits.ts'
import { MAX_UPGRADE_BYTES, MAX_WEBSOCKET_FRAGMENTS, MAX_WEBSOCKET_READS } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'
import { limitDialledWebSocketBuffers } from './web-socket-dials.ts'

type Transport = ReturnType<Libp2pTransports[number]>
type Listener = ReturnType<Transport['createListener']>

interface WebSocketListener {
  readonly server: Server
  /**
   * `listen` creates either `http` or `https`. That HTTP server parses the requests on the sockets that
   * `server` accepts.
   */
  readonly http: HttpServer | undefined
  readonly https: HttpServer | undefined
  httpRequestHandler(request: unknown, response: ServerResponse): void
  readonly wsServer: {
    readonly options: Record<'maxPayload' | 'maxFragments' | 'maxBufferedChunks' | 'closeTimeout', number>
    handleUpgrade: (request: unknown, socket: Duplex, head: Uint8Array, onUpgraded: OnUpgraded) => void
  }
}
type OnUpgraded = (socket: { on(event: 'error', listener: () => void): void }, request: unknown) => void

/** Creates the WebSocket transport. `upgradeMs` is how long a socket may take to upgrade to a WebSocket. */
export function createLimitedWebSockets(
  upgradeMs: number = UPGRADE_TIMEOUT_MS,
  maxSockets: number = MAX_WEBSOCKET_SOCKETS,
): Libp2pTransports[number] {
  const create = webSockets()
  return (components) => {
    const transport = create(components)
    const createListener = transport.createListener.bind(transport)
    transport.createListener = (options) =>
      limitWebSocketListener(createListener(options), upgradeMs, maxSockets)
    limitDialledWebSocketBuffers(transport)
    return transport
  }
}

function limitWebSocketListener(listener: Listener, upgradeMs: number, maxSockets: number): Listener {
  const inside = requireLibp2pInternals<WebSocketListener>(listener, 'WebSocket listener', {
    server: 'object',
    http: 'declared',
    https: 'declared',
    httpRequestHandler: 'function',
    wsServer: {
      options: {
        maxPayload: 'number',
        maxFragments: 'number',
        maxBufferedChunks: 'number',
        closeTimeout: 'number',
      },
      handleUpgrade: 'function',
    },
  })

  const { server, wsServer } = inside
  wsServer.options.maxPayload = MAX_WEBSOCKET_FRAME_BYTES
  wsServer.options.maxFragments = MAX_WEBSOCKET_FRAGMENTS
  wsServer.options.maxBufferedChunks = MAX_WEBSOCKET_READS
  // Limit how long closing may take. After a WebSocket is refused, its data is still read, without limits,
  // until it has closed.
  wsServer.options.closeTimeout = CLOSE_TIMEOUT_MS

  // Answer a request that is not an upgrade, such as a proxy's health check, and then close the connection.
  const refuse = inside.httpRequestHandler.bind(inside)
  inside.httpRequestHandler = (request, response) =>
    refuse(request, response.setHeader('connection', 'close'))

  const upgraded = new WeakSet<Duplex>()
  const upgrade = wsServer.handleUpgrade.bind(wsServer)
  wsServer.handleUpgrade = (request, socket, head, onUpgraded) =>
    upgrade(request, socket, head, (webSocket, from) => {
      // After an error the socket closes itself. Without a listener, the error would end the process.
      webSocket.on('error', () => undefined)
      upgraded.add(socket)
      onUpgraded(webSocket, from)
    })

  const listen = listener.listen.bind(listener)
  listener.listen = async (address) => {
    await listen(address)
    const httpServer = inside.http ?? inside.https
    assert(httpServer !== undefined, 'a listener that listens has an HTTP server')
    limitHttpSocketsAndRequests(httpServer, maxSockets, server)
    inside.http?.on('connection', limitHttpHeaderBytes)
  }

  server.on('connection', (socket) => {
    const timer = setTimeout(() => {
      if (!upgraded.has(socket)) socket.destroy(new Error('the other side opens no WebSocket'))
    }, upgradeMs)
    socket.once('close', () => clearTimeout(timer))
  })
  return listener
}

/**
 * Destroys a socket whose request line and headers exceed `MAX_UPGRADE_BYTES`. Node's own header limit is not
 * enough, because it does not count empty lines and spaces.
 */
function limitHttpHeaderBytes(socket: Socket & { readonly parser?: unknown }): void {
  const count = (): void => {
    // Stop counting after the upgrade, when Node.js removes the socket's parser.
    if (!socket.parser) socket.off('data', count)
    else if (socket.bytesRead > MAX_UPGRADE_BYTES) socket.destroy()
  }
  socket.on('data', count)
}

export type Libp2pTransports = NonNullable<Libp2pOptions['transports']>
