import { strict as assert } from 'node:assert'
import { statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createDirectoryDurably, systemFiles } from '../../../storage/files.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { filesSuite } from '../../support/contract/files-suite.ts'

filesSuite('in memory', { with: (use) => use(createMemoryFiles(), '/home/data/file') })

filesSuite('of the system', {
  with: (use) =>
    inTemporaryDirectory((directory) => use(systemFiles, join(directory, 'home', 'data', 'file'))),
})

describe('a new directory', () => {
  it('is synced into its parent at each level that was missing', () =>
    inTemporaryDirectory(async (top) => {
      const synced: string[] = []
      const create = (): Promise<void> =>
        createDirectoryDurably(join(top, 'a', 'b', 'c'), async (directory) => void synced.push(directory))
      await create()
      await create()
      assert.deepEqual(synced, [top, join(top, 'a'), join(top, 'a', 'b')])
      assert.ok(statSync(join(top, 'a', 'b', 'c')).isDirectory())
    }))

  it('cannot replace a file', () =>
    inTemporaryDirectory(async (top) => {
      writeFileSync(join(top, 'data'), '')
      await assert.rejects(systemFiles.prepare(join(top, 'data', 'file')), /data/)
    }))
})
