/** Files under the rules of Windows. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { copyFileSync, promises, readFileSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { withTemporaryFile } from '../../../../apps/office/audit/fetch-archive.ts'
import type { ArchiveSink } from '../../../../client/archive/export.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { writeAtomically } from '../../../../node/system/files/durable-writes.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { program, skipWithout } from '../../../support/programs/needs.ts'

async function writeTwice(sink: ArchiveSink): Promise<void> {
  await sink.write(utf8('a long first attempt'))
  await sink.restart()
  for (const piece of ['zwö', 'lf']) await sink.write(utf8(piece))
}

describe('a system that cannot truncate a file that is open for appending', () => {
  const { open } = promises
  before(() => {
    promises.open = async (path, flags, mode) => {
      const file = await open(path, flags, mode)
      if (String(flags).startsWith('a')) file.truncate = () => Promise.reject(new Error('EPERM: ftruncate'))
      return file
    }
    syncBuiltinESMExports()
  })
  after(() => {
    promises.open = open
    syncBuiltinESMExports()
  })

  it('can begin a download again', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'archive.bel')
      await writeAtomically(path, { mode: 0o600 }, writeTwice)
      assert.equal(readFileSync(path, 'utf8'), 'zwölf')
    }))

  it('can begin a temporary archive again', () =>
    withTemporaryFile(async (temporary) => {
      await writeTwice(temporary)
      const { file, length } = temporary.shared()
      assert.deepEqual([readFileSync(file, 'utf8'), length], ['zwölf', 6])
    }))
})

describe('a checkout with the settings of Git for Windows', () => {
  before(function () {
    skipWithout(this, program('git'))
  })

  it('changes no line ending', () =>
    inTemporaryDirectory(async (cwd) => {
      const git = (...args: readonly string[]): string =>
        execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, encoding: 'utf8', stdio: 'pipe' })
      git('init')
      copyFileSync(new URL('../../../../.gitattributes', import.meta.url), join(cwd, '.gitattributes'))
      for (const [name, text] of Object.entries({ 'page.html': 'a\nb\n', 'list.csv': 'a\r\nb\r\n' })) {
        writeFileSync(join(cwd, name), text)
        git('add', name)
        assert.equal(git('cat-file', '--filters', `:${name}`), text)
      }
    }))
})
