/** A libp2p host and its options. */
import type { ComponentLogger, Metrics } from '@libp2p/interface'
import type { Tuning } from '../tuning.ts'
import type { Topic, Transport } from '../types.ts'

/** The level of a log line: `info` is for operators, and `debug` for tracing a fault. */
export type HostLogLevel = 'info' | 'debug'

export interface Libp2pTransport extends Transport {
  /**
   * Replaces the list of kept peers: the peers to stay connected to, initially `bootstrap`. Throws a
   * NetworkError and changes nothing if an address is malformed.
   */
  keep(addresses: readonly string[]): void
}

export interface Libp2pOptions {
  /** The network id. The names of topics and protocols contain it, so that networks never mix. */
  readonly networkId: Uint8Array
  /**
   * The Ed25519 seed of this host's peer id, 32 bytes. Without it, the host gets a random peer id, as clients
   * do.
   */
  readonly privateKey?: Uint8Array
  /** Multiaddrs to listen on: TCP, and `/ws` for WebSockets. If empty, the host only dials. */
  readonly listen: readonly string[]
  /** Multiaddrs with peer ids of the peers to keep connected. Our own address is ignored. */
  readonly bootstrap: readonly string[]
  /** Whether the host takes part in gossip. Clients do not. */
  readonly gossip: boolean
  readonly log?: (message: string, fields: Readonly<Record<string, unknown>>, level: HostLogLevel) => void
  /** Called for each gossip message that is ignored because its topic's queue is full. */
  readonly onOverflow?: (topic: Topic) => void
  /** Creates libp2p's metrics, which are off by default. */
  readonly metrics?: (components: { readonly logger: ComponentLogger }) => Metrics
  readonly tuning?: Tuning
}
