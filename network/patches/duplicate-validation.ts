/**
 * Lets the node validate further copies of a consensus message until it accepts one. This applies only to
 * copies from peers that the node always stays connected to, such as validators (see `IsPersistentPeer`).
 *
 * Unpatched, gossipsub drops all later copies of a message, even if the first copy was not accepted. So an
 * unknown peer or a faulty validator could suppress an honest vote. It would only have to deliver the vote
 * first, in a way that makes the node ignore that copy.
 */
import { LruMap } from '../../core/base/lru-map.ts'
import { MAX_STORED_MESSAGE_IDS } from '../limits.ts'
import type { IsPersistentPeer, PeerName } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

interface Receiving {
  validateReceivedMessage(
    from: object,
    message: { topic: string; data?: Uint8Array },
  ): Promise<{ code: string; msgIdStr?: string }>
  msgIdToStrFn(id: Uint8Array): string
  readonly seenCache: { readonly entries: Map<string, unknown> }
  /**
   * The ids of the messages that this node has published. Gossipsub keeps them for the same time as the ids
   * in `seenCache`.
   */
  readonly publishedMessageIds: { has(id: string): boolean }
}

export interface DuplicateValidation {
  /**
   * Records that a message was accepted, so that further copies are dropped. Returns false if the message was
   * already recorded.
   */
  noteAccepted(id: string): boolean
  /**
   * Records a message that this node is about to publish, so that gossipsub sends it even if a peer has
   * already delivered a copy.
   */
  noteOwn(id: Uint8Array): void
}

/**
 * Calls `onCopy` when gossipsub drops a message on `topic` as a duplicate and `isPersistent` is true for the
 * sender. `onCopy` is called at most once for each peer and message.
 */
export function enableDuplicateValidation(
  service: object,
  topic: string,
  isPersistent: IsPersistentPeer,
  onCopy: (id: string, from: PeerName, payload: Uint8Array) => void,
): DuplicateValidation {
  const pubsub = requireLibp2pInternals<Receiving>(service, 'gossipsub', {
    validateReceivedMessage: 'function',
    msgIdToStrFn: 'function',
    seenCache: { entries: 'map' },
    publishedMessageIds: { has: 'function' },
  })

  /** The messages that this node has accepted or published. */
  const settled = new LruMap<true>(MAX_STORED_MESSAGE_IDS)
  const heard = new LruMap<true>(MAX_STORED_MESSAGE_IDS)

  const validate = pubsub.validateReceivedMessage.bind(pubsub)
  pubsub.validateReceivedMessage = (peer, message) => {
    const validated = validate(peer, message)
    if (message.topic !== topic) return validated
    return validated.then((result) => {
      const { code, msgIdStr: id } = result
      const from = String(peer)
      if (code !== 'duplicate' || id === undefined || settled.has(id) || !isPersistent(from)) return result
      if (!heard.has(`${id} ${from}`)) onCopy(id, from, message.data ?? new Uint8Array())
      heard.set(`${id} ${from}`, true)
      return result
    })
  }

  return {
    noteAccepted: (id) => {
      if (settled.has(id)) return false
      settled.set(id, true)
      return true
    },
    noteOwn: (bytes) => {
      const id = pubsub.msgIdToStrFn(bytes)
      if (!pubsub.publishedMessageIds.has(id)) pubsub.seenCache.entries.delete(id)
      settled.set(id, true)
    },
  }
}
