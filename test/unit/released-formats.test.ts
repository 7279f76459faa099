/**
 * Everything that the released version stored or handed out is read by this one: a file of each format, as
 * its own program wrote it.
 */

import { strict as assert } from 'node:assert'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { credentialSecret, publicCredential } from '../../core/election/voters/credentials.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import { createBallotArchive } from '../../node/chain/ballot-archive.ts'
import { Chain } from '../../node/chain/chain.ts'
import { openMigratedStore } from '../../node/chain/migration.ts'
import { decodeWalRecord } from '../../node/chain/validators/wal-record.ts'
import { dataPaths, readHome } from '../../node/home/home.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import { loadKey } from '../../node/keys/files/key-files.ts'
import { openChainDatabase } from '../../storage/level-database.ts'
import { loadSchemaVersion } from '../../storage/migrations.ts'
import { createManualClock } from '../support/basics/manual-clock.ts'
import { createInlineVerifier } from '../support/node/inline-verifier.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { releasedFiles } from '../support/releases/old-database.ts'
import { openDoubleSignGuards } from '../support/storage/guards.ts'

describe('what the released version wrote', () => {
  let directory: string
  let uuid: string
  const path = (...parts: readonly string[]): string => join(directory, ...parts)
  const passphrase = async (): Promise<string> => 'a passphrase for tests'

  before(() => {
    directory = releasedFiles(mkdtempSync(join(tmpdir(), 'psephos-test-')))
    uuid = JSON.parse(readFileSync(path('receipt.json'), 'utf8')).election
  })
  after(() => rmSync(directory, { recursive: true, force: true }))

  /** Runs a command, in which `./` begins the paths of the fixture; what it printed as JSON. */
  const run = async <T>(line: string): Promise<T> => {
    const args = line.split(' ').map((word) => word.replace(/^\.\//, `${directory}/`))
    const { exitCode, stdout, stderr } = await runCommand([...args, '--json'])
    assert.equal(exitCode, 0, `${line}: ${stderr}`)
    return JSON.parse(stdout) as T
  }

  it('is a home that stays in the old layout while it is only read, as does its backup', async () => {
    const { height } = await run<{ height: number }>('backup --home ./town/node-1 --out ./nightly')
    assert.deepEqual(readdirSync(path('nightly', 'data')), ['chain'])
    await run('restore ./nightly --home ./moved')
    assert.equal((await run<{ height: number }>('db check --home ./moved')).height, height)

    for (const command of ['db check', 'db stat', 'repair']) await run(`${command} --home ./town/node-1`)
    for (const home of [path('nightly'), path('town', 'node-1')]) {
      const database = await openChainDatabase(dataPaths(home).database)
      assert.equal(await loadSchemaVersion(database).finally(database.close), 6)
      assert.ok(!readdirSync(dataPaths(home).data).some((name) => name.includes('preview')))
    }
  })

  it('is a home whose database, journal, last-signed record and keys hold what they held, its election open', async () => {
    const home = path('town', 'node-1')
    const { genesis, networkId, keys } = await loadHomeWithKeys(home)
    assert.deepEqual(Object.keys(keys).sort(), ['network', 'trusteeSeed', 'validator'])
    const { height } = await run<{ height: number }>('db check --home ./town/node-1')

    const paths = dataPaths(home)
    const store = await openMigratedStore(await openChainDatabase(paths.database), networkId)
    const clock = createManualClock(genesis.time)
    const verifier = createInlineVerifier({ clock })
    const ballots = createBallotArchive(store)
    const chain = await Chain.open({ genesis, networkId }, { store, verifier, ballots, clock })
    const { phase, voted } = electionRecord(chain.state(), uuid)!
    assert.deepEqual([phase, voted], ['open', 1])
    await store.close()

    const { wal, lastSigned } = await openDoubleSignGuards(paths, height)
    assert.deepEqual([wal.height(), lastSigned.lastSlot()?.height], [height + 1, height + 1])
    const inputs = wal.records().map((record) => unwrap(decodeWalRecord(record)).input.type)
    assert.ok(inputs.includes('work') && inputs.includes('message'), inputs.join())
    await Promise.all([wal.close(), lastSigned.close()])
  })

  it('is keys and the home of a trustee, plain or under a passphrase', async () => {
    assert.equal((await readHome(path('notary'))).settings.name, 'Notary')
    const keys = await Promise.all([
      loadKey(path('notary', 'keys', 'trustee.seed'), 'trustee', passphrase),
      loadKey(path('clerk.key'), 'registrar', passphrase),
      loadKey(path('town', 'administrator.key'), 'administrator'),
    ])
    assert.ok(keys.every((key) => key.length === 32))
  })

  it('is a trustee that keeps its key file and its kind of backup', async () => {
    const home = ['--home', path('town', 'node-1')]
    const before = readFileSync(path('town', 'node-1', 'keys', 'trustee.seed'))
    const out = ['--out', path('trustee.backup'), '--backup-passphrase-file', '-']
    const trustee = (...args: readonly string[]) => runCommand(['trustee', ...args], 'a passphrase for tests')
    assert.match((await trustee('forget', ...home)).stderr, /^error: no-month-keys: .*trustee month-keys/)
    assert.equal((await trustee('backup', ...home, ...out)).exitCode, 0)
    assert.match(readFileSync(path('trustee.backup'), 'utf8'), /^{"version":1,.*"secret":"[0-9a-f]{64}"}\n$/)
    assert.deepEqual(readFileSync(path('town', 'node-1', 'keys', 'trustee.seed')), before)
  })

  it('is a backup that becomes a home again', async () => {
    await run('restore ./backup --home ./restored')
    const { height } = await run<{ height: number }>('db check --home ./restored')
    assert.ok(height > 0)
  })

  it('is the private credentials of voters whose public ones are on the roll', async () => {
    const roll = readFileSync(path('letters', 'roll.json'), 'utf8')
    for (const letter of readdirSync(path('letters', 'voters'))) {
      const credential = readFileSync(path('letters', 'voters', letter), 'utf8').trim()
      assert.ok(roll.includes(toHex(publicCredential(credentialSecret(uuid, credential)))))
    }
    await run('roll check ./letters/roll.json --voters ./voters.csv')
  })

  it('is a receipt, an opened ballot, an archive and the store of a light client that pass their checks', async () => {
    const receipt = await run<Record<string, unknown>>(
      'receipt verify ./receipt.json --genesis ./town/genesis.json',
    )
    assert.deepEqual([receipt.election, receipt.counts], [uuid, true])
    await run('challenge check ./challenge.json --genesis ./town/genesis.json')
    const audit = await run<Record<string, unknown>>('audit ./election.bel')
    assert.deepEqual([audit.ok, audit.ballots], [true, 1])
    const { head } = await run<{ head: { height: number } }>(
      'light show --store ./light --genesis ./town/genesis.json',
    )
    assert.ok(head.height > 0)
  })
})
