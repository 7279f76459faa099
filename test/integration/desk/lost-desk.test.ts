/** A finder of a desk reads no code, and keys and one file bring a lost desk back. */
import { strict as assert } from 'node:assert'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { type RunningDesk, startDesk } from '../../../apps/desk/server.ts'
import { FILE_GROUPS } from '../../../apps/desk/store/file-groups.ts'
import { claimsOf, openHandover } from '../../../apps/office/acts/handover.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { SigningKey } from '../../../apps/office/network/session.ts'
import { tableOf, writeCodeSet } from '../../../apps/office/register/codes/credentials.ts'
import { pointsFor } from '../../../apps/office/register/codes/issue.ts'
import { readRegister } from '../../../apps/office/register/codes/register.ts'
import { readRoll } from '../../../apps/office/register/codes/roll.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { rollEntries } from '../../../core/election/voters/roll.ts'
import { votersOnPaper } from '../../../core/ledger/record/course.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import {
  countPapers,
  openPapers,
  type PapersScene,
  succeeded,
  WARD_LIST,
  withPapers,
} from '../../support/desk/ballot-papers.ts'
import {
  aBrowser,
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { filesWithSecrets, plainCodes } from '../../support/desk/plain-codes.ts'
import { aDeskDraft, bringList, SECOND, strike } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, fieldNamed, linkToPage, pathOf } from '../../support/desk/shows.ts'
import { codesIn, LIST, withSpares } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { aPreparation, aRoll, extend, keyOf, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { publishRollAs } from '../../support/ledger/offices.ts'

const CODE = /\b\w{5}-\w{6}-\w{5}-\w{6}\b/
const FIXTURE = join(import.meta.dirname, '../../fixtures/encrypted-desk')
const signer = (name: string): SigningKey => ({ privateKey: privateKeyOf(name), publicKey: keyOf(name) })
const due = async (browser: DeskBrowser, election: string): Promise<string> =>
  /id="due".*?<\/ul>/s.exec((await browser.open(`election?election=${election}`)).text)?.[0] ?? ''
const saved = async (browser: DeskBrowser, page: string, election: string): Promise<Uint8Array> =>
  (await browser.post(page, { election, does: 'handover', passphrase })).bytes
const withoutElections = (scene: DeskScene): Promise<DeskBrowser> => {
  rmSync(join(scene.folder, 'elections'), { recursive: true })
  return scene.restart()
}

interface EmptyDesk {
  readonly browser: DeskBrowser
  readonly folder: string
  recover(file: Uint8Array, id?: string): Promise<DeskReply>
}

/** Calls `use` with a function that opens an empty desk for a registrar. */
async function withEmptyDesks(
  scene: DeskScene,
  use: (open: (name: string) => Promise<EmptyDesk>) => Promise<void>,
): Promise<void> {
  const desks: RunningDesk[] = []
  await use(async (name) => {
    const folder = `${scene.folder}-${desks.length}`
    await saveOfficeKey(
      `${folder}.key`,
      privateKeyOf(name),
      { office: 'registrar', name },
      { passphrase, scryptN: MIN_SCRYPT_N },
    )
    desks.push(await startDesk({ folder }))
    const browser = await aBrowser(desks.at(-1)!.url)
    const keys = readFileSync(`${folder}.key`)
    return {
      browser,
      folder,
      recover: (file, id = '') => browser.post('recover', { file, keys, passphrase, id }),
    }
  }).finally(() => Promise.all(desks.map((desk) => desk.stop())))
}

/** The desk makes the codes of the ballot papers, and the second registrar signs the desk's plain files. */
async function signPapers(scene: PapersScene): Promise<void> {
  const { browser, id: election, save, as } = scene
  await bringList(browser, election, WARD_LIST)
  await browser.send('codes', { election, passphrase })
  const zip = unzipSync((await browser.open(`register?election=${election}&plain=registers`)).bytes)
  assert.doesNotMatch(Buffer.concat(Object.values(zip)).toString(), CODE)
  const file = await save('registers.zip', zip[`${election}/registers.zip`]!)
  succeeded(
    await as('registrar 2', 'roll', 'sign', election, file, '--voters', await save('list.csv', WARD_LIST)),
  )
}

async function tick(browser: DeskBrowser, election: string, name: string): Promise<void> {
  const { text } = await browser.send('paper', { election, does: 'find', name })
  await browser.send('paper', { election, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
}

describe('a lost desk', () => {
  it('shows its finder no code and no register, and asks its clerk for the passphrase', () =>
    withPapers(async (scene) => {
      const { id: election, folder } = scene
      await signPapers(scene)
      openPapers(scene)
      assert.deepEqual(filesWithSecrets(folder), [])
      const lists = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((one) =>
        one.endsWith('credentials.csv'),
      )
      assert.equal(lists.length, 1)
      const found = await scene.save('found.csv', readFileSync(join(folder, lists[0]!)))
      await assert.rejects(readRegister('', found), /encrypted by a clerk's desk/)

      const browser = await scene.restart({ unlocks: false })
      assertShows(await due(browser, election), texts.elections.tasks['save-codes'])
      const asked = await browser.post('paper', { election, does: 'find', name: 'Dor' })
      assert.equal((await browser.post('unlock', { ...formFields(asked.text), passphrase: 'x' })).status, 422)
      assertShows(await browser.post('unlock', { ...formFields(asked.text), passphrase }), 'Dora')
      await browser.send('letters', { election, language: 'en', page: 'https://vote.example/' })
      const pages = [`letters-file?election=${election}&batch=1`, `register?election=${election}&plain=codes`]
      for (const page of pages) assert.match((await browser.open(page)).text, CODE)
      await browser.post('lock', {})
      for (const page of [...pages, `paper?election=${election}`])
        assertShows(await browser.open(page), 'action="unlock"')
    }))

  it('comes back for each registrar while people vote, so that both can strike off a voter', () =>
    withPapers(
      (scene) =>
        withEmptyDesks(scene, async (emptyDesk) => {
          const { id: election, chain } = scene
          await signPapers(scene)
          const sent = await saved(scene.browser, 'codes', election)
          const backup = await saved(scene.browser, 'save-codes', election)
          const codes = codesIn(plainCodes(scene.folder, election, 'credentials.csv'))
          const parts = openHandover(
            sent,
            { ...claimsOf(sent), registrars: [keyOf('registrar 1')] },
            signer('registrar 1'),
          )
          assert.doesNotMatch(Buffer.concat(Object.values(parts)).toString(), CODE)
          openPapers(scene)

          const second = await emptyDesk('registrar 2')
          assertShows(await second.recover(backup), officeTexts.handoverError.misplaced)
          for (const id of ['', '0'.repeat(64)]) assert.equal((await second.recover(sent, id)).status, 422)
          assert.equal(
            (await second.recover(sent, toHex(chain.networkId))).page,
            `election?election=${election}`,
          )
          await tick(second.browser, election, 'Dora')
          await strike(second.browser, election)
          const strikes = {
            election,
            does: 'take-over',
            passphrase,
            file: await saved(second.browser, 'paper', election),
          }

          const first = await withoutElections(scene)
          assertShows(await due(first, election), texts.elections.tasks.restore)
          assertShows(await first.post('paper', strikes), texts.noRegister)
          await first.post('restore', {
            election,
            passphrase,
            file: await saved(second.browser, 'register', election),
          })
          await first.send('paper', strikes)
          assert.deepEqual(scene.records().map(votersOnPaper), [1, 0, 1])
          assertShows(await first.open(`election?election=${election}`), linkToPage('restore'))

          const third = await emptyDesk('registrar 1')
          await third.recover(backup)
          await first.post('restore', { election, file: backup })
          for (const { browser, folder } of [third, { browser: first, folder: scene.folder }]) {
            assertLacks(
              await due(browser, election),
              texts.elections.tasks.restore,
              texts.elections.tasks['save-codes'],
            )
            assert.deepEqual(codesIn(plainCodes(folder, election, 'credentials.csv')), codes)
          }
          const found = async (name: string): Promise<string> =>
            (await third.browser.send('paper', { election, does: 'find', name })).text
          assertShows(await found('Dora'), texts.paper.isTicked)
          assertLacks(await found('Cy'), texts.paper.isTicked, texts.paper.alreadyTicked)
          // This strike is signed at the lost desk, but its file is never sent.
          for (const browser of [first, third.browser]) {
            await tick(browser, election, 'Cy')
            await strike(browser, election)
          }
          await second.browser.send('paper', {
            ...strikes,
            file: await saved(third.browser, 'paper', election),
          })
          assert.deepEqual(scene.records().map(votersOnPaper), [2, 0, 2])
          for (const { folder } of [scene, second, third]) assert.deepEqual(filesWithSecrets(folder), [])

          countPapers(scene)
          const last = await scene.restart()
          assertShows(await due(last, election), texts.elections.tasks['delete-codes'])
          await last.post('destroy', { election, what: 'codes' })
          await last.post('restore', { election, passphrase, file: backup })
          assert.deepEqual(await FILE_GROUPS.codes.find(join(scene.folder, 'elections', election)), [])
        }),
      { maker: 'registrar 1' },
    ))

  it('gets a superseded declaration back, because no recount writes it again', () =>
    withPapers(async (scene) => {
      const { id: election } = scene
      await signPapers(scene)
      const path = (name: string): string => join(scene.folder, 'elections', election, name)
      for (const name of ['declaration.html', 'superseded-declaration.html']) writeFileSync(path(name), name)
      const file = await saved(scene.browser, 'save-codes', election)

      await (await withoutElections(scene)).post('restore', { election, passphrase, file })

      const pages = readdirSync(path('')).filter((name) => name.endsWith('.html'))
      assert.deepEqual(pages, ['superseded-declaration.html'])
    }))

  it("needs a new backup after a correction, and takes the copy's register from the file that was sent", () =>
    withSpares(async (scene) => {
      const { uuid, folder, as, path } = scene
      const sign = async (browser: DeskBrowser, election: string): Promise<void> => {
        await browser.send('codes', { election, passphrase })
        const files = [
          plainCodes(folder, election, 'roll.json'),
          '--register',
          plainCodes(folder, election, 'register.csv'),
        ]
        succeeded(await as('registrar 2', 'roll', 'sign', election, ...files, '--voters', path('list.csv')))
      }
      await bringList(scene.browser, uuid, 'name\nAda\nBen\nCy\n')
      await scene.browser.send('codes', { election: uuid, passphrase })
      const replaced = await saved(scene.browser, 'save-codes', uuid)
      await bringList(scene.browser, uuid, LIST)
      await sign(scene.browser, uuid)
      const old = await saved(scene.browser, 'save-codes', uuid)
      const election = await scene.correct()
      await sign(await scene.restart(), election)
      let browser = await scene.restart()
      assertShows(await due(browser, election), texts.elections.tasks['save-codes'])
      const [sent, backup] = [
        await saved(browser, 'codes', election),
        await saved(browser, 'save-codes', election),
      ]
      const restore = (file: Uint8Array): Promise<DeskReply> =>
        browser.post('restore', { election, passphrase, file })

      browser = await withoutElections(scene)
      assertShows(await restore(replaced), officeTexts.restoring.unsigned)
      await restore(old)
      assertShows(await due(browser, election), texts.elections.tasks.restore)
      await restore(sent)
      assertLacks(await due(browser, election), texts.elections.tasks.restore)
      browser = await withoutElections(scene)
      await restore(backup)
      assertLacks(
        await due(browser, election),
        texts.elections.tasks.restore,
        texts.elections.tasks['save-codes'],
      )
    }))

  for (const maker of ['registrar 1', undefined])
    it(`takes no register in which ${maker ? 'the named' : 'an unnamed'} maker has swapped two names`, () =>
      withSpares(
        async (scene) => {
          const { uuid: election, path, browser } = scene
          await scene.publish('registrar 1')
          const [roll, register] = [
            readFileSync(path('codes/roll.json')),
            readFileSync(path('codes/register.csv')),
          ]
          await scene.save('register.csv', register)
          succeeded(await scene.cosign(path('codes/roll.json')))
          const [ada, ben, ...rest] = codesIn(path('codes/credentials.csv'))
          const table = tableOf(unwrap(readVoterList(utf8(LIST))))
          const made = await writeCodeSet(
            path('swapped'),
            table,
            pointsFor(election, [ben!, ada!, ...rest]),
            { election },
          )
          const swapped = { election, passphrase, roll, register: readFileSync(made.register) }
          assertShows(
            (await browser.post('restore', swapped)).text,
            maker ? 'register-unsigned' : fieldNamed('trust'),
          )
          const trust = maker ? '' : 'yes'
          assert.equal(pathOf(await browser.post('restore', { ...swapped, register, trust })), 'election')
          await browser.post('restore', { ...swapped, trust: 'yes' })
          const zip = unzipSync((await browser.open(`register?election=${election}&plain=registers`)).bytes)
          assert.deepEqual(Buffer.from(zip[`${election}/register.csv`]!), register)
          // The addresses are the maker's, so this desk cannot check the maker by e-mail.
          assertLacks(
            await browser.open(`election?election=${election}`),
            texts.elections.tasks.cast,
            texts.mail.cast.byOthers(),
            officeTexts.cast.unsent,
          )
        },
        { maker: maker ?? false, spares: 0 },
        SECOND,
      ))

  it('opens the stored fixtures of an encrypted folder and of its backup, and repairs damage', () =>
    atADesk(
      async (scene) => {
        const draft = aDeskDraft()
        const election = draft.uuid
        const own = join(scene.folder, 'elections', election, 'credentials')
        extend(scene.chain, [aPreparation(scene.chain.networkId, draft, aRoll(3)).draft])
        const roll = await readRoll(join(FIXTURE, 'credentials/roll.json'))
        publishRollAs(scene.chain, election, rollEntries(roll), 'registrar 1', 'registrar 2')
        const page = `register?election=${election}&plain=codes`
        cpSync(join(FIXTURE, 'credentials'), own, { recursive: true })
        assertShows(await scene.browser.open(page), 'Ada,bv1Rc-Qv2PKF-Lj4bR-kyWicR')
        const browser = await withoutElections(scene)
        await browser.post('restore', {
          election,
          passphrase,
          file: readFileSync(join(FIXTURE, 'backup.psephos')),
        })
        assertShows(await browser.open(page), 'Ada,bv1Rc-Qv2PKF-Lj4bR-kyWicR')
        const whole = readFileSync(join(own, 'credentials.csv'))
        for (const damaged of [whole.subarray(0, 30), whole.with(50, whole[50]! ^ 1)]) {
          writeFileSync(join(own, 'credentials.csv'), damaged)
          assertShows(await browser.open(page), 'desk-damaged')
          await browser.post('restore', { election, file: readFileSync(join(FIXTURE, 'backup.psephos')) })
          assertShows(await browser.open(page), 'Ada,bv1Rc-Qv2PKF-Lj4bR-kyWicR')
        }
      },
      { protocolVersion: 5 },
    ))
})
