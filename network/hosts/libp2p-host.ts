/**
 * Implements the `Transport` interface with libp2p. This covers gossip, requests, connections
 * (connection-manager.ts) and peers' penalty points (peer-scoring.ts). A host can be started only once.
 */
import { type Connection, type Stream, setMaxListeners } from '@libp2p/interface'
import { randomBytes } from '@noble/hashes/utils.js'
import { assert } from '../../core/base/assert.ts'
import { reasonOf } from '../../core/base/text.ts'
import { sleep } from '../deadline.ts'
import type { explainStartError } from '../errors.ts'
import { BROKEN_FRAME_POINTS, CONNECTION_CHECK_MS, REJECTED_MESSAGE_POINTS } from '../limits.ts'
import { NetworkError } from '../network-error.ts'
import type { Libp2pTransports } from '../patches/web-sockets.ts'
import { type AddressBook, createAddressBook } from '../peers/address-book.ts'
import { parseAddress } from '../peers/addresses.ts'
import { keepConnected } from '../peers/bootstrap.ts'
import { abortStreamsAndClose, ConnectionManager } from '../peers/connection-manager.ts'
import type { DnsResolvers } from '../peers/dnsaddr.ts'
import type { HostLogLevel, Libp2pNode, Libp2pOptions, Libp2pTransport } from '../peers/host.ts'
import { createPeerScores, type PeerScores } from '../peers/peer-scoring.ts'
import { startPingingPeers } from '../peers/pings.ts'
import { protocolId } from '../protocol-ids.ts'
import { createRequestAdmission, rejectRequestAsBusy } from '../rpc/admission.ts'
import { EARLY } from '../rpc/early-streams.ts'
import { handleRequest, sendRequest } from '../rpc/request-response.ts'
import type { SlotHolder } from '../rpc/request-slots.ts'
import { isProtocolViolation, yieldChunksInFairTurns } from '../rpc/response-frames.ts'
import { hostOfMultiaddr } from '../sockets/connection-pruning.ts'
import { monotonicNowMs, tunedLimitsOf } from '../tuning.ts'
import type {
  DialFailure,
  FairScheduler,
  GossipHandler,
  IsPersistentPeer,
  Peer,
  PeerName,
  Protocol,
  RequestHandler,
  Topic,
} from '../types.ts'
import type { createGossip, createGossipService, Gossip } from './gossip.ts'
import { createLibp2pNode } from './libp2p-node.ts'

/** The parts of a host that depend on the platform. */
export interface HostPlatform {
  readonly transports: Libp2pTransports
  readonly resolvers?: DnsResolvers
  /**
   * Explains the error that libp2p throws when it cannot listen. Absent if hosts on this platform only dial.
   */
  readonly explainStartError?: typeof explainStartError
  /** The functions that set up gossip. Absent if hosts on this platform take no part in gossip. */
  readonly gossip?:
    | { readonly createService: typeof createGossipService; readonly createGossip: typeof createGossip }
    | undefined
}

export async function createLibp2pHost(
  options: Libp2pOptions,
  platform: HostPlatform,
): Promise<Libp2pTransport> {
  const scores = createPeerScores(options.tuning?.now ?? monotonicNowMs, options.tuning?.scores)
  const book = createAddressBook()
  const bootstrap = book.setConfigured(options.bootstrap)
  for (const address of options.listen) parseAddress(address)

  const gossip = options.gossip ? platform.gossip : undefined
  assert(options.gossip === (gossip !== undefined), 'gossip is asked for where there is gossip')

  const node = await createLibp2pNode({
    networkId: options.networkId,
    privateKey: options.privateKey ?? randomBytes(32),
    listen: options.listen,
    transports: platform.transports,
    resolvers: platform.resolvers,
    isDenied: scores.isDenied,
    metrics: options.metrics,
    tuning: options.tuning,
    gossip: gossip?.createService(options.networkId, bootstrap.size, scores.points),
  })
  return new Libp2pHost(options, node, scores, book, bootstrap, platform)
}

