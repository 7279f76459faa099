/**
 * Implements the `WriteAheadLog` interface (WAL) with the file `data/journal`. Appended records stay in
 * memory until `sync` writes them as one frame and flushes that frame to disk. A new height also reaches the disk
 * with its first frame, so it costs no sync of its own. After a failed write, the WAL accepts no more records, because
 * the file's contents are unknown until it is reopened.
 *
 * Finished heights stay in the file until a new height replaces it. That happens beyond `MAX_WAL_HISTORY_BYTES`, on
 * closing, on `dropHistory`, if the file is detached, and once in each process, because the file may have an older version.
 *
 * Only one process may have the WAL open at a time. The lock on the database in the same home directory
 * ensures this.
 *
 * When the WAL is opened, its last frame is dropped if a power cut left it incomplete. A synced frame looks the same
 * if the disk has later cut it off or zeroed it. In that case, the last-signed record still prevents double signing.
 */
import { assert } from '../core/base/assert.ts'
import { concat } from '../core/base/bytes.ts'
import { Mutex } from '../core/base/mutex.ts'
import { StorageError } from './errors.ts'
import { NO_FILE, NO_FILES, systemFiles, toStorageError, withStorageErrors } from './files.ts'
import { MAX_WAL_BYTES, MAX_WAL_HISTORY_BYTES, MAX_WAL_RECORD_BYTES } from './limits.ts'
import type { DurableFiles, OpenFile, WriteAheadLog } from './types.ts'
import {
  decodeWal,
  encodeWalFrame,
  encodeWalHeader,
  FRAME_HEADER_BYTES,
  HEADER_BYTES,
  MARK_BYTES,
  RECORD_HEADER_BYTES,
  type WalContent,
} from './wal-format.ts'

/**
 * Opens the WAL in a file, or creates one for height 0. Drops the last frame if a power cut left it
 * incomplete. Rejects with `damaged` for any other inconsistency.
 */
export function openWal(path: string, files: DurableFiles = systemFiles): Promise<WriteAheadLog> {
  return withStorageErrors(path, async () => {
    await files.prepare(path)
    const stored = await files.read(path, MAX_WAL_BYTES)
    const bytes = stored ?? encodeWalHeader(0)
    if (stored === undefined) await files.replace(path, bytes)

    const content = decodeWal(bytes)
    if (!content.ok) throw new StorageError('damaged', `${path}: at byte ${content.offset}: ${content.what}`)

    const file = await files.open(path)
    try {
      if (content.intactBytes < bytes.length) await file.truncate(content.intactBytes)
      // Sync now: if the previous process was killed between writing and syncing, its last records may exist
      // only in the operating system's cache.
      await file.sync()
    } catch (error) {
      await file.close().catch(() => undefined)
      throw error
    }

    return new FileWal(path, files, file, content)
  })
}

/** Creates a WAL in memory for height 0, for nodes that sign nothing. */
export function createMemoryWal(): WriteAheadLog {
  return new FileWal('memory', NO_FILES, NO_FILE, { height: 0, records: [], intactBytes: HEADER_BYTES })
}

/** Reads a WAL file without changing it; undefined if the file is missing. */
export function readWal(path: string, files: DurableFiles = systemFiles): Promise<WalContent | undefined> {
  return withStorageErrors(path, async () => {
    const bytes = await files.read(path, MAX_WAL_BYTES)
    return bytes && decodeWal(bytes)
  })
}

/**
 * Replaces the WAL file with a new one that has the given height and records. The new file is durable
 * when the promise resolves.
 */
export async function saveWal(
  path: string,
  height: number,
  records: readonly Uint8Array[],
  files: DurableFiles = systemFiles,
): Promise<void> {
  const bytes = encodeWalFile(height, records)
  await withStorageErrors(path, async () => {
    await files.prepare(path)
    await files.replace(path, bytes)
  })
}

export function encodeWalFile(height: number, records: readonly Uint8Array[]): Uint8Array {
  const header = encodeWalHeader(height)
  return records.length === 0 ? header : concat(header, encodeWalFrame(records))
}

