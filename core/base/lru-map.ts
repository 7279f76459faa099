/** A cache of limited size that drops the least recently used (LRU) entry. */
import { assert } from './assert.ts'

/** A map with a fixed capacity. When it is full, it removes the entry that was used least recently. */
export class LruMap<V> {
  readonly #capacity: number
  readonly #entries = new Map<string, V>()
  /**
   * An iterator whose next key is the oldest one. `set` reuses it to remove the oldest entry, because a new
   * iterator would first have to skip all deleted entries. `delete` and `clear` discard the iterator, because
   * V8 keeps the map's old hash tables in memory for as long as an iterator sits idle.
   */
  #oldest: Iterator<string, undefined> | undefined

  constructor(capacity: number) {
    assert(capacity > 0, 'a memory holds something')
    this.#capacity = capacity
  }

  get size(): number {
    return this.#entries.size
  }

  has(key: string): boolean {
    return this.#entries.has(key)
  }

  /** Returns the value and marks the entry as recently used. */
  get(key: string): V | undefined {
    const value = this.#entries.get(key)
    if (value !== undefined) this.set(key, value)
    return value
  }

  set(key: string, value: V): void {
    this.delete(key)
    this.#entries.set(key, value)
    if (this.#entries.size > this.#capacity) {
      this.#oldest ??= this.#entries.keys()
      this.#entries.delete(this.#oldest.next().value!)
    }
    assert(this.#entries.size <= this.#capacity, 'a memory keeps its limit')
  }

  delete(key: string): void {
    if (this.#entries.delete(key)) this.#oldest = undefined
  }

  clear(): void {
    this.#entries.clear()
    this.#oldest = undefined
  }

  entries(): IterableIterator<[string, V]> {
    return this.#entries.entries()
  }
}
