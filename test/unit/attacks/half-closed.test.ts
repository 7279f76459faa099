import '../../../network/hosts/older-engines.ts'
import { strict as assert } from 'node:assert'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { createNodeHost } from '../../../network/hosts/node-host.ts'

/** More than the buffers of the operating system take. */
const UNREAD_BYTES = 64 * 2 ** 20

describe('a stranger that closes its half of a TCP connection, and does not read the answers', () => {
  it('T32 loses the socket, which no limit on connections counts any more', async () => {
    const listen = ['/ip4/127.0.0.1/tcp/0']
    const host = await createNodeHost({ networkId: new Uint8Array(32), listen, bootstrap: [], gossip: false })
    await host.start()
    const accepted: Socket[] = []
    const onSocket = (message: unknown): void => void accepted.push((message as { socket: Socket }).socket)
    subscribe('net.server.socket', onSocket)
    const stranger = connect(Number(host.addresses()[0]!.split('/')[4]), '127.0.0.1').on('error', () => {})
    try {
      // The host's reply shows that it has taken the connection.
      stranger.write('\x13/multistream/1.0.0\n')
      await once(stranger, 'data')
      stranger.pause()
      const socket = accepted[0]!
      socket.write(new Uint8Array(UNREAD_BYTES))
      stranger.end()
      await once(socket, 'close')
      assert.ok(stranger.bytesRead < UNREAD_BYTES)
    } finally {
      unsubscribe('net.server.socket', onSocket)
      stranger.destroy()
      await host.stop()
    }
  })
})