export class FileWal implements WriteAheadLog {
  readonly #path: string
  readonly #files: DurableFiles
  readonly #mutex = new Mutex()
  #file: OpenFile
  #height: number
  #records: Uint8Array[]
  /** The position of the next frame: the length of the file's intact part. */
  #end: number
  /**
   * An upper bound for the file's length after the next sync. It assumes one frame for each appended record.
   */
  #projectedBytes: number
  #pending: Uint8Array[] = []
  /** Whether the file does not have the height yet. */
  #isHeightPending = false
  #mayKeepFile = false
  /** Set once the WAL is closed or a write has failed. All further calls fail with this error. */
  #refusal: StorageError | undefined

  constructor(
    path: string,
    files: DurableFiles,
    file: OpenFile,
    { height, records, intactBytes }: Omit<WalContent & { readonly ok: true }, 'ok'>,
  ) {
    this.#path = path
    this.#files = files
    this.#file = file
    this.#height = height
    this.#records = [...records]
    this.#end = intactBytes
    this.#projectedBytes = intactBytes
  }

  height(): number {
    return this.#height
  }

  records(): readonly Uint8Array[] {
    return [...this.#records]
  }

  append(record: Uint8Array): Promise<void> {
    return this.#runWhileUsable(async () => {
      assert(
        record.length <= MAX_WAL_RECORD_BYTES,
        `a journal record has at most ${MAX_WAL_RECORD_BYTES} bytes`,
      )

      const projectedBytes = this.#projectedBytes + FRAME_HEADER_BYTES + RECORD_HEADER_BYTES + record.length
      if (projectedBytes > MAX_WAL_BYTES)
        throw new StorageError(
          'full',
          `${this.#path}: the journal of height ${this.#height} has reached ${MAX_WAL_BYTES} ` +
            'bytes, so this validator can no longer vote at this height. Run psephos repair to let it ' +
            'vote at the next height',
        )

      const copy = record.slice()
      this.#records.push(copy)
      this.#pending.push(copy)
      this.#projectedBytes = projectedBytes
    })
  }

  sync(): Promise<void> {
    return this.#runWhileUsable(() => this.#flush())
  }

  reset(height: number): Promise<void> {
    return this.#runWhileUsable(async () => {
      assert(Number.isSafeInteger(height) && height >= 0, 'a journal belongs to a height')
      this.#height = height
      this.#records = []
      this.#pending = []
      this.#isHeightPending = true
      this.#projectedBytes = Math.min(this.#end, MAX_WAL_HISTORY_BYTES) + FRAME_HEADER_BYTES + MARK_BYTES
    })
  }

  dropHistory(): Promise<void> {
    return this.#runWhileUsable(() => {
      this.#isHeightPending = true
      this.#mayKeepFile = false
      return this.#flush()
    })
  }

  close(): Promise<void> {
    return this.#mutex.runExclusive(async () => {
      if (this.#refusal?.code === 'closed') return
      this.#mayKeepFile = false
      try {
        if (this.#refusal === undefined) await this.#flush()
      } finally {
        this.#refusal = new StorageError('closed', `${this.#path}: the journal is closed`)
        await this.#file.close()
      }
    })
  }

  #runWhileUsable(work: () => Promise<void>): Promise<void> {
    return this.#mutex.runExclusive(() => {
      if (this.#refusal !== undefined) throw this.#refusal
      return work()
    })
  }

  /** Writes what is pending. If that fails, the WAL accepts no more records. */
  async #flush(): Promise<void> {
    try {
      if (this.#isHeightPending && this.#isReplacementDue()) await this.#replaceFile()
      else if (this.#isHeightPending || this.#pending.length > 0) await this.#appendFrame()
    } catch (error) {
      this.#refusal = toStorageError(this.#path, error)
      throw this.#refusal
    }
    this.#pending = []
    this.#isHeightPending = false
  }

  #isReplacementDue(): boolean {
    return !this.#mayKeepFile || this.#end > MAX_WAL_HISTORY_BYTES || this.#file.isDetached?.() === true
  }

  async #appendFrame(): Promise<void> {
    const frame = encodeWalFrame(this.#pending, this.#isHeightPending ? this.#height : undefined)
    await this.#file.write(frame, this.#end)
    await this.#file.sync()
    this.#end += frame.length
  }

  async #replaceFile(): Promise<void> {
    const bytes = encodeWalFile(this.#height, this.#records)
    // Close first, because Windows cannot replace an open file.
    await this.#file.close()
    await this.#files.replace(this.#path, bytes)
    this.#file = await this.#files.open(this.#path)
    this.#end = bytes.length
    this.#mayKeepFile = true
  }
}
