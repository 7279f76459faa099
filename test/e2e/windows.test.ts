/** The build as it runs on Windows, which refuses to open directories as files and so to sync them. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, requireBuild } from './processes.ts'

/** Makes a process believe that it runs on Windows. It is loaded before the program. */
const WINDOWS = `
import { promises, statSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
Object.defineProperty(process, 'platform', { value: 'win32' })
const { open } = promises
promises.open = async (path, ...rest) => {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
    throw Object.assign(new Error('EPERM: operation not permitted'), { code: 'EPERM' })
  return open(path, ...rest)
}
syncBuiltinESMExports()
`

describe('psephos on Windows', () => {
  before(requireBuild)

  it('writes the keys of clerks, and refuses to run a node', () =>
    inTemporaryDirectory(async (directory) => {
      const windows = join(directory, 'windows.mjs')
      writeFileSync(windows, WINDOWS)
      const run = (...args: readonly string[]): string =>
        spawnSync(process.execPath, ['--import', pathToFileURL(windows).href, MAIN, ...args], {
          encoding: 'utf8',
        }).stderr
      const key = join(directory, 'clerk.key')
      const who = ['--office', 'registrar', '--name', 'Clerk', '--unencrypted']
      assert.doesNotMatch(run('keys', 'create', '--out', key, ...who), /^error/m)
      assert.ok(existsSync(key))
      assert.match(run('start', '--home', directory), /^error: unsupported-platform: /)
    }))
})
