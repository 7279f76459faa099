/** Opens the library's voter on a test's chain. */

import { strict as assert } from 'node:assert'
import { openVoter } from '../../../client/voter.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { aPeer, viewOf } from './certified-peers.ts'

/** Opens a voter with two honest peers in memory. The caller closes it. */
export async function aVoterOf(chain: TestChain): Promise<Awaited<ReturnType<typeof openVoter>>> {
  const hub = createMemoryHub()
  const peers = await Promise.all([1, 2].map((i) => aPeer(hub, `peer-${i}`, () => viewOf(chain))))
  return openVoter(
    { genesis: genesisFile(chain.genesis), peers: peers.map(({ address }) => address) },
    {
      createTransport: async () => hub.transport('voter'),
      openDatabase: () => assert.fail('no store is named'),
      canDial: () => true,
      dials: '',
    },
  )
}
