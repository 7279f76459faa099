/** A clerk replaces a key whose passphrase is forgotten, or that the network has removed. */
import { strict as assert } from 'node:assert'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { FILE_GROUPS } from '../../../apps/desk/store/file-groups.ts'
import { listFilesBelow } from '../../../apps/desk/store/files.ts'
import type { DeskOffice } from '../../../apps/desk/store/keys.ts'
import { loadKind } from '../../../apps/office/base/files/encryption.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { type DeskBrowser, type DeskReply, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { allFields } from '../../support/desk/draft-editor.ts'
import { duePages, replaceRegistrar } from '../../support/desk/ending.ts'
import { filesWithSecrets, filesWithText, plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, countShown, linkToPage, shows } from '../../support/desk/shows.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { letterTexts, texts } from '../../support/desk/texts.ts'
import { agreeOn, succeeding } from '../../support/ledger/endings.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'

const NEW_PASSPHRASE = 'six red pears'
const BOTH = { administrator: 'yes', registrar: 'yes' }
const SETTINGS = {
  language: 'en',
  page: 'https://vote.example/',
  contact: 'Town hall, 21 0555 0100',
  date: '2027-04-19',
}

/** The desk makes the codes and the letters, and the second registrar signs. Returns the first code. */
async function makeLetters(scene: SparesScene): Promise<string> {
  const { browser, uuid: election, folder, save } = scene
  await bringList(browser, election, LIST)
  await browser.send('codes', { election, passphrase })
  await save('register.csv', readFileSync(plainCodes(folder, election, 'register.csv')))
  succeeded(
    await scene.cosign(await save('roll.json', readFileSync(plainCodes(folder, election, 'roll.json')))),
  )
  await (await scene.restart()).send('letters', { election, ...SETTINGS })
  return codesIn(plainCodes(folder, election, 'credentials.csv'))[0] ?? ''
}

async function putAside(browser: DeskBrowser, page = 'replace-key'): Promise<DeskReply> {
  const ticks = page === 'replace-key' ? BOTH : {}
  return browser.post('replace-key', {
    ...allFields((await browser.open(page)).text),
    ...ticks,
    does: 'aside',
  })
}

async function giveKey(
  { folder }: SparesScene,
  name: string,
  office: DeskOffice = 'registrar',
  secret = NEW_PASSPHRASE,
): Promise<void> {
  const path = join(folder, `keys/${office}/${office}.key`)
  mkdirSync(dirname(path))
  const protection = { passphrase: secret, scryptN: MIN_SCRYPT_N }
  await saveOfficeKey(path, privateKeyOf(name), { office, name }, protection)
}

/** Gives the desk the key of registrar 3, who takes the first registrar's office and seat. */
async function succeedRegistrar(scene: SparesScene): Promise<DeskBrowser> {
  replaceRegistrar(scene.chain, 'registrar 1', 'registrar 3')
  await giveKey(scene, 'registrar 3')
  agreeOn(scene.chain, scene.uuid, succeeding('registrar', 'registrar 1', 'registrar 3'), ['registrar 2'])
  return scene.restart({ unlocks: false })
}

async function loadContents(folder: string): Promise<readonly string[]> {
  return (await listFilesBelow(folder)).map((name) => readFileSync(join(folder, name), 'hex')).sort()
}

