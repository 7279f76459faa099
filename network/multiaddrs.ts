/**
 * Exports the helper functions for multiaddrs. They are not in `index.ts`, so that web pages that only use
 * URLs do not load libp2p's multiaddr parser.
 */
export {
  isWebSocket,
  omitWebSocketsIfPossible,
  parseListenMultiaddr,
  requirePeerIdInAddress,
  type SocketAddress,
  selectDialableAddressesOfOnePeer,
} from './peers/addresses.ts'
