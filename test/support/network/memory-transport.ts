/**
 * The Transport port in memory. It has the same limits, scores, queues and answers as the real network, but
 * no sockets. Messages arrive in order, after one microtask for each hop, unless the hub carries gossip
 * differently. So a test that controls the microtasks gets the same run each time.
 */
import { concat, utf8 } from '../../../core/base/bytes.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import {
  type CreateDeadline,
  createDeadlineFactory,
  type RestartableDeadline,
} from '../../../network/deadline.ts'
import { createFairCpuScheduler } from '../../../network/fair-scheduler.ts'
import { createValidationQueue, type ValidationQueue } from '../../../network/gossip/validation-queue.ts'
import { BROKEN_FRAME_POINTS, REJECTED_MESSAGE_POINTS, SEEN_MS } from '../../../network/limits.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { createPeerScores, type PeerScores } from '../../../network/peers/peer-scoring.ts'
import {
  createRequestAdmission,
  type RequestAdmission,
  rejectRequestAsBusy,
} from '../../../network/rpc/admission.ts'
import { encodeResponse, isProtocolViolation, readResponse } from '../../../network/rpc/response-frames.ts'
import { TOPIC_LIMITS } from '../../../network/topic-limits.ts'
import { monotonicNowMs, type TransportTuning, tunedLimitsOf } from '../../../network/tuning.ts'
import type {
  FairScheduler,
  GossipHandler,
  Peer,
  PeerName,
  Protocol,
  RequestHandler,
  Topic,
  Transport,
} from '../../../network/types.ts'

/** A gossip message on its way from one transport to another. */
export interface GossipInFlight {
  readonly from: PeerName
  readonly to: PeerName
  readonly topic: Topic
  readonly payload: Uint8Array
  /** Hash of topic and payload, hexadecimal. */
  readonly id: string
}

/**
 * Carries a gossip message. `arrive` delivers it if the link is open at that moment, and returns whether it
 * was new to the receiver. It may be called later, more than once, or never.
 */
export type CarryGossip = (passing: GossipInFlight, arrive: () => boolean) => void

/** Message ids that one transport remembers. Only a flood contains more. */
const MAX_SEEN = 65_536

interface Served {
  readonly handler: RequestHandler
  readonly admission: RequestAdmission
}

/** The hub as its transports see it. */
export interface HubWires {
  join(transport: MemoryTransport): void
  leave(transport: MemoryTransport): void
  /** The transport of a peer; undefined if there is no open connection to it. */
  reach(from: MemoryTransport, to: PeerName): MemoryTransport | undefined
  names(): readonly PeerName[]
  readonly carry: CarryGossip
  /** Runs a request. Its signal is aborted when the link is cut. */
  during<T>(a: string, b: string, run: (signal: AbortSignal) => AsyncGenerator<T>): AsyncGenerator<T>
}

/** A host in a network in memory, created by its hub. */
export class MemoryTransport implements Transport {
  readonly self: PeerName
  readonly #wires: HubWires
  readonly #tuning: TransportTuning
  readonly #scores: PeerScores
  readonly #now: () => number
  readonly #deadlines: CreateDeadline
  /** The peers that count as kept. A test adds them. */
  readonly kept: Set<PeerName> = new Set()
  readonly isPersistent = (peer: PeerName): boolean => this.kept.has(peer)
  /** Work takes no time here, so that the order of turns does not depend on the machine. */
  readonly takeTurn: FairScheduler = createFairCpuScheduler(this.isPersistent, () => 0)
  readonly #queues = new Map<Topic, ValidationQueue>()
  readonly #served = new Map<Protocol, Served>()
  /** The time at which each message was seen, oldest first. */
  readonly #seen = new Map<string, number>()
  readonly #underWay = new Set<RestartableDeadline>()
  #state: 'new' | 'started' | 'stopped' = 'new'

