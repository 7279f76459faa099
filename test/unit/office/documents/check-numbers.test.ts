/** The pages of a letter that have its check numbers. */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasTelephone } from '../../../../apps/office/documents/letters/back.ts'
import { buildTemplates } from '../../../../apps/office/documents/letters/texts.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { htmlErrors } from '../../../support/desk/html.ts'
import { aPrinter, CONTACT, rowsIn, YES_NO } from '../../../support/office/check-numbers.ts'

const LIST = 'name,street,postcode,city\nAda,Long Road 8,10557,Athens\nBo,Long Road 9,10557,Athens\n'
const PAGE = ['--page', 'https://vote.example/']

type Letters = (...args: readonly string[]) => Promise<string>

function withLetters(
  paper: object,
  use: (letters: Letters, directory: string) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const print = await aPrinter(directory, LIST, { ...paper })
    let files = 0
    await use(async (...args) => readFileSync(await print(`${files++}.html`, ...args), 'utf8'), directory)
  })
}

/** Returns the pages of the first letter. */
function pagesIn(letters: string): readonly string[] {
  return letters.split('<section>')[1]!.split('<div class="side">').slice(1)
}

describe('letters with check numbers', () => {
  it('are one sheet in every language, with the code on the front, and rule and numbers on the back', () =>
    withLetters({}, async (letters) => {
      for (const language of Object.keys(buildTemplates({}))) {
        const [front = '', back = '', ...more] = pagesIn(
          await letters(...PAGE, ...CONTACT, '--language', language),
        )
        assert.deepEqual(more, [], language)
        assert.ok(front.includes('class="credential"') && !front.includes('class="line"'))
        assert.ok(back.includes('21 0555 0100') && back.includes('>Ada<') && !back.includes('credential'))
      }
    }))

  it('do not tell the voter to wait for "You have voted", which only a cheating page would say', () =>
    withLetters({}, async (letters) => {
      const [front = ''] = pagesIn(await letters(...PAGE, ...CONTACT))
      assert.match(front, /until the page shows your check numbers\. You can vote only once/)
      assert.doesNotMatch(front, /you have voted/)
    }))

  it('have a row for each answer, blank vote and number of crosses, with the original of a translation', () => {
    const council = { question: '<Who>', answers: ['<Ada>', 'Bo'], blank: true, min: 0, max: 2 }
    const paper = { questions: [YES_NO, council], translations: { 'en-GB': { Yes: 'No' } } }
    return withLetters(paper, async (letters) => {
      const file = await letters(...PAGE, ...CONTACT, '--language', 'en-GB')
      assert.deepEqual(await htmlErrors(file), [])
      const [ada, bo] = rowsIn(file)
      assert.deepEqual(
        ada!.map(([label]) => label),
        [
          'No / Yes',
          'No',
          'Blank vote',
          '&lt;Ada&gt;',
          'Bo',
          'No cross',
          'One cross in all',
          '2 crosses in all',
        ],
      )
      assert.notDeepEqual(ada, bo)
      assert.match(file, /A blank vote shows only its own number/)
    })
  })

  it('continue a long text on further pages, and end with an empty one if their number is odd', () =>
    withLetters({}, async (letters, directory) => {
      const template = join(directory, 'letter.txt')
      const long = (words: number, paragraphs: number): Promise<string> => {
        writeFileSync(template, `{credential} {page}\n\n${`${'word '.repeat(words)}\n\n`.repeat(paragraphs)}`)
        return letters(...PAGE, ...CONTACT, '--template', template)
      }
      const pages = pagesIn(await long(100, 9))
      assert.deepEqual(
        pages.map((page) => /word|class="line"|is empty/.exec(page)?.[0]),
        ['word', 'word', 'class="line"', 'is empty'],
      )
      for (const [i, page] of pages.entries()) assert.ok(page.includes(`Ada</bdi> · Page ${i + 1} of 4`))
      await assert.rejects(long(1500, 1), /longer than a page/)
    }))

  it('tell the holder of a spare to vote again, and to compare with no other letter', () =>
    withLetters({}, async (letters) => {
      const spares = await letters(...PAGE, ...CONTACT, '--spares')
      assert.equal(rowsIn(spares).length, 2)
      assert.match(pagesIn(spares)[1]!, /all those ballots are void.*Spare letter no\. 1/s)
      assert.match(pagesIn(spares)[1]!, /proxy’s own letter and ballots stay valid/)
      assert.doesNotMatch(await letters(...PAGE, ...CONTACT), /are void/)
    }))

  it('are refused without a telephone number, without their texts, and without their secret', () =>
    withLetters({}, async (letters, directory) => {
      await assert.rejects(letters(...PAGE, '--contact', 'Town hall'), /telephone number/)
      const file = join(directory, 'show.json')
      const shown = readFileSync(file, 'utf8')
      writeFileSync(file, JSON.stringify({ ...JSON.parse(shown), sheets: undefined, provisions: undefined }))
      await assert.rejects(letters(...PAGE, ...CONTACT), /lacks the texts/)
      writeFileSync(file, shown)
      rmSync(join(directory, 'codes/return-secret.json'))
      await assert.rejects(letters(...PAGE, ...CONTACT), /lacks their secret/)
    }))
})

describe('the telephone number on a letter with check numbers', () => {
  it('may have any digits and the usual punctuation', () => {
    for (const contact of ['+49 (0)30/12-34', '01.23.45.67.89', '٠١٢ ٣٤٥ ٦٧٨', '０３（１２３４）５６７８'])
      assert.ok(hasTelephone(contact), contact)
  })

  it('is not a house number or a postcode of five digits', () => {
    for (const contact of ['Town hall', 'High Street 12', 'Hauptstr. 5, 10115 Berlin'])
      assert.ok(!hasTelephone(contact), contact)
  })
})
