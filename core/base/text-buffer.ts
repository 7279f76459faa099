import { assert } from './assert.ts'

/**
 * Reusable bytes that take and give texts with one character for each byte (Latin-1). Node.js copies such a text
 * with one call of `Buffer`, which is faster than the loop that browsers run.
 */
export class TextBuffer {
  readonly bytes: Uint8Array
  readonly #buffer: Buffer | undefined
  readonly #starts = new Map<number, Uint8Array>()

  constructor(length: number) {
    this.bytes = new Uint8Array(length)
    this.#buffer = typeof Buffer === 'function' ? Buffer.from(this.bytes.buffer) : undefined
  }

  /** Writes a text, and returns where it ends. */
  write(text: string, at: number): number {
    assert(at + text.length <= this.bytes.length, 'a text fits its buffer')
    if (this.#buffer !== undefined) this.#buffer.write(text, at, text.length, 'latin1')
    else for (let i = 0; i < text.length; i++) this.bytes[at + i] = text.charCodeAt(i)
    return at + text.length
  }

  read(from: number, to: number): string {
    return this.#buffer?.toString('latin1', from, to) ?? String.fromCharCode(...this.bytes.subarray(from, to))
  }

  /** Returns a view of the first bytes. It is kept, because a new view costs 100 bytes. */
  start(length: number): Uint8Array {
    let view = this.#starts.get(length)
    if (view === undefined) {
      view = new Uint8Array(this.bytes.buffer, 0, length)
      this.#starts.set(length, view)
    }
    return view
  }
}
