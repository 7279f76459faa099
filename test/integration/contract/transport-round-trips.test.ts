/**
 * How often a question crosses the distance to a peer over libp2p. With TCP's own round trip, a voter waits
 * for one more.
 */
import assert from 'node:assert/strict'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { Transport } from '../../../network/types.ts'
import { collect } from '../../support/contract/transport-suite.ts'
import { fewestTrips, type TripCounter } from '../../support/network/far-away.ts'

const NETWORK_ID = new Uint8Array(32).fill(13)

describe('a question to a peer that is far away', () => {
  let stops: (() => Promise<unknown>)[] = []
  afterEach(async () => {
    for (const stop of stops.toReversed()) await stop()
    stops = []
  })
  const host = async (listen: readonly string[]): Promise<Transport> => {
    const options = { networkId: NETWORK_ID, listen, bootstrap: [], gossip: false }
    const transport = await createLibp2pTransport(options)
    stops.push(() => transport.stop())
    await transport.start()
    return transport
  }
  /** Asks a new peer so many questions. Returns the trips of the last one. */
  const tripsOf =
    (questions: number) =>
    async (distance: TripCounter): Promise<number> => {
      const peer = await host(['/ip4/127.0.0.1/tcp/0'])
      peer.handle('status', async function* (_from, request) {
        yield request
      })
      const address = await distance.to(peer.addresses()[0]!)
      const client = await host([])
      for (let i = 0; i < questions; i++) {
        distance.trips()
        const name = await client.dial(address)
        assert.equal((await collect(client.request(name, 'status', new Uint8Array(0)))).length, 1)
      }
      return distance.trips()
    }

  it('takes three round trips to a new peer: for the encryption, for the keys, and for the answer', async () => {
    assert.equal(await fewestTrips(6, tripsOf(1)), 6)
  })

  it('takes one round trip to a known peer', async () => {
    assert.equal(await fewestTrips(2, tripsOf(2)), 2)
  })
})
