/** Hooks into gossipsub's validation of received messages. */
import type { TopicValidatorResult } from '@chainsafe/libp2p-gossipsub'
import type { PeerName } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

type Report = (id: string, from: PeerName, result: TopicValidatorResult) => void

interface Receiving {
  validateReceivedMessage(from: object, message: { data?: Uint8Array }): Promise<unknown>
}

interface Handling {
  handleReceivedMessage(from: object, message: { readonly topic: string }): Promise<void>
}

/** Drops the messages of a topic before gossipsub stores them. Peers can still subscribe to the topic. */
export function ignoreMessagesOnTopic(service: object, topic: string): void {
  const pubsub = requireLibp2pInternals<Handling>(service, 'gossipsub', { handleReceivedMessage: 'function' })
  const handle = pubsub.handleReceivedMessage.bind(pubsub)
  pubsub.handleReceivedMessage = (peer, message) =>
    message.topic === topic ? Promise.resolve() : handle(peer, message)
}

/**
 * Returns gossipsub's function for reporting whether a message is valid. Gossipsub documents this function,
 * but omits it from its type declarations.
 */
export function createValidationReporter(service: object): Report {
  const pubsub = requireLibp2pInternals<{ reportMessageValidationResult: Report }>(service, 'gossipsub', {
    reportMessageValidationResult: 'function',
  })
  return (id, from, result) => pubsub.reportMessageValidationResult(id, from, result)
}

/**
 * Copies each received message out of its frame. Gossipsub keeps a message for seconds, and a view would keep
 * the whole frame in memory.
 */
export function copyMessagesOutOfFrames(service: object): void {
  const pubsub = requireLibp2pInternals<Receiving>(service, 'gossipsub', {
    validateReceivedMessage: 'function',
  })
  const validate = pubsub.validateReceivedMessage.bind(pubsub)
  pubsub.validateReceivedMessage = (peer, message) => {
    if (message.data !== undefined) message.data = copyOutOfLargerBuffer(message.data)
    return validate(peer, message)
  }
}

/** Copies a message out of its underlying buffer, unless the message nearly fills that buffer. */
function copyOutOfLargerBuffer(message: Uint8Array): Uint8Array {
  const { buffer, byteOffset, length } = message
  return buffer.byteLength > 1.25 * length
    ? new Uint8Array(message)
    : new Uint8Array(buffer, byteOffset, length)
}
