/** Keys at rest, with real daemons: encrypted homes and keys of offices. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '../../core/base/bytes.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import {
  expectFailure,
  HERE,
  psephos,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { statusOf, testnet } from '../support/processes/town.ts'

const PASSPHRASE = 'the passphrase of the town'
const OTHER = 'the passphrase of the safe'

describe('keys at rest', () => {
  let directory: string
  let passphrase: string
  let other: string
  let town: string
  let home: string
  const at = (name: string): string => join(directory, name)
  const secrets = async (): Promise<readonly string[]> => {
    const { keys } = await loadHomeWithKeys(home, async () => PASSPHRASE)
    return [PASSPHRASE, ...Object.values(keys).map(toHex)]
  }

  before(async () => {
    requireBuild()
    directory = await mkdtemp(join(tmpdir(), 'psephos-test-'))
    passphrase = at('passphrase')
    other = at('other')
    town = at('town')
    home = join(town, 'node-1')
    writeFileSync(passphrase, `${PASSPHRASE}\n`, { mode: 0o600 })
    writeFileSync(other, `${OTHER}\n`, { mode: 0o600 })
    const made = [...(await testnet(town, 1)), '--passphrase-file', passphrase]
    assert.equal((await psephosJson<{ encrypted: boolean }>(made)).encrypted, true)
  })
  after(async () => {
    await rm(directory, { recursive: true, force: true })
  })

  it('an encrypted node refuses to start without its passphrase or with a wrong one', async () => {
    await expectFailure(['start', '--home', home], 'passphrase-missing', /give --passphrase-file FILE/)
    const wrong = ['start', '--home', home, '--passphrase-file', other]
    await expectFailure(wrong, 'passphrase-wrong', /network\.key/, { program: HERE })
  })

  it('starts with the passphrase out of a file, and tells its status without one', async () => {
    const node = await startNode(home, ['--passphrase-file', passphrase], HERE)
    try {
      const height = async (): Promise<number | undefined> => (await statusOf(home)).height || undefined
      await until('the node finalises', height)
      const { httpListen } = (await loadHomeWithKeys(home, async () => PASSPHRASE)).settings
      const metrics = await (await fetch(`http://${httpListen}/metrics`)).text()
      assert.match(metrics, /^psephos_consensus_height\{\S+ [1-9]/m)
      for (const secret of await secrets()) assert.ok(!metrics.includes(secret), 'T38')
    } finally {
      assert.equal(await node.stop(), 0)
    }
  })

  it('T38 starts with the passphrase from standard input, and logs no secret at any level', async () => {
    let isStopping = false
    const run = await psephos(['start', '--home', home, '--log-level', 'debug', '--passphrase-file', '-'], {
      stdin: PASSPHRASE,
      onStderr: (text, child) => {
        if (isStopping || !/"caught up".*"finalised"/s.test(text)) return
        // A second signal would end it at once.
        isStopping = true
        child.kill('SIGTERM')
      },
    })
    assert.equal(run.exitCode, 0, run.stderr)
    for (const secret of await secrets()) assert.ok(!`${run.stdout}${run.stderr}`.includes(secret))
  })

  it("a registrar's encrypted key signs with its passphrase only", async () => {
    writeFileSync(at('voters.csv'), 'Ada\n')
    const election = ['--election', 'aaaaaaaaaaaaaa']
    const letters = ['--voters', at('voters.csv'), '--out', at('letters')]
    const { roll } = await psephosJson<{ roll: string }>(['credentials', 'generate', ...election, ...letters])
    const key = join(town, 'registrar-1.key')
    const publish = ['roll', 'publish', 'aaaaaaaaaaaaaa', roll, '--key', key, '--home', home]
    await expectFailure(publish, 'passphrase-missing', /registrar-1\.key/)
    await expectFailure([...publish, '--passphrase-file', other], 'passphrase-wrong', /registrar-1\.key/)
    const node = await startNode(home, ['--passphrase-file', passphrase], HERE)
    try {
      await until('the node finalises', async () => (await statusOf(home)).height || undefined)
      await expectFailure([...publish, '--passphrase-file', passphrase], 'unknown-election', /./)
    } finally {
      assert.equal(await node.stop(), 0)
    }
  })
})
