/** A chain's database and segments in memory, with sizes so small that a short chain reaches every step of the store. */

import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import type { BatchOperation, ChainDatabase, SegmentFiles, StoreSizes } from '../../../storage/types.ts'

/** An empty block waits in the database, and one with two ballots does not. */
export const SMALL_SIZES: StoreSizes = {
  segmentBytes: 6000,
  smallRecordBytes: 1200,
  waitingBytes: 2500,
  candidateBytes: 700,
  recentIds: 8,
}

/** All that a chain's disk holds. */
export interface ChainContent {
  readonly entries: readonly BatchOperation[]
  /** The bytes of the segments from the first on. A removed segment has none. */
  readonly segments: readonly Uint8Array[]
}

export function createMemorySegments(): SegmentFiles {
  const files = new Map<number, Uint8Array>()
  return {
    read: async (segment, position, length) =>
      files.get(segment)?.slice(position, position + length) ?? new Uint8Array(0),
    append: async (segment, position, bytes) => {
      const file = new Uint8Array(position + bytes.length)
      file.set(files.get(segment)?.subarray(0, position) ?? [])
      file.set(bytes, position)
      files.set(segment, file)
    },
    list: async () => new Map([...files].map(([segment, { length }]) => [segment, length])),
    remove: async (segment) => void files.delete(segment),
    measureFreeSpace: async () => Number.POSITIVE_INFINITY,
  }
}

export function aChainDatabase(sizes: StoreSizes = SMALL_SIZES): ChainDatabase {
  return { ...createMemoryDatabase(), segments: createMemorySegments(), sizes }
}

/** Reads everything, in the order that is safe while a node writes. */
export async function readChainContent(database: ChainDatabase): Promise<ChainContent> {
  const all = database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255) })
  const entries = await Array.fromAsync(all, ([key, value]) => ({ type: 'put', key, value }) as const)
  const segments: Uint8Array[] = []
  const last = Math.max(0, ...(await database.segments.list()).keys())
  while (segments.length < last) segments.push(await database.segments.read(segments.length + 1, 0, 2 ** 25))
  return { entries, segments }
}

/** Fills an empty database, and returns it. */
export async function writeChainContent(
  { entries, segments }: ChainContent,
  database: ChainDatabase = aChainDatabase(),
): Promise<ChainDatabase> {
  for (const [index, bytes] of segments.entries())
    if (bytes.length > 0) await database.segments.append(index + 1, 0, bytes)
  await database.write(entries)
  return database
}

export async function copyChainDatabase(database: ChainDatabase): Promise<ChainDatabase> {
  return writeChainContent(await readChainContent(database))
}
