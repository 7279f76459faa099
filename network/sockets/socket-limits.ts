/** Limits the sockets of a server, so that one host cannot keep other hosts out by taking all sockets. */
import { assert } from '../../core/base/assert.ts'
import { hostOfIp } from './connection-pruning.ts'

interface Socket {
  readonly remoteAddress?: string | undefined
  destroy(): unknown
  once(event: 'close', listener: () => void): unknown
}

/**
 * Limits a server to `max` sockets. One host, such as a proxy, may use all of them as long as no other host
 * needs any.
 *
 * When the server is full, a new socket replaces the oldest socket of the host with the most sockets. This
 * happens only if that host has at least two more sockets than the new socket's host. Otherwise the new
 * socket is closed.
 */
export function limitSocketsFairlyByHost(
  server: { on(event: 'connection', listener: (socket: Socket) => void): unknown },
  max: number,
): void {
  const hosts = new Map<string, Set<Socket>>()
  let count = 0
  const forgetSocket = (host: string, socket: Socket): void => {
    const sockets = hosts.get(host)
    if (sockets?.delete(socket) !== true) return
    count -= 1
    if (sockets.size === 0) hosts.delete(host)
  }

  server.on('connection', (socket) => {
    const host = hostOfIp(socket.remoteAddress ?? '')
    const ofHost = hosts.get(host) ?? new Set<Socket>()
    if (count >= max) {
      let [busiest, ofBusiest] = [host, ofHost]
      for (const entry of hosts) if (entry[1].size > ofBusiest.size) [busiest, ofBusiest] = entry
      if (ofBusiest.size <= ofHost.size + 1) return void socket.destroy()

      const [oldest] = ofBusiest
      assert(oldest !== undefined, 'the busiest host has a socket')
      forgetSocket(busiest, oldest)
      oldest.destroy()
    }

    hosts.set(host, ofHost.add(socket))
    count += 1
    socket.once('close', () => forgetSocket(host, socket))
  })
}
