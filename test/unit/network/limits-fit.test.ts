import { strict as assert } from 'node:assert'
import {
  GRAFT_FLOOD_MS,
  MAX_ACCELERATOR_BYTES,
  MAX_BATCH_BYTES,
  MAX_BLOCK_BYTES,
  MAX_CERTIFICATE_BYTES,
  MAX_CONSENSUS_MESSAGE_BYTES,
  MAX_GOSSIP_FRAME_BYTES,
  MAX_GOSSIP_OUTBOUND_BYTES,
  MAX_TRANSACTION_BYTES,
  PRUNE_BACKOFF_MS,
  STREAM_BUFFER_BYTES,
  STREAM_WINDOW_BYTES,
} from '../../../network/limits.ts'

describe('the limits of the network', () => {
  it('fit each other', () => {
    assert.ok(
      MAX_BATCH_BYTES >= MAX_TRANSACTION_BYTES + MAX_ACCELERATOR_BYTES,
      'a batch holds the largest transaction with its accelerator',
    )
    assert.ok(MAX_BLOCK_BYTES > MAX_BATCH_BYTES, 'a block has room for one batch')
    assert.ok(STREAM_BUFFER_BYTES > STREAM_WINDOW_BYTES, "a paused stream has room for its sender's window")
    assert.ok(
      MAX_GOSSIP_FRAME_BYTES > MAX_BLOCK_BYTES + MAX_CONSENSUS_MESSAGE_BYTES + MAX_CERTIFICATE_BYTES,
      'a gossip frame holds the largest message',
    )
    assert.ok(GRAFT_FLOOD_MS < PRUNE_BACKOFF_MS, 'a peer may ask too early without flooding')
    assert.ok(
      MAX_GOSSIP_OUTBOUND_BYTES > MAX_GOSSIP_FRAME_BYTES,
      'the largest gossip frame can wait to be sent',
    )
  })
})
