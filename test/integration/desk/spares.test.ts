/** Spare codes at the desk. The other registrar works with commands. */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { namedIn } from '../../../apps/office/acts/strike/standing.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { type DeskBrowser, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { assertLacks, assertShows, countShown, including, pathOf, shows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../support/desk/signing.ts'
import { codesIn, LIST, withSpares } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { findVoter, helpVoter } from '../../support/desk/voter-page.ts'

type Shown = { readonly text: string }
const words = ({ text }: Shown): string => text.replace(/(<[^>]+>|\s)+/g, ' ')
const voterIn = ({ text }: Shown): string => /name="voter" value="(\w+)"/.exec(text)![1]!

async function bring(browser: DeskBrowser, election: string): Promise<void> {
  const page = await previewList(browser, { election, list: utf8(LIST) })
  await browser.send('voters', { election, does: 'take', seen: formFields(page.text).seen ?? '' })
}

async function sign(browser: DeskBrowser, fields: Record<string, string>): Promise<string> {
  const preview = await browser.send('spares', { ...fields, does: 'check' })
  return words(await browser.sign(preview))
}

describe('spare codes at the desk', () => {
  it("are not needed to revoke a stolen code with the thief's ballot", () =>
    withSpares(
      async (scene) => {
        const { uuid: election, save, as } = scene
        await bring(scene.browser, election)
        await scene.browser.send('codes', { election, passphrase })
        const download = async (query = '') =>
          (await scene.browser.open(`roll?election=${election}${query}`)).bytes
        const register = await save('register.csv', await download('&register=1'))
        succeeded(await scene.cosign(await save('roll.json', await download())))
        scene.open()
        const code = codesIn(plainCodes(scene.folder, election, 'credentials.csv'))[0]!
        scene.vote(code)
        const browser = await scene.restart()
        const found = await findVoter(browser, election, 'Ada')
        assertLacks(words(found), texts.spares.causes.lost)
        await sign(browser, { election, voter: found.voter, cause: 'stolen' })
        succeeded(
          await as('registrar 2', 'change', 'remove', election, 'Ada', '--register', register, '--yes'),
        )
        assert.equal(scene.record().voted, 0)
        const again = await as(
          '',
          'vote',
          election,
          '--credential',
          await save('code', code),
          '--answers',
          answersFile('[[1,0]]'),
        )
        assert.match(again.stderr, /revoked|removed/)
      },
      { spares: 0 },
    ))

  it('are not offered to a voter who was struck off without this desk', () =>
    withSpares(async (scene) => {
      const { uuid: election, save, as } = scene
      await bring(scene.browser, election)
      await scene.browser.send('codes', { election, passphrase })
      const download = async (query = '') =>
        (await scene.browser.open(`roll?election=${election}${query}`)).bytes
      const register = await save('register.csv', await download('&register=1'))
      succeeded(await scene.cosign(await save('roll.json', await download())))
      scene.open()
      const list = await save('paper.csv', 'Name,Number\nAda,11\n')
      for (const registrar of ['registrar 1', 'registrar 2'])
        succeeded(await as(registrar, 'roll', 'strike', election, list, '--register', register, '--yes'))

      const browser = await scene.restart()
      const ada = words(await findVoter(browser, election, 'Ada'))
      assertShows(ada, officeTexts.spares.onPaper({ name: 'Ada' }))
      assertLacks(ada, texts.spares.causes.lost)
      assertShows(words(await findVoter(browser, election, 'Ben')), texts.spares.causes.lost)
    }))

  it('are made, printed, given out, looked up and kept for a copy', () =>
    withSpares(async (scene) => {
      const { uuid: election, save, path } = scene
      let { browser } = scene
      // A voting link repeats its code.
      const codes = (uuid: string, name: string): readonly string[] => [
        ...new Set(codesIn(plainCodes(scene.folder, uuid, name))),
      ]
      await bring(browser, election)
      await browser.send('codes', { election, passphrase })
      await save('register.csv', (await browser.open(`roll?election=${election}&register=1`)).bytes)
      succeeded(
        await scene.cosign(await save('roll.json', (await browser.open(`roll?election=${election}`)).bytes)),
      )
      scene.open()
      browser = await scene.restart()
      const settings = formFields((await browser.open(`letters?election=${election}`)).text)
      assertShows(
        words(await browser.send('letters', { ...settings, language: 'de', page: 'https://vote.example/' })),
        texts.spares.print,
      )
      assert.match(
        words(await browser.open(`letters-file?election=${election}&spares=1`)),
        /Ersatzbrief Nr\. 4/,
      )
      assertShows(words(await browser.send('all-voters', { election, search: 'Eve' })), texts.spares.sayAdd)
      const { voter } = await findVoter(browser, election, 'Ada')
      const removal = await browser.send('spares', { election, voter, cause: 'remove' })
      const again = await assertStaleSignsNothing({ ...scene, browser }, removal, () =>
        scene.vote(codes(election, 'credentials.csv')[0]!),
      )
      assert.deepEqual(problemCodes(again), ['has-ballot'])
      assertShows(await sign(browser, { election, voter, cause: 'stolen' }), [
        'Ada (11)',
        officeTexts.spares.waiting,
      ])
      succeeded(
        await scene.as(
          'registrar 2',
          'change',
          'replace',
          election,
          'Ada',
          '--register',
          path('register.csv'),
          '--yes',
        ),
      )
      browser = await scene.restart()
      assertShows(words(await browser.open(`all-voters?election=${election}`)), [
        'Ada 11 1',
        texts.table.marks.replaced,
      ])
      const [ada, ben] = [
        await findVoter(browser, election, 'Ada'),
        await findVoter(browser, election, 'Ben'),
      ]
      assertShows(words(ada), texts.spares.validSpare({ number: 1 }))
      assert.deepEqual(
        [ada, ben].map(({ text }) => shows(text, texts.voting.printAgain)),
        [false, true],
      )
      assert.equal(pathOf(await browser.send('letters', { election, does: 'reprint', voter })), 'letters')
      const batch = words(await browser.open(`letters-file?election=${election}&batch=1`))
      assertLacks(batch, 'Ada')
      assertShows(batch, 'Ben')
      const tasks = await browser.open(`election?election=${election}`)
      assertShows(
        words(tasks),
        officeTexts.spares.handOut({ number: 1, name: including('Ada'), isProxy: false }),
        texts.elections.responsible({ name: 'registrar 1' }),
      )
      const spares = words(await browser.open(`spares?election=${election}`))
      assert.equal(countShown(spares, officeTexts.spares.handOut()), 1)
      assertShows(
        spares,
        officeTexts.spares.handOut({ number: 1, name: including('Ada'), isProxy: false }),
        texts.elections.isDone,
        texts.spares.change,
      )
      const done = formFields(tasks.text).done!
      assertLacks(words(await browser.send('election', { election, done })), officeTexts.spares.handOut())
      const [spare] = codes(election, 'spare-codes.csv')
      scene.vote(spare!)
      browser = await scene.restart()
      assertShows(
        words(await browser.open(`spares?election=${election}`)),
        officeTexts.spares.handOut({ number: 1, name: including('Ada'), isProxy: false }),
      )
      assertShows(words(await helpVoter(browser, election, 'Ada')), texts.voting.cases.voted)
      const copy = await scene.correct()
      browser = await scene.restart()
      await bring(browser, copy)
      assertShows(
        words(await browser.open(`codes?election=${copy}`)),
        officeTexts.roll.codes.story.kept,
        officeTexts.roll.codes.keep,
      )
      assertShows(
        words(await browser.send('codes', { election: copy, passphrase })),
        officeTexts.spares.oldLetters,
      )
      assert.deepEqual(codes(copy, 'credentials.csv'), codes(election, 'credentials.csv').with(0, spare!))
      const made = plainCodes(scene.folder, copy)
      succeeded(
        await scene.as(
          'registrar 2',
          'roll',
          'sign',
          copy,
          join(made, 'roll.json'),
          '--voters',
          path('list.csv'),
          '--register',
          join(made, 'register.csv'),
        ),
      )
      browser = await scene.restart()
      await browser.send('letters', { election: copy, does: 'printed', batch: '1' })
      const holders = (): readonly string[] =>
        [election, copy].filter((uuid) =>
          existsSync(join(scene.folder, 'elections', uuid, 'credentials/credentials.csv')),
        )
      assert.deepEqual(holders(), [copy])
      await browser.send('destroy', { election, what: 'codes' })
      assert.deepEqual(
        holders(),
        [copy],
        'the page of the cancelled election has deleted codes that can vote',
      )
      await browser.send('destroy', { election: copy, what: 'codes' })
      assertShows(words(await browser.open(`letters?election=${copy}`)), texts.letters.deleted)
    }))

  it('are compared by a second desk, which joins requests and knows the voters afterwards', () =>
    withSpares(async (scene) => {
      const { uuid: election, path } = scene
      let { browser } = scene
      const compare = async (uuid: string, directory: string): Promise<void> => {
        await bring(browser, uuid)
        const [roll, register] = ['roll.json', 'register.csv'].map((name) =>
          readFileSync(path(`${directory}/${name}`)),
        )
        await browser.send('compare', { election: uuid, roll: roll!, register: register!, passphrase })
      }
      await scene.publish('registrar 2')
      await compare(election, 'codes')
      scene.open()
      const options = ['--reason', 'Why', '--register', path('codes/register.csv'), '--yes']
      succeeded(await scene.as('registrar 2', 'change', 'add', election, 'Eve', ...options))
      succeeded(await scene.as('registrar 2', 'change', 'remove', election, 'Ben', ...options))
      browser = await scene.restart()
      const page = await browser.open(`spares?election=${election}`)
      assertShows(
        words(page),
        officeTexts.spares.unseen({ count: 1 }),
        'Ben (12)',
        officeTexts.spares.unknown,
      )
      const id = /request=(\w+)/.exec(page.text)![1]
      const preview = await browser.open(`request?election=${election}&request=${id}&does=sign`)
      assertShows(words(preview), 'Ben (12)', 'Why')
      assertShows(words(await browser.sign(preview)), [
        officeTexts.spares.acts.remove(),
        officeTexts.spares.made,
      ])
      assertShows(
        words(await browser.send('spares', { election, cause: 'add', person: 'Dora' })),
        officeTexts.spares.onList(),
      )
      assertShows(
        await sign(browser, { election, cause: 'add', person: 'Eve' }),
        officeTexts.spares.handOut({ number: 1, name: including('Eve'), isProxy: false }),
      )
      const find = (name: string): Promise<Shown> => browser.send('paper', { election, does: 'find', name })
      assertShows(words(await find('Ben')), texts.spares.removed)
      await browser.send('paper', { election, voter: voterIn(await find('Eve')) })
      await browser.send('strike', {
        ...formFields((await browser.open(`strike?election=${election}`)).text),
        passphrase,
      })
      assert.equal(namedIn(scene.record()), 1)
      const copy = await scene.correct()
      succeeded(
        await scene.as(
          '',
          'credentials',
          'copy',
          path('codes'),
          '--voters',
          path('list.csv'),
          '--election',
          copy,
          '--out',
          path('copy'),
        ),
      )
      const signing = [copy, path('copy/roll.json'), '--earlier-paper', 'void']
      succeeded(await scene.as('registrar 2', 'roll', 'publish', ...signing))
      browser = await scene.restart()
      await compare(copy, 'copy')
      assert.equal(scene.record().course?.successor, copy)
    }))
})
