/**
 * Questions about multiaddrs. Apart from `index.ts`, because pages that ask only web addresses should not
 * load libp2p's parser.
 */
export {
  isWebSocket,
  listenSocket,
  peerAt,
  type Socket,
  usableAddresses,
  withoutWebSockets,
} from './peers/addresses.ts'
