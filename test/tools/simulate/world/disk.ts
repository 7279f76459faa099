/**
 * The disk of one machine: a database, segments, the journal and the last-signed record. The latter three
 * are simulated files; the database is the memory adapter, whose batches are whole or
 * absent. Everything can end before and after each effect, fail, or find no room.
 */

import { assert } from '../../../../core/base/assert.ts'
import { decompressBlock } from '../../../../storage/block-compression.ts'
import { StorageError } from '../../../../storage/errors.ts'
import { toStorageError, withStorageErrors } from '../../../../storage/files.ts'
import { openLastSigned } from '../../../../storage/last-signed.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { Segments } from '../../../../storage/segments.ts'
import type { ChainDatabase, LastSigned, SegmentFiles, WriteAheadLog } from '../../../../storage/types.ts'
import { openWal } from '../../../../storage/wal.ts'
import {
  type ChainContent,
  createMemorySegments,
  SMALL_SIZES,
  writeChainContent,
} from '../../../support/storage/memory-chain.ts'
import type { Dice } from '../types.ts'
import { type Moments, SimulatedFiles, systemError } from './files.ts'
import { ProcessLife } from './life.ts'

const JOURNAL = '/home/journal'
const SEGMENTS = '/home/segment-'
export const segmentPath = (segment: number): string => `${SEGMENTS}${segment}`
const LAST_SIGNED = '/home/last-signed.json'

/** Height, round and step of a signature. */
export type SlotTuple = readonly [number, number, number]

/** What one process sees of the disk, and what an outsider sees of the process. */
export interface OpenDisk {
  readonly database: ChainDatabase
  readonly wal: WriteAheadLog
  readonly lastSigned: LastSigned
  /** Journal records that this process has and a power cut could take. */
  undurable(): number
}

export interface OpenDiskOptions {
  readonly moments: Moments
  /** Told when the private key is about to be used; makes the signature. */
  readonly onSign: (bytes: Uint8Array) => Uint8Array
}

export class SimulatedDisk {
  readonly files: SimulatedFiles = new SimulatedFiles()
  readonly #database = createMemoryDatabase()

  /**
   * A disk with a database that has this content, of a validator that has signed at all heights up to one,
   * or nothing (0).
   */
  static async with(content: ChainContent | undefined, signedUpTo: number): Promise<SimulatedDisk> {
    const disk = new SimulatedDisk()
    if (content !== undefined) await writeChainContent(content, disk.openDatabase(new ProcessLife()))
    if (signedUpTo === 0) return disk
    const record = await openLastSigned(LAST_SIGNED, disk.files.opened(new ProcessLife()))
    // Above its commit, which is in the certificate: its timer ran out before the block was final.
    const slot = { height: signedUpTo, round: 1, step: 0 }
    await record.sign(slot, new Uint8Array(0), (bytes) => bytes)
    await record.close()
    return disk
  }

  get ailment(): SimulatedFiles['ailment'] {
    return this.files.ailment
  }

  /** From now on it fails, or works again. */
  set ailment(ailment: SimulatedFiles['ailment']) {
    this.files.ailment = ailment
  }

  /** How many writes were torn or lost. */
  cutPower(dice: Dice): number {
    return this.files.cutPower(dice)
  }

  /** The highest slot of the last-signed record as a power cut would leave it: read as what it is, lines of JSON. */
  durableSlot(): SlotTuple | undefined {
    const bytes = this.files.durable(LAST_SIGNED)
    if (bytes === undefined) return undefined
    const lines = Buffer.from(bytes).toString().trim().split('\n')
    const slots = lines.map((line): SlotTuple => {
      const { height, round, step, reserved = [] } = JSON.parse(line)
      assert(height !== undefined && round !== undefined && step !== undefined, 'the record names a slot')
      return [height, round, step + reserved.length]
    })
    return slots.sort((a, b) => b[0] - a[0] || b[1] - a[1] || b[2] - a[2])[0]
  }

