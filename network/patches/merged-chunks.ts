/**
 * Keeps libp2p's lists of received bytes short, even if the sender splits its data into tiny chunks.
 *
 * Every layer of libp2p collects bytes in a `Uint8ArrayList`, with one array for each chunk. A one-byte chunk
 * costs a hundred bytes of memory, and removing n chunks takes n * n steps. Most of these lists are out of
 * reach inside closures, so this file patches the class itself to merge chunks. Merging never changes a
 * list's bytes, and short lists are left alone.
 */
import { concatAll } from '../../core/base/bytes.ts'
import { MERGED_CHUNK_BYTES, UNMERGED_CHUNKS } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'

interface List {
  readonly bufs: Uint8Array[]
  appendAll(this: List, added: readonly unknown[]): void
}

const patchedPrototypes = new WeakSet<List>()

/**
 * Patches the class of the list `sample`, so that all its instances merge small chunks. The class is found
 * through an instance because `node_modules` has several copies of it.
 */
export function patchByteListToMergeChunks(sample: object): void {
  const prototype: List = Object.getPrototypeOf(sample)
  if (patchedPrototypes.has(prototype)) return
  const { appendAll } = requireLibp2pInternals<List>(sample, 'Uint8ArrayList', {
    bufs: 'array',
    appendAll: 'function',
  })
  patchedPrototypes.add(prototype)

  prototype.appendAll = function (added) {
    const firstNew = Math.max(this.bufs.length, UNMERGED_CHUNKS)
    appendAll.call(this, added)
    if (this.bufs.length <= firstNew) return
    for (const chunk of this.bufs.splice(firstNew)) appendAndMergeChunk(this.bufs, chunk)
  }
}

/**
 * Appends a chunk and merges it with the preceding chunks. A preceding chunk is included only if it is at
 * most twice as large as the data merged so far. This way each byte is copied fewer than 30 times.
 */
function appendAndMergeChunk(chunks: Uint8Array[], chunk: Uint8Array): void {
  let start = chunks.length
  let size = chunk.length
  for (; start > UNMERGED_CHUNKS; start--) {
    const before = chunks[start - 1]!.length
    if (before > 2 * size || before + size > MERGED_CHUNK_BYTES) break
    size += before
  }
  chunks.push(
    start === chunks.length ? copyChunkOutOfLargerBuffer(chunk) : concatAll([...chunks.splice(start), chunk]),
  )
}

/** Returns the chunk, or a copy if the chunk would keep a much larger buffer alive. */
export function copyChunkOutOfLargerBuffer(chunk: Uint8Array): Uint8Array {
  return 2 * chunk.length < chunk.buffer.byteLength ? new Uint8Array(chunk) : chunk
}
