/**
 * Combines small chunks of a response that are available at the same time. This saves work, because the fixed
 * overhead of each send costs about as much as sending a few kilobytes.
 */
import { Uint8ArrayList } from 'uint8arraylist'
import { GATHERED_BYTES } from '../limits.ts'

const LATER = Symbol('later')

/**
 * Yields the source's bytes, combined into chunks of about GATHERED_BYTES. Waits at most one turn of the
 * event loop for more bytes.
 */
export async function* coalesceSmallChunks(
  source: AsyncIterable<Uint8Array | Uint8ArrayList>,
): AsyncGenerator<Uint8ArrayList> {
  const iterator = source[Symbol.asyncIterator]()
  let next = iterator.next()
  let isDone = false

  try {
    while (!isDone) {
      const chunks = new Uint8ArrayList()
      let turn: Promise<typeof LATER> | undefined
      while (chunks.byteLength < GATHERED_BYTES) {
        const found = await (turn === undefined ? next : Promise.race([next, turn]))
        if (found === LATER) break
        isDone = found.done === true
        if (found.done === true) break

        chunks.append(found.value)
        next = iterator.next()
        turn ??= new Promise((resolve) => setTimeout(resolve, 0, LATER))
      }
      if (chunks.byteLength > 0) yield chunks
    }
  } finally {
    // Do not await `next` or `return`, because their results are no longer needed and the source may hang.
    next.catch(() => undefined)
    if (!isDone) iterator.return?.()?.catch(() => undefined)
  }
}
