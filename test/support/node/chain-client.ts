/** Connects a client to a node's chain. */
import type { Client } from '../../../client/connection/client.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { seededRandom } from '../basics/parties.ts'
import { createClient } from '../client/client.ts'
import { showChain } from '../trustees/alone.ts'
import type { NodeChain } from './node-chain.ts'

/** Returns a client with two peers in memory, which both answer from this chain. */
export async function aClientOf(on: NodeChain): Promise<Client> {
  const { genesis, networkId, clock } = on
  const { hub, peers } = await showChain(on)
  const transport = hub.transport('client')
  await transport.start()
  const now = (): number => clock.now()
  return createClient(
    { trust: { genesis, networkId }, peers },
    {
      transport,
      random: seededRandom('client'),
      now,
      timeOfDay: now,
      sleep: (ms) => sleep(clock, ms),
      setTimer: clock.setTimer,
    },
  )
}
