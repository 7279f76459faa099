import { strict as assert } from 'node:assert'
import { appendFileSync, chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { SETTING_NAMES } from '../../../node/home/settings.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runCommand } from '../../support/processes/command-line.ts'

interface Checked {
  readonly ok: boolean
  readonly faults: readonly { readonly setting?: string; readonly line?: number; readonly reason: string }[]
}

function withHome(use: (home: string, file: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const town = join(directory, 'town')
    const made = await runCommand(['testnet', town, '--validators', '1'])
    assert.equal(made.exitCode, 0, made.stderr)
    await use(join(town, 'node-1'), join(town, 'node-1', 'node.yaml'))
  })
}

async function check(...args: readonly string[]): Promise<Checked> {
  const run = await runCommand(['config', 'check', ...args, '--json'])
  const checked = JSON.parse(run.stdout) as Checked
  assert.equal(run.exitCode, checked.ok ? 0 : 1)
  assert.match(run.stderr, checked.ok ? /^$/ : /^error: settings-invalid: /)
  return checked
}

describe('psephos config check', () => {
  it('says of the settings that were just written that all is well', () =>
    withHome(async (home, file) => {
      const run = await runCommand(['config', 'check', '--home', home])
      assert.deepEqual([run.exitCode, run.stdout], [0, `${file}: all is well\n`])
      assert.ok((await check(file)).ok)
    }))

  it('warns of a text that YAML cuts, and takes a setting without a value', () =>
    withHome(async (home, file) => {
      const text = readFileSync(file, 'utf8').replace(/^name:.*$/m, 'name: Town hall #2')
      writeFileSync(file, text.replace(/^logLevel:.*$/m, 'logLevel:'))
      const run = await runCommand(['config', 'check', '--home', home])
      assert.equal(run.exitCode, 0)
      assert.match(run.stderr, /^warning: .*node\.yaml:\d+: "#2" is a comment, .* only "Town hall"/)
    }))

  it('names each fault by file, line and setting', () =>
    withHome(async (home, file) => {
      const lines = readFileSync(file, 'utf8').trimEnd().split('\n').length
      appendFileSync(file, 'logLevl: info\n')
      const run = await runCommand(['config', 'check', '--home', home])
      assert.equal(run.exitCode, 1)
      assert.equal(run.stdout, `${file}:${lines + 1}: logLevl: there is no such setting\n`)
      assert.match(run.stderr, /^error: settings-invalid: one fault in /)
    }))

  it('T37 looks at the token that the settings name, and never prints it', () =>
    withHome(async (home, file) => {
      const text = readFileSync(file, 'utf8').replace(/^#?httpTokenFile:.*$/m, 'httpTokenFile: token')
      writeFileSync(file, text)
      const line = text.split('\n').indexOf('httpTokenFile: token') + 1
      const fault = async (): Promise<string> => {
        const { faults } = await check('--home', home)
        assert.deepEqual([faults.length, faults[0]?.setting, faults[0]?.line], [1, 'httpTokenFile', line])
        return faults[0]?.reason ?? ''
      }
      assert.match(await fault(), /no key can be read/)
      const token = join(home, 'token')
      writeFileSync(token, 'a-token-that-is-secret\n', { mode: 0o644 })
      assert.match(await fault(), /chmod 600/)
      chmodSync(token, 0o600)
      assert.ok((await check('--home', home)).ok)
      writeFileSync(token, 'short\n')
      assert.doesNotMatch(await fault(), /short/)
      // Outside a home only the text is looked at.
      assert.ok((await check(file)).ok)
    }))

  it('wants one file, which is there', async () => {
    const both = await runCommand(['config', 'check', 'node.yaml', '--home', 'a'])
    const none = await runCommand(['config', 'check'])
    for (const run of [both, none]) assert.deepEqual([run.exitCode, run.stdout], [2, ''])
    const missing = await runCommand(['config', 'check', '--home', '/nowhere'])
    assert.match(missing.stderr, /^error: file-not-found: /)
  })
})

describe('psephos config show', () => {
  it('has every setting with its value, whether that is the default, and what it does', () =>
    withHome(async (home, file) => {
      writeFileSync(file, 'name: City\nlisten: []\nlogLevel: info\n')
      const run = await runCommand(['config', 'show', '--home', home, '--json'])
      const { settings } = JSON.parse(run.stdout) as {
        settings: Record<string, { value: unknown; isDefault: boolean; description: string }>
      }
      assert.deepEqual(Object.keys(settings), SETTING_NAMES)
      assert.deepEqual([settings.name?.value, settings.name?.isDefault], ['City', false])
      assert.deepEqual([settings.logLevel?.value, settings.logLevel?.isDefault], ['info', false])
      assert.deepEqual([settings.peers?.value, settings.peers?.isDefault], [[], true])
      assert.deepEqual([settings.httpListen?.value, settings.httpListen?.isDefault], [null, true])
      assert.ok(Number(settings.verifierThreads?.value) >= 1)
      const text = (await runCommand(['config', 'show', '--home', home])).stdout
      assert.match(text, /^peers: none {2}\(default\)\n {2}\S.*\.$/m)
    }))

  it('refuses a file with faults, and names them', () =>
    withHome(async (home, file) => {
      writeFileSync(file, 'name: City\n')
      const run = await runCommand(['config', 'show', '--home', home])
      assert.equal(run.exitCode, 1)
      assert.match(run.stderr, /^error: settings-invalid: .*node\.yaml: listen: is missing/)
    }))
})
