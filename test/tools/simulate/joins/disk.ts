/**
 * A machine's disk, which tells of each step of a join or an erasure. As in LevelDB, a value that is deleted or
 * overwritten stays on it until the database is purged.
 */
import { dataPaths } from '../../../../node/home/home.ts'
import { BUCKET } from '../../../../storage/buckets.ts'
import { loadLastHeight } from '../../../../storage/chain-store.ts'
import { buildLocationKey } from '../../../../storage/segments.ts'
import type { ChainDatabase, DurableFiles } from '../../../../storage/types.ts'
import { openDoubleSignGuards } from '../../../support/storage/guards.ts'
import type { ChainContent } from '../../../support/storage/memory-chain.ts'
import type { Dice } from '../types.ts'
import { SimulatedDisk } from '../world/disk.ts'
import type { Moments } from '../world/files.ts'
import { ProcessLife } from '../world/life.ts'
import { DiskImage } from './disk-image.ts'
import { classifyBatch, findLastHeight, type Step, type TurningHeights } from './steps.ts'

export const HOME = 'home'

/** Carries out a write. It never resolves if the power fails meanwhile. */
export type RunStep = (step: Step | undefined, write: () => Promise<void>) => Promise<void>

export class JoinDisk {
  readonly #disk: SimulatedDisk
  /** The database, for the simulator's own reads. */
  readonly #plain: ChainDatabase
  #deleted: Uint8Array[] = []

  private constructor(disk: SimulatedDisk) {
    this.#disk = disk
    this.#plain = disk.openDatabase(new ProcessLife())
  }

  /** Creates a disk with a chain, or an empty one. With `hasSigned`, its validator has signed all these blocks. */
  static async create(content?: ChainContent, hasSigned = false): Promise<JoinDisk> {
    const disk = new JoinDisk(await SimulatedDisk.with(content, 0))
    if (content === undefined) return disk

    const { lastSigned, wal } = await openDoubleSignGuards(dataPaths(HOME), 0, disk.openFiles())
    const slot = { height: await loadLastHeight(disk.#plain), round: 1, step: 0 }
    if (hasSigned) await lastSigned.sign(slot, new Uint8Array(0), (bytes) => bytes)
    await wal.reset(slot.height)
    await Promise.all([lastSigned.close(), wal.close()])
    return disk
  }

  cutPower(dice: Dice): number {
    return this.#disk.cutPower(dice)
  }

  openFiles(moments: Moments = new ProcessLife()): DurableFiles {
    return this.#disk.files.opened(moments)
  }

  openDatabase(moments: Moments, turns: TurningHeights, runStep: RunStep): ChainDatabase {
    const database = this.#disk.openDatabase(moments)
    const { segments } = database
    return {
      ...database,
      write: async (batch) =>
        runStep(classifyBatch(batch, await loadLastHeight(this.#plain), turns), async () => {
          const olds = await Promise.all(batch.map(({ key }) => this.#plain.get(key)))
          const kept = olds.filter((old) => old !== undefined)
          // A purge that ends during the write may miss these values.
          this.#deleted.push(...kept)
          await database.write(batch)
        }),
      purge: () =>
        runStep('purge database', async () => {
          const { length } = this.#deleted
          await moments.seek()
          this.#deleted = this.#deleted.slice(length)
        }),
      segments: {
        ...segments,
        append: async (segment, position, bytes) =>
          runStep(await this.#classifyAppend(bytes), () => segments.append(segment, position, bytes)),
        remove: (segment) => runStep('remove segment', () => segments.remove(segment)),
      },
    }
  }

  async #classifyAppend(records: Uint8Array): Promise<Step | undefined> {
    const height = findLastHeight(records)
    if (height === 0 || height >= (await loadLastHeight(this.#plain))) return undefined
    return (await this.#plain.get(buildLocationKey(height))) ? 'append cut blocks' : 'append old blocks'
  }

  /** Counts the entries that say that history is missing, and those that say that something is erased. */
  async countNotes(): Promise<Record<'missing' | 'erased', number>> {
    const count = async (bucket: number): Promise<number> => {
      const range = { from: Uint8Array.of(bucket), to: Uint8Array.of(bucket + 1) }
      return (await Array.fromAsync(this.#plain.entries(range))).length
    }
    const missing = (await count(BUCKET.gap)) + (await count(BUCKET.missingLists))
    return { missing, erased: await count(BUCKET.erased) }
  }

  async readImage(): Promise<DiskImage> {
    const entries = this.#plain.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255) })
    const files = new Map<string, Uint8Array>()
    for (const path of this.#disk.files.paths())
      files.set(path, (await this.openFiles().read(path, Number.POSITIVE_INFINITY)) ?? new Uint8Array(0))
    return new DiskImage(await Array.fromAsync(entries), files, this.#deleted)
  }
}
