/**
 * WebSockets in Node.js, with limits for received data. The package sets none. It accepts frames of up to 100 MiB from anyone, the default of the
 * library that it uses. An invalid frame ends the whole process, because the package does not listen for the error. And it keeps sockets that
 * never become a WebSocket, in any number.
 */
import type { ServerResponse } from 'node:http'
import type { Server } from 'node:net'
import type { Duplex } from 'node:stream'
import { webSockets } from '@libp2p/websockets'
import { assert } from '../base/index.ts'
import type { Transports } from './libp2p-node.ts'
import {
  CLOSE_TIMEOUT_MS,
  MAX_WEBSOCKET_FRAME_BYTES,
  MAX_WEBSOCKET_SOCKETS,
  UPGRADE_TIMEOUT_MS,
} from './limits.ts'
import { shareSockets } from './socket-places.ts'
import { MAX_WEBSOCKET_FRAGMENTS, MAX_WEBSOCKET_READS } from './wire-limits.ts'

type Transport = ReturnType<Transports[number]>
type Listener = ReturnType<Transport['createListener']>

/** Members of the package's listener that are missing from its published interface. */
interface Inside {
  readonly server: Server
  httpRequestHandler(request: unknown, response: ServerResponse): void
  readonly wsServer: {
    readonly options: Record<'maxPayload' | 'maxFragments' | 'maxBufferedChunks' | 'closeTimeout', number>
    handleUpgrade: (request: unknown, socket: Duplex, head: Uint8Array, take: Take) => void
  }
}
type Take = (socket: { on(event: 'error', listener: () => void): void }, request: unknown) => void

/** `upgradeMs` is the time in which a socket must become a WebSocket. */
export function limitedWebSockets(upgradeMs: number = UPGRADE_TIMEOUT_MS): Transports[number] {
  const create = webSockets()
  return (components) => {
    const transport = create(components)
    const listenerOf = transport.createListener.bind(transport)
    transport.createListener = (options) => limited(listenerOf(options), upgradeMs)
    return transport
  }
}

function limited(listener: Listener, upgradeMs: number): Listener {
  const inside = listener as unknown as Inside
  const { server, wsServer } = inside
  assert(typeof wsServer?.options?.maxPayload === 'number', 'a WebSocket listener has the server of ws')
  wsServer.options.maxPayload = MAX_WEBSOCKET_FRAME_BYTES
  assert(typeof wsServer.options.maxBufferedChunks === 'number', 'ws limits the pieces of a message')
  wsServer.options.maxFragments = MAX_WEBSOCKET_FRAGMENTS
  wsServer.options.maxBufferedChunks = MAX_WEBSOCKET_READS
  // A refused WebSocket is read without limits until it has closed, and so is a series of other requests.
  wsServer.options.closeTimeout = CLOSE_TIMEOUT_MS
  const refuse = inside.httpRequestHandler.bind(inside)
  inside.httpRequestHandler = (request, response) =>
    refuse(request, response.setHeader('connection', 'close'))
  const upgraded = new WeakSet<Duplex>()
  const upgrade = wsServer.handleUpgrade.bind(wsServer)
  wsServer.handleUpgrade = (request, socket, head, take) =>
    upgrade(request, socket, head, (webSocket, from) => {
      // After an error the socket closes itself. Without a listener, the error would end the process.
      webSocket.on('error', () => undefined)
      upgraded.add(socket)
      take(webSocket, from)
    })
  shareSockets(server, MAX_WEBSOCKET_SOCKETS)
  server.on('connection', (socket) => {
    const timer = setTimeout(() => {
      if (!upgraded.has(socket)) socket.destroy(new Error('the other side opens no WebSocket'))
    }, upgradeMs)
    socket.once('close', () => clearTimeout(timer))
  })
  return listener
}