describe('the page "Replace my key"', () => {
  it('follows a wrong passphrase, deletes nothing, and takes the keys back when the passphrase turns up', () =>
    withSpares(async (scene) => {
      const { uuid: election, folder } = scene
      const code = await makeLetters(scene)
      const browser = await scene.restart({ unlocks: false })
      assertShows(await browser.post('unlock', { passphrase: 'x' }), linkToPage('replace-key'))
      const { text } = await browser.post('key', { office: 'registrar', passphrase: NEW_PASSPHRASE })

      assert.equal((await browser.post('replace-key', { does: 'aside' })).status, 422)

      const before = await loadContents(folder)
      assert.equal(countShown(await putAside(browser), texts.keys.none), 2)
      assert.deepEqual(await loadContents(folder), before)
      for (const group of [FILE_GROUPS.codes, FILE_GROUPS.register])
        assertShows((await group.find(join(folder, 'elections', election))).join(), 'old-key-')

      // An old window does not replace the new key.
      await giveKey(scene, 'registrar 3')
      assertShows(
        await browser.post('replace-key', { ...allFields(text), ...BOTH, does: 'aside' }),
        'registrar 3',
      )

      assert.equal((await browser.post('replace-key', { does: 'reopen', old: 'x' })).status, 422)
      assertShows(
        await browser.post('replace-key', { does: 'reopen', old: passphrase }),
        texts.replaceKey.reopened,
      )
      assertShows(await browser.open('keys'), 'administrator 1', 'registrar 1')
      assert.ok(
        (await (await scene.restart()).open(`letters-file?election=${election}&batch=1`)).text.includes(code),
      )
      assert.equal(readdirSync(join(folder, 'keys/old')).length, 1)
    }))

  it('puts an imported list aside, and takes another one under a new name', () =>
    withSpares(async (scene) => {
      const { uuid: election, folder } = scene
      await bringList(scene.browser, election, LIST)
      await putAside(scene.browser)
      const browser = await succeedRegistrar(scene)
      await browser.post('unlock', { passphrase: NEW_PASSPHRASE })
      for (const page of ['election', 'voters', 'codes'])
        assert.equal((await browser.open(`${page}?election=${election}`)).status, 200, page)

      await bringList(browser, election, 'Name\nZed\nYan\nXia\n')
      const names = await listFilesBelow(join(folder, 'elections', election))
      assert.match(
        names
          .filter((name) => name.includes('voters-'))
          .sort()
          .join(),
        /^old-key-\S+1\.csv,voters-2\.csv$/,
      )
    }))

  it("keeps the list of a desk with only an administrator's key through a new and a further key", () =>
    withSpares(
      async (scene) => {
        const { uuid: election, folder } = scene
        const list = join(folder, 'elections', election, 'voters-1.csv')
        const showList = async (browser: DeskBrowser): Promise<string> =>
          (await browser.open(`voters?election=${election}`)).text
        const restart = (): Promise<DeskBrowser> => scene.restart({ unlocks: false })
        rmSync(join(folder, 'keys/registrar'), { recursive: true })
        await bringList(await scene.restart(), election, 'Name\nZedekiah\nYan\nXia\n')
        assert.deepEqual([await loadKind(list), filesWithText(folder, 'Zedekiah')], ['names', []])
        assertShows(await showList(await restart()), 'action="unlock"')
        assertShows(await showList(await scene.restart()), 'Zedekiah')

        // The network knows the successor, so the desk keeps that key.
        await putAside(await restart())
        assert.equal(existsSync(list), false)
        await giveKey(scene, 'administrator 2', 'administrator')
        const reopening = { does: 'reopen', old: passphrase, passphrase: NEW_PASSPHRASE }
        assertShows((await (await restart()).post('replace-key', reopening)).page, 'done=1')
        let browser = await restart()
        await browser.post('unlock', { passphrase: NEW_PASSPHRASE })
        assertShows(await showList(browser), 'Zedekiah')

        await giveKey(scene, 'registrar 1', 'registrar', passphrase)
        browser = await restart()
        await browser.post('unlock', { passphrase })
        const asking = allFields(await showList(browser))
        assert.equal(asking.office, 'administrator')
        await browser.post('unlock', { ...asking, passphrase: NEW_PASSPHRASE })
        assert.equal(await loadKind(list), 'register')
        assertShows(await showList(await scene.restart()), 'Zedekiah')
      },
      {},
      { administrators: 2 },
    ))

  it("follows a removed key, lets the successor go on, and opens the old key's files from a backup", () =>
    withSpares(
      async (scene) => {
        const { uuid: election, folder, chain, path } = scene
        const code = await makeLetters(scene)
        const batch = `letters-file?election=${election}&batch=1`
        const letters = (await (await scene.restart()).open(batch)).text
        await (await scene.restart()).post('save-codes', { election, passphrase })
        replaceRegistrar(chain, 'registrar 1', 'registrar 3')
        let browser = await scene.restart({ unlocks: false })
        for (const page of [`election?election=${election}`, 'keys'])
          assertShows(await browser.open(page), linkToPage('replace-key?office=registrar'))
        assertShows(await putAside(browser, 'replace-key?office=registrar'), 'administrator 1')
        assertShows(
          await browser.post('replace-key', { does: 'reopen', old: passphrase }),
          texts.replaceKey.needsKey,
        )

        await giveKey(scene, 'registrar 3')
        agreeOn(chain, election, succeeding('registrar', 'registrar 1', 'registrar 3'), ['registrar 2'])
        browser = await scene.restart({ unlocks: false })
        assert.ok((await duePages(browser, election)).includes('restore'))
        const tasks = (await browser.open(`election?election=${election}`)).text
        assertLacks(tasks, texts.elections.obstacles['other-roll'], texts.elections.obstacles['no-codes'])
        const own = { election, passphrase: NEW_PASSPHRASE }
        const files = { roll: readFileSync(path('roll.json')), register: readFileSync(path('register.csv')) }
        await browser.post('restore', { ...own, ...files, trust: 'yes' })
        assertShows(await browser.open(`register?election=${election}&plain=registers`), 'Dora')

        const file = (await browser.post('save-codes', own)).bytes
        for (const lost of ['elections', 'keys/old']) rmSync(join(folder, lost), { recursive: true })
        await browser.post('restore', { ...own, file })
        await browser.post('lock', {})
        const reopen = { does: 'reopen', old: passphrase }
        assertShows(await browser.post('replace-key', reopen), texts.replaceKey.newPassphrase)
        await browser.post('replace-key', { ...reopen, passphrase: NEW_PASSPHRASE })
        assert.ok(letters.includes(code) && shows(letters, letterTexts.back.title))
        assert.equal((await browser.open(batch)).text, letters)
        assert.deepEqual(filesWithSecrets(folder), [])
        assert.ok((await duePages(browser, election)).includes('save-codes'))
      },
      { returnCodes: true, paper: true },
      { trustees: 3 },
    ))

  it('restores the backup of a stolen desk with the copy of its removed key', () =>
    withSpares(
      async (scene) => {
        const { uuid: election, folder } = scene
        await makeLetters(scene)
        const batch = `letters-file?election=${election}&batch=1`
        let browser = await scene.restart()
        const letters = (await browser.open(batch)).text
        // The second backup says that the codes are saved.
        await browser.post('save-codes', { election, passphrase })
        const file = (await browser.post('save-codes', { election, passphrase })).bytes
        const keyCopy = readFileSync(join(folder, 'keys/registrar/registrar.key'))
        for (const lost of ['elections', 'keys/registrar']) rmSync(join(folder, lost), { recursive: true })

        browser = await succeedRegistrar(scene)
        const restore = async (more: object): Promise<string> =>
          (await browser.post('restore', { election, passphrase: NEW_PASSPHRASE, file, ...more })).text
        assertShows(await restore({}), texts.safekeeping.restore.oldKey, texts.replaceKey.oldPassphrase)
        assertShows(await restore({ 'old-key': keyCopy, old: 'wrong words' }), texts.keys.wrongPassphrase)
        const newKey = readFileSync(join(folder, 'keys/registrar/registrar.key'))
        assertShows(
          await restore({ 'old-key': newKey, old: NEW_PASSPHRASE }),
          texts.safekeeping.restore.oldKey,
        )

        await restore({ 'old-key': keyCopy, old: passphrase })
        assert.equal((await browser.open(batch)).text, letters)
        assert.deepEqual(filesWithSecrets(folder), [])
        assert.ok((await duePages(browser, election)).includes('save-codes'))
      },
      { returnCodes: true, paper: true },
      { trustees: 3 },
    ))

  it("leaves an earlier release's plain codes in place, asks for their backup, and opens their check numbers", () =>
    withSpares(
      async (scene) => {
        const { uuid: election, folder } = scene
        const code = await makeLetters(scene)
        const credentials = join(folder, 'elections', election, 'credentials')
        cpSync(plainCodes(folder, election), credentials, { recursive: true })
        const batch = `letters-file?election=${election}&batch=1`
        let browser = await scene.restart()
        const letters = (await browser.open(batch)).text
        await browser.post('save-codes', { election, passphrase })

        await putAside(browser, 'replace-key?office=registrar')
        assert.ok(readFileSync(join(credentials, 'credentials.csv'), 'utf8').includes(code))

        browser = await succeedRegistrar(scene)
        const isBackupDue = (await duePages(browser, election)).includes('save-codes')
        await browser.post('replace-key', { does: 'reopen', old: passphrase, passphrase: NEW_PASSPHRASE })
        assert.deepEqual([isBackupDue, (await browser.open(batch)).text === letters], [true, true])
      },
      { returnCodes: true, paper: true },
      { trustees: 3 },
    ))
})
