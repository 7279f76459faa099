/**
 * Implements a queue as a doubly linked list, so that a value can be removed from the middle without a
 * lookup. A `Map` would need a hash lookup for each removal, and that lookup usually misses the processor's
 * cache.
 */

/** The place of a value in a `LinkedList`. */
export interface LinkedListNode<T> {
  readonly value: T
  before: LinkedListNode<T> | undefined
  after: LinkedListNode<T> | undefined
}

export class LinkedList<T> {
  #first: LinkedListNode<T> | undefined
  #last: LinkedListNode<T> | undefined

  /** The link of the oldest value. Follow `after` to reach the newer values. */
  get first(): LinkedListNode<T> | undefined {
    return this.#first
  }

  add(value: T): LinkedListNode<T> {
    const link: LinkedListNode<T> = { value, before: this.#last, after: undefined }
    if (this.#last === undefined) this.#first = link
    else this.#last.after = link
    this.#last = link
    return link
  }

  /** Removes a link, which must be in this queue. */
  remove(link: LinkedListNode<T>): void {
    const { before, after } = link
    if (before === undefined) this.#first = after
    else before.after = after
    if (after === undefined) this.#last = before
    else after.before = before

    // Clear the pointers. Otherwise a removed link in V8's old generation would keep its neighbours alive
    // until the next full garbage collection.
    link.before = undefined
    link.after = undefined
  }
}
