import assert from 'node:assert/strict'
import { AssertionFailure } from '../../../core/base/assert.ts'
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS, MAX_RECORD_BYTES } from '../../../core/ledger/limits.ts'
import { assertDatabaseBatch } from '../../../storage/argument-checks.ts'
import {
  BLOCKS_PER_MIGRATION_CHUNK,
  KEYS_PER_MIGRATION_CHUNK,
  MAX_BATCH_OPERATIONS,
  MAX_VALUE_BYTES,
  MAX_WAL_RECORD_BYTES,
  STORE_SIZES,
} from '../../../storage/limits.ts'

const KEY: Uint8Array = Uint8Array.of(1)

describe('the limits of storage', () => {
  it('allow a value of the largest size and none that is larger', () => {
    const largest = new Uint8Array(MAX_VALUE_BYTES)
    const larger = new Uint8Array(MAX_VALUE_BYTES + 1)
    assertDatabaseBatch([{ type: 'put', key: KEY, value: largest }])
    assert.throws(() => assertDatabaseBatch([{ type: 'put', key: KEY, value: larger }]), AssertionFailure)
  })

  it('allow a batch of the largest size and none that is larger', () => {
    const largest = new Array(MAX_BATCH_OPERATIONS).fill({ type: 'remove', key: KEY })
    assertDatabaseBatch(largest)
    assert.throws(() => assertDatabaseBatch([...largest, { type: 'remove', key: KEY }]), AssertionFailure)
  })

  it('leave room for the largest block, the largest record of the state and the largest message', () => {
    assert.ok(MAX_BLOCK_BYTES <= MAX_VALUE_BYTES)
    assert.ok(MAX_RECORD_BYTES <= MAX_VALUE_BYTES)
    assert.ok(MAX_BLOCK_BYTES <= MAX_WAL_RECORD_BYTES)
  })

  it('leave room in a batch for what a migration writes about the fullest blocks', () => {
    assert.ok(BLOCKS_PER_MIGRATION_CHUNK * MAX_BLOCK_TRANSACTIONS < MAX_BATCH_OPERATIONS)
    assert.ok(KEYS_PER_MIGRATION_CHUNK < MAX_BATCH_OPERATIONS)
  })

  it('let the index name every transaction of a block, and a small record wait', () => {
    assert.ok(MAX_BLOCK_TRANSACTIONS <= 2 ** 16)
    assert.ok(STORE_SIZES.smallRecordBytes <= STORE_SIZES.waitingBytes)
  })
})
