/**
 * Adds limits to libp2p's WebSocket transport in Node.js. The unpatched transport accepts frames of up to 100 MiB
 * from anyone, and any number of sockets that have not upgraded to a WebSocket.
 */

import type { Server as HttpServer, ServerResponse } from 'node:http'
import type { Server, Socket } from 'node:net'
import { webSockets } from '@libp2p/websockets'
import type { Libp2pOptions } from 'libp2p'
import { assert } from '../../core/base/assert.ts'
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
  }
}

/** Creates the WebSocket transport. `upgradeMs` is how long a socket may take to upgrade to a WebSocket. */
export function createLimitedWebSockets(
  upgradeMs: number = UPGRADE_TIMEOUT_MS,
  maxSockets: number = MAX_WEBSOCKET_SOCKETS,
): Libp2pTransports[number] {
  const create = webSockets({ inboundHandshakeTimeout: upgradeMs })
  return (components) => {
    const transport = create(components)
    const createListener = transport.createListener.bind(transport)
    transport.createListener = (options) => limitWebSocketListener(createListener(options), maxSockets)
    limitDialledWebSocketBuffers(transport)
    return transport
  }
}

function limitWebSocketListener(listener: Listener, maxSockets: number): Listener {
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

  const listen = listener.listen.bind(listener)
  listener.listen = async (address) => {
    await listen(address)
    const httpServer = inside.http ?? inside.https
    assert(httpServer !== undefined, 'a listener that listens has an HTTP server')
    limitHttpSocketsAndRequests(httpServer, maxSockets, server)
    inside.http?.on('connection', limitHttpHeaderBytes)
  }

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
