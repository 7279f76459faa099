import { strict as assert } from 'node:assert'
import { constants } from 'node:fs'
import { copyFile, link, mkdir, open, readdir, readFile, rename, rmdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { linkOrCopyExclusively } from '../../../../node/system/files/create-files.ts'
import { renameOverEmptyDirectory } from '../../../../node/system/files/durable-folders.ts'
import {
  type FileSystem,
  renameWithRetries,
  syncDirectory,
} from '../../../../node/system/files/durable-writes.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const fails = (code: string): Promise<never> =>
  Promise.reject(Object.assign(new Error(`${code}: as the system says it`), { code }))

/** This machine's disk with the refusals of Windows, as Node.js reports them. */
const WINDOWS: FileSystem = {
  platform: 'win32',
  copyFile: (from, to) => copyFile(from, to, constants.COPYFILE_EXCL),
  link,
  rename: async (from, to) => {
    const isDirectory = await readdir(to).then(
      () => true,
      () => false,
    )
    return isDirectory ? fails('EPERM') : rename(from, to)
  },
  rmdir,
  sync: async (path, flags) => {
    if (flags === 'r') return fails('EPERM')
    const file = await open(path, flags)
    await file.sync().finally(() => file.close())
  },
}

describe('files on Windows and on drives of little ability', () => {
  it('are durable without the syncing of directories, which Windows refuses', async () => {
    await syncDirectory('.', WINDOWS)
    await assert.rejects(syncDirectory('.', { ...WINDOWS, platform: 'linux' }), /EPERM/)
  })

  it('skips the sync of a directory only where there can be none', async () => {
    const failing = (code: string): FileSystem => ({
      ...WINDOWS,
      platform: 'linux',
      sync: () => Promise.reject(Object.assign(new Error(code), { code })),
    })
    for (const code of ['EINVAL', 'EACCES']) await syncDirectory('.', failing(code))
    for (const code of ['EIO', 'ENOSPC']) await assert.rejects(syncDirectory('.', failing(code)), { code })
  })

  it('get their name where there are no links, and never that of another file', () =>
    inTemporaryDirectory(async (directory) => {
      const [draft, path] = [join(directory, 'draft'), join(directory, 'clerk.key')]
      await writeFile(draft, 'key')
      for (const code of ['EPERM', 'EISDIR', 'ENOTSUP']) {
        const system = { ...WINDOWS, link: () => fails(code) }
        await linkOrCopyExclusively(draft, path, system)
        assert.equal(await readFile(path, 'utf8'), 'key')
        await assert.rejects(linkOrCopyExclusively(draft, path, system), { code: 'EEXIST' })
        await rename(path, draft)
      }
      await assert.rejects(linkOrCopyExclusively(draft, path, { ...WINDOWS, link: () => fails('ENOSPC') }), {
        code: 'ENOSPC',
      })
    }))

  it('replace one that a virus scanner has open, as soon as it lets go', () =>
    inTemporaryDirectory(async (directory) => {
      const [draft, path] = [join(directory, 'draft'), join(directory, 'settings')]
      await writeFile(draft, 'new')
      await writeFile(path, 'old')
      let attempts = 0
      const scanned = (from: string, to: string): Promise<void> =>
        ++attempts < 3 ? fails('EBUSY') : rename(from, to)
      await renameWithRetries(draft, path, { ...WINDOWS, rename: scanned })
      assert.equal(await readFile(path, 'utf8'), 'new')
      await assert.rejects(
        renameWithRetries(draft, path, { ...WINDOWS, platform: 'linux', rename: () => fails('EBUSY') }),
        {
          code: 'EBUSY',
        },
      )
    }))

  it('are a directory in place of an empty one, and of no other', () =>
    inTemporaryDirectory(async (directory) => {
      const [draft, path] = [join(directory, 'draft'), join(directory, 'home')]
      await mkdir(draft)
      await mkdir(path)
      await writeFile(join(draft, 'card.json'), '{}')
      await renameOverEmptyDirectory(draft, path, WINDOWS)
      assert.deepEqual(await readdir(path), ['card.json'])
      await mkdir(draft)
      await assert.rejects(renameOverEmptyDirectory(draft, path, WINDOWS), { code: 'ENOTEMPTY' })
      assert.deepEqual(await readdir(path), ['card.json'])
    }))
})
