/**
 * The Database port in memory, for tests, the simulator and `file-database.ts`. It keeps a sorted array of
 * entries. Inserting one moves the entries after it, which is fast enough for some hundred thousand of them.
 */
import { assert } from '../core/base/assert.ts'
import { compareBytes } from '../core/base/bytes.ts'
import { assertDatabaseBatch, assertDatabaseKey, assertDatabaseRange } from './argument-checks.ts'
import { StorageError } from './errors.ts'
import type { Database } from './types.ts'

/** Creates an empty database in memory. */
export function createMemoryDatabase(): Database {
  const sorted: (readonly [key: Uint8Array, value: Uint8Array])[] = []
  let isOpen = true

  const assertOpen = (): void => {
    if (!isOpen) throw new StorageError('closed', 'the database in memory is closed')
  }

  /** Returns the index of the first key that is not less than `key`, and the value if the two are equal. */
  const search = (key: Uint8Array): { readonly index: number; readonly value?: Uint8Array } => {
    let low = 0
    let high = sorted.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const entry = sorted[middle]
      assert(entry !== undefined, 'the search stays within the list')
      const order = compareBytes(entry[0], key)
      if (order === 0) return { index: middle, value: entry[1] }
      if (order < 0) low = middle + 1
      else high = middle
    }
    return { index: low }
  }

  return {
    async get(key) {
      assertOpen()
      assertDatabaseKey(key)
      return search(key).value?.slice()
    },

    async write(batch) {
      assertOpen()
      assertDatabaseBatch(batch)
      for (const operation of batch) {
        const { index, value } = search(operation.key)
        const replaced = value === undefined ? 0 : 1
        if (operation.type === 'put')
          sorted.splice(index, replaced, [operation.key.slice(), operation.value.slice()])
        else sorted.splice(index, replaced)
      }
    },

    async *entries(range) {
      assertOpen()
      assertDatabaseRange(range)

      const snapshot = sorted.slice(search(range.from).index, search(range.to).index)
      if (range.reverse === true) snapshot.reverse()
      for (const [key, value] of snapshot.slice(0, range.limit)) {
        assertOpen()
        yield [key.slice(), value.slice()]
      }
    },

    async close() {
      isOpen = false
    },
  }
}