  constructor(name: string, wires: HubWires, tuning: TransportTuning) {
    this.self = name
    this.#wires = wires
    this.#tuning = tuning
    this.#now = tuning.now ?? monotonicNowMs
    this.#deadlines = createDeadlineFactory(tuning.setTimer)
    this.#scores = createPeerScores(this.#now, tuning.scores)
  }

  addresses(): readonly string[] {
    return this.#state === 'started' ? [`/memory/${this.self}`] : []
  }

  async start(): Promise<void> {
    if (this.#state !== 'new') throw new NetworkError('stopped', 'a host starts once')
    if (this.#wires.names().includes(this.self)) {
      throw new NetworkError('address-in-use', `/memory/${this.self} is in use by another host`)
    }
    this.#state = 'started'
    this.#wires.join(this)
  }

  async stop(): Promise<void> {
    this.#state = 'stopped'
    this.#wires.leave(this)
    for (const deadline of this.#underWay) deadline.end(new NetworkError('stopped', 'the host stops'))
  }

  peers(): readonly Peer[] {
    return this.#connected().map(({ self }) => ({ id: self, addresses: [`/memory/${self}`] }))
  }

  async dial(address: string, signal?: AbortSignal): Promise<PeerName> {
    this.#assertStarted()
    const name = /^\/memory\/(.+)$/.exec(address)?.[1]
    if (name === undefined)
      throw new NetworkError('malformed', `${address}: not an address such as /memory/NAME`)
    await Promise.resolve()
    if (signal?.aborted) throw new NetworkError('aborted', `${address}: given up`)
    return this.#connection(name).self
  }

  subscribe(topic: Topic, handler: GossipHandler): void {
    this.#queues.set(
      topic,
      createValidationQueue(
        handler,
        TOPIC_LIMITS[topic],
        () => undefined,
        this.#deadlines,
        this.isPersistent,
        (from) => this.takeTurn(from, topic),
      ),
    )
  }

  async publish(topic: Topic, payload: Uint8Array): Promise<void> {
    this.#assertStarted()
    const limit = TOPIC_LIMITS[topic].payloadBytes
    if (payload.length > limit) {
      throw new NetworkError('too-large', `a message of topic ${topic} has at most ${limit} bytes`)
    }
    const id = idOf(topic, payload)
    if (this.#isNew(id)) this.#spread(topic, payload.slice(), id)
  }

  /** See {@link MemoryHub.whisper}. Does nothing if the peer is not reachable. */
  whisper(to: PeerName, topic: Topic, payload: Uint8Array): void {
    if (this.#state !== 'started') return
    const other = this.#wires.reach(this, to)
    if (other !== undefined) this.#send(other, topic, payload.slice(), idOf(topic, payload))
  }

  handle(protocol: Protocol, handler: RequestHandler): void {
    const admission = createRequestAdmission(tunedLimitsOf(this.#tuning, protocol), this.isPersistent)
    this.#served.set(protocol, { handler, admission })
  }

  async *request(
    peer: PeerName,
    protocol: Protocol,
    request: Uint8Array,
    signal?: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    this.#assertStarted()
    const limits = tunedLimitsOf(this.#tuning, protocol)
    const what = `${protocol} from ${peer}`
    if (request.length > limits.requestBytes) {
      throw new NetworkError('too-large', `${what}: a request has at most ${limits.requestBytes} bytes`)
    }
    const run = (link: AbortSignal): AsyncGenerator<Uint8Array> =>
      this.#within(this.#deadlines(limits.idleMs, what, link, signal), (deadline) => {
        const frames = this.#connection(peer).#answer(this.self, protocol, request.slice(), deadline.signal)
        return readResponse(frames, limits, deadline)
      })
    try {
      yield* this.#wires.during(this.self, peer, run)
    } catch (error) {
      if (isProtocolViolation(error, request, limits)) this.penalise(peer, BROKEN_FRAME_POINTS, String(error))
      throw error
    }
  }

  penalise(peer: PeerName, points: number, _reason: string): void {
    this.#scores.penalise(peer, points)
  }

  /** Whether this transport refuses connections with the peer. */
  refuses(peer: PeerName): boolean {
    return this.#scores.isDenied(peer)
  }

  async *#answer(
    from: PeerName,
    protocol: Protocol,
    request: Uint8Array,
    gone: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const limits = tunedLimitsOf(this.#tuning, protocol)
    const served = this.#served.get(protocol)
    if (served === undefined) {
      throw new NetworkError(
        'refused',
        `${protocol}: the peer does not speak this protocol`,
        undefined,
        'unsupported',
      )
    }
    const isAdmitted = served.admission.enter(from)
    const handler = isAdmitted ? served.handler : rejectRequestAsBusy
    try {
      yield* this.#within(this.#deadlines(limits.idleMs, 'request', gone), (deadline) =>
        encodeResponse(handler(from, request, deadline.signal), limits, deadline, () => undefined),
      )
    } finally {
      if (isAdmitted) served.admission.leave(from)
    }
  }

  /** Runs a request or a response until it ends, its deadline passes or this host stops. */
  async *#within<T>(
    deadline: RestartableDeadline,
    run: (deadline: RestartableDeadline) => AsyncGenerator<T>,
  ): AsyncGenerator<T> {
    this.#underWay.add(deadline)
    try {
      yield* run(deadline)
    } finally {
      deadline.stop()
      this.#underWay.delete(deadline)
    }
  }

  #connected(): readonly MemoryTransport[] {
    if (this.#state !== 'started') return []
    return this.#wires.names().flatMap((name) => this.#wires.reach(this, name) ?? [])
  }

  #connection(peer: PeerName): MemoryTransport {
    if (this.refuses(peer)) {
      throw new NetworkError('refused', `${peer}: this peer is refused for breaking rules`)
    }
    const other = this.#wires.reach(this, peer)
    if (other === undefined) throw new NetworkError('unreachable', `${peer}: the port is closed`)
    return other
  }

  #spread(topic: Topic, payload: Uint8Array, id: string, except?: PeerName): void {
    for (const other of this.#connected()) {
      if (other.self !== except) this.#send(other, topic, payload, id)
    }
  }

