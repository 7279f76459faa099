/** Hosts in Node.js, with TCP, WebSockets and gossip. */
// Must be the first import, because libp2p 3 calls Promise.withResolvers, which Node.js 20 lacks.
import './older-engines.ts'
import { tcp } from '@libp2p/tcp'
import { startError } from '../errors.ts'
import { limitedWebSockets } from '../patches/web-sockets.ts'
import { dnsaddrResolvers } from '../peers/dnsaddr.ts'
import type { Libp2pOptions, Libp2pTransport } from './host.ts'
import { createHost } from './libp2p-host.ts'

/** Loads gossip only for hosts that take part in it, because it is large and clients do without. */
export async function createNodeHost(options: Libp2pOptions): Promise<Libp2pTransport> {
  const gossip = options.gossip ? await import('../gossip/gossip.ts') : undefined
  return createHost(options, {
    transports: [tcp(), limitedWebSockets()],
    resolvers: dnsaddrResolvers(),
    startError,
    ...(gossip && { gossip: { service: gossip.gossipService, over: gossip.createGossip } }),
  })
}
