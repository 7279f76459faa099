/**
 * Implements gossip with gossipsub 1.2. Messages have no libp2p sender or signature: their content carries
 * its own signatures, and a libp2p signature at every hop would cut throughput to an eighth. The id of a
 * message is the hash of its topic and content.
 *
 * Validation is asynchronous: a message is forwarded only after the topic's subscriber accepts it.
 * Subscribers must themselves ignore messages that they have already seen, because gossipsub remembers a
 * message only for SEEN_MS.
 */
import {
  type GossipSub,
  type GossipsubMessage,
  type GossipsubOpts,
  gossipsub,
  TopicValidatorResult,
} from '@chainsafe/libp2p-gossipsub'
import { assert } from '../../core/base/assert.ts'
import { fromHex, toHex, utf8 } from '../../core/base/bytes.ts'
import { sha256HexOf } from '../../core/base/sha256.ts'
import { createDeadline } from '../deadline.ts'
import { createFairCpuScheduler } from '../fair-scheduler.ts'
import { createValidationQueue } from '../gossip/validation-queue.ts'
import * as limits from '../limits.ts'
import { NetworkError } from '../network-error.ts'
import { enableOneHopValidatorGossip } from '../patches/direct-gossip.ts'
import { enableDuplicateValidation } from '../patches/duplicate-validation.ts'
import { clearCachesOnClockRollback } from '../patches/gossip-clock.ts'
import { throttleInboundGossipFrames } from '../patches/gossip-frames.ts'
import {
  copyMessagesOutOfFrames,
  createValidationReporter,
  ignoreMessagesOnTopic,
} from '../patches/gossip-messages.ts'
import { openGossipStreamsInParallel } from '../patches/gossip-openings.ts'
import { enableGossipResumption, type ResumptionOptions } from '../patches/gossip-resumption.ts'
import { limitGossipsubTables } from '../patches/gossip-tables.ts'
import { prioritiseVotesOverBatches } from '../patches/votes-first.ts'
import { type DeadConnectionDependencies, DeadConnectionWatch } from '../peers/dead-connections.ts'
import { topicName } from '../protocol-ids.ts'
import { TOPIC_LIMITS } from '../topic-limits.ts'
import type {
  FairScheduler,
  GossipHandler,
  GossipValidators,
  PeerName,
  Topic,
  ValidationResult,
} from '../types.ts'

/** Returns the id of a message: a hash of topic and content, so that no two messages share an id. */
export function computeGossipMessageId(topic: string, payload: Uint8Array): Uint8Array {
  // The zero byte separates topic and payload unambiguously, because no topic name contains one.
  const id = fromHex(sha256HexOf([utf8(`${topic}\0`), payload]))
  assert(id !== undefined, 'a hash is hexadecimal')
  return id
}

const ID_BYTES = 32

/**
 * Converts a message id to its key in gossipsub's tables. An id of the wrong length gets an empty key,
 * because a peer could send a huge id that would take seconds to encode.
 */
function messageIdToTableKey(id: Uint8Array): string {
  return id.length === ID_BYTES ? toHex(id) : ''
}

/** Caches the ids of large messages, because forwarding needs the id again for each peer. */
const knownIds = new WeakMap<Uint8Array, { readonly topic: string; readonly id: Uint8Array }>()

function computeMessageIdCached(topic: string, payload: Uint8Array): Uint8Array {
  const known = knownIds.get(payload)
  if (known?.topic === topic) return known.id
  const id = computeGossipMessageId(topic, payload)
  if (payload.length >= limits.ANNOUNCED_BYTES) knownIds.set(payload, { topic, id })
  return id
}

const TOPICS: readonly Topic[] = ['transactions', 'consensus', 'blocks', 'pulses']
const RESULTS: Readonly<Record<ValidationResult, TopicValidatorResult>> = {
  accept: TopicValidatorResult.Accept,
  ignore: TopicValidatorResult.Ignore,
  reject: TopicValidatorResult.Reject,
}

/**
 * Returns the parameters of gossipsub's peer scoring. P3 to P7 are the names in the gossipsub specification.
 * Three things lower a peer's score:
 * - invalid messages (P4): their count is squared, so a peer that sends three within a few seconds is
 *   ignored;
 * - the penalty points that this node has given the peer (P5, peer-scoring.ts);
 * - asking to rejoin a mesh before the back-off has ended, or not sending promised messages (P7). One early
 *   request per topic is free, because a restarted validator has forgotten its back-offs.
 *
 * Mesh delivery rates (P3) do not count, because quiet topics are normal. Sharing an IP address (P6) does not
 * count, because a whole network may be behind one address. P6 would not protect a mesh anyway. It would have
 * to allow more than a dozen honest peers per address, and a dozen peers are enough to fill a mesh.
 */
