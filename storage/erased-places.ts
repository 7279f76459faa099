/** Remembers which transactions of a chain are erased, in four bytes for each height and a bit for each transaction. */
import type { TransactionLocation } from './types.ts'

const NONE = 0
const SPARED = 1

export class ErasedPlaces {
  /** For each height `NONE`, `SPARED`, or where its row starts: the number of its bytes (2), then the bits. */
  readonly #starts: Uint32Array
  #rows = new Uint8Array(1024)
  #end = SPARED + 1

  /** Ignores heights above this one. */
  constructor(lastHeight: number) {
    this.#starts = new Uint32Array(lastHeight + 1)
  }

  /** Notes for each transaction of a block whether it is erased. */
  set(height: number, areErased: readonly boolean[]): void {
    const bytes = Math.ceil((areErased.lastIndexOf(true) + 1) / 8)
    if (bytes === 0 || this.#starts[height] !== NONE) return

    const start = this.#end
    this.#end += 2 + bytes
    if (this.#end > this.#rows.length) {
      const longer = new Uint8Array(2 * this.#end)
      longer.set(this.#rows)
      this.#rows = longer
    }
    this.#starts[height] = start
    this.#rows.set([bytes >> 8, bytes], start)
    for (const [index, isErased] of areErased.entries())
      if (isErased) this.#rows[start + 2 + (index >> 3)]! |= 1 << (index % 8)
  }

  /** Counts no transaction of this height as erased, whatever is set before or after. */
  spare(height: number): void {
    this.#starts[height] = SPARED
  }

  has({ height, index }: TransactionLocation): boolean {
    const start = this.#starts[height] ?? NONE
    if (start <= SPARED || index >> 3 >= 256 * this.#rows[start]! + this.#rows[start + 1]!) return false
    return (this.#rows[start + 2 + (index >> 3)]! & (1 << (index % 8))) !== 0
  }
}
