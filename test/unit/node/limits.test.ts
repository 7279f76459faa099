import { strict as assert } from 'node:assert'
import { MAX_ACCELERATOR_BYTES } from '../../../core/election/limits.ts'
import * as ledger from '../../../core/ledger/limits.ts'
import * as network from '../../../network/limits.ts'
import { VALIDATION_TIMEOUT_MS } from '../../../network/limits.ts'
import { TOPIC_LIMITS } from '../../../network/topic-limits.ts'
import * as sync from '../../../node/block-sync/limits.ts'
import * as chain from '../../../node/chain/limits.ts'
import * as consensus from '../../../node/consensus/limits.ts'
import * as gossip from '../../../node/gossip/limits.ts'
import * as mempool from '../../../node/mempool/limits.ts'
import * as storage from '../../../storage/limits.ts'

describe("a node's limits", () => {
  it('fit those of the network', () => {
    assert.ok(gossip.MAX_GOSSIP_BATCH_BYTES <= network.MAX_BATCH_BYTES)
    assert.ok(gossip.MAX_GOSSIP_BATCH_TRANSACTIONS <= network.MAX_BATCH_TRANSACTIONS)
    assert.ok(sync.SYNC_BATCH_BLOCKS <= network.MAX_BLOCKS_PER_REQUEST)
    assert.ok(sync.PENALTY_BAD_BLOCK >= network.SCORE_THRESHOLD, 'one false certificate is enough to part')
  })

  it('let everything that the ledger makes travel and be stored', () => {
    assert.ok(ledger.MAX_TRANSACTION_BYTES <= gossip.MAX_GOSSIP_BATCH_BYTES)
    assert.ok(ledger.MAX_BLOCK_BYTES <= network.MAX_BLOCK_BYTES)
    assert.ok(MAX_ACCELERATOR_BYTES <= network.MAX_ACCELERATOR_BYTES)
    assert.ok(ledger.MAX_BLOCK_BYTES <= sync.MAX_BLOCKS_RESPONSE_BYTES)
    assert.ok(ledger.MAX_BLOCK_BYTES <= consensus.MAX_INBOX_BYTES_PER_VALIDATOR)
    const record = ledger.MAX_BLOCK_BYTES + network.MAX_CONSENSUS_MESSAGE_BYTES
    assert.ok(record < storage.MAX_WAL_RECORD_BYTES, 'a proposal fits a journal record')
    assert.ok(ledger.MAX_BLOCK_BYTES <= storage.MAX_VALUE_BYTES)
  })

  it('let blocks be fetched while consensus messages are looked at', () => {
    assert.ok(2 * consensus.MAX_ASSEMBLIES <= TOPIC_LIMITS.consensus.concurrency)
    assert.ok(consensus.ASSEMBLY_TIMEOUT_MS < VALIDATION_TIMEOUT_MS)
  })

  it('remember more verified ids than can wait', () => {
    assert.ok(chain.MAX_VERIFIED_IDS >= 2 * mempool.MAX_MEMPOOL_TRANSACTIONS)
  })
})