  /** A block that the database has. */
  async block(height: number): Promise<{ readonly block: Uint8Array; readonly certificate: Uint8Array }> {
    const segments = await Segments.open({
      ...this.#database,
      segments: { ...createMemorySegments(), read: async (...range) => this.#readSegment(...range) },
    })
    const { packed, certificate } = await segments.read(height)
    const block = decompressBlock(packed)
    assert(block !== undefined, 'the disk has the block')
    return { block, certificate }
  }

  /** As a process opens it. */
  async open(options: OpenDiskOptions): Promise<OpenDisk> {
    const files = this.files.opened(options.moments)
    const wal = await openWal(JOURNAL, files)
    const lastSigned = await openLastSigned(LAST_SIGNED, files)
    let undurable = this.files.isSynced(JOURNAL) ? 0 : wal.records().length
    // What the disk says, not what the journal says: the records before are durable when nothing of the file
    // is unsynced.
    const settle = (before: number): void => {
      if (this.files.isSynced(JOURNAL)) undurable -= before
    }
    return {
      database: this.openDatabase(options.moments),
      undurable: () => undurable,
      wal: {
        height: () => wal.height(),
        records: () => wal.records(),
        append: (record) => {
          undurable++
          return wal.append(record)
        },
        sync: async () => {
          const before = undurable
          await wal.sync()
          settle(before)
        },
        reset: async (height) => {
          const before = undurable
          await wal.reset(height)
          settle(before)
        },
        dropHistory: async () => {
          const before = undurable
          await wal.dropHistory()
          settle(before)
        },
        close: () => wal.close(),
      },
      lastSigned: {
        sign: (slot, bytes, _sign, following) => lastSigned.sign(slot, bytes, options.onSign, following),
        lastSlot: () => lastSigned.lastSlot(),
        mayHaveSigned: (slot, bytes) => lastSigned.mayHaveSigned(slot, bytes),
        close: () => lastSigned.close(),
      },
    }
  }

  openDatabase(moments: Moments): ChainDatabase {
    const database = this.#database
    return {
      segments: this.#openSegments(moments),
      sizes: SMALL_SIZES,
      get: (key) => this.#reading(() => database.get(key)),
      entries: (range) => database.entries(range),
      write: async (batch) => {
        await moments.seek()
        await moments.moment()
        if (this.ailment !== undefined) {
          const reason = systemError(this.ailment === 'full' ? 'ENOSPC' : 'EIO', 'write')
          throw new StorageError('failed', `the database: ${reason.message}`, reason)
        }
        await database.write(batch)
        await moments.moment()
      },
      close: async () => {},
    }
  }

  #openSegments(moments: Moments): SegmentFiles {
    const files = this.files.opened(moments)
    return {
      read: (segment, position, length) =>
        this.#reading(async () => this.#readSegment(segment, position, length)),
      append: async (segment, position, bytes) => {
        const path = segmentPath(segment)
        try {
          if (this.files.durable(path) === undefined) await files.replace(path, new Uint8Array(0))
          const file = await files.open(path)
          await file.truncate(position)
          await file.write(bytes, position)
          await file.sync()
        } catch (error) {
          throw toStorageError(path, error)
        }
      },
      list: () =>
        this.#reading(async () => {
          const paths = this.files.paths().filter((path) => path.startsWith(SEGMENTS))
          const sizeOf = (path: string): number => this.files.durable(path)?.length ?? 0
          return new Map(paths.map((path) => [Number(path.slice(SEGMENTS.length)), sizeOf(path)]))
        }),
      remove: (segment) => withStorageErrors(segmentPath(segment), () => files.remove(segmentPath(segment))),
      measureFreeSpace: async () => Number.POSITIVE_INFINITY,
    }
  }

  /** Reads only what is synced, because the store may rely on nothing else. */
  #readSegment(segment: number, position: number, length: number): Uint8Array {
    return this.files.durable(segmentPath(segment))?.slice(position, position + length) ?? new Uint8Array(0)
  }

  async #reading<T>(read: () => Promise<T>): Promise<T> {
    if (this.ailment === 'failing') {
      throw new StorageError('failed', 'the database cannot be read', systemError('EIO', 'read'))
    }
    return read()
  }
}
