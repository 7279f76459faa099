/** Honest peers that each stand at a height of their own, or are down. */

import type { Voter } from '../../../client/api.ts'
import type { Client } from '../../../client/connection/client.ts'
import type { ClientDependencies } from '../../../client/connection/dependencies.ts'
import { openVoter } from '../../../client/voter.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { aPeer, aSleepClock, type PeerView } from './certified-peers.ts'
import { createClient } from './client.ts'
import { including } from './voters-with-codes.ts'

/** Returns the present state of a peer, or undefined if the peer is down. */
export type ViewNow = () => PeerView | undefined

export interface LaggingPeers {
  /** The library, which the voters' page uses. */
  readonly voter: Voter
  /** Opens the client of commands, desk and observers' pages. */
  readonly openClient: (more?: Pick<ClientDependencies, 'reached'>) => Client
  /** Returns how long the clients have paused. */
  readonly sleptMs: () => number
}

/** Returns a function that throws a peer's refusal while the peer is down. */
export function unlessDown(view: ViewNow): () => PeerView {
  return () => {
    const now = view()
    if (now === undefined) throw new NetworkError('refused', 'the node is down')
    return now
  }
}

/** Starts the peers in memory, with clients on virtual time. `onSleep` can act while a client pauses. */
export async function someLaggingPeers(
  chain: TestChain,
  views: readonly ViewNow[],
  onSleep?: () => void,
): Promise<LaggingPeers> {
  const hub = createMemoryHub()
  const started = views.map((view, i) => aPeer(hub, `peer-${i + 1}`, unlessDown(view), including(chain)))
  const peers = (await Promise.all(started)).map(({ address }) => address)
  const clock = aSleepClock(onSleep)
  const time = { ...clock, setTimer: () => ({ cancel() {} }) }

  const transport = hub.transport('client')
  await transport.start()
  const voter = await openVoter(
    { genesis: genesisFile(chain.genesis), peers },
    {
      ...time,
      createTransport: async () => hub.transport('voter'),
      openDatabase: () => Promise.reject(new Error('no store was named')),
      canDial: () => true,
      dials: 'addresses in memory',
    },
  )
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  return {
    voter,
    openClient: (more) => createClient({ trust, peers }, { ...time, ...more, transport }),
    sleptMs: clock.now,
  }
}
