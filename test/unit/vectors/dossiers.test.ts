/** The dossiers that releases wrote must verify for ever, and no zip may hide a file from `psephos verify`. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { textsFor } from '../../../apps/desk/languages.ts'
import { hashReadMe, README_HASHES } from '../../../apps/office/documents/report/dossier-files.ts'
import { REPORT_LANGUAGES } from '../../../apps/office/documents/report/languages.ts'
import { REPORT_RELEASES, THIS_RELEASE } from '../../../apps/office/documents/report/proof.ts'
import { readDossier } from '../../../client/archive/files.ts'
import { sourceOf } from '../../../core/election/archive/read-tar.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { releasedFiles } from '../../support/releases/old-database.ts'

const replaced = (bytes: Uint8Array, from: string | RegExp, to: string): Buffer =>
  Buffer.from(Buffer.from(bytes).toString('latin1').replace(from, to), 'latin1')

describe('the dossier of an earlier release', () => {
  // The reports of 0.11 are the first with a proof.
  for (const release of ['0.9', '0.11'] as const)
    it(`verifies, but not with another winner, figure or file: ${release}`, () =>
      inTemporaryDirectory(async (directory) => {
        const folder = releasedFiles(directory, release)
        const trust = [
          '--genesis',
          join(folder, 'town/genesis.json'),
          '--checkpoint',
          join(folder, 'checkpoint.json'),
        ]
        const verify = (zip: Uint8Array) => {
          writeFileSync(join(directory, 'copy.zip'), zip)
          return runCommand(['verify', join(directory, 'copy.zip'), ...trust, '--threads', '1'])
        }
        const zip = readFileSync(join(folder, 'archive.zip'))
        const { stdout, stderr } = await verify(zip)
        assert.match(stdout, /earlier release wrote report.html, result.xlsx/, stderr)

        const files = unzipSync(zip)
        const book = unzipSync(files['result.xlsx']!)
        const sheet = 'xl/worksheets/sheet2.xml'
        for (const [name, content] of [
          ['report.html', replaced(files['report.html']!, /Kim/g, 'Tim')],
          ['result.xlsx', zipSync({ ...book, [sheet]: replaced(book[sheet]!, /(r="E2"><v>)0/, '$17') })],
          ['result.xlsx', zipSync({ ...book, 'xl/vbaProject.bin': zip })],
          ['README.txt', replaced(files['README.txt']!, /$/, 'Tim has won')],
          ['election.status', Buffer.from('{}')],
        ] as const)
          assert.match(
            (await verify(zipSync({ ...files, [name]: content }))).stderr,
            /(report|dossier)-differs/,
            name,
          )
      }))
})

describe('the next release', () => {
  it('knows the dossiers of this one', async () => {
    const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'))
    assert.deepEqual([THIS_RELEASE, REPORT_RELEASES.get(version)], [version, NEWEST_VERSION])
    for (const language of REPORT_LANGUAGES) {
      const hash = hashReadMe((await textsFor(language)).afterwards.putAway.readMe)
      assert.ok(README_HASHES.includes(hash), `add ${hash} to README_HASHES`)
    }
  })
})

describe('a zip', () => {
  const page = Buffer.from('<html>'.repeat(50))
  const zip = Buffer.from(zipSync({ 'declaration.html': page, 'README.txt': page }))
  const faultOf = async (bytes: Uint8Array): Promise<string> => {
    const read = await readDossier(sourceOf(bytes))
    return read.ok ? 'none' : read.error.detail
  }
  const edited = (edit: (copy: Buffer, directory: number) => void): Buffer => {
    const copy = Buffer.from(zip)
    edit(copy, zip.readUInt32LE(zip.length - 6))
    return copy
  }

  it('is refused if another program could find other content in it', async () => {
    assert.equal(await faultOf(zip), 'none')
    for (const [how, bytes] of Object.entries({
      'two zips': Buffer.concat([zip, zip]),
      'bytes behind it': Buffer.concat([zip, page]),
      'two names': replaced(zip, 'README.txt', 'winner.txt'),
      'a file that is not counted': edited((copy) => copy.writeUInt32LE(0x10001, zip.length - 14)),
      'more content than stated': edited((copy, directory) => {
        for (const at of [22, directory + 24]) copy.writeUInt32LE(6, at)
      }),
      'a name in an attribute': zipSync({ 'declaration.html': [page, { extra: { 28789: page } }] }),
      'a link': zipSync({ 'declaration.html': [page, { os: 3, attrs: 0o120777 << 16 }] }),
    }))
      assert.match(await faultOf(bytes), /cannot be unpacked/, how)
  })

  it('is refused by the name of a file that is too large, before that is unpacked', async () => {
    const bomb = edited((copy, directory) => {
      for (const at of [22, directory + 24]) copy.writeUInt32LE(100 << 20, at)
    })
    assert.match(await faultOf(bomb), /"declaration.html" unpacks to/)
  })
})
