/**
 * Creates libp2p hosts. libp2p is loaded only when a host is created, because it is large and most commands
 * and tests need only the encodings.
 */
import type { ExplainFailure } from '../http/transport.ts'
import type { Libp2pOptions, Libp2pTransport } from '../peers/host.ts'

/** Creates a host that is not started yet. Rejects with a NetworkError if an address is malformed. */
export async function createLibp2pTransport(options: Libp2pOptions): Promise<Libp2pTransport> {
  const { createNodeHost } = await import('./node-host.ts')
  return createNodeHost(options)
}

/** Creates a host with a new peer id, which only dials and sends requests. */
export function createDiallingTransport(networkId: Uint8Array): Promise<Libp2pTransport> {
  return createLibp2pTransport({ networkId, listen: [], bootstrap: [], gossip: false })
}

/** Loads libp2p's table of failed connections for HTTP. A static import would add it to every page. */
export async function loadFailureExplainer(): Promise<ExplainFailure> {
  return (await import('../errors.ts')).explainConnectionError
}
