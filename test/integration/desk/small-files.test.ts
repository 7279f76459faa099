import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { SMALL_FILE_BYTES_MAX } from '../../../apps/desk/limits.ts'
import { readDeskFile } from '../../../apps/desk/store/small-files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe("reading a file of the desk's folder", () => {
  it('returns its present bytes up to the limit, whether it is small or not', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'file')
      for (const size of [1, SMALL_FILE_BYTES_MAX, SMALL_FILE_BYTES_MAX + 1]) {
        const bytes = new Uint8Array(size).fill(7)
        writeFileSync(path, bytes)
        assert.deepEqual(await readDeskFile(path, size), bytes)
        await assert.rejects(readDeskFile(path, size - 1), { code: 'file-too-large' })
      }
    }))

  it('says that a file is missing, or is a directory', () =>
    inTemporaryDirectory(async (directory) => {
      await assert.rejects(readDeskFile(join(directory, 'file'), 100_000), { code: 'file-not-found' })
      await assert.rejects(readDeskFile(directory, 100_000), { code: 'file-unreadable' })
    }))
})