  #send(other: MemoryTransport, topic: Topic, payload: Uint8Array, id: string): void {
    // Checked on arrival, because the link may have been cut, or the receiver stopped, while the message was
    // on its way.
    this.#wires.carry(
      { from: this.self, to: other.self, topic, payload, id },
      () => this.#wires.reach(this, other.self) === other && other.#receive(this.self, topic, payload, id),
    )
  }

  /** Handles a received message. Returns whether it was new here. */
  #receive(from: PeerName, topic: Topic, payload: Uint8Array, id: string): boolean {
    const queue = this.#queues.get(topic)
    if (queue === undefined || !this.#isNew(id)) return false
    const own = payload.slice()
    queue.validate(from, own).then((verdict) => {
      if (this.#state !== 'started') return
      if (verdict === 'accept') this.#spread(topic, own, id, from)
      if (verdict === 'reject') this.penalise(from, REJECTED_MESSAGE_POINTS, `rejected message on ${topic}`)
    })
    return true
  }

  #isNew(id: string): boolean {
    const seenAt = this.#seen.get(id)
    if (seenAt !== undefined && this.#now() - seenAt < SEEN_MS) return false
    this.#seen.delete(id)
    this.#seen.set(id, this.#now())
    if (this.#seen.size > MAX_SEEN) this.#seen.delete(this.#seen.keys().next().value!)
    return true
  }

  #assertStarted(): void {
    if (this.#state !== 'started') throw new NetworkError('stopped', 'the host does not run')
  }
}

function idOf(topic: Topic, payload: Uint8Array): string {
  return sha256Hex(concat(utf8(topic), Uint8Array.of(0), payload))
}
