import { strict as assert } from 'node:assert'
import { chownSync, statSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import tty from 'node:tty'
import { runPassphraseCommand } from '../../../../apps/cli/passphrase-command.ts'
import { readInput } from '../../../../apps/office/base/files/read-write.ts'
import { runAsHomeOwner } from '../../../../node/home/owner.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { assertFails, withCode } from '../../../support/doors/outcomes.ts'
import { runCommand } from '../../../support/processes/command-line.ts'
import { skipWithout } from '../../../support/programs/needs.ts'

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

  it('can be backed up by root, and a restored home belongs to the owner of its directory', () =>
    withHome(async (home, directory) => {
      chownSync(home, NOBODY, NOBODY)
      const copy = join(directory, 'copy')
      assert.equal((await runCommand(['backup', '--home', home, '--out', copy])).exitCode, 0)
      chownSync(directory, NOBODY, NOBODY)
      await runCommand(['restore', copy, '--home', join(directory, 'again')])
      assert.equal(statSync(join(directory, 'again/keys/validator.key')).uid, NOBODY)
    }))

  it("leaves root's rights only to the files that root has named", () =>
    withHome(async (home, directory) => {
      const [named, other] = [join(home, 'node.yaml'), join(directory, 'town/genesis.json')]
      await runAsHomeOwner({ uid: NOBODY, gid: NOBODY }, [named], async () => {
        assert.ok(!process.getgroups!().includes(0))
        await readInput(named, 100_000)
        await assert.rejects(readInput(other, 100_000), withCode('file-unreadable', other))
      })
      await readInput(other, 100_000)
    }))

  it("gives its passphrase command neither root's user nor root's terminal", async () => {
    const owner = { uid: NOBODY, gid: NOBODY }
    // The leader of a new session has no terminal.
    const command = `echo $(id -ru) $(id -u) $(( $(cut -d ' ' -f 6 /proc/$$/stat) == $$ ))`
    const { isatty } = tty
    tty.isatty = () => true
    syncBuiltinESMExports()
    try {
      const outputs = [
        await runPassphraseCommand(command, owner),
        await runAsHomeOwner(owner, [], () => runPassphraseCommand(command, undefined)),
        await runPassphraseCommand(command, undefined),
      ]
      assert.deepEqual(outputs, ['65534 65534 1', '65534 65534 1', '0 0 0'])
    } finally {
      tty.isatty = isatty
      syncBuiltinESMExports()
    }
  })

  it('is not said to be missing where it only may not be read', () =>
    withHome(async (home) => {
      process.seteuid?.(NOBODY)
      try {
        const { stderr } = await runCommand(['status', '--home', home])
        assertFails(stderr, 'wrong-user')
      } finally {
        process.seteuid?.(0)
      }
    }))
})
