/**
 * The transport of a client that reaches some peers over HTTP and others over libp2p. libp2p is loaded when
 * the client dials the first address that needs it.
 */

import { NetworkError } from '../network-error.ts'
import type { Transport } from '../types.ts'
import { type Fetch, isWebAddress } from './requests.ts'
import { createHttpTransport, type ExplainFailure } from './transport.ts'

/**
 * Creates a transport that uses HTTP for web addresses. For other addresses it starts and uses the transport
 * that `load` returns.
 */
export function createHttpAndLibp2pTransport(
  networkId: Uint8Array,
  load: () => Promise<Transport>,
  send?: Fetch,
  explain?: ExplainFailure,
): Transport {
  const web = createHttpTransport(networkId, send, explain)
  let loading: Promise<Transport> | undefined
  let loaded: Transport | undefined
  const loadLibp2p = (): Promise<Transport> =>
    (loading ??= load().then(async (transport) => {
      await transport.start()
      loaded = transport
      return transport
    }))

  return {
    ...web,
    peers: () => [...web.peers(), ...(loaded?.peers() ?? [])],
    stop: async () => {
      await web.stop()
      await (await loading?.catch(() => undefined))?.stop()
    },
    dial: async (address, signal) => {
      if (isWebAddress(address)) return web.dial(address, signal)
      if (address.startsWith('/')) return (await loadLibp2p()).dial(address, signal)
      const forms = 'https://vote.example.org/ or /ip4/192.0.2.1/tcp/7000/p2p/PEER'
      throw new NetworkError('malformed', `${address}: not an address such as ${forms}`)
    },
    request: (peer, ...request) => {
      if (isWebAddress(peer)) return web.request(peer, ...request)
      if (loaded === undefined) throw new NetworkError('unreachable', `${peer}: not dialled`)
      return loaded.request(peer, ...request)
    },
    penalise: (peer, ...fault) => loaded?.penalise(peer, ...fault),
  }
}
