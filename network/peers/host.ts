/** Declares the interface of a libp2p host and its options. */
import type { GossipSub } from '@chainsafe/libp2p-gossipsub'
import type { Identify } from '@libp2p/identify'
import type { ComponentLogger, Libp2p, Metrics } from '@libp2p/interface'
import type { DirectDialer } from '../patches/direct-dials.ts'
import type { TransportTuning } from '../tuning.ts'
import type { GossipValidators, Topic, Transport } from '../types.ts'

/** The level of a log line: `info` is for operators, and `debug` for tracing a fault. */
export type HostLogLevel = 'info' | 'debug'

export interface Libp2pTransport extends Transport {
  /**
   * Replaces the list of *persistent peers*, which are the peers that this host stays connected to. The list
   * starts out as the `bootstrap` option. Throws a NetworkError and changes nothing if an address is
   * malformed.
   */
  setPersistentPeers(addresses: readonly string[]): void
}

export interface Libp2pOptions {
  /** The network id. The names of topics and protocols contain it, so that networks never mix. */
  readonly networkId: Uint8Array
  /**
   * The 32-byte Ed25519 seed from which this host's peer id is derived. If it is omitted, the host gets a
   * random peer id, as clients do.
   */
  readonly privateKey?: Uint8Array
  /** Multiaddrs to listen on: TCP, and `/ws` for WebSockets. If empty, the host only dials. */
  readonly listen: readonly string[]
  /** Multiaddrs of the peers to stay connected to, each including the peer id. Our own address is ignored. */
  readonly bootstrap: readonly string[]
  /** Whether the host takes part in gossip. Clients do not. */
  readonly gossip: boolean
  /** Returns the current validators. Without it, the host forwards all gossip at once. */
  readonly validators?: () => GossipValidators
  readonly log?: (message: string, fields: Readonly<Record<string, unknown>>, level: HostLogLevel) => void
  /** Called for each gossip message that is ignored because its topic's queue is full. */
  readonly onOverflow?: (topic: Topic) => void
  /** Creates libp2p's metrics, which are off by default. */
  readonly metrics?: (components: { readonly logger: ComponentLogger }) => Metrics
  readonly tuning?: TransportTuning
}

export interface Libp2pNode {
  readonly direct: DirectDialer
  readonly libp2p: Libp2p
  readonly identify: Identify
  readonly pubsub?: GossipSub
}
