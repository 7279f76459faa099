/** All bytes of a disk, and a reader of its blocks that shares no code with `storage/segments.ts`. */
import { inflateRawSync } from 'node:zlib'
import { BUCKET } from '../../../../storage/buckets.ts'
import { findTraces, type Traces } from '../../../support/storage/traces.ts'
import { segmentPath } from '../world/disk.ts'
import { readHeight } from './steps.ts'

type Entry = readonly [key: Uint8Array, value: Uint8Array]

const RECORD_HEADER_BYTES = 20

export class DiskImage {
  readonly #entries: readonly Entry[]
  readonly #files: ReadonlyMap<string, Uint8Array>
  readonly #deleted: readonly Uint8Array[]

  constructor(
    entries: readonly Entry[],
    files: ReadonlyMap<string, Uint8Array>,
    deleted: readonly Uint8Array[],
  ) {
    this.#entries = entries
    this.#files = files
    this.#deleted = deleted
  }

  /** Returns `PLACE: TRACE` for each trace that is anywhere on the disk, even in a compressed or torn record. */
  locateTraces(traces: Traces): readonly string[] {
    const places = [
      ['the database', this.#entries.flat()],
      ['deleted values', this.#deleted],
      ...[...this.#files].map(([path, bytes]) => [path, [bytes]] as const),
    ] as const
    const all = places.flatMap(([, contents]) => contents)
    if (findTraces(all, traces).length === 0) return []
    return places.flatMap(([place, contents]) =>
      findTraces(contents, traces).map((name) => `${place}: ${name}`),
    )
  }

  /** Returns the values of the saved state, one after the other. */
  readState(): Buffer {
    return Buffer.concat(this.#listBucket(BUCKET.state).map(([, value]) => value))
  }

  /** Returns the blocks by their heights. A block whose record is not where its location says is undefined. */
  readBlocks(): ReadonlyMap<number, Buffer | undefined> {
    const tail = Buffer.from(this.#listBucket(BUCKET.tail)[0]![1])
    const waiting = new Map(
      this.#listBucket(BUCKET.waiting).map(([key, record]) => [Buffer.from(key).readUInt32BE(1), record]),
    )
    const readBlock = (height: number, location: Buffer): Buffer | undefined => {
      const [segment, offset, length, certificateLength] = [0, 4, 8, 12].map((at) =>
        location.readUInt32BE(at),
      ) as [number, number, number, number]
      const record =
        (segment === tail.readUInt32BE(0) ? waiting.get(offset) : undefined) ??
        this.#files.get(segmentPath(segment))?.subarray(offset, offset + length)
      if (record?.length !== length || readHeight(record.subarray(4)) !== height) return undefined

      const packed = record.subarray(RECORD_HEADER_BYTES + certificateLength)
      return packed[0] === 0 ? Buffer.from(packed.subarray(1)) : inflateRawSync(packed.subarray(1))
    }
    return new Map(
      this.#listBucket(BUCKET.location).map(([key, location]) => {
        const height = readHeight(key.subarray(1))
        return [height, readBlock(height, Buffer.from(location))]
      }),
    )
  }

  #listBucket(bucket: number): readonly Entry[] {
    return this.#entries.filter(([key]) => key[0] === bucket)
  }
}
