/** The build under a stand-in for Windows, which has stricter rules for files. */

import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { toHex } from '../../core/base/bytes.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { close, openDesk } from '../support/browser/clerk.ts'
import { aBrowser, type DeskBrowser, PASSPHRASE } from '../support/desk/desk.ts'
import { aDraftAtTheDesk, dayIn, formFields } from '../support/desk/desk-drafts.ts'
import { previewList } from '../support/desk/lists.ts'
import { settingsOf } from '../support/desk/mail-desk.ts'
import { aMailServer } from '../support/office/mail-server.ts'
import { MAIN, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { aTownHere, type RunningTown, skipToOpening, skipToResult } from '../support/processes/town.ts'

const WINDOWS = ['--import', new URL('../support/desk/windows-process.mjs', import.meta.url).href]
const CHEAP_SCRYPT = ['--import', new URL('../support/processes/cheap-scrypt.mjs', import.meta.url).href]
const LIST = Buffer.from('Name;E-mail\nAda;ada@athens.example\nBen;ben@athens.example\nCy;\n')
const CODE = /\w{5}-\w{6}-\w{5}-\w{6}/g

/** Joins the network, takes the keys, publishes an election, and signs its list. Returns its id. */
async function prepare(browser: DeskBrowser, town: RunningTown): Promise<string> {
  await browser.send('network', { genesis: readFileSync(town.genesis), id: toHex(town.trust.networkId) })
  const keys = { administrator: town.administratorKey, registrar: town.registrarKeys[0] }
  for (const [office, path] of Object.entries(keys))
    await browser.send('key', {
      office,
      does: 'take',
      file: readFileSync(path),
      'file-passphrase': PASSPHRASE,
    })
  const election = await aDraftAtTheDesk(browser, { 'opens-date': dayIn(2), 'closes-date': dayIn(3) })
  await browser.send('publish', { election, passphrase: PASSPHRASE, proofreader: 'Ben' })
  const offered = await previewList(browser, { election, list: LIST })
  await browser.send('voters', { ...formFields(offered.text), does: 'take' })
  const signed = await browser.send('codes', { election, passphrase: PASSPHRASE })
  assert.match(signed.text, /You have signed the list/)
  return election
}

/** Prints the letters, sends a notice by e-mail, and returns the codes in the letters. */
async function tellVoters(browser: DeskBrowser, election: string): Promise<readonly string[]> {
  const settings = { language: 'en', page: 'http://127.0.0.1/vote/', contact: 'Town hall' }
  await browser.send('letters', { election, does: 'settings', ...settings })
  const letters = await browser.open(`letters-file?election=${election}&batch=1`)
  const server = await aMailServer()
  try {
    await browser.send('mail-server', { ...settingsOf(server), election })
    const mailing = { election, mailing: 'notice' }
    const shown = await browser.send('mailing', { ...mailing, does: 'text', subject: 'Vote', text: 'Soon' })
    await browser.send('mailing', { ...mailing, does: 'send', seen: formFields(shown.text).seen ?? '' })
    assert.equal(server.mails.length, 3, 'the test, and two notices')
  } finally {
    await server.stop()
  }
  return [...new Set(letters.text.match(CODE))]
}

describe('psephos on Windows', () => {
  before(requireBuild)

  it('writes the keys of clerks, and refuses to run a node', () =>
    inTemporaryDirectory(async (directory) => {
      const run = (...args: readonly string[]): string =>
        spawnSync(process.execPath, [...WINDOWS, MAIN, ...args], { encoding: 'utf8' }).stderr
      const key = join(directory, 'clerk.key')
      const who = ['--office', 'registrar', '--name', 'Clerk', '--unencrypted']
      assert.doesNotMatch(run('keys', 'create', '--out', key, ...who), /^error/m)
      assert.ok(existsSync(key))
      assert.match(run('start', '--home', directory), /^error: unsupported-platform: /)
    }))

  it('holds a whole election at the desk, from the draft to the archive', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 1, ['--registrars', '1'])
      const folder = join(directory, 'desk')
      const { url, desk } = await openDesk(folder, [...WINDOWS, ...CHEAP_SCRYPT])
      try {
        const browser = await aBrowser(url)
        const election = await prepare(browser, town)
        const codes = await tellVoters(browser, election)
        assert.equal(codes.length, 3)
        await skipToOpening(town, election, skipTo)
        for (const code of codes) await town.client.vote(election, code, [[1, 0]], MAX_WAIT_MS)
        await skipToResult(town, election, skipTo)
        await until('the desk shows the result', async () =>
          /3 of 3 on the roll/.exec((await browser.open(`result?election=${election}`)).text)?.at(0),
        )

        await browser.sign(await browser.open(`declare?election=${election}`))
        const recounted = await browser.send('result', { election, does: 'recount' })
        assert.match(recounted.text, /recounted all electronic ballots/)
        const report = await browser.open(`kept?election=${election}&file=report.html`)
        assert.match(report.text, /Report of an election/)
        const { bytes } = await browser.open(`kept?election=${election}&file=all`)
        const record = join(directory, 'election.bel')
        writeFileSync(record, unzipSync(new Uint8Array(bytes))['election.bel']!)
        const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', record])
        assert.deepEqual([audit.ok, audit.ballots], [true, 3])

        for (const what of ['codes', 'register']) await browser.send('destroy', { election, what })
        assert.deepEqual(readdirSync(join(folder, 'elections', election, 'credentials')), ['roll.json'])
      } finally {
        await close(desk)
        await town.close()
      }
    }))
})
