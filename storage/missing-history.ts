/**
 * Records which history a chain lacks after a state sync, and keeps the headers that stand in for lacking blocks.
 * The record is part of the history's digest, so a lost entry counts as damage.
 *
 * The block above each gap is stored. So a gap is filled from its top, where that block names its parent.
 */
import { assert } from '../core/base/assert.ts'
import { concat, toHex } from '../core/base/bytes.ts'
import {
  BUCKET,
  buildBucketKey,
  decodeUint32,
  decodeUint64,
  encodeUint32,
  encodeUint64,
  keyRangeOfBucket,
} from './buckets.ts'
import { createDamagedDatabaseError } from './errors.ts'
import type { HistoryBatch } from './history-digest.ts'
import type { Database, Gap, InstalledState, MissingHistory } from './types.ts'

const NO_VALUE = new Uint8Array(0)
const INSTALLED_KEY = buildBucketKey(BUCKET.installed)

/** Returns the gap that contains a height. */
export function findGap({ gaps }: MissingHistory, height: number): Gap | undefined {
  return gaps.find(({ from, to }) => from <= height && height <= to)
}

export function countMissingBlocks({ gaps }: MissingHistory): number {
  return gaps.reduce((sum, { from, to }) => sum + to - from + 1, 0)
}

/** Loads the record of a chain with this last height. Rejects with `damaged` if it is malformed. */
export async function loadMissingHistory(database: Database, height: number): Promise<MissingHistory> {
  const gaps: Gap[] = []
  for await (const [key, value] of database.entries(keyRangeOfBucket(BUCKET.gap))) {
    const [from = 0, to = 0] = [decodeUint64(key.subarray(1)), decodeUint64(value)]
    if (from <= (gaps.at(-1)?.to ?? -1) + 1 || to < from || to >= height)
      throw createDamagedDatabaseError(`a chain of ${height} blocks cannot lack the blocks ${from} to ${to}`)
    gaps.push({ from, to })
  }

  const lists = new Set<number>()
  for await (const [key] of database.entries(keyRangeOfBucket(BUCKET.missingLists))) {
    const election = decodeUint32(key.subarray(1))
    if (election === undefined)
      throw createDamagedDatabaseError(`the entry ${toHex(key)} names no election that lacks its lists`)
    lists.add(election)
  }
  return { gaps, lists }
}

/** Adds the writes to a batch that turn one record into another. */
export function addMissingHistory(batch: HistoryBatch, before: MissingHistory, after: MissingHistory): void {
  const remove = (key: Uint8Array, value: Uint8Array): void => {
    batch.remove(key)
    batch.subtract(key, value)
  }
  const gapKeyOf = ({ from }: Gap): Uint8Array => buildBucketKey(BUCKET.gap, encodeUint64(from))
  for (const gap of before.gaps) remove(gapKeyOf(gap), encodeUint64(gap.to))
  for (const gap of after.gaps) batch.add(gapKeyOf(gap), encodeUint64(gap.to))

  if (before.lists === after.lists) return
  const listKeyOf = (election: number): Uint8Array =>
    buildBucketKey(BUCKET.missingLists, encodeUint32(election))
  for (const election of before.lists) if (!after.lists.has(election)) remove(listKeyOf(election), NO_VALUE)
  for (const election of after.lists)
    if (!before.lists.has(election)) batch.add(listKeyOf(election), NO_VALUE)
}

/** Returns the record without these heights, which must descend from the top of a gap. */
export function withBlocksFilled(missing: MissingHistory, heights: readonly number[]): MissingHistory {
  const gap = missing.gaps.find(({ to }) => to === heights[0])
  assert(
    gap !== undefined && heights.every((height, i) => height === gap.to - i && height >= gap.from),
    'a gap is filled from its top',
  )
  const rest = { from: gap.from, to: gap.to - heights.length }
  const gaps = missing.gaps.map((one) => (one === gap ? rest : one)).filter(({ from, to }) => from <= to)
  return { ...missing, gaps }
}

export async function loadInstalledState(database: Database): Promise<InstalledState> {
  const stored = await database.get(INSTALLED_KEY)
  if (stored === undefined) return { height: 0, elections: 0 }

  const [height, elections] = [decodeUint64(stored.subarray(0, 8)), decodeUint32(stored.subarray(8))]
  if (height === undefined || elections === undefined)
    throw createDamagedDatabaseError('the height of the last state sync cannot be read')
  return { height, elections }
}

export function addInstalledState(batch: HistoryBatch, { height, elections }: InstalledState): void {
  batch.put(INSTALLED_KEY, concat(encodeUint64(height), encodeUint32(elections)))
}

export function buildHeaderKey(height: number): Uint8Array {
  return buildBucketKey(BUCKET.header, encodeUint64(height))
}
