/** Sends gossip messages. */

import type { Transport } from '../../network/types.ts'
import type { Publish } from '../chain/validators/consensus-message.ts'
import type { Logger } from '../system/log/logger.ts'

export function createGossipPublisher(transport: Transport, logger: Logger): Publish {
  return (topic, payload) => {
    transport.publish(topic, payload).catch((error: unknown) => {
      const reason = error instanceof Error ? error.message : 'failed'
      logger.debug('a message was not published', { topic, reason })
    })
  }
}
