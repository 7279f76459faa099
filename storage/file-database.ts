/**
 * Implements the `Database` interface for practice networks, with no native code and nothing that Windows
 * lacks. The content is held in memory. Each batch is also appended to one file, in the WAL's format
 * (`wal-format.ts`), and opening the database replays that file. The caller must keep a second process
 * from opening it.
 *
 *     record = 1 to put or 0 to remove | length of the key, 4 bytes | key | value
 */

import { open, rename } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Mutex } from '../core/base/mutex.ts'
import { assertDatabaseBatch } from './argument-checks.ts'
import { readEntries } from './buckets.ts'
import { StorageError } from './errors.ts'
import { createPrivateDirectory, openWriteAndSync, systemFiles, withStorageErrors } from './files.ts'
import { MAX_FILE_DATABASE_BYTES, MAX_KEY_BYTES } from './limits.ts'
import { createMemoryDatabase } from './memory-database.ts'
import type { BatchOperation, Database, DatabaseMaintenance, OpenFile } from './types.ts'
import { encodeWalFile } from './wal.ts'
import { decodeWal, encodeWalFrame, encodeWalHeader } from './wal-format.ts'

const KEY_OFFSET = 5

/** Opens the database in a file, or creates it. Drops a last batch that a crash left incomplete. */
export async function openAppendOnlyFileDatabase(
  path: string,
  maxBytes: number = MAX_FILE_DATABASE_BYTES,
): Promise<Database & Pick<DatabaseMaintenance, 'purge'>> {
  const memory = createMemoryDatabase()
  const stored = await systemFiles.read(path, maxBytes)
  const content = decodeWal(stored?.length ? stored : encodeWalHeader(0))
  if (!content.ok) throw new StorageError('damaged', `${path}: ${content.what}`)
  for (const record of content.records) await memory.write([decodeBatchOperation(record)])

  let length = content.intactBytes
  let file = await withStorageErrors(path, () => openAndTruncate(path, length))
  const mutex = new Mutex()
  let isOpen = true
  let isTorn = false

  const appendFrame = async (frame: Uint8Array): Promise<void> => {
    if (length + frame.length > maxBytes)
      throw new StorageError('full', `${path} cannot grow beyond ${maxBytes} bytes`)

    // If the rest of a failed write stayed behind a shorter frame, the file would read as damaged.
    if (isTorn) await file.truncate(length)
    isTorn = true
    await file.write(frame, length)
    await file.sync()
    isTorn = false
    length += frame.length
  }

  const replaceFile = async (): Promise<void> => {
    const entries = await readEntries(memory, {
      from: Uint8Array.of(0),
      to: new Uint8Array(MAX_KEY_BYTES).fill(255),
    })
    const records = entries.map(([key, value]) => encodeBatchOperation({ type: 'put', key, value }))
    const bytes = encodeWalFile(0, records)
    await openWriteAndSync(`${path}.new`, 'w', bytes)

    // Close first, because Windows cannot replace an open file.
    await file.close()
    try {
      await rename(`${path}.new`, path)
      length = bytes.length
    } finally {
      file = await systemFiles.open(path)
    }
  }

  return {
    purge: () =>
      mutex.runExclusive(async () => {
        if (!isOpen) throw new StorageError('closed', `${path} is closed`)
        await withStorageErrors(path, replaceFile)
      }),
    get: (key) => memory.get(key),
    entries: (range) => memory.entries(range),
    write: async (batch) => {
      assertDatabaseBatch(batch)
      const records = batch.map(encodeBatchOperation)
      await mutex.runExclusive(async () => {
        if (!isOpen) throw new StorageError('closed', `${path} is closed`)
        if (records.length > 0) await withStorageErrors(path, () => appendFrame(encodeWalFrame(records)))
        await memory.write(records.map(decodeBatchOperation))
      })
    },
    close: () =>
      mutex.runExclusive(async () => {
        isOpen = false
        await memory.close()
        await file.close()
      }),
  }
}

/** Opens or creates the file, writes its header, and cuts off everything after `length` bytes. */
async function openAndTruncate(path: string, length: number): Promise<OpenFile> {
  await createPrivateDirectory(dirname(path))
  await (await open(path, 'a', 0o600)).close()

  const file = await systemFiles.open(path)
  await file.write(encodeWalHeader(0), 0)
  await file.truncate(length)
  return file
}

function encodeBatchOperation(operation: BatchOperation): Uint8Array {
  const { key } = operation
  const value = operation.type === 'put' ? operation.value : new Uint8Array()

  const record = new Uint8Array(KEY_OFFSET + key.length + value.length)
  record[0] = Number(operation.type === 'put')
  new DataView(record.buffer).setUint32(1, key.length, true)
  record.set(key, KEY_OFFSET)
  record.set(value, KEY_OFFSET + key.length)
  return record
}

function decodeBatchOperation(record: Uint8Array): BatchOperation {
  const valueOffset = KEY_OFFSET + new DataView(record.buffer, record.byteOffset).getUint32(1, true)
  const key = record.subarray(KEY_OFFSET, valueOffset)
  return record[0] === 1 ? { type: 'put', key, value: record.subarray(valueOffset) } : { type: 'remove', key }
}
