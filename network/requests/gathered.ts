/**
 * Combines small pieces of an answer that are available at the same time. Sending a piece alone costs both
 * sides as much as some kilobytes do.
 */
import { Uint8ArrayList } from 'uint8arraylist'
import { GATHERED_BYTES } from '../limits.ts'

const LATER = Symbol('later')

/**
 * Yields the same bytes in pieces of up to GATHERED_BYTES, plus at most one piece. It waits for more only one
 * turn of the event loop.
 */
export async function* gathered(
  source: AsyncIterable<Uint8Array | Uint8ArrayList>,
): AsyncGenerator<Uint8ArrayList> {
  const iterator = source[Symbol.asyncIterator]()
  let next = iterator.next()
  let isDone = false
  try {
    while (!isDone) {
      const pieces = new Uint8ArrayList()
      let turn: Promise<typeof LATER> | undefined
      while (pieces.byteLength < GATHERED_BYTES) {
        const found = await (turn === undefined ? next : Promise.race([next, turn]))
        if (found === LATER) break
        isDone = found.done === true
        if (found.done === true) break
        pieces.append(found.value)
        next = iterator.next()
        turn ??= new Promise((resolve) => setTimeout(resolve, 0, LATER))
      }
      if (pieces.byteLength > 0) yield pieces
    }
  } finally {
    // Nobody needs the last result any more, and a source that hangs would never end.
    next.catch(() => undefined)
    if (!isDone) iterator.return?.()?.catch(() => undefined)
  }
}
