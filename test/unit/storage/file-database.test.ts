import assert from 'node:assert/strict'
import { readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { mock } from 'node:test'
import { openAppendOnlyFileDatabase } from '../../../storage/file-database.ts'
import { systemFiles } from '../../../storage/files.ts'
import type { BatchOperation } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const put = (key: number): BatchOperation => ({
  type: 'put',
  key: Uint8Array.of(key),
  value: Uint8Array.of(7),
})

function withTwoBatches(use: (path: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const path = join(directory, 'chain')
    const database = await openAppendOnlyFileDatabase(path)
    await database.write([put(1)])
    await database.write([put(2), put(3)])
    await database.close()
    await use(path)
  })
}

describe('a database in one file', () => {
  it('drops the whole of a torn batch, and goes on behind the one before', () =>
    withTwoBatches(async (path) => {
      truncateSync(path, statSync(path).size - 1)
      const torn = await openAppendOnlyFileDatabase(path)
      await torn.write([put(4)])
      await torn.close()
      const database = await openAppendOnlyFileDatabase(path)
      const values = await Promise.all([1, 2, 3, 4].map((key) => database.get(Uint8Array.of(key))))
      await database.close()
      assert.deepEqual(values.map(Boolean), [true, false, false, true])
    }))

  it('takes a short batch after a long one that a full disk has cut off', () =>
    withTwoBatches(async (path) => {
      const file = await systemFiles.open(path)
      const write = async (bytes: Uint8Array, position: number): Promise<void> => {
        await file.write(bytes.subarray(0, 500), position)
        if (bytes.length > 500) throw new Error('no space left on device')
      }
      const opening = mock.method(systemFiles, 'open', async () => ({ ...file, write }))
      const full = await openAppendOnlyFileDatabase(path).finally(() => opening.mock.restore())
      await assert.rejects(full.write(Array.from({ length: 100 }, () => put(4))), { code: 'failed' })
      await full.write([put(5)])
      await full.close()

      const database = await openAppendOnlyFileDatabase(path)
      const values = await Promise.all([3, 4, 5].map((key) => database.get(Uint8Array.of(key))))
      await database.close()
      assert.deepEqual(values.map(Boolean), [true, false, true])
    }))

  it('refuses a file that is damaged before its last batch', () =>
    withTwoBatches(async (path) => {
      writeFileSync(path, readFileSync(path).fill(9, 40, 41))
      await assert.rejects(openAppendOnlyFileDatabase(path), { code: 'damaged' })
    }))

  it('opens at its largest size, and refuses to grow', () =>
    withTwoBatches(async (path) => {
      const database = await openAppendOnlyFileDatabase(path, statSync(path).size)
      await assert.rejects(database.write([put(4)]), { code: 'full' })
      assert.equal(await database.get(Uint8Array.of(4)), undefined)
      await database.close()
    }))
})
