/** Rankings, invalid ballots and weights on the desk's page of paper totals. */

import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { differencesTable, type LabelledNumbers } from '../../../apps/desk/pages/results/totals-form.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { PAPER_DIFFERENCES_MAX } from '../../../apps/office/base/limits.ts'
import {
  lineDifferences,
  linesIn,
  pilesIn,
  storedLines,
} from '../../../apps/office/counting/paper/typed-lines.ts'
import { statedTotals } from '../../../apps/office/network/queries/totals-status.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'
import { soon } from '../../support/desk/ending.ts'
import {
  aPaperElection,
  MAYOR,
  MAYOR_CSV,
  MAYOR_TOTALS,
  ONE_SIGNER,
  readAs,
} from '../../support/desk/paper-ballots.ts'
import { assertLacks, assertShows, including } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { aDraftWith, COMPANION, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import { aDraft, aPaperCount, extend, recordOf } from '../../support/ledger/ledger-builders.ts'

const { uuid: election } = aDraft()
const PAGE = `totals?election=${election}`
const NUMBERS = { ballots: '5', 'invalid-1': '1' }
const SIGN = { does: 'sign', passphrase: PASSPHRASE }

/** Sends the form of `page`, or of the page as it is now. */
async function send(
  browser: DeskBrowser,
  fields: Parameters<DeskBrowser['send']>[1],
  page?: string,
): Promise<string> {
  const text = page ?? (await browser.open(PAGE)).text
  const hidden = [...text.matchAll(/name="(seen|version)" value="(\w+)"/g)].map((match) => match.slice(1))
  return (await browser.send('totals', { election, ...Object.fromEntries(hidden), does: 'type', ...fields }))
    .text
}

function graded(grades: string): typeof MAYOR {
  const extra = JSON.stringify({ type: 'ScoreVoting', method: 'MajorityJudgment', grades: grades.split(',') })
  return { ...MAYOR, extra }
}

function words(page: string): string {
  return page.replace(/<\/?bdi>/g, '').replace(/(<[^>]+>|\s)+/g, ' ')
}

describe('typed lines of paper ballots', () => {
  const read = (line: string, question = MAYOR): unknown => linesIn(question, line)[0]!.pile

  it('are read in each spelling', () => {
    for (const line of ['12 x 2 1 -', '12x21-', '12 * 2\t1\t0', '１２×２１ー'])
      assert.deepEqual(read(line), { numbers: [2, 1, 0], count: 12 }, line)
    assert.deepEqual(read('255 - -'), { numbers: [255, 0, 0], count: 1 })
  })

  it('are refused unless they have exactly one number for each answer', () => {
    for (const line of ['2 1', '21 3', '1 2 3 4', '256 - -', '0 x 123', '3 x', '1 x -  -', '1 -2 3', 'Ada'])
      assert.equal(read(line), undefined, line)
    const points = { ...MAYOR, extra: '{"type":"ScoreVoting","method":"Score","points":10}' }
    assert.equal(read('105', points), undefined)
  })

  it('have grades by their own numbers, and never by a position that looks like another grade', () => {
    const numbers = (line: string, grades: string): unknown =>
      linesIn(graded(grades), line)[0]!.pile?.numbers.join('')
    assert.equal(numbers('541', '5,4,3,2,1'), '125')
    assert.equal(numbers('5 - 7', '5 stars,4 stars,3 stars,2 stars,1 star'), '107')
    assert.equal(numbers('2 0 −1', '+2,+1,0,-1,-2'), '134')
    assert.equal(numbers('3 0 -1', '+2,+1,0,-1,-2'), undefined)
    assert.equal(numbers('123', 'Good,Fair,Poor'), '123')
    assert.equal(numbers('abE', 'Top,4,3,2,Poor'), '125')
    assert.equal(numbers('444', 'Top,4,3,2,Poor'), undefined)
  })

  it('keep their grades when they are stored', () => {
    const scale = graded('100,50,0')
    assert.deepEqual(pilesIn(scale, storedLines(scale, '2 x 0 100 -')), [{ numbers: [3, 1, 0], count: 2 }])
  })

  it('are equal in any order and any piles', () => {
    assert.deepEqual(lineDifferences(MAYOR, '123\n-\n\n123', '000\n2 x 1 2 3'), [])
  })

  it('show a limited number of differences, and count the rest', () => {
    const shown = (rows: number): string =>
      differencesTable(TEXTS, [''], new Array<LabelledNumbers>(rows).fill([''])).text
    assertLacks(shown(PAPER_DIFFERENCES_MAX), officeTexts.totals.moreDifferences())
    assertShows(shown(PAPER_DIFFERENCES_MAX + 1), officeTexts.totals.moreDifferences({ count: 1 }))
  })
})

describe('paper rankings at the desk', () => {
  it('are typed twice for a single signer, corrected where the two people differ, and signed', () =>
    atADesk(
      async ({ browser, chain }) => {
        aPaperElection(chain, ONE_SIGNER)
        const type = (lines: string): Promise<string> => send(browser, { ...NUMBERS, 'lines-1': lines })
        assertShows(await type('21-\n1 2'), texts.paperTotals.unreadLine({ line: 2 }), '21-\n1 2')
        assertShows(await type('21-'), texts.paperTotals.otherSum({ entered: 1, invalid: 1, ballots: 5 }))
        assert.match(await type('21-\n113\n-\n12-'), /the second person.*"><\/textarea>/s)
        const differing = await type('-\n2 x 21-\n113')
        assertShows(words(differing), '1. Ada, 2. Ben 1 2 - 1 line 4 0')
        assertShows(differing, '>21-\n113\n-\n12-</textarea>')
        await type('21-\n113\n-\n21-')
        const preview = words(await type('-\n2 x 21-\n113'))
        assert.match(
          preview,
          /1\. Ben, 2\. Ada 2 Blank 1 1\. Ada, 1\. Ben, 3\. &\S+Cy\S+ 1 Invalid ballots 1.*public/,
        )
        await send(browser, SIGN)
        assert.deepEqual(agreedTotals(recordOf(chain, election)), MAYOR_TOTALS)
        assertShows(await send(browser, { does: 'restart' }), '>21-\n113\n-\n21-</textarea>')
        assert.match(await type('21-\n113\n-\n21-'), /the second person.*"><\/textarea>/s)
      },
      { registrars: 1 },
    ))

  it('ask both people again only for the numbers on which they differ', () =>
    atADesk(
      async ({ browser, chain }) => {
        aPaperElection(chain, { draft: { ...ONE_SIGNER.draft, questions: aDraft().questions } })
        const second = await send(browser, { ballots: '5', 'votes-1-1': '3', 'votes-1-2': '2' })
        assertLacks(second, 'value="3"')
        const again = await send(browser, { ballots: '5', 'votes-1-1': '2', 'votes-1-2': '3' })
        assertShows(again, texts.paperTotals.differ, 'Yes', 'No')
        assertLacks(again, 'id="ballots"')
      },
      { registrars: 1 },
    ))

  it('have the grade 5 if people type 5', () =>
    atADesk(async ({ browser, chain }) => {
      aPaperElection(chain, { draft: { questions: [graded('5,4,3,2,1')] } })
      const type = (lines: string): Promise<string> => send(browser, { ...NUMBERS, 'lines-1': lines })
      assertShows(await type('5 4'), texts.paperTotals.lineNeedsGrades({ grades: including('5 4 3 2 1') }))
      assert.match(words(await type('4 x 5 4 1')), /Ada: 5, Ben: 4, &\S+Cy\S+: 1 4 /)
    }))

  it('come from a file, and are compared with another registrar’s once the key is unlocked', () =>
    atADesk(async ({ browser, chain }) => {
      aPaperElection(chain)
      extend(chain, [aPaperCount(chain, election, 'registrar 2', MAYOR_TOTALS)])
      const bring = (text: string): Promise<string> => send(browser, { ...NUMBERS, 'file-1': utf8(text) })
      assertShows(
        await bring(MAYOR_CSV.replace('Ben', 'Bob')),
        texts.paperTotals.fileRefused(),
        'Bob',
        'value="5"',
      )
      assertLacks(await bring(MAYOR_CSV.replace('1,2,', '2,1,')), '<textarea')
      const preview = words(await send(browser, NUMBERS))
      assertShows(
        preview,
        texts.paperTotals.sameWithFile,
        officeTexts.totals.unread({ registrar: 'registrar 2' }),
      )
      await send(browser, SIGN)
      await browser.send('lock', {})
      assertShows(
        words((await browser.open(`totals?election=${election}`)).text),
        texts.paperTotals.stated,
        officeTexts.totals.otherTotals({ registrar: 'registrar 2' }),
        '1. Ben, 2. Ada 1 2 ',
        '1. Ada, 2. Ben 1 0 ',
      )
      assert.equal(agreedTotals(recordOf(chain, election)), undefined)
    }))

  it('go on from a folder of release 0.5', () =>
    atADesk(async ({ browser, chain, folder }) => {
      const path = join(folder, 'elections', aPaperElection(chain))
      await mkdir(path, { recursive: true })
      await writeFile(join(path, 'totals.json'), '{"version":1,"settled":{"ballots":5},"isAgain":false}')
      const { text } = await browser.open(PAGE)
      assertShows(text, '<textarea id="lines-1"')
      assertLacks(text, texts.paperTotals.differ, officeTexts.totals.otherTotals())
    }))
})

describe('paper totals of a weighted election with rules', () => {
  it('need the weight and the invalid ballots, which must add up', () =>
    atADesk(async ({ browser, chain }) => {
      const rules = { questions: COMPANION.rules.questions.slice(0, 1) }
      const draft = aDraftWith({ rules }, { ...soon(chain), questions: RULED_QUESTIONS.slice(0, 1) })
      aPaperElection(chain, { draft, weights: [2n, 2n, 2n, 2n, 2n, 2n] })
      const typed = { ballots: '5', weight: '10', 'votes-1-1': '0', 'votes-1-2': '4', 'votes-1-3': '0' }
      assertShows(await send(browser, { ...typed, 'invalid-1': '0' }), officeTexts.totals.imbalance())
      assertShows(
        await send(browser, { ...typed, weight: '4', 'invalid-1': '0' }),
        officeTexts.totals['wrong-weight'],
      )
      await send(browser, { ...typed, 'invalid-1': '6' })
      await send(browser, SIGN)
      const { details } = statedTotals(readAs(recordOf(chain, election), 'registrar 1'), Date.now())[0]!
        .totals!
      assert.deepEqual(details, { weight: 10n, invalid: [6n], numbers: [[]] })
    }))
})
