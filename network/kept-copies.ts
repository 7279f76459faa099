/**
 * Lets a kept peer's copy of a consensus message through, although another peer has delivered it first.
 *
 * Gossipsub drops each later copy of a message, whatever the verdict on the first one. So a stranger could
 * deliver a validator's message first, have it ignored, and so hide it. This file relies on private members
 * of gossipsub, and asserts them.
 */
import { assert, RecentMap } from '../base/index.ts'
import { MAX_KEPT_MESSAGE_IDS } from './limits.ts'
import type { IsKept } from './types.ts'

/** Members of gossipsub's class that are missing from its published interface. */
export interface Receiving {
  handleReceivedMessage(from: object, message: { topic: string; data?: Uint8Array }): Promise<void>
  msgIdToStrFn(id: Uint8Array): string
  readonly seenCache: { readonly entries: Map<string, unknown>; clear(): void }
}

/**
 * Makes `pubsub` treat the first copy from a kept peer as new, on this topic. Returns a function that notes a
 * message of our own, whose copies stay known.
 */
export function hearKeptCopies(
  pubsub: Receiving,
  topic: string,
  idOf: (payload: Uint8Array) => Uint8Array,
  isKept: IsKept,
): (payload: Uint8Array) => void {
  assert(pubsub.seenCache.entries instanceof Map, 'gossipsub keeps the ids that it has seen in a map')
  const heard = new RecentMap<true>(MAX_KEPT_MESSAGE_IDS)
  const keyOf = (payload: Uint8Array): string => pubsub.msgIdToStrFn(idOf(payload))
  const handle = pubsub.handleReceivedMessage.bind(pubsub)
  pubsub.handleReceivedMessage = (from, message) => {
    if (message.topic === topic && message.data !== undefined && isKept(String(from))) {
      const key = keyOf(message.data)
      if (!heard.has(key)) pubsub.seenCache.entries.delete(key)
      heard.set(key, true)
    }
    return handle(from, message)
  }
  return (payload) => heard.set(keyOf(payload), true)
}
