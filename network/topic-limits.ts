/** Defines the limits of the gossip topics. Pages do not gossip, so they do not load this file. */
import { assert } from '../core/base/assert.ts'
import * as limits from './limits.ts'
import * as blocks from './messages/blocks.ts'
import { PULSE } from './messages/pulse.ts'
import type { Topic } from './types.ts'

const MIB = 1024 * 1024

export interface TopicLimits {
  readonly payloadBytes: number
  /**
   * Maximum number (`messages`) and total size (`queuedBytes`) of the messages that are queued or being
   * validated. One peer may use up to half of each limit.
   */
  readonly messages: number
  readonly queuedBytes: number
  /**
   * Maximum number of messages that are validated at once. A quarter of these slots is reserved for peers
   * that this host stays connected to, such as validators.
   */
  readonly concurrency: number
}

/**
 * The limits of each topic. Topics have separate queues, so that a flood of transactions does not delay
 * consensus.
 */
export const TOPIC_LIMITS: Readonly<Record<Topic, TopicLimits>> = {
  transactions: {
    payloadBytes: limits.MAX_BATCH_BYTES,
    messages: 1024,
    queuedBytes: 32 * MIB,
    concurrency: 20,
  },
  // A round with 100 validators produces 300 messages, and several rounds may arrive at once. The concurrency
  // is high because validating a message may have to wait while the node fetches missing transactions.
  consensus: {
    payloadBytes: blocks.ENVELOPE.maxBytes,
    messages: 4096,
    queuedBytes: 64 * MIB,
    concurrency: 64,
  },
  blocks: {
    payloadBytes: blocks.CERTIFIED_BLOCK.maxBytes,
    messages: 64,
    queuedBytes: 32 * MIB,
    concurrency: 8,
  },
  pulses: { payloadBytes: PULSE.maxBytes, messages: 1024, queuedBytes: MIB, concurrency: 8 },
}

for (const bounds of Object.values(TOPIC_LIMITS)) {
  assert(bounds.queuedBytes > 2 * bounds.payloadBytes, 'a queue holds the largest message of two peers')
}
