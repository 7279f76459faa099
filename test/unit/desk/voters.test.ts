/** From the list of voters to the letters, at the desks of two registrars. */

import { strict as assert } from 'node:assert'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import iconv from 'iconv-lite'
import { differencesOf, loadVoters } from '../../../apps/desk/model/voters/list.ts'
import type { ElectionFolder } from '../../../apps/desk/store/election.ts'
import { readTextBytes } from '../../../apps/office/base/files/decode-text.ts'
import type { VoterOptions } from '../../../apps/office/importing/voters/voter-list.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { atADesk, type DeskBrowser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { previewList } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { findVoter } from '../../support/desk/voter-page.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'

const DRAFT = aDraft({
  name: 'The bridge',
  registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
  mandatoryTrustees: [],
  trustees: [aTrustee('trustee 1')],
  trusteeThreshold: 1,
  opensAt: Date.now() + 1e9,
  closesAt: Date.now() + 2e9,
})
const { uuid: election } = DRAFT
const LIST = 'Name;Street;City\nAda Müller;Main Street 1;Athens\nBen;Harbour 2;Piraeus\nCy;Hill 3;Athens\n'

const bring = (browser: DeskBrowser, list: string | Uint8Array): ReturnType<DeskBrowser['send']> =>
  previewList(browser, { election, list: Buffer.from(list) })

const seenIn = (page: string): string => /name="seen" value="(\w+)"/.exec(page)?.[1] ?? ''

/** Brings a list and takes it over. */
async function takeOver(browser: DeskBrowser, list: string): Promise<string> {
  const seen = seenIn((await bring(browser, list)).text)
  return (await browser.send('voters', { election, does: 'take', seen })).text
}

/** Publishes the election with transactions of the test. */
function publish({ chain }: DeskScene): ReturnType<typeof aPreparation> {
  const preparation = aPreparation(chain.networkId, DRAFT, aRoll(3))
  extend(chain, [preparation.draft])
  return preparation
}

describe('the list of voters at the desk', () => {
  it('names doubtful lines before the clerk agrees', () =>
    atADesk(async (scene) => {
      publish(scene)
      const { text } = await bring(scene.browser, 'No;Name;Email;Address\n7;Ada;<b>;Hill 3\n7;Ben;;\n')
      assert.match(text, /same number.*lines 2, 3.*No e-mail.*no postal address: Ben.*Import 2 voters/s)
      assert.doesNotMatch(text, /<b>/)
    }))

  it('is shown as it was understood, and taken over when the clerk agrees', () =>
    atADesk(async (scene) => {
      publish(scene)
      const { browser, folder } = scene
      const page = await bring(browser, LIST)
      assert.match(
        page.text,
        /Voters<\/dt><dd>3<.*Are these names spelled correctly\? Ada Müller.*Import 3 voters/s,
      )
      const progress = join(folder, 'elections', election, 'journal.json')
      assert.equal(JSON.parse(await readFile(progress, 'utf8')).voters, undefined)
      const old = seenIn(page.text)
      const newer = await bring(browser, LIST.replace('Ben', 'Ben <b>'))
      await browser.send('voters', { election, does: 'take', seen: old })
      assert.equal(
        JSON.parse(await readFile(progress, 'utf8')).voters,
        undefined,
        'another window had another list',
      )
      const seen = seenIn(newer.text)
      assert.match(
        (await browser.send('voters', { election, does: 'take', seen })).text,
        /Next: Give each voter a voting code/,
      )
      assert.match(
        (await bring(browser, `${LIST}Dora;;\n`)).text,
        /New since the last list<\/dt><dd>2: Ben, Dora/,
      )
    }))

  it('is refused with the faulty line, in the clerk’s language', () =>
    atADesk(async (scene) => {
      publish(scene)
      const { browser } = scene
      assert.match(
        (await bring(browser, 'name\nAda\nada\n')).text,
        /cannot be imported yet.*appears twice, on lines 2, 3/s,
      )
      await browser.send('language', { language: 'de', place: 'elections' })
      const faults = [
        ['Name;Nummer\nAda;1\nAda;1\n', /„Ada“ kommt zweimal vor, in den Zeilen 2, 3/],
        ['Name;Stimmen\nAda;1\nBen;viele\n', /Zeile 3: Die Zahl der Stimmen von „Ben“/],
        ['Name;Stimmen\nAda;1\n;2\n', /Zeile 3: Der Name fehlt/],
        ['Name;Stimmen\nAda;1\nM??ller;2\n', /Zeile 3: .*Buchstaben verloren \(„M\?\?ller“\)/],
        ['%PDF-1.7', /Dies ist eine PDF-Datei/],
        ['Name;Stimmen\n"Ada;1\n', /Zeile 2: Ein Anführungszeichen öffnet/],
      ] as const
      for (const [list, expected] of faults) assert.match((await bring(browser, list)).text, expected)
      const uneven = await bring(browser, 'Name;Stimmen\nAda;1\nBen;2\nCy;4\n')
      assert.match(uneven.text, /Das Ergebnis kann für 3 von 3 Wählern/)
    }))

  it('is compared with an earlier one by name and number', () => {
    const voter = (
      name: string,
      weight = 1n,
      id?: string,
    ): { name: string; weight: bigint; id?: string } => ({
      name,
      weight,
      ...(id !== undefined && { id }),
    })
    assert.deepEqual(
      differencesOf(
        [voter('Ada'), voter('Ben', 1n, '1'), voter('Cy')],
        [voter('ADA', 2n), voter('Ben', 1n, '2'), voter('Cy')],
      ),
      { added: ['Ben'], removed: ['Ben'], changed: ['ADA'] },
    )
  })
})

