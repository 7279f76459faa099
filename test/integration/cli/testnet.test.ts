import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { createTestnet, loadTestnet } from '../../../apps/cli/founding/testnet.ts'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { requirePlatform } from '../../../apps/cli/run.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertLacks, assertShows, withCode } from '../../support/doors/outcomes.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const ONE = { validators: 1, registrars: 1, name: 'town' }

async function refusal(directory: string, ...options: readonly string[]): Promise<string> {
  const { exitCode, stderr } = await runCommand(['testnet', directory, '--start', ...options])
  assert.notEqual(exitCode, 0)
  return stderr
}

describe('a test network', () => {
  it('is loaded as it was created, also with ten nodes', () =>
    inTemporaryDirectory(async (directory) => {
      const made = await createTestnet(directory, { ...ONE, validators: 10, pages: true, websockets: true })
      assert.deepEqual(await loadTestnet(directory), made)
    }))

  it("keeps the user's files, and gives no advice about the sample for them", () =>
    inTemporaryDirectory(async (directory) => {
      const files = ['election.json', 'voters.csv'].map((name) => join(directory, name))
      for (const file of files) writeFileSync(file, 'mine')
      const { stdout } = await runCommand(['testnet', directory, '--validators', '1'])
      for (const file of files) assert.equal(readFileSync(file, 'utf8'), 'mine')
      assertShows(stdout, 'psephos election draft election.json', '--home node-1')
      assertLacks(stdout, 'psephos vote')
    }))

  it('is not reopened with options that contradict it', () =>
    inTemporaryDirectory(async (directory) => {
      await createTestnet(directory, ONE)
      assertFails(await refusal(directory, '--validators', '4'), 'usage', '--validators 1')
      const others = [
        '--registrars 2',
        '--name x',
        '--base-port 2000',
        '--websockets',
        '--pages',
        '--passphrase-file -',
      ]
      for (const option of others.map((text) => text.split(' ')))
        assertFails(await refusal(directory, ...option), 'usage', option[0]!)
    }))

  it('is not started in a home, or if it is incomplete', () =>
    inTemporaryDirectory(async (directory) => {
      await createTestnet(directory, { ...ONE, validators: 2 })
      const home = join(directory, 'node-2')
      assertFails(await refusal(home), 'not-a-testnet')
      rmSync(join(home, 'genesis.json'))
      assertFails(await refusal(home), 'file-exists', home)
      assertFails(await refusal(directory), 'not-a-testnet', 'genesis.json')
    }))

  it('is not created on a busy port', () =>
    inTemporaryDirectory(async (directory) => {
      const [port] = await findFreePorts(1)
      const other = createServer().listen(port, '127.0.0.1')
      await once(other, 'listening')
      const said = await refusal(join(directory, 'town'), '--base-port', `${port}`).finally(() =>
        other.close(),
      )
      assertFails(said, 'address-in-use', `port ${port}`)
      assert.ok(!existsSync(join(directory, 'town')))
    }))

  it('can be created on Windows, but not started', () => {
    requirePlatform('psephos testnet', 'win32')
    assert.throws(() => requirePlatform('psephos testnet --start', 'win32'), withCode('unsupported-platform'))
  })
})
