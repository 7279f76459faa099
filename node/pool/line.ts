/**
 * A queue from whose middle values can leave. Unlike a `Map`, it needs no search for that, which would wait
 * for the memory.
 */

/** The place of a value in a line. */
export interface Link<T> {
  readonly value: T
  before: Link<T> | undefined
  after: Link<T> | undefined
}

export class Line<T> {
  #first: Link<T> | undefined
  #last: Link<T> | undefined

  /** The oldest value's place. Each place leads to the next one by `after`. */
  get first(): Link<T> | undefined {
    return this.#first
  }

  add(value: T): Link<T> {
    const link: Link<T> = { value, before: this.#last, after: undefined }
    if (this.#last === undefined) this.#first = link
    else this.#last.after = link
    this.#last = link
    return link
  }

  /** Removes a place, which must be in this line. */
  remove(link: Link<T>): void {
    const { before, after } = link
    if (before === undefined) this.#first = after
    else before.after = after
    if (after === undefined) this.#last = before
    else after.before = before
    // A removed place that is old would keep young neighbours in memory until the next full collection.
    link.before = undefined
    link.after = undefined
  }
}