/** The letters have the codes of their voters, in batches and alone. */
async function checkLetters(browser: DeskBrowser, codes: string): Promise<void> {
  const codeOf = (name: string): string => new RegExp(`^${name},([\\w-]+)`, 'm').exec(codes)?.[1] ?? 'none'
  const page = 'http://127.0.0.1/vote/'
  const settings = { election, does: 'settings', language: 'de', page, contact: 'Rathaus <1>' }
  assert.match((await browser.send('letters', { ...settings, page: '' })).text, /Type the address/)
  assert.equal((await browser.send('letters', { ...settings, page: 'vote.example.org' })).status, 422)
  const ready = await browser.send('letters', settings)
  assert.match(ready.text, /class="button"[^>]*>Print letters 1 to 3.*I have printed them/s)
  const all = await browser.open(`letters-file?election=${election}&batch=1`)
  for (const name of ['Ada Müller', 'Ben', 'Cy']) assert.ok(all.text.includes(codeOf(name)), name)
  assert.match(all.text, /Main Street 1.*Rathaus &lt;1&gt;/s)
  const { voter, text } = await findVoter(browser, election, 'BEN')
  assert.match(text, /Harbour 2.*Print the letter again/s)
  const one = await browser.send('letters', { election, does: 'reprint', voter })
  assert.ok(one.text.includes(codeOf('Ben')) && !one.text.includes(codeOf('Cy')))
  await browser.send('letters', { election, does: 'printed', batch: '1' })
  assert.match((await browser.open(`election?election=${election}`)).text, /Print the letters<.*>Done</)
  assert.match((await browser.send('letters', { ...settings, contact: 'Amt' })).text, /value="undo"/)
  assert.doesNotMatch(
    (await browser.send('letters', { ...settings, page: `${page}b/` })).text,
    /value="undo"/,
  )
}

