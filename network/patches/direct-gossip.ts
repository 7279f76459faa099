/**
 * Makes a message between validators travel once, from its author to each of them. Unpatched, gossipsub
 * forwards each message to its whole mesh, so that a validator receives about eight copies of each vote.
 *
 * A validator that has gossip streams to a quorum, counting itself, is *direct*. It tells its peers so by
 * subscribing to a topic without messages. A direct validator does not forward a vote from one direct
 * validator to another. It offers the vote's id (IHAVE) a moment later, together with other ids. A peer that
 * lacks the vote then requests it (IWANT). This covers missing links and authors that send to some validators
 * only.
 *
 * Messages from and to all other peers are forwarded at once. These peers are observers, validators with few
 * links, and older releases.
 */
import { assert } from '../../core/base/assert.ts'
import { fromHex } from '../../core/base/bytes.ts'
import * as limits from '../limits.ts'
import { topicName } from '../protocol-ids.ts'
import type { GossipValidators, PeerName } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

interface Message {
  readonly topic: string
  readonly data: Uint8Array
}

interface Routing {
  readonly components: { readonly peerId: object }
  readonly peers: ReadonlyMap<PeerName, object>
  readonly streamsOutbound: ReadonlyMap<PeerName, object>
  /** The subscribers of each topic. */
  readonly topics: ReadonlyMap<string, ReadonlySet<PeerName>>
  /** Our own topics, which gossipsub tells each new peer. */
  readonly subscriptions: Set<string>
  readonly mesh: ReadonlyMap<string, ReadonlySet<PeerName>>
  readonly gossipTracer: { addPromise(peer: PeerName, ids: readonly Uint8Array[]): void }
  addEventListener(type: string, listener: (event: CustomEvent) => void): void
  sendSubscriptions(peer: PeerName, topics: readonly string[], isSubscribed: boolean): void
  selectPeersToPublish(topic: string): { readonly tosend: Set<PeerName> }
  forwardMessage(id: string, message: Message, from: PeerName, except?: ReadonlySet<PeerName>): void
  sendIDontWants(id: Uint8Array, topic: string, from: PeerName): void
  /** Offers the ids of the last seconds to a quarter of the candidates, which are outside the mesh. */
  doEmitGossip(topic: string, candidates: ReadonlySet<PeerName>, ids: readonly Uint8Array[]): void
  sendRpcInBatch(peers: Set<PeerName>, rpc: object): void
}

