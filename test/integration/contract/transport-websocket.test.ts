/** Dialling WebSockets. */
import assert from 'node:assert/strict'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { NetworkError } from '../../../network/network-error.ts'
import { failsWith } from '../../support/contract/transport-suite.ts'

describe('libp2p over WebSockets transport', () => {
  // libp2p is loaded with the first transport.

  it('says if a port is closed', async () => {
    const transport = await createLibp2pTransport({
      networkId: new Uint8Array(32),
      listen: [],
      bootstrap: [],
      gossip: false,
    })
    await transport.start()
    await assert.rejects(transport.dial('/ip4/127.0.0.1/tcp/9/ws'), (error: NetworkError) => {
      assert.match(error.message, /the port is closed/)
      return failsWith('unreachable')(error)
    })
    await transport.stop()
  })
})
