/** A libp2p service that dials through the internal transport manager, past the queue (`peers/dials.ts`). */
import type { Connection } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { internalsOf } from './internals.ts'

export interface Direct {
  dial(target: Multiaddr, options: { signal: AbortSignal }): Promise<Connection>
}

export function directDials(components: object): Direct {
  const { transportManager } = internalsOf<{ transportManager: Direct }>(components, 'components', {
    transportManager: { dial: 'function' },
  })
  // A new object, because libp2p would start and stop the manager a second time as a service.
  return { dial: (target, options) => transportManager.dial(target, options) }
}
