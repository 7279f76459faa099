/**
 * A libp2p service that dials through the internal transport manager, bypassing libp2p's dial queue (see
 * `peers/dials.ts`). The option `force` also keeps dials apart. But forced dials still share the queue's
 * places, and each failed one leaves an entry in the peer store that `peer-store.ts` never removes.
 */
import type { Connection } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { requireLibp2pInternals } from './internals.ts'

export interface DirectDialer {
  dial(target: Multiaddr, options: { signal: AbortSignal }): Promise<Connection>
}

export function createDirectDialer(components: object): DirectDialer {
  const { transportManager } = requireLibp2pInternals<{ transportManager: DirectDialer }>(
    components,
    'components',
    {
      transportManager: { dial: 'function' },
    },
  )
  // Return a wrapper. If the manager itself were the service, libp2p would start and stop it a second time.
  return { dial: (target, options) => transportManager.dial(target, options) }
}
