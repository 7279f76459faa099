import { strict as assert } from 'node:assert'
import { numbersIn } from '../../../apps/desk/model/paper/double-entry.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { atADesk, type DeskBrowser, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { withSpares } from '../../support/desk/spares.ts'
import { texts } from '../../support/desk/texts.ts'
import { QUESTIONS, recordOf } from '../../support/ledger/ledger-builders.ts'

async function bring(browser: DeskBrowser, election: string): Promise<string> {
  const list = utf8('Name;Weight\nAda;1,5\nBen;2\nCy;2\n')
  const page = await previewList(browser, { election, list })
  await browser.send('voters', { election, does: 'take', seen: formFields(page.text).seen ?? '' })
  return page.text
}

describe('decimal weights at the desk', () => {
  for (const [weightScale, scale] of [
    ['', 10],
    ['100', 100],
  ] as const)
    it(`take their scale from the ${weightScale ? 'form' : 'list'}, for draft and roll`, () =>
      atADesk(async ({ browser, chain }) => {
        const election = await aDraftAtTheDesk(browser, { weightScale })
        await bring(browser, election)
        const shown = formFields((await browser.open(`publish?election=${election}`)).text)
        await browser.send('publish', { ...shown, name: WRITTEN.name, passphrase })
        assert.equal(companionOf(recordOf(chain, election)).rules?.weightScale, scale)
        await browser.send('codes', { election, passphrase })
        assert.equal(recordOf(chain, election).rolls.length, 1)
        assertShows((await browser.open(`roll?election=${election}`)).text, `,${1.5 * scale}"`)
      }))

  it('get no codes if the published election counts whole votes on paper', () =>
    withSpares(async ({ browser, uuid: election, record }) => {
      assertShows(
        await bring(browser, election),
        texts.columns.votes.tooFine({ field: texts.decision.weightScale.label, scale: 10 }),
      )
      await browser.send('codes', { election, passphrase })
      assert.deepEqual(record().rolls, [])
    }))

  it('are typed in paper totals, but not in the number of ballots', () => {
    const sheet = { questions: QUESTIONS, hasDetails: true, isWeighted: true, weightScale: 10n }
    const fields = { ballots: '2', weight: '3,5', 'votes-1-1': '1.5', 'votes-1-2': '2', 'invalid-1': '0' }
    const numbers = numbersIn(sheet, { version: 1, settled: {}, isAgain: false }, fields)
    assert.deepEqual(Object.values(numbers), [2, 35, 15, 20, 0])
  })
})
