/** The options of a client, and what it needs from its caller. */
import type { Random } from '../core/crypto/index.ts'
import type { Transport } from '../network/index.ts'
import type { LightStore } from './light/store.ts'
import type { Overlap } from './light/verify.ts'
import type { SetTimer } from './race.ts'
import type { Trust } from './types.ts'
import type { BallotShelf } from './voting/kept.ts'

/** How a client finds the network, and what it trusts. */
export interface ClientOptions {
  readonly trust: Trust
  /** Web addresses or multiaddrs of peers. The client asks them in this order. */
  readonly peers: readonly string[]
  /**
   * Whether the client changes the first peer with each question. Otherwise it could ask the same two peers
   * for months, and those two could conceal something.
   */
  readonly rotates?: boolean | undefined
  /**
   * Says whether this platform can dial an address. If this function is given, the client also asks
   * validators that joined after the genesis, whenever `peers` are too few.
   */
  readonly canDial?: ((address: string) => boolean) | undefined
  /**
   * How long the client may continue from a trusted head, in milliseconds of `wallClock`. Default: no limit.
   */
  readonly trustingPeriodMs?: number | undefined
  /**
   * How many validators of a trusted set must have signed a header of a later set. Default: `third`, which
   * means more than a third of them.
   */
  readonly overlap?: Overlap | undefined
}

/** The dependencies of a client. All but the transport have a default. */
export interface ClientDependencies {
  /** The caller starts and stops the transport. */
  readonly transport: Transport
  /** Default: the randomness of the system. */
  readonly random?: Random | undefined
  /** Monotonic time in milliseconds, used only for deadlines. Default: the system's. */
  readonly now?: (() => number) | undefined
  readonly sleep?: ((ms: number) => Promise<void>) | undefined
  /** Sets the timers that end the wait for a slow peer. Default: the system's. */
  readonly setTimer?: SetTimer | undefined
  /**
   * Milliseconds since 1970, used to refuse heads from the future. Without it, no head is refused for its
   * time.
   */
  readonly wallClock?: (() => number) | undefined
  /**
   * Milliseconds since 1970, used only to tell whether a head is fresh when `wallClock` is missing. `connect`
   * passes the system's clock by default.
   */
  readonly timeOfDay?: (() => number) | undefined
  /** Stores trusted heads. Default: in memory, starting from the genesis. */
  readonly store?: LightStore | undefined
  /** Stores signed ballots until they are final. Default: in memory. */
  readonly shelf?: BallotShelf | undefined
  /** Receives a sentence about each peer that lied, or that did not answer while others did. */
  readonly onWarning?: ((warning: string) => void) | undefined
}