function createScoreParams(
  topics: readonly string[],
  pointsOf: (peer: PeerName) => number,
): Partial<GossipsubOpts['scoreParams']> {
  const topic = {
    topicWeight: 1,
    timeInMeshWeight: 0.01,
    timeInMeshQuantum: 1000,
    timeInMeshCap: 100,
    firstMessageDeliveriesWeight: 0.1,
    firstMessageDeliveriesDecay: 0.9,
    firstMessageDeliveriesCap: 100,
    meshMessageDeliveriesWeight: 0,
    meshFailurePenaltyWeight: 0,
    invalidMessageDeliveriesWeight: -10,
    invalidMessageDeliveriesDecay: 0.9,
  }

  return {
    topics: Object.fromEntries(topics.map((name) => [name, topic as never])),
    appSpecificScore: (peer) => -pointsOf(peer),
    appSpecificWeight: 1,
    IPColocationFactorWeight: 0,
    behaviourPenaltyThreshold: topics.length,
    retainScore: 600_000,
  }
}

/**
 * Creates the gossipsub service for `createGossip`. `pointsOf` returns a peer's penalty points
 * (peer-scoring.ts).
 */
export function createGossipService(
  networkId: Uint8Array,
  bootstrapPeers: number,
  pointsOf: (peer: PeerName) => number,
): ReturnType<typeof gossipsub> {
  const topics = TOPICS.map((topic) => topicName(networkId, topic))

  return gossipsub({
    globalSignaturePolicy: 'StrictNoSign',
    msgIdFn: ({ topic, data }) => computeMessageIdCached(topic, data),
    msgIdToStrFn: messageIdToTableKey,
    allowedTopics: [...topics, topicName(networkId, 'direct')],
    asyncValidation: true,
    fallbackToFloodsub: false,
    floodPublish: bootstrapPeers <= limits.FLOOD_PUBLISH_PEERS,
    batchPublish: true,
    allowPublishToZeroTopicPeers: true,
    ignoreDuplicatePublishError: true,
    // Tags influence which connections libp2p closes. If gossipsub tagged its mesh peers, libp2p would favour
    // an unknown peer in our mesh over a peer that we must stay connected to, such as a validator.
    tagMeshPeers: false,
    doPX: false,
    // Never accept addresses from peers, or a peer with a good score could make this host dial any address.
    // `doPX: false` only stops this host from sending addresses.
    scoreThresholds: { acceptPXThreshold: Number.POSITIVE_INFINITY } as GossipsubOpts['scoreThresholds'],
    D: limits.MESH_PEERS,
    Dlo: limits.MESH_PEERS - 2,
    Dhi: limits.MESH_PEERS + 4,
    Dscore: 4,
    Dout: 2,
    Dlazy: limits.MESH_PEERS,
    seenTTL: limits.SEEN_MS,
    pruneBackoff: limits.PRUNE_BACKOFF_MS,
    graftFloodThreshold: limits.GRAFT_FLOOD_MS,
    idontwantMinDataSize: limits.ANNOUNCED_BYTES,
    maxOutboundBufferSize: limits.MAX_GOSSIP_OUTBOUND_BYTES,
    maxInboundDataLength: limits.MAX_GOSSIP_FRAME_BYTES,
    maxInboundStreams: 4,
    maxOutboundStreams: 4,
    maxTopicBytesPerPeer: 8192,
    decodeRpcLimits: {
      maxSubscriptions: 16,
      maxMessages: 5000,
      maxIhaveMessageIDs: 5000,
      maxIwantMessageIDs: 5000,
      maxIdontwantMessageIDs: 512,
      maxControlMessages: 512,
      maxPeerInfos: 16,
    },
    scoreParams: createScoreParams(topics, pointsOf) as NonNullable<GossipsubOpts['scoreParams']>,
  })
}

export interface Gossip {
  /**
   * Waits until it is a peer's turn to use the main thread (`fair-scheduler.ts`). The host also calls this
   * function for requests and answers.
   */
  readonly takeTurn: FairScheduler
  /** Joins all topics that have a subscriber. After `start`, `subscribe` joins its topic at once. */
  start(): void
  subscribe(topic: Topic, handler: GossipHandler): void
  publish(topic: Topic, payload: Uint8Array): Promise<void>
  /** Looks whether the connections to a peer are dead, and replaces them (`peers/dead-connections.ts`). */
  examineConnections(peer: PeerName): void
  stop(): void
}

/** In each callback, `from` is the peer that delivered the message. */
export interface GossipOptions extends DeadConnectionDependencies, Omit<ResumptionOptions, 'isReplaced'> {
  readonly networkId: Uint8Array
  readonly validators: (() => GossipValidators) | undefined
  readonly onVerdict: (from: PeerName, topic: Topic, result: ValidationResult) => void
  readonly onOverflow: (from: PeerName, topic: Topic) => void
  readonly onBroken: (from: PeerName, reason: string) => void
}

