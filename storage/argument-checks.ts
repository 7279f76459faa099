/** Argument checks shared by all implementations of `Database`. */
import { assert } from '../core/base/assert.ts'
import { MAX_BATCH_OPERATIONS, MAX_KEY_BYTES, MAX_VALUE_BYTES } from './limits.ts'
import type { BatchOperation, DatabaseRange } from './types.ts'

export function assertDatabaseKey(key: Uint8Array): void {
  assert(key.length > 0, 'a key has at least one byte')
  assert(key.length <= MAX_KEY_BYTES, `a key has at most ${MAX_KEY_BYTES} bytes`)
}

export function assertDatabaseBatch(batch: readonly BatchOperation[]): void {
  assert(batch.length <= MAX_BATCH_OPERATIONS, `a batch has at most ${MAX_BATCH_OPERATIONS} operations`)
  for (const operation of batch) {
    assertDatabaseKey(operation.key)
    if (operation.type === 'put') {
      assert(operation.value.length <= MAX_VALUE_BYTES, `a value has at most ${MAX_VALUE_BYTES} bytes`)
    }
  }
}

export function assertDatabaseRange(range: DatabaseRange): void {
  if (range.limit !== undefined) {
    assert(Number.isSafeInteger(range.limit) && range.limit >= 0, 'the limit of a range is a count')
  }
}
