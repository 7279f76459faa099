/** How often `psephos vote` crosses the distance between a voter and the peers. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { startPeer, type TestPeer, viewOf } from '../../support/client/certified-peers.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { fewestTrips, type TripCounter } from '../../support/network/far-away.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const PEERS = 4

/** Votes once. Returns the trips until the ballot has arrived at all peers. */
function tripsOfBallot(distance: TripCounter): Promise<number> {
  return inTemporaryDirectory(async (directory) => {
    const chain = aVotersElection()
    const { networkId } = chain
    const listen = ['/ip4/127.0.0.1/tcp/0']
    const peers: TestPeer[] = []
    const trips: number[] = []
    for (let i = 0; i < PEERS; i++) {
      const transport = await createLibp2pTransport({ networkId, listen, bootstrap: [], gossip: false })
      peers.push(
        await startPeer(transport, () => viewOf(chain), {
          submit: (batch) => {
            trips.push(distance.trips())
            if (trips.length === 1) extend(chain, batch)
            return batch.map(() => ({ code: 'accepted', detail: '' }))
          },
        }),
      )
    }
    const addresses = await Promise.all(peers.map(({ address }) => distance.to(address)))
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    writeFileSync(path('credential.txt'), `${CREDENTIALS[0]}\n`)
    const ballot = [
      '--credential',
      path('credential.txt'),
      '--answers',
      answersFile('[[1,0]]'),
      '--keep',
      path('kept'),
    ]
    const network = ['--genesis', path('genesis.json'), '--peer', ...addresses]
    try {
      const run = await runCommand(['vote', VOTERS_UUID, ...ballot, ...network])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.equal(trips.length, PEERS)
      return trips.reduce((sum, count) => sum + count, 0)
    } finally {
      await Promise.all(peers.map(({ transport }) => transport.stop()))
    }
  })
}

describe('psephos vote, far from all peers,', () => {
  it('hands the ballot to all of them after three round trips, besides that of TCP', async () => {
    // There and back for the encryption, for the keys, and for the election with the credential. Then the
    // ballot arrives.
    assert.equal(await fewestTrips(7, tripsOfBallot), 7)
  })
})
