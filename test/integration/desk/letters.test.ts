/** Letters with the town's letterhead and its own text, at the desk and by the command. */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { LETTER_TEXT_LENGTH_MAX, SENDER_LENGTH_MAX } from '../../../apps/office/base/limits.ts'
import { readVotersPapers } from '../../../apps/office/documents/letters/voters-papers.ts'
import { succeeded, withPapers } from '../../support/desk/ballot-papers.ts'
import { atADesk, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, anEditor, type DraftEditor, editorOf } from '../../support/desk/draft-editor.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, including } from '../../support/desk/shows.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { letterTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { withTownLetters } from '../../support/desk/town-letters.ts'
import { agreeOn, CANCEL, requestOfAct } from '../../support/ledger/endings.ts'
import { aRequestSignature, extend } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const LIST = 'Name,Street,City,Ward\nAda,Long Road 1,Athens,North\nBen,Hill 2,Athens,South\n'
const SETTINGS = {
  page: 'https://vote.example/',
  contact: 'Town hall',
  sender: 'Market 1',
  date: '2027-04-19',
}
const lettersIn = (file: string): string => file.slice(file.indexOf('</header>'))

describe('the letters of a town', () => {
  it('show the numbers of namesakes, and of nobody else', () =>
    withTownLetters('Name,Number\nAda,1\nBen,2\nAda,3\n', async ({ browser, uuid: election }) => {
      await browser.send('letters', { election, ...SETTINGS })
      const { text } = await browser.open(`letters-file?election=${election}&batch=1`)
      const greetings = text.replace(/<\/?bdi>/g, '').match(/Dear [^,]+/g)
      assert.deepEqual(greetings?.sort(), ['Dear Ada (1)', 'Dear Ada (3)', 'Dear Ben'])
    }))

  it('have its letterhead with one copy of the logo, at the desk as by the command', () =>
    withTownLetters(LIST, async ({ browser, uuid: election, folder, peer, save }) => {
      const file = async (which = 'batch'): Promise<string> =>
        (await browser.open(`letters-file?election=${election}&${which}=1`)).text
      for (const wrong of [{ date: '2027-02-30' }, { sender: 'x'.repeat(SENDER_LENGTH_MAX + 1) }])
        assert.equal((await browser.send('letters', { election, ...SETTINGS, ...wrong })).status, 422)
      await browser.send('letters', { election, ...SETTINGS })
      const letters = await file()
      assertShows(letters, '#1d4f91', 'Town of &lt;Athens&gt;', 'Market 1', '19 April 2027', '<bdi>Ada</bdi>')
      assert.deepEqual([letters.match(/data:image/g)?.length, letters.match(/<use /g)?.length], [1, 2])
      assert.doesNotMatch(await file('spares'), /Dear/)

      const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
      const draft = await save(
        'show.json',
        succeeded(await runCommand(['election', 'show', election, '--json', ...network])),
      )
      const codes = plainCodes(folder, election)
      const out = join(codes, 'letters.html')
      const options = Object.entries({ ...SETTINGS, draft, out }).flatMap(([name, value]) => [
        `--${name}`,
        value,
      ])
      const write = (...more: string[]) => runCommand(['credentials', 'letters', codes, ...options, ...more])
      assert.match((await write('--date', '19.4.')).stderr, /is no day/)
      assert.match((await write('--no-letterhead')).stderr, /leave out --sender/)
      succeeded(await write())
      assert.equal(lettersIn(readFileSync(out, 'utf8')), lettersIn(letters))

      await browser.send('letters', { election, ...SETTINGS, preprinted: 'yes', paperPlace: 'Hall <1>' })
      assertShows(await file(), letterTexts.phrases.paper({ place: including('Hall &lt;1&gt;') }))
      assertLacks(await file(), 'Town of', 'Market', 'data:image')
      succeeded(await runCommand(['credentials', 'forget', codes, '--yes']))
      assert.ok(!existsSync(out))
    }))

  it('take a text with which people can vote, and preview it with an invented code', () =>
    withTownLetters(LIST, async ({ browser, uuid: election, folder }) => {
      await browser.send('letters', { election, ...SETTINGS })
      const write = async (text: string, more = {}): Promise<string> =>
        (await browser.send('letter-text', { election, text, ...more })).text
      const text = '<b>Hello</b> {voter} of {Ward}\n{credential}\n{page}\n'
      assert.match(await write('My words {page}'), /Voters need \{credential\}.*My words/s)
      assert.match(await write('{credential}'), /Voters need \{page\}/)
      assertShows(await write(`${text}{Wart}`), texts.letters.text.unknown({ line: including('{Wart}') }))
      assertShows(await write(text.padEnd(LETTER_TEXT_LENGTH_MAX + 1, 'x')), texts.letters.tooLong())
      assertShows(await write(text.padEnd(LETTER_TEXT_LENGTH_MAX, 'x')), officeTexts.longLetter)
      assertShows(await write(text, { before: 'older' }), texts.changedElsewhere)
      assertLacks(await write(text), officeTexts.longLetter)
      assert.match(await write('', { does: 'reset' }), /# How to vote/)
      const [code = ''] = codesIn(plainCodes(folder, election, 'credentials.csv'))
      for (const which of ['sample', 'batch']) {
        const file = await browser.open(`letters-file?election=${election}&${which}=1`)
        assertShows(file, '&lt;b&gt;Hello&lt;/b&gt; <bdi>Ada</bdi> of <bdi>North')
        assert.equal(file.text.includes(code), which === 'batch')
      }
    }))

  it('tell a field from a column of the same name', () =>
    withTownLetters(
      'Name,Contact,Greeting\nAda,555,Ms\nBen,556,Mr\n',
      async ({ browser, uuid: election }) => {
        await browser.send('letters', { election, ...SETTINGS })
        const text = '{greeting}\n{credential} {page}\nOurs: {contact}\nYours: {Contact}'
        const next = await browser.send('letter-text', { election, text, does: 'continue' })
        assertShows(next, texts.letters.batch({ from: 1, upTo: 2, isSingle: false }))
        const printed = async (): Promise<string> =>
          (await browser.open(`letters-file?election=${election}&batch=1`)).text
        assertShows(await printed(), '<bdi>Ada', 'Ours: <bdi>Town hall', 'Yours: <bdi>555')
        await browser.send('letters', { election, ...SETTINGS, contact: '' })
        assertLacks(await printed(), 'Ours')
      },
    ))

  it("give their wording and sender to next year's copy, with or without voters, but no date or place", () =>
    atADesk(
      async (scene) => {
        const { browser } = scene
        const hold = async ({ election, press, publish }: DraftEditor, name: string, paperPlace: string) => {
          await press('save', { ...WRITTEN, name, paper: 'yes', paperPlace })
          assert.ok((await browser.open(`publish?election=${election}`)).text.includes(paperPlace))
          await publish()
          await bringList(browser, election, LIST)
          await browser.send('codes', { election, passphrase })
          return formFields((await browser.open(`letters?election=${election}`)).text)
        }
        const first = await anEditor(scene)
        const from = first.election
        await browser.send('letters', { ...(await hold(first, 'Club', 'Hall, until 3 May')), ...SETTINGS })
        await browser.send('letter-text', { election: from, text: 'Ahoy {voter}\n{credential} {page}' })

        const bare = await aCopyOf(scene, from)
        assertShows(await browser.open(`trial-letter?election=${bare.election}`), 'Market 1', 'Ahoy')
        const fields = formFields((await browser.open(`new?from=${from}`)).text)
        await browser.send('new', { ...fields, voters: 'yes' })
        const copy = editorOf(scene, fields.election ?? '')
        const next = await browser.send('letters', await hold(copy, 'Next year', 'Library, until 9 June'))
        assertShows(next, texts.letters.text.copied, 'Ahoy')

        const { text } = await browser.open(`letters-file?election=${copy.election}&batch=1`)
        assertShows(text, 'Market 1', 'Ahoy', 'Library, until 9 June')
        assertLacks(text, 'Hall, until')
        assert.equal(formFields((await browser.open(`letters?election=${copy.election}`)).text).date, '')
        const files = ['draft.json', 'journal.json', 'election.json']
        const withPlace = files.filter((name) =>
          readFileSync(join(copy.path, name), 'utf8').includes('Library'),
        )
        assert.deepEqual(withPlace, ['draft.json'])
      },
      { registrars: 1 },
    ))

  it("of a copy name its own telephone and voters' page, as its e-mails do", () =>
    atADesk(
      async (scene) => {
        const { browser, folder } = scene
        const hold = async ({ election, press, publish }: DraftEditor, name: string, telephone: string) => {
          await press('save', { ...WRITTEN, name, paper: 'yes', telephone })
          await publish()
          await bringList(
            browser,
            election,
            'Name,E-mail\nAda,ada@club.example\nBen,ben@club.example\nCy,cy@club.example\n',
          )
          await browser.send('codes', { election, passphrase })
          return (await browser.open(`letters?election=${election}`)).text
        }
        const first = await anEditor(scene)
        const typed = { page: 'The old hall', contact: 'The board, 555 0100' }
        await browser.send('letters', { ...formFields(await hold(first, 'Club', '555 0100')), ...typed })
        assert.ok(
          (await hold(await aCopyOf(scene, first.election), 'Same', '555 0100')).includes(typed.contact),
        )

        const copy = await aCopyOf(scene, first.election)
        const form = await hold(copy, 'Next year', '555 0199')
        const settings = JSON.parse(readFileSync(join(folder, 'desk.json'), 'utf8'))
        writeFileSync(join(folder, 'desk.json'), JSON.stringify({ ...settings, page: [SETTINGS.page] }))
        writeFileSync(join(folder, 'mail-server.json'), JSON.stringify({ version: 1, isTested: true }))
        const notice = `mailing?election=${copy.election}&mailing=notice`
        const { text: mail } = await (await scene.restart()).open(notice)
        assert.deepEqual(
          [form.includes('555 0199'), mail.includes('555 0100'), mail.includes(SETTINGS.page)],
          [true, false, true],
        )
      },
      { registrars: 1 },
    ))

  it("name each voter's ballot papers, and say what voters should know, as the e-mails do", () =>
    withPapers(
      async ({ browser, id: election, folder, save, as, chain, records, restart }) => {
        await bringList(
          browser,
          election,
          'Name,Email,Ward\nAda,ada@athens.example,2\nBen,ben@athens.example,1\n',
        )
        await browser.send('codes', { election, passphrase })
        await browser.send('letters', { election, ...SETTINGS })
        const letters = (await browser.open(`letters-file?election=${election}&batch=1`)).text
        const papersIn = (file: string): unknown =>
          file.replace(/<\/?(?:bdi|strong)>/g, '').match(/(?<=Your ballot papers: )[^<]*/g)
        assert.deepEqual(papersIn(letters), ['Mayor and South', 'Mayor and &lt;North&gt;'])
        assert.match(letters, /Bring &lt;b&gt; \{code\}\. It rains\. (?:Yes\. )+…</)

        const draft = await save('show.json', succeeded(await as('', 'election', 'show', election, '--json')))
        const out = `${draft}.html`
        const options = Object.entries({ ...SETTINGS, draft, out }).flatMap(([name, value]) => [
          `--${name}`,
          value,
        ])
        succeeded(await runCommand(['credentials', 'letters', plainCodes(folder, election), ...options]))
        assert.equal(lettersIn(readFileSync(out, 'utf8')), lettersIn(letters))

        // The example needs tested settings, but no server.
        writeFileSync(join(folder, 'mail-server.json'), JSON.stringify({ version: 1, isTested: true }))
        const form = formFields((await browser.open(`mailing?election=${election}&mailing=notice`)).text)
        const example = await browser.send('mailing', { ...form, does: 'text' })
        assert.match(example.text, /Your ballot papers:\nMayor\nSouth\n\nBring .* \(code\)\. It rains/)

        // A letter that is printed later leaves out a paper that was cancelled meanwhile.
        const [mayor = '', north = '', south = ''] = records().map((record) => record.draft.uuid)
        agreeOn(chain, south, CANCEL, ['registrar 1'])
        const later = (await (await restart()).open(`letters-file?election=${election}&batch=1`)).text
        assert.deepEqual(papersIn(later), ['Mayor', 'Mayor and &lt;North&gt;'])

        // A paper that is being corrected will return, so no list would be true.
        const correction = { ...requestOfAct(chain, north, CANCEL), reason: 'Correction: Nort → North' }
        extend(chain, [aRequestSignature(chain, 'registrar 1', correction)])
        assert.equal(
          papersIn((await (await restart()).open(`letters-file?election=${election}&batch=1`)).text),
          null,
        )

        // A corrected copy can have other voters than the register of its original.
        const papers = [mayor, north, 'copy'].map((uuid) => ({ election: uuid, name: uuid, status: 'open' }))
        assert.equal((await readVotersPapers(plainCodes(folder, election), election, papers)).size, 0)
      },
      { timeZone: 'Europe/Athens', description: `Bring <b> {code}.\n\nIt rains. ${'Yes. '.repeat(100)}` },
      { registrars: 1 },
    ))

  it('let the clerk delete the codes, and only the codes, as soon as all are printed', () =>
    withTownLetters(LIST, async ({ browser, uuid: election, folder }) => {
      const leftAfterDeleting = async (): Promise<readonly string[]> => {
        for (const what of ['codes', 'register']) await browser.send('destroy', { election, what })
        return ['credentials.csv', 'register.csv'].filter((name) =>
          existsSync(join(folder, 'elections', election, 'credentials', name)),
        )
      }
      await browser.send('letters', { election, ...SETTINGS })
      assert.equal((await leftAfterDeleting()).length, 2)
      await browser.send('letters', { election, does: 'printed', batch: '1' })
      assert.deepEqual(await leftAfterDeleting(), ['register.csv'])
      assertShows(await browser.open(`letters?election=${election}`), texts.letters.deleted)
      assertShows(await browser.open(`all-voters?election=${election}`), [texts.table.marks.printed, '(2)'])
    }))
})
