/** How often a voters' page crosses the distance to the nodes, which it asks over HTTP. */
import { strict as assert } from 'node:assert'
import { Voter } from '../../../client/programs.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../../support/client/web-peers.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { fewestTrips, type TripCounter } from '../../support/network/far-away.ts'

const PEERS = 4

/**
 * Does what a page does: shows the election, and casts the ballot. Returns the trips until the ballot has
 * arrived at all nodes.
 */
async function tripsOfBallot(distance: TripCounter): Promise<number> {
  const chain = aVotersElection()
  const trips: number[] = []
  const peers: WebPeer[] = []
  for (let i = 0; i < PEERS; i++)
    peers.push(
      await aWebPeer(chain.networkId, () => viewOf(chain), {
        submit: (batch) => {
          trips.push(distance.trips())
          if (trips.length === 1) extend(chain, batch)
          return batch.map(() => ({ code: 'accepted', detail: '' }))
        },
      }),
    )
  const addresses = await Promise.all(peers.map(({ address }) => distance.to(address)))
  const voter = await Voter.open({ genesis: genesisFile(chain.genesis), peers: addresses })
  try {
    await voter.election(VOTERS_UUID)
    await voter.cast({ election: VOTERS_UUID, credential: CREDENTIALS[0]!, answers: [[1, 0]] })
    assert.equal(trips.length, PEERS)
    return trips.reduce((sum, count) => sum + count, 0)
  } finally {
    await voter.close()
    await Promise.all(peers.map((peer) => peer.stop()))
  }
}

describe("a voters' page, far from all nodes,", () => {
  it('hands the ballot to all of them after two round trips, besides those of TCP and TLS', async () => {
    // There and back for the election, and for the credential. Then the ballot arrives.
    assert.equal(await fewestTrips(5, tripsOfBallot), 5)
  })
})