/** Patches a gossipsub service. `validators` returns the current validators. */
export function enableOneHopValidatorGossip(
  service: object,
  networkId: Uint8Array,
  validators: () => GossipValidators,
): void {
  const pubsub = requireLibp2pInternals<Routing>(service, 'gossipsub', {
    components: { peerId: 'object' },
    peers: 'map',
    streamsOutbound: 'map',
    topics: 'map',
    subscriptions: 'object',
    mesh: 'map',
    gossipTracer: { addPromise: 'function' },
    addEventListener: 'function',
    sendSubscriptions: 'function',
    selectPeersToPublish: 'function',
    forwardMessage: 'function',
    sendIDontWants: 'function',
    doEmitGossip: 'function',
    sendRpcInBatch: 'function',
  })
  const self = String(pubsub.components.peerId)
  const directTopic = topicName(networkId, 'direct')
  const votesTopic = topicName(networkId, 'consensus')
  const blocksTopic = topicName(networkId, 'blocks')

  /** Lists the validators that we can reach on a topic, or none if we are not a validator. */
  const validatorsOn = (topic: string): readonly PeerName[] => {
    const { peers } = validators()
    const subscribers = peers.has(self) ? [...(pubsub.topics.get(topic) ?? [])] : []
    return subscribers.filter((peer) => peers.has(peer) && pubsub.streamsOutbound.has(peer))
  }
  /** Whether both this host and the peer are direct. */
  const isDirect = (peer: PeerName): boolean =>
    pubsub.subscriptions.has(directTopic) &&
    pubsub.topics.get(directTopic)?.has(peer) === true &&
    validators().peers.has(peer)
  /**
   * Whether a message is offered instead of forwarded. Proposals and blocks are few and urgent. Large batches
   * must go through the outboxes, which the response to an IWANT does not.
   */
  const isOffered = ({ topic, data }: Message): boolean =>
    topic === votesTopic
      ? !validators().isProposal(data)
      : topic !== blocksTopic && isSmallGossipPayload(data)

  pubsub.addEventListener('gossipsub:heartbeat', () => {
    const others = validatorsOn(votesTopic).length
    setSubscriptionWithoutMesh(pubsub, directTopic, others > 0 && others + 1 >= validators().quorum)
  })

  const select = pubsub.selectPeersToPublish.bind(pubsub)
  pubsub.selectPeersToPublish = (topic) => {
    const selected = select(topic)
    if (topic !== blocksTopic) for (const peer of validatorsOn(topic)) selected.tosend.add(peer)
    return selected
  }

  const offer = createIHaveBatcher(pubsub, () => validatorsOn(directTopic))
  const forward = pubsub.forwardMessage.bind(pubsub)
  pubsub.forwardMessage = (id, message, from, except = new Set()) => {
    if (!isDirect(from) || !isOffered(message)) return forward(id, message, from, except)
    const direct = [...(pubsub.mesh.get(message.topic) ?? [])].filter(isDirect)
    forward(id, message, from, new Set([...except, ...direct]))
    offer(message.topic, id)
  }

  // Among direct validators, decline copies (IDONTWANT) only of large messages. A small one is offered, or is
  // forwarded before the notice arrives. This is decided when gossipsub hands over the message, because
  // gossipsub does not pass the message to `sendIDontWants`.
  const decline = pubsub.sendIDontWants.bind(pubsub)
  pubsub.sendIDontWants = () => undefined
  pubsub.addEventListener('gossipsub:message', ({ detail: { msg, msgId, propagationSource } }) => {
    if (msg.data.length < limits.ANNOUNCED_BYTES) return
    const from = String(propagationSource)
    const areDirect = [from, ...(pubsub.mesh.get(msg.topic) ?? [])].every(isDirect)
    if (!areDirect || !isSmallGossipPayload(msg.data)) decline(decodeMessageId(msgId), msg.topic, from)
  })

  // Offering all ids to a quarter of the validators would cost the square of their number.
  const emit = pubsub.doEmitGossip.bind(pubsub)
  pubsub.doEmitGossip = (topic, candidates, ids) => {
    emit(topic, new Set([...candidates].filter((peer) => !isDirect(peer))), ids)
    emit(topic, pickRandomPeers([...candidates].filter(isDirect), limits.REPEATED_OFFER_PEERS), ids)
  }

  // Do not penalise a validator that answers an IWANT late, because gossipsub would then drop its votes.
  const expect = pubsub.gossipTracer.addPromise.bind(pubsub.gossipTracer)
  pubsub.gossipTracer.addPromise = (peer, ids) => {
    if (!validators().peers.has(peer)) expect(peer, ids)
  }
}

function isSmallGossipPayload(data: Uint8Array): boolean {
  return data.length <= limits.MAX_SMALL_GOSSIP_BYTES
}

/** Subscribes or unsubscribes. Unlike gossipsub's `subscribe`, it builds no mesh for the topic. */
function setSubscriptionWithoutMesh(pubsub: Routing, topic: string, isSubscribed: boolean): void {
  if (pubsub.subscriptions.has(topic) === isSubscribed) return
  if (isSubscribed) pubsub.subscriptions.add(topic)
  else pubsub.subscriptions.delete(topic)
  for (const peer of pubsub.peers.keys()) pubsub.sendSubscriptions(peer, [topic], isSubscribed)
}

/** Returns a function that collects ids for `OFFER_DELAY_MS`, and then offers them to some of the peers. */
function createIHaveBatcher(
  pubsub: Routing,
  peers: () => readonly PeerName[],
): (topic: string, id: string) => void {
  const waiting = new Map<string, Uint8Array[]>()
  const send = (): void => {
    const ihave = [...waiting].map(([topicID, messageIDs]) => ({ topicID, messageIDs }))
    waiting.clear()
    const rpc = { subscriptions: [], messages: [], control: { ihave } }
    pubsub.sendRpcInBatch(pickRandomPeers(peers(), limits.OFFER_PEERS), rpc)
  }
  return (topic, id) => {
    if (waiting.size === 0) setTimeout(send, limits.OFFER_DELAY_MS).unref()
    const ids = waiting.get(topic) ?? []
    if (ids.length < limits.MAX_OFFERED_IDS) ids.push(decodeMessageId(id))
    waiting.set(topic, ids)
  }
}

function decodeMessageId(text: string): Uint8Array {
  const id = fromHex(text)
  assert(id !== undefined, 'gossipsub names a received message by its id in hexadecimal')
  return id
}

function pickRandomPeers(peers: readonly PeerName[], count: number): Set<PeerName> {
  if (peers.length <= count) return new Set(peers)
  const picked = new Set<PeerName>()
  while (picked.size < count) {
    const peer = peers[Math.floor(Math.random() * peers.length)]
    if (peer !== undefined) picked.add(peer)
  }
  return picked
}
