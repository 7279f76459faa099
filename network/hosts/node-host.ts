/** Creates hosts for Node.js, with TCP, WebSockets and gossip. */
import { tcp } from '@libp2p/tcp'
import { explainStartError } from '../errors.ts'
import { FAMILY_ATTEMPT_MS, MAX_WEBSOCKET_SOCKETS, UPGRADE_TIMEOUT_MS } from '../limits.ts'
import { createLimitedWebSockets } from '../patches/web-sockets.ts'
import { createDnsaddrResolvers } from '../peers/dnsaddr.ts'
import type { Libp2pOptions, Libp2pTransport } from '../peers/host.ts'
import { scaleSocketLimit } from '../tuning.ts'
import { createLibp2pHost } from './libp2p-host.ts'

/**
 * Creates a host. The gossip code is large and clients do not need it, so it is loaded only if the host takes
 * part in gossip.
 */
export async function createNodeHost(options: Libp2pOptions): Promise<Libp2pTransport> {
  const gossip = options.gossip ? await import('./gossip.ts') : undefined
  // libp2p passes these options on to `net.connect`, although its type names only some of them.
  const dialOpts = { noDelay: true, autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS }
  const maxSockets = scaleSocketLimit(options.tuning, MAX_WEBSOCKET_SOCKETS)
  return createLibp2pHost(options, {
    transports: [tcp({ dialOpts }), createLimitedWebSockets(UPGRADE_TIMEOUT_MS, maxSockets)],
    resolvers: createDnsaddrResolvers(),
    explainStartError,
    gossip: gossip && { createService: gossip.createGossipService, createGossip: gossip.createGossip },
  })
}