describe('voting codes at the desk', () => {
  it('are made and published once, also after an interruption, and lead to letters', () =>
    atADesk(async (scene) => {
      const { chain, folder, restart } = scene
      publish(scene)
      await takeOver(scene.browser, LIST)
      const browser = await restart()
      const make = { election, passphrase: PASSPHRASE }
      assert.match(
        (await browser.send('codes', { election, passphrase: 'wrong' })).text,
        /passphrase is wrong/,
      )
      // A desk that was killed while it made codes leaves a part of them.
      const place = join(folder, 'elections', election)
      await mkdir(join(place, 'credentials.new-killed'))
      await writeFile(join(place, 'credentials.new-killed', 'credentials.csv'), 'secret')
      assert.match((await browser.send('codes', make)).text, /You have signed the list/)
      assert.deepEqual(
        (await readdir(place)).filter((name) => name.startsWith('credentials')),
        ['credentials'],
      )
      const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
      const { length } = chain.blocks
      await browser.send('codes', make)
      assert.equal(chain.blocks.length, length)
      assert.equal(await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8'), codes)
      const tasks = await browser.open(`election?election=${election}`)
      assert.match(tasks.text, /Waiting for registrar 2\./)
      assert.doesNotMatch(tasks.text, /Print the letters/)

      const [roll] = recordOf(chain, election).rolls
      const signature = {
        ...({ kind: 'rollSignature', uuid: election, registrar: keyOf('registrar 2') } as const),
        rollHash: roll!.hash,
      }
      extend(chain, [signed(chain.networkId, signature, 'registrar 2')])
      await checkLetters(await restart(), codes)
    }))

  it('come with the warnings of the office, in the language that the clerk has chosen', () =>
    atADesk(async (scene) => {
      publish(scene)
      const { browser } = scene
      await takeOver(browser, 'Name;Votes\nAda;1\nBen;2\nCy;4\n')
      const english = await browser.open(`codes?election=${election}`)
      assert.match(english.text, /the result can show how 3 of 3 voters voted/)
      const german = await browser.send('language', { language: 'de', place: `codes?election=${election}` })
      assert.match(german.text, /Das Ergebnis kann für 3 von 3 Wählern/)
      assert.doesNotMatch(german.text, /can show how|<p lang="en"/)
    }))

  it('of another registrar are compared with an own list, and signed if both agree', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        const { chunks, signatures } = publish(scene)
        extend(chain, [...chunks, signatures[0]!])
        const roll = Buffer.from(publicCredentialsJson(aRoll(3), false))
        const lines = aRoll(3).map(
          ({ credential }, i) => `${['Ada Müller', 'Ben', 'Cy'][i]},${toHex(credential)}`,
        )
        const register = Buffer.from(['name,credential', ...lines].join('\n'))
        const sign = { election, roll, register, trust: 'yes', passphrase: PASSPHRASE }
        assert.match((await browser.send('compare', sign)).text, /you need your own list of voters/)
        await takeOver(browser, `${LIST}Dora;;\n`)
        assert.match((await browser.send('compare', sign)).text, /people-differ/)
        const other = Buffer.from(publicCredentialsJson(aRoll(4), false))
        assert.match((await browser.send('compare', { ...sign, roll: other })).text, /roll-unknown/)
        await takeOver(browser, LIST)
        assert.match((await browser.send('compare', sign)).text, /You have signed the list/)
        assert.equal(recordOf(chain, election).roll?.signers.length, 2)
      },
      { registrar: 'registrar 2' },
    ))
})

describe('a list that is not Unicode', () => {
  const NORWEGIAN = Buffer.from('Name\nBjørn Sæter\nHåkon Løken\n', 'latin1')
  const RUSSIAN = iconv.encode('Name\nИван Петров\nОльга Смирнова\nСергей Кузнецов\n', 'windows-1251')

  it('is not read before the clerk has confirmed its spelling, even if the library is sure', () =>
    atADesk(async (scene) => {
      publish(scene)
      assert.ok(readTextBytes(RUSSIAN).ok)
      const { text } = await scene.browser.send('voters', { election, does: 'bring', list: RUSSIAN })
      assert.match(text, /Which spelling.*"windows-1251" checked.*Иван Петров.*Ольга Смирнова/s)
      assert.doesNotMatch(text, /What does each column|value="take"/)
    }))

  it('keeps its names once it is stored, also without an encoding, as the first releases stored it', async () => {
    const namesOf = async (bytes: Uint8Array, options: VoterOptions) => {
      const stored = { file: 'voters-1.csv', options, voters: 2, bytes }
      const { voters } = await loadVoters({ path: '' } as ElectionFolder, stored)
      return voters.map(({ name }) => name)
    }
    const mapping = { encoding: 'windows-1252', headingRow: 1, columns: { name: [1] } }
    assert.deepEqual(await namesOf(NORWEGIAN, { mapping }), ['Bjørn Sæter', 'Håkon Løken'])
    assert.deepEqual(await namesOf(Buffer.from(LIST, 'latin1'), {}), ['Ada Müller', 'Ben', 'Cy'])
  })
})

describe('a list with a mistake', () => {
  it('raises the question of its spelling only if it is not Unicode', () =>
    atADesk(async (scene) => {
      publish(scene)
      const list = `${LIST};Hill 4;Athens\n`
      const upload = (encoding: BufferEncoding) =>
        scene.browser.send('voters', { election, does: 'bring', list: Buffer.from(list, encoding) })
      assert.doesNotMatch((await upload('utf8')).text, /Which spelling/)
      assert.match((await upload('latin1')).text, /Which spelling/)
    }))
})
