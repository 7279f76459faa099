/**
 * WebSockets in Node.js, with limits for received data. The package sets none. It accepts frames of up to 100 MiB from anyone, the default of the
 * library that it uses. An invalid frame ends the whole process, because the package does not listen for the error. And it keeps sockets that
 * never send anything.
 */
import type { Server } from 'node:net'
import type { Duplex } from 'node:stream'
import { webSockets } from '@libp2p/websockets'
import { assert } from '../base/index.ts'
import type { Transports } from './libp2p-node.ts'
import { MAX_WEBSOCKET_FRAME_BYTES, UPGRADE_TIMEOUT_MS } from './limits.ts'
import { MAX_WEBSOCKET_FRAGMENTS, MAX_WEBSOCKET_READS } from './wire-limits.ts'

type Transport = ReturnType<Transports[number]>
type Listener = ReturnType<Transport['createListener']>

/** Members of the package's listener that are missing from its published interface. */
interface Inside {
  readonly server: Server
  readonly wsServer: {
    readonly options: { maxPayload: number; maxFragments: number; maxBufferedChunks: number }
    handleUpgrade: (request: unknown, socket: Duplex, head: Uint8Array, take: Take) => void
  }
}
type Take = (socket: { on(event: 'error', listener: () => void): void }, request: unknown) => void

export function limitedWebSockets(): Transports[number] {
  const create = webSockets()
  return (components) => {
    const transport = create(components)
    const listenerOf = transport.createListener.bind(transport)
    transport.createListener = (options) => limited(listenerOf(options))
    return transport
  }
}

function limited(listener: Listener): Listener {
  const { server, wsServer } = listener as unknown as Inside
  assert(typeof wsServer?.options?.maxPayload === 'number', 'a WebSocket listener has the server of ws')
  wsServer.options.maxPayload = MAX_WEBSOCKET_FRAME_BYTES
  assert(typeof wsServer.options.maxBufferedChunks === 'number', 'ws limits the pieces of a message')
  wsServer.options.maxFragments = MAX_WEBSOCKET_FRAGMENTS
  wsServer.options.maxBufferedChunks = MAX_WEBSOCKET_READS
  const upgrade = wsServer.handleUpgrade.bind(wsServer)
  wsServer.handleUpgrade = (request, socket, head, take) =>
    upgrade(request, socket, head, (webSocket, from) => {
      // After an error the socket closes itself. Without a listener, the error would end the process.
      webSocket.on('error', () => undefined)
      take(webSocket, from)
    })
  server.on('connection', (socket) => {
    const timer = setTimeout(() => {
      if (socket.bytesRead === 0) socket.destroy(new Error('the other side says nothing'))
    }, UPGRADE_TIMEOUT_MS)
    socket.once('close', () => clearTimeout(timer))
  })
  return listener
}
