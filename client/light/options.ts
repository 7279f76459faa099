/** Defines a client's options, and the dependencies of its light client. */
import type { Random } from '../../core/crypto/random.ts'
import type { DeadlineTimer } from '../../network/deadline.ts'
import type { Transport } from '../../network/types.ts'
import type { TrustRoot } from '../types.ts'
import type { ReachedHeights } from './reached-heights.ts'
import type { LightStore } from './trusted-store.ts'
import type { TrustLevel } from './verify-header.ts'

/** How a client finds the network, and what it trusts. */
export interface ClientOptions {
  readonly trust: TrustRoot
  /** Web addresses or multiaddrs of peers. The client asks them in this order. */
  readonly peers: readonly string[]
  /** The name of the peer that has served the client's code. See `LightClient.createSinglePeerTrustCheck`. */
  readonly ownNode?: string | undefined
  /**
   * Whether each request starts with a different peer. Otherwise the client could ask the same two peers for
   * months, and those two could withhold data.
   */
  readonly rotates?: boolean | undefined
  /**
   * Says whether this platform can dial an address. If this function is given and `peers` does not provide
   * enough peers, the client also asks validators that joined after the genesis.
   */
  readonly canDial?: ((address: string) => boolean) | undefined
  /**
   * How long a trusted block header stays usable for verifying newer ones, in milliseconds as measured by
   * `wallClock`. Default: no limit.
   */
  readonly trustingPeriodMs?: number | undefined
  /**
   * How many validators of a trusted set must have signed a later header, if the validator set has changed in
   * the meantime. Default: `quorum`.
   */
  readonly overlap?: TrustLevel | undefined
}

/** The dependencies of a light client and its requests. All but the transport have a default. */
export interface LightDependencies {
  /** The caller starts and stops the transport. */
  readonly transport: Transport
  /** Default: the system's random number generator. */
  readonly random?: Random | undefined
  /** Monotonic time in milliseconds, for deadlines and the age of heads. Default: `performance.now`. */
  readonly now?: (() => number) | undefined
  readonly sleep?: ((ms: number) => Promise<void>) | undefined
  /** Sets the timers that end the wait for a slow peer. Default: `setTimeout`. */
  readonly setTimer?: DeadlineTimer | undefined
  /**
   * Returns the current time in milliseconds since 1970. With a trusting period, the client refuses block
   * headers that are ahead of this clock. Without one, `sync` only warns of them.
   */
  readonly wallClock?: (() => number) | undefined
  /**
   * The current time in milliseconds since 1970. Used only if `wallClock` is missing, and only to tell
   * that a response is old. `connect` passes `Date.now` by default.
   */
  readonly timeOfDay?: (() => number) | undefined
  /** Stores trusted block headers. Default: a store in memory that starts from the genesis. */
  readonly store?: LightStore | undefined
  /** The heights below which the client does not go. Default: those that it verifies itself. */
  readonly reached?: ReachedHeights | undefined
  /** Receives a warning message about each peer that lied, or that did not answer while others did. */
  readonly onWarning?: ((warning: string) => void) | undefined
  /** Called each time that a voter's read pauses because the peers are busy. */
  readonly onBusy?: (() => void) | undefined
  /** Called each time that a voter's read pauses because a peer may be restarting. */
  readonly onAway?: (() => void) | undefined
  /** How long a voter's read is repeated while the peers are busy. Default: three minutes. */
  readonly inLineMs?: number | undefined
}
