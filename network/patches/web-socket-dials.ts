/**
 * Dials WebSockets in Node.js with the `ws` package, applying the same limits as the listener. By default,
 * libp2p uses Node's built-in client. That client decompresses and buffers messages of any size, cannot be
 * terminated, and throws on an invalid header.
 */
import { once } from 'node:events'
import type { ClientRequest } from 'node:http'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddrToUri } from '@multiformats/multiaddr-to-uri'
import { WebSocket } from 'ws'
import { CLOSE_TIMEOUT_MS, FAMILY_ATTEMPT_MS, MAX_WEBSOCKET_FRAME_BYTES } from '../limits.ts'
import { MAX_UPGRADE_BYTES, MAX_WEBSOCKET_FRAGMENTS, MAX_WEBSOCKET_READS } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'

const OPTIONS = {
  perMessageDeflate: false,
  maxPayload: MAX_WEBSOCKET_FRAME_BYTES,
  maxFragments: MAX_WEBSOCKET_FRAGMENTS,
  maxBufferedChunks: MAX_WEBSOCKET_READS,
  closeTimeout: CLOSE_TIMEOUT_MS,
  autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS,
  finishRequest: sendLimitedUpgradeRequest,
}

/**
 * Sends the upgrade request, and aborts it if the response exceeds `MAX_UPGRADE_BYTES`. Otherwise Node.js
 * would skip any number of empty lines before it.
 */
function sendLimitedUpgradeRequest(request: ClientRequest): void {
  request.once('socket', (socket) => {
    const count = (): void => {
      if (socket.bytesRead > MAX_UPGRADE_BYTES) request.destroy(new Error('the answer is too long'))
    }
    request.once('upgrade', () => socket.off('data', count))
    socket.on('data', count)
  })
  request.end()
}

interface Dialling {
  readonly signal: AbortSignal
  /** The socket of this dial, once it has been created. */
  opened?: WebSocket
}

interface Transport {
  /** Passes its options on to `_connect`. */
  dial(address: Multiaddr, options: Dialling): Promise<unknown>
  _connect(address: Multiaddr, options: Dialling): Promise<WebSocket>
}

/** Patches a WebSocket transport so that it dials with the `ws` package and applies our limits. */
export function limitDialledWebSocketBuffers(transport: object): void {
  const inside = requireLibp2pInternals<Transport>(transport, 'WebSocket transport', {
    dial: 'function',
    _connect: 'function',
  })

  inside._connect = async (address, options) => {
    options.signal.throwIfAborted()
    const socket = new WebSocket(multiaddrToUri(address), OPTIONS)
    options.opened = socket
    socket.binaryType = 'arraybuffer'
    // After an error the socket closes itself. Without a listener, the error would end the process.
    socket.on('error', () => undefined)
    await once(socket, 'open', { signal: options.signal })
    return socket
  }

  const dial = inside.dial.bind(inside)
  inside.dial = async (address, options) => {
    const dialling: Dialling = { ...options }
    try {
      return await dial(address, dialling)
    } catch (error) {
      // Close the socket, because libp2p's transport leaves it open after a failed handshake.
      dialling.opened?.terminate()
      throw error
    }
  }
}
