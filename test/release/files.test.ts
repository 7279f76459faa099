/** The files of `npm run release`, as `this-release.ts` makes them. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { BILL, type BomComponent, manifestIn } from '../../scripts/build/packages.ts'
import { ROOT } from '../../scripts/build/settings.ts'
import { NPM_FLAGS } from '../support/releases/package.ts'
import { DEBIAN_PACKAGE, requireThisRelease, TARBALL } from './this-release.ts'

const { version } = manifestIn('.')
const WHOLE_BILL = `psephos-${version}.cdx.json`

/** The official schemas. */
const SCHEMAS = join(ROOT, 'node_modules/@cyclonedx/cyclonedx-library/res/schema')
const schemaOf = (name: string): object =>
  JSON.parse(readFileSync(join(SCHEMAS, `${name}.SNAPSHOT.schema.json`), 'utf8'))

const namesIn = (bill: string): readonly string[] =>
  (JSON.parse(readFileSync(bill, 'utf8')).components as BomComponent[]).map(
    (one) => `${one.name} ${one.version}`,
  )

describe('a release', () => {
  let directory = ''
  const run = (program: string, ...words: readonly string[]): string =>
    execFileSync(program, words, { cwd: directory, encoding: 'utf8' })

  before(async function () {
    const release = await requireThisRelease(this)
    directory = mkdtempSync(join(tmpdir(), 'psephos-release-'))
    cpSync(release, directory, { recursive: true })
  })
  after(() => directory && rmSync(directory, { recursive: true, force: true }))

  it('has the checksum of each file', () => {
    const files = [TARBALL, DEBIAN_PACKAGE, `psephos-desk-${version}-linux.zip`, WHOLE_BILL]
    assert.deepEqual(readdirSync(directory).sort(), [...files, 'SHA256SUMS'].sort())
    assert.equal(run('sha256sum', '--check', 'SHA256SUMS'), files.map((file) => `${file}: OK\n`).join(''))
  })

  it('lists each package whose licence it has, in valid CycloneDX', () => {
    const ajv = new Ajv({ strict: false, validateFormats: false })
    for (const name of ['spdx', 'jsf-0.82'])
      ajv.addSchema(schemaOf(name), `http://cyclonedx.org/schema/${name}.SNAPSHOT.schema.json`)
    const isValid = ajv.compile(schemaOf('bom-1.6'))
    for (const bill of [BILL, join(directory, WHOLE_BILL)])
      assert.ok(isValid(JSON.parse(readFileSync(bill, 'utf8'))), ajv.errorsText(isValid.errors))
    assert.ok(!isValid({ bomFormat: 'CycloneDX', specVersion: '1.6', components: [{ name: 'no type' }] }))
    const licences = readFileSync(join(ROOT, 'dist/licences.txt'), 'utf8')
    const licensed = new Set(licences.match(/^[@a-z][\w./-]* \d+\.\d+\.\d+\S*$/gm))
    assert.deepEqual(new Set(namesIn(BILL)), licensed)
    const more = namesIn(join(directory, WHOLE_BILL)).filter((name) => !licensed.has(name))
    for (const name of ['node', 'classic-level', '@chainsafe/hashtree-linux-x64-gnu'])
      assert.ok(
        more.some((one) => one.startsWith(`${name} `)),
        name,
      )
    const { components } = JSON.parse(readFileSync(join(directory, WHOLE_BILL), 'utf8'))
    const node = (components as BomComponent[]).find(({ name }) => name === 'node')!
    assert.equal(node.cpe, `cpe:2.3:a:nodejs:node.js:${node.version}:*:*:*:*:*:*:*`)
  })

  it('has a tarball that installs globally, and brings the command with everything that it needs', () => {
    run('npm', 'install', '--global', '--prefix', 'prefix', ...NPM_FLAGS, `./${TARBALL}`)
    const psephos = (line: string): string => run(join(directory, 'prefix/bin/psephos'), ...line.split(' '))
    assert.equal(psephos('--version'), `${version}\n`)
    assert.match(psephos('--help'), /^Usage: psephos /)
    assert.equal(JSON.parse(psephos('testnet town --validators 1 --json')).ok, true)
    assert.ok(existsSync(join(directory, 'town/node-1/node.yaml')))
    psephos('pages export public --genesis town/genesis.json --host https://node.city.example/')
    assert.ok(existsSync(join(directory, 'public/index.html')))
  })

  it('has a Debian package with a unit and completions for its command, and a database that loads', () => {
    run('dpkg-deb', '--extract', DEBIAN_PACKAGE, 'root')
    const path = (name: string): string => join(directory, 'root/usr', name)
    assert.match(
      readFileSync(path('lib/systemd/system/psephos@.service'), 'utf8'),
      /^ExecStart=\/usr\/bin\/psephos start /m,
    )
    for (const name of ['bin/psephos', 'lib/psephos/node']) assert.equal(statSync(path(name)).mode, 0o100755)
    assert.match(readFileSync(path('share/doc/psephos/copyright'), 'utf8'), /libp2p.*licence of Node\.js/s)
    run(process.execPath, path('lib/psephos/node_modules/classic-level/index.js'))
    const psephos = (...words: readonly string[]): string =>
      run(process.execPath, path('lib/psephos/dist/program/main.js'), ...words)
    assert.equal(psephos('--version'), `${version}\n`)
    for (const [shell, file] of Object.entries({
      bash: 'share/bash-completion/completions/psephos',
      zsh: 'share/zsh/vendor-completions/_psephos',
      fish: 'share/fish/vendor_completions.d/psephos.fish',
    }))
      assert.equal(readFileSync(path(file), 'utf8'), psephos('completion', shell))
  })
})
