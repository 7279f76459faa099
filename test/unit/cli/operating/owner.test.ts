import { strict as assert } from 'node:assert'
import { chownSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { skipWithout } from '../../../support/programs/needs.ts'
import { runCommand } from '../command-line.ts'

const NOBODY = 65_534

describe('a home of another user', () => {
  before(function () {
    skipWithout(this, { name: 'the user root', isMet: process.getuid?.() === 0 })
  })

  const withHome = (use: (home: string, directory: string) => Promise<void>): Promise<void> =>
    inTemporaryDirectory(async (directory) => {
      assert.equal((await runCommand(['testnet', join(directory, 'town'), '--validators', '1'])).exitCode, 0)
      await use(join(directory, 'town', 'node-1'), directory)
    })

  it('gets no files of root, which its node could not read', () =>
    withHome(async (home, directory) => {
      chownSync(home, NOBODY, NOBODY)
      for (const command of [
        ['start'],
        ['repair'],
        ['db', 'check'],
        ['db', 'stat'],
        ['db', 'compact'],
        ['keys', 'unprotect'],
        ['genesis', 'join', join(directory, 'town', 'genesis.json')],
        ['trustee', 'run'],
      ]) {
        const { exitCode, stderr } = await runCommand([...command, '--home', home])
        assert.equal(exitCode, 1, command.join(' '))
        assert.match(stderr, /^error: wrong-user: .*runuser -u "\$\(stat -c %U \S+\)" --/, command.join(' '))
      }
    }))

  it('can be backed up by root, who is told whose a restored home should be', () =>
    withHome(async (home, directory) => {
      chownSync(home, NOBODY, NOBODY)
      const copy = join(directory, 'copy')
      assert.equal((await runCommand(['backup', '--home', home, '--out', copy])).exitCode, 0)
      chownSync(directory, NOBODY, NOBODY)
      const { stderr } = await runCommand(['restore', copy, '--home', join(directory, 'again')])
      assert.match(stderr, /^warning: .*chown -R --reference=/)
    }))

  it('is not said to be missing where it only may not be read', () =>
    withHome(async (home) => {
      process.seteuid?.(NOBODY)
      try {
        const { stderr } = await runCommand(['status', '--home', home])
        assert.match(stderr, /^error: wrong-user: .*run this command as that user/)
      } finally {
        process.seteuid?.(0)
      }
    }))
})
