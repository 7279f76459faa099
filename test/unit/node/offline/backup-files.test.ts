import { strict as assert } from 'node:assert'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { requireDiskSpace, syncAndHashFiles } from '../../../../node/offline/manifest.ts'
import { createDirectoryAtomically } from '../../../../node/system/files/durable-folders.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

describe('a directory that is made whole or not at all', () => {
  it('has its name once it is filled, and leaves nothing where that fails', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'new', 'copy')
      const seen = await createDirectoryAtomically(path, 'file-exists', async (draft) => {
        writeFileSync(join(draft, 'file'), 'content')
        return readdirSync(join(directory, 'new')).includes('copy')
      })
      assert.deepEqual([seen, readdirSync(path)], [false, ['file']])
      const failing = createDirectoryAtomically(join(directory, 'other'), 'file-exists', async () => {
        throw new Error('half way')
      })
      await assert.rejects(failing, /half way/)
      assert.deepEqual(readdirSync(directory), ['new'])
    }))

  it('is not begun at the top of an empty disk', () =>
    inTemporaryDirectory(async (directory) => {
      mkdirSync(join(directory, 'lost+found'))
      await assert.rejects(
        createDirectoryAtomically(directory, 'home-exists', () => assert.fail('it is filled')),
        { code: 'home-exists', message: /is a mount point: name a new directory inside it/ },
      )
    }))

  it('is not begun where the disk has no room for it', () =>
    inTemporaryDirectory(async (directory) => {
      await requireDiskSpace(directory, 1)
      await assert.rejects(requireDiskSpace(directory, 2 ** 60), {
        code: 'disk-full',
        message: /are needed: make room/,
      })
    }))

  it('has a hash of each file, in order', () =>
    inTemporaryDirectory(async (directory) => {
      mkdirSync(join(directory, 'b'))
      writeFileSync(join(directory, 'b', 'empty'), '')
      writeFileSync(join(directory, 'a'), 'abc')
      const empty = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'
      const abc = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'
      assert.deepEqual(await syncAndHashFiles(directory), [
        { path: 'a', bytes: 3, sha256: abc },
        { path: 'b/empty', bytes: 0, sha256: empty },
      ])
    }))
})
