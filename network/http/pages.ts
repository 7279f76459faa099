/** The transport of web pages. A page that asks only web addresses never loads libp2p. */
import type { Transport } from '../types.ts'
import { createEitherTransport } from './either.ts'
import type { Fetch } from './question.ts'

/**
 * Creates the transport of a page, which reaches peers over HTTP and, with a new peer id, over WebSockets.
 */
export async function createPageTransport(networkId: Uint8Array, send?: Fetch): Promise<Transport> {
  const load = async (): Promise<Transport> => {
    const { createBrowserTransport } = await import('../browser-transport.ts')
    return createBrowserTransport(networkId)
  }
  return createEitherTransport(networkId, load, send)
}