class Libp2pHost implements Libp2pTransport {
  readonly self: PeerName
  readonly #options: Libp2pOptions
  readonly #platform: HostPlatform
  readonly #node: Libp2pNode
  readonly #scores: PeerScores
  readonly #book: AddressBook
  /**
   * The peers that this host stays connected to, each with a controller that stops the redialling of that
   * peer.
   */
  readonly #persistentPeers = new Map<PeerName, AbortController>()
  readonly isPersistent: IsPersistentPeer = (peer) => this.#persistentPeers.has(peer)
  readonly dialFailuresOf = (peer: PeerName): readonly DialFailure[] | undefined =>
    this.#connections.dialFailuresOf(peer)
  /**
   * Waits until it is a peer's turn to use the main thread. A host without gossip is a client, and never
   * waits.
   */
  readonly takeTurn: FairScheduler = (...turn) => this.#gossip?.takeTurn(...turn) ?? Promise.resolve()
  readonly #connections: ConnectionManager
  readonly #gossip: Gossip | undefined
  readonly #stopping = new AbortController()
  readonly #tasks = new Set<Promise<void>>()
  #nextCheck: Promise<void> | undefined
  #stopPings: () => void = () => undefined
  #state: 'new' | 'started' | 'stopped' = 'new'

  constructor(
    options: Libp2pOptions,
    node: Libp2pNode,
    scores: PeerScores,
    book: AddressBook,
    bootstrap: ReadonlySet<PeerName>,
    platform: HostPlatform,
  ) {
    this.self = node.libp2p.peerId.toString()
    this.#options = options
    this.#platform = platform
    this.#node = node
    this.#scores = scores
    this.#book = book
    for (const peer of bootstrap)
      if (peer !== this.self) this.#persistentPeers.set(peer, new AbortController())

    const { signal } = this.#stopping
    // Lift the limit on listeners, because each running request adds one to this signal. The number of
    // requests is limited elsewhere: `admission.ts` limits incoming requests, and the callers limit outgoing
    // ones.
    setMaxListeners(Number.POSITIVE_INFINITY, signal)
    this.#connections = new ConnectionManager({
      node,
      scores,
      book,
      isPersistent: this.isPersistent,
      stopping: signal,
      tuning: options.tuning,
      log: this.#log,
    })

    this.#gossip =
      node.pubsub &&
      platform.gossip?.createGossip(node.pubsub, {
        networkId: options.networkId,
        isPersistent: this.isPersistent,
        validators: options.validators,
        libp2p: node.libp2p,
        stopping: signal,
        persistentPeers: () => this.#persistentPeers.keys(),
        hasGossip: (peer) => this.#connections.hasGossip(peer),
        // The request `links` came with the same release.
        examinesToo: (peer) => this.#connections.hasProtocol(peer, protocolId(options.networkId, 'links')),
        dialAgain: (peer, cancel) => this.#connections.dialAgain(peer, cancel),
        close: abortStreamsAndClose,
        onReplaced: (peer) => this.#log('dead connection replaced', { peer }, 'info'),
        onVerdict: (from, topic, result) => {
          if (result === 'accept') this.#connections.recordPeerActivity(from)
          if (result === 'reject')
            this.penalise(from, REJECTED_MESSAGE_POINTS, `rejected message on ${topic}`)
        },
        onOverflow: (from, topic) => {
          this.#log('gossip queue full', { from, topic })
          options.onOverflow?.(topic)
        },
        onBroken: (from, reason) => this.penalise(from, BROKEN_FRAME_POINTS, reason),
      })
  }

  addresses(): readonly string[] {
    return this.#node.libp2p.getMultiaddrs().map(String)
  }

  async start(): Promise<void> {
    if (this.#state !== 'new') throw new NetworkError('stopped', 'a host starts once')
    this.#state = 'started'

    try {
      await this.#node.libp2p.start()
    } catch (error) {
      await this.stop()
      const explained = this.#platform.explainStartError?.(error, this.#options.listen)
      const [code, reason] = explained ?? ['stopped', 'the host does not run']
      throw new NetworkError(code, reason, error)
    }

    this.#stopPings = startPingingPeers(
      this.#node.libp2p,
      ({ remotePeer }) => {
        if (this.isPersistent(`${remotePeer}`)) this.#gossip?.examineConnections(`${remotePeer}`)
      },
      (connection) => this.#connections.closeUnresponsiveConnection(connection),
    )
    this.#gossip?.start()
    for (const [peer, { signal }] of this.#persistentPeers)
      this.#trackTask(this.#keepPeerConnected(peer, signal))
    if (this.#gossip !== undefined) this.#trackTask(this.#connections.watchForBrokenGossipStreams())
  }

  setPersistentPeers(addresses: readonly string[]): void {
    const peers = this.#book.setConfigured(addresses)
    for (const [peer, redialling] of this.#persistentPeers) {
      if (peers.has(peer)) continue
      this.#persistentPeers.delete(peer)
      redialling.abort()
      this.#connections.updatePriority(peer)
      this.#connections.disconnect(peer)
    }

    for (const peer of peers) {
      if (this.#persistentPeers.has(peer) || peer === this.self) continue
      const redialling = new AbortController()
      this.#persistentPeers.set(peer, redialling)
      this.#connections.updatePriority(peer)
      if (this.#state === 'started') this.#trackTask(this.#keepPeerConnected(peer, redialling.signal))
    }
  }

  #trackTask(task: Promise<void>): void {
    this.#tasks.add(task)
    task.finally(() => this.#tasks.delete(task))
  }

  #keepPeerConnected(peer: PeerName, removed: AbortSignal): Promise<void> {
    const persistentPeer = {
      isConnected: () => this.#connections.has(peer) || this.#scores.isDenied(peer),
      dial: (cancel: AbortSignal): Promise<Connection> => this.#connections.connect(peer, cancel),
      sleep,
      nextCheck: () => this.#waitForNextCheck(),
      onFailure: (error: unknown) => {
        const reason = reasonOf(error).replace(`${peer}: `, '')
        this.#log('peer unreachable, dialling on', { peer, reason }, 'info')
      },
    }
    return keepConnected(persistentPeer, AbortSignal.any([removed, this.#stopping.signal]))
  }

  /** Waits for one timer that all persistent peers share, because each timer wakes a resting process. */
  #waitForNextCheck(): Promise<void> {
    this.#nextCheck ??= sleep(CONNECTION_CHECK_MS, this.#stopping.signal).then(() => {
      this.#nextCheck = undefined
    })
    return this.#nextCheck
  }

  async stop(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'stopped'
    this.#stopping.abort(new NetworkError('stopped', 'the host stops'))
    this.#stopPings()
    await Promise.all(this.#tasks)
    this.#gossip?.stop()
    await this.#node.libp2p.stop()
    this.#connections.forgetAllPeers()
  }

  peers(): readonly Peer[] {
    return this.#connections.peers()
  }

  async dial(address: string, signal?: AbortSignal): Promise<PeerName> {
    this.#assertStarted()
    // A host without gossip does not wait for the peer to identify itself, because `request` waits for that
    // anyway. The first request can then be sent while identification is still running.
    const awaitsIdentity = this.#gossip !== undefined
    const connection = await this.#connections.dialFastestAddress(
      [parseAddress(address)],
      address,
      signal,
      awaitsIdentity,
    )
    return connection.remotePeer.toString()
  }

  subscribe(topic: Topic, handler: GossipHandler): void {
    this.#requireGossip().subscribe(topic, handler)
  }

  async publish(topic: Topic, payload: Uint8Array): Promise<void> {
    this.#assertStarted()
    await this.#requireGossip().publish(topic, payload)
  }

  handle(protocol: Protocol, handler: RequestHandler): void {
    const limits = tunedLimitsOf(this.#options.tuning, protocol)
    const admission = createRequestAdmission(limits, this.isPersistent)
    const { signal } = this.#stopping
    const id = protocolId(this.#options.networkId, protocol)

    this.#node.libp2p
      .handle(
        id,
        async (stream, connection) => {
          const from = connection.remotePeer.toString()
          const displaced = new AbortController()
          const host = hostOfMultiaddr(connection.remoteAddr)
          const holder: SlotHolder = { host, end: (reason) => displaced.abort(reason) }
          // Count a request towards the limit on concurrent requests only once it has fully arrived.
          // Otherwise a peer could block other requests for a long time by sending its own request slowly.
          const admit: RequestHandler = (_, request, ended) => {
            const isAdmitted = admission.enter(from, holder)
            return yieldChunksInFairTurns(
              () => (isAdmitted ? handler : rejectRequestAsBusy)(from, request, ended, host),
              () => this.takeTurn(from, 'requests', ended),
            )
          }

          this.#connections.recordPeerActivity(from)
          try {
            await handleRequest(stream, {
              from,
              handler: admit,
              limits,
              signal,
              displaced: displaced.signal,
              onFailure: (error) => this.#log('request failed', { protocol, reason: String(error) }),
              onBroken: (error) => this.penalise(from, BROKEN_FRAME_POINTS, error.message),
            })
          } finally {
            admission.leave(from, holder)
          }
        },
        // Requests beyond `streamsPerPeer` are answered with "busy". Beyond twice that number, libp2p resets
        // the stream.
        { maxInboundStreams: 2 * limits.streamsPerPeer },
      )
      .catch((error: unknown) => this.#log('protocol not served', { protocol, reason: String(error) }))
  }

  async *request(
    peer: PeerName,
    protocol: Protocol,
    request: Uint8Array,
    signal?: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    this.#assertStarted()
    const limits = tunedLimitsOf(this.#options.tuning, protocol)
    const id = protocolId(this.#options.networkId, protocol)

    let identifying: Promise<unknown> | undefined
    const open = async (ended: AbortSignal): Promise<Stream> => {
      const connection = await this.#connections.connect(peer, ended, false)
      identifying = this.#connections.waitForIdentity(connection, peer, ended)
      identifying.catch(() => undefined)
      return connection.newStream(id, { ...EARLY, signal: ended })
    }

    const what = `${protocol} from ${peer}`
    try {
      const response = sendRequest(what, id, open, request, limits, signal, this.#stopping.signal)
      for await (const chunk of response) {
        await identifying
        await this.takeTurn(peer, 'answers')
        yield chunk
      }
      await identifying
      await this.takeTurn(peer, 'answers')
      this.#connections.recordPeerActivity(peer)
    } catch (failure) {
      // If the peer turns out not to belong to this network, report that error instead of the request's.
      const error = await Promise.resolve(identifying).then(
        () => failure,
        (stranger: unknown) => stranger,
      )
      if (isProtocolViolation(error, request, limits)) this.penalise(peer, BROKEN_FRAME_POINTS, String(error))
      throw error
    }
  }

  penalise(peer: PeerName, points: number, reason: string): void {
    const isRefused = this.#scores.penalise(peer, points)
    this.#log(
      isRefused ? 'peer refused' : 'peer penalised',
      { peer, points, reason },
      isRefused ? 'info' : 'debug',
    )
    if (isRefused) this.#connections.disconnect(peer)
  }

  #requireGossip(): Gossip {
    if (this.#gossip === undefined) throw new NetworkError('refused', 'this host takes no part in gossip')
    return this.#gossip
  }

  #assertStarted(): void {
    if (this.#state !== 'started') throw new NetworkError('stopped', 'the host does not run')
  }

  readonly #log = (
    message: string,
    fields: Readonly<Record<string, unknown>>,
    level: HostLogLevel = 'debug',
  ): void => this.#options.log?.(message, fields, level)
}