/** Patches a gossipsub service and runs all topics over it. */
export function createGossip(pubsub: GossipSub, options: GossipOptions): Gossip {
  const { networkId, isPersistent, validators, onVerdict, onOverflow, onBroken } = options
  const topicOf = new Map(TOPICS.map((topic) => [topicName(networkId, topic), topic]))
  const queues = new Map<Topic, ReturnType<typeof createValidationQueue>>()
  let isStarted = false
  const forwarding = new Set<ReturnType<typeof setTimeout>>()

  openGossipStreamsInParallel(pubsub)
  limitGossipsubTables(pubsub)
  const takeTurn = createFairCpuScheduler(isPersistent)
  throttleInboundGossipFrames(pubsub, takeTurn, onBroken)
  copyMessagesOutOfFrames(pubsub)
  ignoreMessagesOnTopic(pubsub, topicName(networkId, 'direct'))
  prioritiseVotesOverBatches(pubsub, topicName(networkId, 'transactions'))
  if (validators !== undefined) enableOneHopValidatorGossip(pubsub, networkId, validators)
  const clockWatch = clearCachesOnClockRollback(pubsub)
  const reportResult = createValidationReporter(pubsub)
  const deadConnections = new DeadConnectionWatch(options)
  const notePublished = enableGossipResumption(pubsub, {
    ...options,
    isReplaced: (connection) => deadConnections.hasClosed(connection),
  })
  const votesTopic = topicName(networkId, 'consensus')

  const report = (id: string, from: PeerName, result: ValidationResult): void => {
    if (isStarted) reportResult(id, from, RESULTS[result])
  }
  /**
   * Forwards a batch of transactions after a delay. The delay gives peers that got the batch directly from
   * its author time to report that they already have it. Small messages do not go through this function; they
   * are forwarded at once.
   */
  const forwardLater = (id: string, from: PeerName): void => {
    const timer = setTimeout(() => {
      forwarding.delete(timer)
      report(id, from, 'accept')
    }, limits.FORWARD_DELAY_MS)
    forwarding.add(timer)
  }

  // Also validate duplicates from persistent peers (the peers that this host stays connected to, such as
  // validators). Report the validation result to gossipsub only if it is `accept`, because any other result
  // would stop gossipsub from forwarding the message's first copy.
  const duplicates = enableDuplicateValidation(
    pubsub,
    votesTopic,
    isPersistent,
    async (id, from, payload) => {
      const result = await queues.get('consensus')?.validate(from, payload)
      if (result === 'accept' && duplicates.noteAccepted(id)) report(id, from, result)
    },
  )

  const onMessage = (event: CustomEvent<GossipsubMessage>): void => {
    const { msg, msgId, propagationSource } = event.detail
    const topic = topicOf.get(msg.topic)
    const queue = topic && queues.get(topic)
    if (topic === undefined || queue === undefined) return

    const from = propagationSource.toString()
    queue.validate(from, msg.data).then((result) => {
      if (!isStarted) return
      if (topic === 'consensus' && result === 'accept') duplicates.noteAccepted(msgId)
      const isBatch = topic === 'transactions' && msg.data.length >= limits.ANNOUNCED_BYTES
      if (isBatch && result === 'accept') forwardLater(msgId, from)
      else report(msgId, from, result)
      onVerdict(from, topic, result)
    })
  }

  return {
    takeTurn,
    start: () => {
      isStarted = true
      clockWatch.start()
      pubsub.addEventListener('gossipsub:message', onMessage)
      for (const topic of queues.keys()) pubsub.subscribe(topicName(networkId, topic))
    },
    subscribe: (topic, handler) => {
      queues.set(
        topic,
        createValidationQueue(
          handler,
          TOPIC_LIMITS[topic],
          (from) => onOverflow(from, topic),
          createDeadline,
          isPersistent,
          (from) => takeTurn(from, topic),
        ),
      )
      if (isStarted) pubsub.subscribe(topicName(networkId, topic))
    },
    publish: async (topic, payload) => {
      const limit = TOPIC_LIMITS[topic].payloadBytes
      if (payload.length > limit) {
        throw new NetworkError('too-large', `a message of topic ${topic} has at most ${limit} bytes`)
      }
      if (topic === 'consensus') duplicates.noteOwn(computeMessageIdCached(votesTopic, payload))
      notePublished({ topic: topicName(networkId, topic), data: payload })
      deadConnections.expectAnswers(topic)
      await pubsub.publish(topicName(networkId, topic), payload)
    },
    examineConnections: (peer) => deadConnections.examine(peer),
    stop: () => {
      isStarted = false
      clockWatch.stop()
      for (const timer of forwarding) clearTimeout(timer)
      pubsub.removeEventListener('gossipsub:message', onMessage)
    },
  }
}
