/** The desks of an election that names the maker of its codes. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { succeeded, WARD_LIST, withPapers } from '../../../support/desk/ballot-papers.ts'
import { atADesk, type DeskScene, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { dayIn } from '../../../support/desk/desk-drafts.ts'
import { anEditor, editorOf, saveStep, wrongFields } from '../../../support/desk/draft-editor.ts'
import { previewList } from '../../../support/desk/lists.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { aDeskDraft, bringList, SECOND, seenIn } from '../../../support/desk/registrar.ts'
import { assertLacks, assertShows, including, linkToPage } from '../../../support/desk/shows.ts'
import { problemCodes } from '../../../support/desk/signing.ts'
import { codesIn, LIST as WEIGHTED_LIST, withSpares } from '../../../support/desk/spares.ts'
import { officeTexts, texts } from '../../../support/desk/texts.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import { extend, keyOf, recordOf } from '../../../support/ledger/ledger-builders.ts'

const registrars = [1, 2, 3].map((n) => keyOf(`registrar ${n}`))
const DRAFT = aDraftWith({ provisions: { maker: true } }, aDeskDraft({ registrars, registrarThreshold: 3 }))
const { uuid: election } = DRAFT
const LIST = 'name\nAda\nBen\nCy\n'

async function prepare({ chain, browser }: DeskScene): Promise<void> {
  extend(chain, [draftBy(chain, DRAFT)])
  await bringList(browser, election, LIST)
}

const codesFile = ({ folder }: DeskScene, uuid: string, name: string): string =>
  plainCodes(folder, uuid, name)

describe('desks with a named maker', () => {
  it('drop the maker when the clerk chooses log-ins', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      await saveStep(scene, editor.election, 'voters', { access: 'log-in' })
      assert.equal(editor.stored().maker, undefined)
    }))

  it('publish no group that one registrar would run alone', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      const electorates = ['North', { name: 'South', registrars: ['registrar 1'] }]
      writeFileSync(join(editor.path, 'draft.json'), JSON.stringify({ ...editor.stored(), electorates }))
      const { text } = await scene.browser.open(`publish?election=${editor.election}`)
      assertShows(text, officeTexts.draft['group-alone']({ name: including('South') }))
    }))

  it('name the maker by default, which does not go with log-ins', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      await editor.press('save', { printer: Buffer.from(registrars[1]!).toString('hex') })
      assert.ok(wrongFields({ ...editor.stored(), maker: true, exchange: false }).includes('has-maker'))
      const review = await scene.browser.open(`publish?election=${editor.election}`)
      assertShows(review, officeTexts.publication.maker, 'registrar 2')
      await editor.publish()
      assert.deepEqual(findNamedCodeMaker(recordOf(scene.chain, editor.election)), registrars[1])
      await bringList(scene.browser, editor.election, LIST)
      const { text } = await scene.browser.open(`election?election=${editor.election}`)
      assertShows(text, texts.elections.awaits({ names: 'registrar 2' }), texts.codes.withoutMaker)
    }))

  it('wait for the maker, sign its register, and sign again after it has replaced the list', async () => {
    // The desks have equal chains, and each gets the other's transactions.
    const batches: (readonly Transaction[])[] = []
    const options = { registrars: 3, sent: (batch: readonly Transaction[]) => void batches.push(batch) }
    const reach = (scene: DeskScene, count = batches.length) => {
      for (const batch of batches.splice(0, count)) extend(scene.chain, batch)
      return scene.restart()
    }
    const both = async (maker: DeskScene, second: DeskScene): Promise<void> => {
      for (const scene of [maker, second]) await prepare(scene)
      const tasks = `election?election=${election}`
      assertLacks(await second.browser.open(`codes?election=${election}`), texts.codes.takeOver)
      await maker.browser.send('codes', { election, passphrase })
      const old = (await maker.browser.send('codes', { election, does: 'handover' })).bytes
      let browser = await reach(second, 1)
      assertShows(await browser.open(tasks), texts.elections.awaits({ names: 'registrar 1' }))
      assertLacks(await browser.open(tasks), linkToPage('compare'))
      browser = await reach(second)
      const register = Buffer.from(
        readFileSync(codesFile(maker, election, 'register.csv'), 'utf8').replace(/seal:[^,"\r\n]+/, ''),
      )
      const roll = readFileSync(codesFile(maker, election, 'roll.json'))
      const unsealed = await browser.post('compare', { election, passphrase, roll, register, trust: 'yes' })
      assertShows(unsealed, officeTexts.roll.errors.unsealed())
      await browser.sign(await browser.post('compare', { election, file: old }), '')
      assert.equal(recordOf(second.chain, election).rolls[0]!.signers.length, 2)

      const own = await reach(maker)
      const seen = seenIn((await previewList(own, { election, pasted: `${LIST}Di` })).text)
      const preview = await own.post('voters', { election, does: 'take', seen })
      assert.ok(problemCodes(preview).includes('signatures-lapse'))
      await own.sign(preview)
      const file = (await own.send('codes', { election, does: 'handover' })).bytes

      browser = await reach(second)
      assertShows(await browser.open(`compare?election=${election}`), texts.compare.lapsed)
      await bringList(browser, election, `${LIST}Di`)
      await browser.sign(await browser.post('compare', { election, passphrase, file }), '')
      assert.deepEqual(
        recordOf(second.chain, election).rolls.map(({ signers }) => signers),
        [registrars.slice(0, 2)],
      )
    }
    await atADesk((maker) => atADesk((second) => both(maker, second), { ...options, ...SECOND }), options)
  })

  it('publish the codes of several ballot papers, which a command signs', () =>
    withPapers(
      async (scene) => {
        const { id, browser, as, save, records } = scene
        await bringList(browser, id, WARD_LIST)
        await browser.send('codes', { election: id, passphrase })
        const list = ['--voters', await save('own.csv', WARD_LIST)]
        succeeded(await as('registrar 2', 'roll', 'sign', id, codesFile(scene, id, 'registers.zip'), ...list))
        assert.ok(records().every(({ roll }) => roll !== undefined))
      },
      { maker: 'registrar 1' },
    ))

  it('keep the maker and the codes in a corrected copy', () =>
    withSpares(
      async (scene) => {
        const { uuid, save, cosign, chain } = scene
        await bringList(scene.browser, uuid, WEIGHTED_LIST)
        await scene.browser.send('codes', { election: uuid, passphrase })
        await save('register.csv', readFileSync(codesFile(scene, uuid, 'register.csv')))
        succeeded(await cosign(codesFile(scene, uuid, 'roll.json')))
        for (const by of [1, 2])
          succeeded(await scene.as(`registrar ${by}`, 'change', 'cancel', uuid, '--reason', 'Typo', '--yes'))
        const browser = await scene.restart()
        const copy = 'Second1Bridge2'
        await browser.send('copy', { election: uuid, copy })
        const editor = editorOf({ ...scene, browser }, copy)
        await editor.press('save', { 'opens-date': dayIn(3), 'closes-date': dayIn(5) })
        await editor.publish()
        assert.deepEqual(findNamedCodeMaker(recordOf(chain, copy)), registrars[0])
        await browser.send('codes', { election: copy, passphrase })
        assert.deepEqual(recordOf(chain, copy).rolls[0]?.signers, [registrars[0]])
        const [before, after] = [uuid, copy].map((one) => codesIn(codesFile(scene, one, 'credentials.csv')))
        assert.deepEqual(after, before)
      },
      { maker: 'registrar 1' },
    ))
})
