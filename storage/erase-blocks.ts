/**
 * Erases parts of blocks from the segments. It closes the open segment, and then reads each closed one. If a
 * block must be cut, or the file has bytes that belong to no height, it appends all of the segment's records
 * anew, and deletes the file. So lost candidates, replaced records and torn ends need not be understood.
 *
 * A file is deleted only after the batches that move its records, so a power cut leaves at most unused bytes.
 * No file changes in place, because backups may share it.
 */
import { getOrInsert, sumOf } from '../core/base/collections.ts'
import { compressBlock, decompressBlock } from './block-compression.ts'
import type { RewritableChainStore, StoreParts } from './chain-store.ts'
import type { ErasedPlaces } from './erased-places.ts'
import { HistoryBatch } from './history-digest.ts'
import { ERASURE_STEP_BYTES, ERASURE_STEP_ITEMS } from './limits.ts'
import { type BlockRecord, buildLocationKey, iterateLocations } from './segments.ts'
import type { Database } from './types.ts'

export type ErasableStore = Pick<RewritableChainStore, 'rewrite' | 'height'>

/** What the store must know about blocks to erase from them. */
export interface BlockCutter {
  /**
   * Returns a block's new bytes, or none if it stays, and for each transaction whether it is erased, now or
   * earlier. Returns undefined if the block is malformed.
   */
  cut(
    block: Uint8Array,
  ): { readonly block?: Uint8Array | undefined; readonly areErased: readonly boolean[] } | undefined
  /** Loads and verifies a block whose record fails its CRC; undefined if it is damaged. */
  loadVerified(
    height: number,
  ): Promise<{ readonly block: Uint8Array; readonly certificate: Uint8Array } | undefined>
}

export interface BlockErasure {
  readonly store: ErasableStore
  /** For reading, which needs no lock. */
  readonly parts: Pick<StoreParts, 'database' | 'segments'>
  readonly cutter: BlockCutter
  /** Is filled with the places of all erased transactions. */
  readonly places: ErasedPlaces
}

/** What the locations say about a segment. */
interface Usage {
  bytes: number
  readonly runs: { readonly from: number; to: number }[]
}

/**
 * Closes the open segment, and deletes any later files, which a crash or an older database can leave. Returns the
 * number of the new open segment.
 */
export function sealSegments(store: ErasableStore): Promise<number> {
  return store.rewrite(async ({ database, segments, commit }) => {
    const batch = new HistoryBatch()
    const open = await commit(batch, [], () => segments.seal(batch))
    for (const segment of (await database.segments.list()).keys())
      if (segment >= open) await database.segments.remove(segment)
    return open
  })
}

/**
 * Erases from all segments below `open`, none of which may have a candidate. After each short step, it yields the
 * share of their bytes that is done. Returns the heights of damaged blocks. Their segments stay as they are,
 * because they may hold the only copy of something that is kept.
 */
export async function* eraseBlocks(erasure: BlockErasure, open: number): AsyncGenerator<number, number[]> {
  const { database } = erasure.parts
  const sizes = new Map(await database.segments.list())
  const usages = yield* surveySegments(database)
  // The blocks of a lost file are damaged, and the index still has their entries.
  for (const segment of usages.keys()) getOrInsert(sizes, segment, () => 0)
  const files = [...sizes].filter(([segment]) => segment < open)
  const total = Math.max(
    1,
    sumOf(files, ([, size]) => size),
  )

  let done = 0
  const damaged: number[] = []
  for (const [segment, size] of files.sort(([a], [b]) => a - b)) {
    const usage = usages.get(segment) ?? { bytes: 0, runs: [] }
    for await (const height of eraseSegment(erasure, segment, usage, size !== usage.bytes)) {
      if (height !== undefined) damaged.push(height)
      yield done / total
    }
    done += size
  }
  return damaged
}

async function* surveySegments(database: Database): AsyncGenerator<number, ReadonlyMap<number, Usage>> {
  const usages = new Map<number, Usage>()
  for await (const [height, { segment, length }] of iterateLocations(database, 1)) {
    const usage = usages.get(segment) ?? { bytes: 0, runs: [] }
    usages.set(segment, usage)
    usage.bytes += length
    const run = usage.runs.at(-1)
    if (run?.to === height - 1) run.to = height
    else usage.runs.push({ from: height, to: height })
    if (height % ERASURE_STEP_ITEMS === 0) yield 0
  }
  return usages
}

/** Yields after each step: the height if it has found a damaged block, otherwise undefined. */
async function* eraseSegment(
  erasure: BlockErasure,
  segment: number,
  { runs }: Usage,
  hasUnusedBytes: boolean,
): AsyncGenerator<number | undefined> {
  const records: BlockRecord[] = []
  let [isChanged, isDamaged] = [hasUnusedBytes, false]
  for (const { from, to } of runs)
    for (let height = from; height <= to; height++) {
      const read = await readCutRecord(erasure, segment, height)
      if (read === undefined) isDamaged = true
      else {
        if (read.record !== undefined) records.push(read.record)
        isChanged ||= read.isChanged
      }
      yield read === undefined ? height : undefined
    }
  if (isDamaged || !isChanged) return

  for (const step of splitIntoSteps(records)) {
    await moveRecords(erasure.store, segment, step)
    yield
  }
  await erasure.parts.database.segments.remove(segment)
  yield
}

/** Returns a height's record as it must be, or none if it has left the segment; undefined if it is damaged. */
async function readCutRecord(
  { parts: { segments }, cutter, places }: BlockErasure,
  segment: number,
  height: number,
): Promise<{ readonly record?: BlockRecord; readonly isChanged: boolean } | undefined> {
  const location = await segments.locate(height)
  if (location === undefined) return undefined
  if (location.segment !== segment) return { isChanged: true }

  const sound = await segments.readIfSound(height, location)
  const stored = sound
    ? { certificate: sound.certificate, block: decompressBlock(sound.packed) }
    : await cutter.loadVerified(height)
  const cut = stored?.block && cutter.cut(stored.block)
  if (stored?.block === undefined || cut === undefined) return undefined

  places.set(height, cut.areErased)
  if (sound !== undefined && cut.block === undefined) return { record: sound, isChanged: false }
  const packed = compressBlock(cut.block ?? stored.block)
  return { record: { height, certificate: stored.certificate, packed }, isChanged: true }
}

function* splitIntoSteps(records: readonly BlockRecord[]): Generator<readonly BlockRecord[]> {
  let [first, bytes] = [0, 0]
  for (const [index, { packed, certificate }] of records.entries()) {
    bytes += packed.length + certificate.length
    const end = index + 1
    if (bytes < ERASURE_STEP_BYTES && end - first < ERASURE_STEP_ITEMS && end < records.length) continue
    yield records.slice(first, end)
    first = end
    bytes = 0
  }
}

/** Appends records anew, unless a mended block has replaced them since they were read. */
function moveRecords(store: ErasableStore, segment: number, records: readonly BlockRecord[]): Promise<void> {
  return store.rewrite(async ({ segments, commit }) => {
    const locations = await Promise.all(records.map(({ height }) => segments.locate(height)))
    const moved = records.filter((_, i) => (locations[i]?.segment ?? segment) === segment)
    const batch = new HistoryBatch()
    const replaced = moved.map(({ height }) => buildLocationKey(height))
    await commit(batch, replaced, () => segments.append(moved, batch))
  })
}
