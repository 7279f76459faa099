/**
 * Creates the libp2p node inside a host, and configures its noise, yamux and identify protocols with
 * their limits. The platform-specific code (node-host.ts, browser-transport.ts) chooses the transports and
 * whether to use gossip, so that a web page loads only the code that it can use.
 */

import { privateKeyFromRaw } from '@libp2p/crypto/keys'
import { identify } from '@libp2p/identify'
import type { PeerId, PrivateKey } from '@libp2p/interface'
import { encode } from 'it-length-prefixed'
import { createLibp2p, type Libp2pOptions, type ServiceFactoryMap } from 'libp2p'
import { Uint8ArrayList } from 'uint8arraylist'
import { assert } from '../../core/base/assert.ts'
import { concat } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { publicKeyOf } from '../../core/crypto/signatures.ts'
import * as limits from '../limits.ts'
import { paceConnection } from '../patches/connection-pacing.ts'
import { createDirectDialer } from '../patches/direct-dials.ts'
import { createStrictNoise } from '../patches/handshake.ts'
import { trimIdentifyMessages } from '../patches/identify-limits.ts'
import { patchByteListToMergeChunks } from '../patches/merged-chunks.ts'
import { createMuxerFactory } from '../patches/muxer.ts'
import { limitPeerStore } from '../patches/peer-store.ts'
import type { Libp2pTransports } from '../patches/web-sockets.ts'
import type { DnsResolvers } from '../peers/dnsaddr.ts'
import type { Libp2pNode } from '../peers/host.ts'
import { networkIdHexPrefix } from '../protocol-ids.ts'
import { createPerHostHandshakeLimit } from '../sockets/connection-pruning.ts'
import { scaleSocketLimit, type TransportTuning } from '../tuning.ts'
import type { PeerName } from '../types.ts'

export interface Libp2pNodeOptions {
  readonly networkId: Uint8Array
  readonly privateKey: Uint8Array
  readonly listen: readonly string[]
  readonly transports: Libp2pTransports
  /** The resolvers for `/dnsaddr` addresses. Without them, such addresses cannot be dialled. */
  readonly resolvers?: DnsResolvers | undefined
  /** The gossipsub service. Without it, the node takes no part in gossip. */
  readonly gossip?: ServiceFactoryMap[string] | undefined
  readonly isDenied: (peer: PeerName) => boolean
  readonly metrics?: Libp2pOptions['metrics'] | undefined
  readonly tuning?: TransportTuning | undefined
}

export async function createLibp2pNode(options: Libp2pNodeOptions): Promise<Libp2pNode> {
  patchByteListToMergeChunks(new Uint8ArrayList())
  patchByteListToMergeChunks(encode.single(new Uint8Array()))

  const protocolPrefix = `psephos/${networkIdHexPrefix(options.networkId)}`
  const { tuning } = options
  const maxConnections = tuning?.maxConnections ?? scaleSocketLimit(tuning, limits.MAX_CONNECTIONS)
  const pendingLimit = createPerHostHandshakeLimit(
    scaleSocketLimit(tuning, limits.MAX_PENDING_CONNECTIONS_PER_HOST),
  )
  const isDenied = (peer: PeerId): boolean => options.isDenied(peer.toString())

  const { gossip } = options
  const services: ServiceFactoryMap = {
    // The host runs identify itself, and closes connections to peers that do not identify as members of this
    // network.
    identify: identify({ protocolPrefix, timeout: limits.IDENTIFY_TIMEOUT_MS, runOnConnectionOpen: false }),
    direct: createDirectDialer,
  }
  if (gossip !== undefined) services.pubsub = gossip

  const libp2p = await createLibp2p({
    start: false,
    privateKey: deriveHostKey(options.privateKey),
    nodeInfo: { name: 'psephos', version: '1', userAgent: 'psephos' },
    addresses: { listen: [...options.listen] },
    transports: [...options.transports],
    // `paceConnection` limits the work that a connection can cause. Apply it here, because no other hook
    // sees every connection before its first byte is read.
    connectionProtector: () => ({ protect: async (connection) => paceConnection(connection) }),
    connectionEncrypters: [createStrictNoise()],
    streamMuxers: [
      createMuxerFactory({
        keepAliveInterval: limits.MUXER_PING_INTERVAL_MS,
        maxInboundStreams: limits.MAX_STREAMS_PER_CONNECTION,
        maxOutboundStreams: limits.MAX_STREAMS_PER_CONNECTION,
        streamOptions: {
          maxStreamWindowSize: limits.STREAM_WINDOW_BYTES,
          maxReadBufferLength: limits.STREAM_BUFFER_BYTES,
        },
      }),
    ],
    connectionManager: {
      // Above this number libp2p refuses new connections. `connection-manager.ts` closes existing
      // connections before the number is reached.
      maxConnections: maxConnections + scaleSocketLimit(tuning, limits.MAX_LEAVING_CONNECTIONS),
      inboundConnectionThreshold: limits.MAX_CONNECTIONS_PER_HOST_AND_SECOND,
      maxIncomingPendingConnections: scaleSocketLimit(tuning, limits.MAX_PENDING_CONNECTIONS),
      inboundUpgradeTimeout: limits.UPGRADE_TIMEOUT_MS,
      dialTimeout: limits.DIAL_TIMEOUT_MS,
      addressDialTimeout: limits.DIAL_TIMEOUT_MS,
      // libp2p must not redial, because `bootstrap.ts` already redials the peers that we stay connected to.
      reconnectRetries: 0,
      resolvers: options.resolvers ?? {},
    },
    // Disable libp2p's connection monitor, because pings.ts replaces it.
    connectionMonitor: { enabled: false },
    connectionGater: {
      denyDialMultiaddr: () => false,
      denyDialPeer: isDenied,
      denyInboundConnection: (connection) => !pendingLimit.enter(connection),
      denyInboundUpgradedConnection: (_, connection) => {
        pendingLimit.pass(connection)
        return false
      },
      denyInboundEncryptedConnection: isDenied,
      denyOutboundEncryptedConnection: isDenied,
    },
    services,
    ...present({ metrics: options.metrics }),
  })

  limitPeerStore(libp2p, 2 * maxConnections)
  const node = { libp2p, ...(libp2p.services as unknown as Omit<Libp2pNode, 'libp2p'>) }
  trimIdentifyMessages(node.identify)
  return node
}

/**
 * Returns the private key for a 32-byte seed. In libp2p's raw format, a private key is the seed followed by
 * the public key.
 */
function deriveHostKey(seed: Uint8Array): PrivateKey {
  assert(seed.length === 32, 'the seed of a host key has 32 bytes')
  return privateKeyFromRaw(concat(seed, publicKeyOf(seed)))
}
