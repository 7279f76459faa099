/**
 * Exports the functions on multiaddrs. They are not in `index.ts`, because pages that use only web addresses
 * should not load libp2p's parser.
 */
export {
  isWebSocket,
  listenSocket,
  peerAt,
  type Socket,
  usableAddresses,
  withoutWebSockets,
} from './peers/addresses.ts'
