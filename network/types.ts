/**
 * Defines the `Transport` interface, through which peers gossip on topics and send each other requests.
 * Payloads are opaque bytes.
 */

export type Topic = 'transactions' | 'consensus' | 'blocks' | 'pulses'
/**
 * `accept` forwards a gossip message, `ignore` drops it, and `reject` also lowers the score of the peer that
 * delivered it.
 */
export type ValidationResult = 'accept' | 'ignore' | 'reject'
export type Protocol =
  | 'status'
  | 'statement'
  | 'reached'
  | 'around'
  | 'prepared'
  | 'blocks'
  | 'keep-state'
  | 'snapshot'
  | 'transactions'
  | 'offered'
  | 'submit'
  | 'elections'
  | 'election'
  | 'summary'
  | 'growth'
  | 'validators'
  | 'governance'
  | 'ballot'
  | 'voter'
  | 'voters'
  | 'cast'
  | 'watch'
  | 'envelopes'
  | 'archive'
  | 'left-out'
  | 'acts'
  | 'records'
  | 'count-end'
  | 'light'
  | 'diagnostics'
  | 'links'
  | 'lost'
/** A peer id in its text form. */
export type PeerName = string

/**
 * Tells whether a peer is *persistent*, which means that this host stays connected to it. Validators are an
 * example. A stranger cannot become a persistent peer.
 */
export type IsPersistentPeer = (peer: PeerName) => boolean

/**
 * The kinds of work that a peer causes. `answers` stands for reading the peer's responses to our requests.
 */
export type PeerWorkKind = Topic | 'frames' | 'requests' | 'answers'
/**
 * Resolves when this peer's work may run on the main thread. From then until the caller next waits, the time
 * counts against the peer's share of the thread. Rejects with a `NetworkError` if the signal is aborted
 * first.
 */
export type FairScheduler = (peer: PeerName, work: PeerWorkKind, signal?: AbortSignal) => Promise<void>

export interface Peer {
  readonly id: PeerName
  /** The address at the far end of the connection. If the peer has dialled, nobody listens at its port. */
  readonly addresses: readonly string[]
  /** When its newest connection opened, if the transport knows. It changes when the peer restarts. */
  readonly connectedAt?: number
}

/** Why a peer was not reached at one of its addresses. */
export interface DialFailure {
  readonly address: string
  readonly reason: string
}

/** Validates a gossip message. `from` is the peer that delivered the message, not its author. */
export type GossipHandler = (from: PeerName, payload: Uint8Array) => Promise<ValidationResult>
/**
 * Answers a request with chunks. If the handler throws a NetworkError, the peer gets the error's message; the
 * messages of other errors stay hidden. The signal is aborted when the request ends or the host stops.
 */
export type RequestHandler = (
  from: PeerName,
  request: Uint8Array,
  signal: AbortSignal,
  /**
   * The IP address of the peer that sent the request. Set by transports on which one machine can use many
   * peer ids.
   */
  host?: string,
) => AsyncIterable<Uint8Array>

/**
 * The connection to other peers. `publish` may reach nobody, and a request may fail with a `NetworkError`.
 * Each call has limits (`limits.ts`).
 */
export interface Transport {
  readonly self: PeerName
  /** Returns the addresses at which other peers can dial this host, with its peer id. */
  addresses(): readonly string[]
  start(): Promise<void>
  stop(): Promise<void>
  peers(): readonly Peer[]
  /** Tells which peers this host stays connected to. If absent, there are no such peers. */
  readonly isPersistent?: IsPersistentPeer
  /** Returns why the last dial of a persistent peer has failed. Undefined once the peer is connected. */
  readonly dialFailuresOf?: (peer: PeerName) => readonly DialFailure[] | undefined
  /**
   * Waits for a peer's turn on the main thread (`fair-scheduler.ts`). A handler already has a turn when it
   * starts. After any wait, the handler must take a new turn before it does costly work.
   */
  readonly takeTurn?: FairScheduler
  dial(address: string, signal?: AbortSignal): Promise<PeerName>
  subscribe(topic: Topic, handler: GossipHandler): void
  publish(topic: Topic, payload: Uint8Array): Promise<void>
  handle(protocol: Protocol, handler: RequestHandler): void
  /**
   * Sends a request to a peer and yields the chunks of the response. Throws if the peer is silent for the
   * protocol's time limit.
   */
  request(
    peer: PeerName,
    protocol: Protocol,
    request: Uint8Array,
    signal?: AbortSignal,
  ): AsyncIterable<Uint8Array>
  /**
   * Lowers the score of a peer that broke a rule. When the score reaches a threshold, the peer is
   * disconnected and refused for a while.
   */
  penalise(peer: PeerName, points: number, reason: string): void
}

/** Tells gossip about the validators, so that they need not forward each other's votes. */
export interface GossipValidators {
  /** The peers that the validators' addresses name. */
  readonly peers: ReadonlySet<PeerName>
  readonly quorum: number
  /** Whether a message of the topic `consensus` is a proposal. The message may be malformed. */
  isProposal(payload: Uint8Array): boolean
}
