/** The types of `psephos/client` for opening a client and following the chain. */
import type { EventOptions, NetworkEvent } from './events.ts'

/** The option of every call that waits. */
export interface Abortable {
  /**
   * Ends the call at once, which then throws the signal's reason. The client stays open, and asks its peers
   * nothing further for this call. `CastOptions.signal` says how a call that sends a ballot ends.
   */
  readonly signal?: AbortSignal | undefined
}

/** How the client finds the network, and what it trusts. The signal only aborts the opening. */
export interface OpenOptions extends Abortable {
  /** The bytes of the genesis file, exactly as published. All trust starts from this file. */
  readonly genesis: Uint8Array
  /**
   * The expected network id: 64 hexadecimal digits, as psephos prints them. The client refuses a genesis file
   * that belongs to another network. Do not take the id from the server that supplies the genesis file. Take
   * it from a printed letter or from another site.
   */
  readonly network?: string
  /**
   * The bytes of `checkpoint.json`, which lists the changes of validators. The client then believes no state
   * from before the last change, and removes from its store what contradicts the file. Former validators can
   * sign a false checkpoint, so take it from an institution that you trust.
   */
  readonly checkpoint?: Uint8Array
  /**
   * Addresses of peers. Each is either the web address of a node that serves pages, such as
   * `https://vote.example.org/`, or a multiaddr, such as `/dns4/vote.example.org/tcp/443/wss/p2p/PEER`. List
   * several peers, because any of them may lie. Default: the validators' addresses in the checkpoint, or else
   * in the genesis file. The client ignores addresses that this platform cannot dial. For example, a web page
   * can dial a multiaddr only if it uses WebSockets.
   */
  readonly peers?: readonly string[]
  /**
   * The first of `peers`, if that node has served the running code, and so is trusted anyway. Its recent
   * answer that a voter can vote is then not compared with another peer's. It is verified as usual. Set this
   * only if the device's clock agrees with the node's HTTP header `Date`: to a slow clock, an old answer of a
   * stuck node can look recent.
   */
  readonly ownNode?: string
  /**
   * Where the client stores the block headers that it trusts, and ballots that are not final yet. This is the
   * name of an IndexedDB database in a web page, or the directory of a LevelDB database in Node.js. Several
   * tabs can share a store, but only one Node.js program can have it open at a time. Without a store, each
   * client starts again from the genesis file.
   */
  readonly store?: string
  /**
   * How long, in milliseconds, a trusted block header stays usable for verifying newer ones. Default: no
   * limit, because trust begins with the genesis file. Only this option needs a right clock on the device.
   */
  readonly trustingPeriodMs?: number
  /**
   * Called with a one-sentence warning about each peer that lied, or that did not answer while others did.
   */
  readonly onWarning?: (warning: string) => void
  /**
   * Called each time that reading an election or looking a voter up pauses because the peers are busy. The
   * client tries again for three minutes.
   */
  readonly onBusy?: () => void
  /**
   * Called each time that a read of `Voter` pauses because a peer may be restarting. The
   * client tries again for 30 seconds.
   */
  readonly onAway?: () => void
  /**
   * The function that sends requests to web addresses. Supply your own to use a proxy, for example. Default:
   * the platform's own `fetch`, but in Node.js without a proxy for loopback.
   */
  readonly fetch?: (address: string, request: RequestInit) => Promise<Response>
}

/**
 * Opens a client. `open` rejects with a `PsephosError`. If a call of `open` or of a method has a wrong
 * argument, its error names that argument, and can be a `TypeError`. If the call works anyway, `onWarning` or
 * else the console gets the message.
 */
export interface Opener<T> {
  readonly open: (options: OpenOptions) => Promise<T>
}

/** The height and time of the block that certifies an answer. */
export interface ReadAt {
  readonly height: number
  /** Milliseconds since 1970, by the clock of the validator that proposed the block. */
  readonly time: number
}

/** The header of a trusted block. */
export interface Head extends ReadAt {
  /** The block id, 64 hexadecimal digits. */
  readonly block: string
  /**
   * Public keys of the validators for the next block, in hexadecimal and in the order of the validator set.
   */
  readonly validators: readonly string[]
}

/** A transaction in a block. */
export interface FinalTransaction {
  /** The id of the transaction, in hexadecimal. */
  readonly id: string
  /**
   * The kind of the transaction, such as `ballot`. `erased` stands for one that no peer that was asked has sent,
   * as after a disposal. It has no id, and its bytes are a stub or empty.
   */
  readonly kind: string
  /** The uuids of the elections that it names. */
  readonly elections: readonly string[]
  /** The tracker of a ballot. */
  readonly tracker?: string
  /** The encoded transaction, in Base64. */
  readonly bytes: string
}

/** The outcome of {@link LightClient.sync}. */
export interface Followed {
  readonly head: Head
  /** The height of the trusted head before the call. */
  readonly from: number
  /** Ids of the peers that sent a valid block header of this chain. */
  readonly peers: readonly string[]
}

/**
 * A light client. It starts from the genesis file, follows every change to the validator set, and trusts only
 * headers signed by a quorum of the validators. Its methods fail with a `PsephosError`.
 */
export interface LightClient {
  /** The network id, 64 hexadecimal digits: the hash of the genesis file. */
  readonly network: string
  /**
   * Returns the newest trusted block header, which may come from the store. A new client starts with the
   * last block of its checkpoint, or with the genesis at height 0.
   */
  head(): Head
  /**
   * Follows the chain to the newest block that the peers report, and stores that block's header. Asks at
   * least two peers. Fails with `fork` if there are two certified blocks at one height. A fork means that
   * more than a third of the validators are faulty, so all later calls fail too.
   */
  sync(options?: Abortable): Promise<Followed>
  /**
   * Yields the verified header of every block once, in order and without gaps. It begins at the height
   * `from`, which is at least 1, or else at the newest block. A network that rests makes no block for
   * minutes.
   *
   * The loop never ends by itself. Leave it with `break`, or abort the signal, which throws the signal's
   * reason. It fails if no peer answers at the start. In a later outage, it calls `onWarning` once and goes
   * on trying.
   */
  blocks(options?: { readonly from?: number | undefined } & Abortable): AsyncIterable<Head>
  /**
   * Yields what happens to elections, offices and the protocol, each event once and in order. The client derives
   * the events from certified state, and downloads no ballots. The loop ends and fails like that of `blocks`. A
   * cursor of another network fails with `wrong-network`.
   */
  events(options?: EventOptions & Abortable): AsyncIterable<NetworkEvent>
  /**
   * Reads the transactions of the block at a height, in their order, and verifies them against the block's
   * header. Returns undefined if the peers report no such block yet.
   */
  transactions(height: number, options?: Abortable): Promise<readonly FinalTransaction[] | undefined>
  /** Disconnects from all peers and closes the store. */
  close(): Promise<void>
  /** Closes the client at the end of the block of an `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}
