/**
 * The Database port in memory, for tests, the simulator and `file-database.ts`. It keeps a sorted array of
 * keys and a map of values. Inserting a key moves the keys after it, which is fast enough for some hundred
 * thousand entries.
 */
import { assert, compareBytes, toHex } from '../core/base/index.ts'
import { assertDatabaseBatch, assertDatabaseKey, assertDatabaseRange } from './argument-checks.ts'
import { StorageError } from './errors.ts'
import type { BatchOperation, Database, DatabaseRange } from './types.ts'

/** Creates an empty database in memory. */
export function createMemoryDatabase(): Database {
  return new MemoryDatabase()
}

class MemoryDatabase implements Database {
  readonly #keys: Uint8Array[] = []
  readonly #values = new Map<string, Uint8Array>()
  #isOpen = true

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    this.#assertOpen()
    assertDatabaseKey(key)
    return this.#values.get(toHex(key))?.slice()
  }

  async write(batch: readonly BatchOperation[]): Promise<void> {
    this.#assertOpen()
    assertDatabaseBatch(batch)
    for (const operation of batch) {
      if (operation.type === 'put') this.#put(operation.key, operation.value)
      else this.#remove(operation.key)
    }
  }

  async *entries(range: DatabaseRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    this.#assertOpen()
    assertDatabaseRange(range)

    const keys = this.#keys.slice(this.#findLowerBound(range.from), this.#findLowerBound(range.to))
    if (range.reverse === true) keys.reverse()
    const snapshot = keys.slice(0, range.limit).map((key): readonly [Uint8Array, Uint8Array] => {
      const value = this.#values.get(toHex(key))
      assert(value !== undefined, 'a listed key has a value')
      return [key.slice(), value]
    })

    for (const [key, value] of snapshot) {
      this.#assertOpen()
      yield [key, value.slice()]
    }
  }

  async close(): Promise<void> {
    this.#isOpen = false
  }

  #put(key: Uint8Array, value: Uint8Array): void {
    const hexKey = toHex(key)
    if (!this.#values.has(hexKey)) this.#keys.splice(this.#findLowerBound(key), 0, key.slice())
    this.#values.set(hexKey, value.slice())
  }

  #remove(key: Uint8Array): void {
    if (this.#values.delete(toHex(key))) this.#keys.splice(this.#findLowerBound(key), 1)
  }

  /** Returns the index of the first key that is not less than `key`. */
  #findLowerBound(key: Uint8Array): number {
    let low = 0
    let high = this.#keys.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const middleKey = this.#keys[middle]
      assert(middleKey !== undefined, 'the search stays within the list')
      if (compareBytes(middleKey, key) < 0) low = middle + 1
      else high = middle
    }
    return low
  }

  #assertOpen(): void {
    if (!this.#isOpen) throw new StorageError('closed', 'the database in memory is closed')
  }
}
