/**
 * The transport for browsers. It dials WebSockets and sends requests, but does not listen. A page loaded over
 * HTTPS can dial only `wss` addresses, and only those that its content security policy allows
 * (`connect-src`).
 */
// Must be the first import, because libp2p uses functions that older browsers lack.
import './polyfills.ts'
import { webSockets } from '@libp2p/websockets'
import type { Transport } from '../types.ts'
import { createLibp2pHost } from './libp2p-host.ts'

/** Creates a host for a page, with a new peer id. It is not started yet. */
export function createBrowserTransport(networkId: Uint8Array): Promise<Transport> {
  const options = { networkId, listen: [], bootstrap: [], gossip: false }
  return createLibp2pHost(options, { transports: [webSockets()] })
}
