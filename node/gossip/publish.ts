/** Sends gossip messages. */
import type { Topic, Transport } from '../../network/index.ts'
import type { Logger } from '../system/log/logger.ts'

/**
 * Sends a message to all nodes. A failure is only logged, because gossip may lose messages in any case, and
 * senders repeat them.
 */
export type Publish = (topic: Topic, payload: Uint8Array) => void

export function createGossipPublisher(transport: Transport, logger: Logger): Publish {
  return (topic, payload) => {
    transport.publish(topic, payload).catch((error: unknown) => {
      const reason = error instanceof Error ? error.message : 'failed'
      logger.debug('a message was not published', { topic, reason })
    })
  }
}
