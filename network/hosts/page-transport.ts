/** The transport for web pages. A page that contacts only HTTP(S) addresses never loads libp2p. */

import { createHttpAndLibp2pTransport } from '../http/hybrid-transport.ts'
import type { Fetch } from '../http/requests.ts'
import type { Transport } from '../types.ts'

/**
 * Creates the transport for a web page. It reaches peers over HTTP or over WebSockets. For WebSockets it uses
 * a new peer id.
 */
export async function createPageTransport(networkId: Uint8Array, send?: Fetch): Promise<Transport> {
  const load = async (): Promise<Transport> => {
    const { createBrowserTransport } = await import('./browser-transport.ts')
    return createBrowserTransport(networkId)
  }
  return createHttpAndLibp2pTransport(networkId, load, send)
}
