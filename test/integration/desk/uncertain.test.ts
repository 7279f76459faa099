/** Uncertain ballots and the ties of rankings at the desk. */
import { strict as assert } from 'node:assert'
import { aLateList, aTiedRanking } from '../../support/client/uncertain-scenes.ts'
import { atADesk, type DeskReply } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { SECOND } from '../../support/desk/registrar.ts'
import { assertShows, mistakeAt } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { countingTexts, officeTexts, texts, verdictTexts } from '../../support/desk/texts.ts'
import { ACCEPT, agreeOn } from '../../support/ledger/endings.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'

const shown = ({ text }: DeskReply): string => visibleHtml(text).replace(/<[^>]*>/g, '')

describe('the page that declares', () => {
  it('asks for a reason to accept a difference, and then for the lot of a ranking', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aTiedRanking(chain, true, [0, 1, 2, 3, 4])
      const answer = ({ text }: DeskReply, typed: object) =>
        browser.post('declare', { ...formFields(text), ...typed })
      const asking = await browser.open(`declare?election=${election}`)
      assertShows(shown(asking), verdictTexts.uncertain.surplus({ number: 1 }), texts.ending.difference.void)
      assertShows(await answer(asking, { acceptance: '' }), mistakeAt('acceptance'))
      const preview = await answer(await answer(asking, { acceptance: 'A missed tick' }), { 'place-1': '1' })
      assertShows(shown(preview), 'Haddad', [officeTexts.declaration.lot, 'Haddad, Voss'], 'A missed tick')
      await browser.sign(preview)
      const { act, reason } = recordOf(chain, election).requests!.waiting[0]!
      assert.deepEqual(act, { ...act, acceptsDifference: true, lots: [{ question: 0, order: [1, 0] }] })
      assert.equal(reason, 'A missed tick')
    }))

  it('shows the second registrar the difference that the first has accepted', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aLateList(chain)
      agreeOn(chain, election, ACCEPT, ['registrar 1'])
      const preview = await browser.open(`declare?election=${election}`)
      assert.deepEqual(problemCodes(preview), ['declares-difference'])
      assert.match(shown(preview), /is carried.*without a struck-off voter: 2/s)
      await browser.sign(preview)
      assert.ok(recordOf(chain, election).reconciliation?.isAccepted)
    }, SECOND))

  it('shows a tie that the order of the answers has decided', () =>
    atADesk(async ({ browser, chain }) => {
      const preview = await browser.open(`declare?election=${aTiedRanking(chain, false)}`)
      assert.match(shown(preview), /Voss Provisional.*Haddad dropped out, by the order of the answers/s)
    }))
})

describe('the ties of a new ranking', () => {
  for (const [title, typed, hasLot] of [
    ['go to a lot', {}, true],
    ['go to the first answer if the clerk says so', { 'ties-1': 'answer-order' }, false],
  ] as const)
    it(title, () =>
      atADesk(async (scene) => {
        const { election, press, publish } = await anEditor(scene, 'ranking')
        await press('save', { 'answer-1-1': 'A', 'answer-1-2': 'B', 'answer-1-3': 'C', ...typed })
        const review = await scene.browser.open(`publish?election=${election}`)
        assertShows(shown(review), hasLot ? countingTexts.tieRules.lot : countingTexts.tieRules.listed)
        await publish()
        assert.equal(
          /lot\W+true/.test(JSON.stringify(recordOf(scene.chain, election).draft.questions)),
          hasLot,
        )
      }),
    )
})
