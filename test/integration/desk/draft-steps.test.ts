/** The steps of a draft, their suggestions, the town's profile and translations. */

import { strict as assert } from 'node:assert'
import { splitTelephone } from '../../../client/queries/telephone.ts'
import { MAX_SPARES } from '../../../core/election/rules/limits.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { dayIn, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { allFields, anEditor, editorOf, saveStep } from '../../support/desk/draft-editor.ts'
import { pressButton } from '../../support/desk/lists.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, including, linkToPage, pathOf } from '../../support/desk/shows.ts'
import { letterTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

type Typed = Readonly<Record<string, string>>

const TELEPHONE = '01632 960123'

/** Presses a button on a step. */
const press = (
  browser: DeskBrowser,
  { text }: DeskReply,
  does: string,
  typed: Typed = {},
): Promise<DeskReply> => browser.send('draft', { ...allFields(text), ...typed, does })

const begin = (browser: DeskBrowser, letter: string, template = 'yes-no'): Promise<DeskReply> =>
  browser.send('new', { election: letter.repeat(14), template })

describe('the steps of a draft', () => {
  it('lead to a published election with the default terms, whose latest closing follows its dates', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        const { election, stored, publish } = editorOf(scene, 'a'.repeat(14))
        const wrong = await press(browser, await begin(browser, 'a'), 'check', {
          ...WRITTEN,
          telephone: 'Ada',
        })
        assert.deepEqual(wrong.text.match(/[\w-]+(?=-mistake">[A-Z])/g), ['telephone'])
        const voters = await press(browser, wrong, 'check', { telephone: TELEPHONE })
        const pasted = ['Name', ...Array.from({ length: 130 }, (_, i) => `Ada ${i}`)].join('\n')
        const list = await press(browser, voters, 'check', { pasted })
        assertShows((await pressButton(browser, list, 'take')).page, 'step=ballot')
        const ballot = await browser.open(`publish?election=${election}`)
        assertShows(ballot, linkToPage('#question-1'))
        const last = await press(browser, ballot, 'check', { 'question-1': 'Rebuild it?' })
        const paper = { paper: 'yes', paperPlace: 'Town hall, until 17:30' }
        assert.equal(pathOf(await press(browser, last, 'check', paper)), 'publish')
        await press(browser, await browser.open(`draft?election=${election}`), 'save', {
          'closes-date': dayIn(31),
        })
        assert.equal(String(stored().latestClosing).slice(0, 10), dayIn(32))
        const letter = await browser.open(`trial-letter?election=${election}`)
        assertShows(
          letter,
          letterTexts.phrases.paper({ place: including('Town hall, until 17:30') }),
          '01632 960123',
        )
        await publish()
        const record = recordOf(chain, election)
        const { spares, closing } = provisionsOf(record)
        assert.deepEqual([spares, closing?.reopenMs], [MAX_SPARES, 0])
        assert.deepEqual(record.draft.registrars[0], keyOf('registrar 2'))
        assert.equal(splitTelephone(record.draft.description).telephone, TELEPHONE)
        const { telephone, zone } = allFields((await begin(browser, 'b')).text)
        assert.deepEqual([telephone, zone], [TELEPHONE, WRITTEN.zone])
      },
      { registrar: 'registrar 2' },
    ))

  it('open one question: the one that a button has touched, or all that have an error', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene, 'one')
      const openIn = ({ text }: DeskReply): string | undefined =>
        text.match(/(?<= open>\s<summary id="summary-)\d/g)?.join()

      await editor.press('add-question')
      const third = await editor.press('add-question')
      assert.equal(openIn(third), '3')
      assert.match(third.text, /Question 1<\/h2> <span[^>]*>Shall it be rebuilt\?</)
      assertShows(third, 'id="majority-3-1"', texts.draft.more, 'id="answer-3-1"')
      assert.equal(openIn(await press(scene.browser, third, 'save')), '3')
      assert.equal(openIn(await editor.press('up-question-3')), '2')
      const ballot = await editor.press('save', { 'question-2': 'Agreed?' })
      assert.equal(openIn(await press(scene.browser, ballot, 'check')), '1,3')
    }))

  it('ask for one minimum of ballots, and warn if the list is too short for it', () =>
    atADesk(async (scene) => {
      const { election, publish } = await anEditor(scene)
      await bringList(scene.browser, election, 'Name\nAda\nBen\nCy\nDi\nEva\nFinn\n')
      const reviewAfter = async (typed: Typed): Promise<string> => {
        await saveStep(scene, election, 'letters', typed)
        return (await scene.browser.open(`publish?election=${election}`)).text
      }

      assertShows(
        await reviewAfter({ 'has-earliest': 'yes' }),
        officeTexts.ending.belowMinimum({ voters: 6, least: 10, isEarly: true }),
      )
      const { text } = await saveStep(scene, election, 'letters', { leastBallots: '2' })
      const page = await scene.browser.open(`publish?election=${election}`)
      assertShows(text + page.text, officeTexts.draft['least-voters-invalid']({ least: 3 }))
      assertShows(
        await reviewAfter({ leastBallots: '7' }),
        officeTexts.ending.belowMinimum({ voters: 6, least: 7, isEarly: false }),
      )
      assertLacks(
        await reviewAfter({ leastBallots: '6' }),
        officeTexts.ending.belowMinimum(),
        officeTexts.signing.deadline,
      )
      await publish()
      const { leastBallots, closing } = provisionsOf(recordOf(scene.chain, election))
      assert.deepEqual([leastBallots, closing?.leastVoters], [6, 6])
    }))

  it('translate the ballot in a form, and change nothing else', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      const before = editor.stored()
      const form = await editor.press('translate-de')
      const saved = await press(scene.browser, form, 'save', { translation0: 'Brücke', translation2: 'Ja' })
      assert.deepEqual(editor.stored(), {
        ...before,
        translations: { de: { [WRITTEN.name]: 'Brücke', Yes: 'Ja' } },
      })
      assertShows((await press(scene.browser, saved, 'check', { translation0: '' })).page, 'step=ballot')
      await editor.publish()
      assert.deepEqual(companionOf(recordOf(scene.chain, editor.election)).translations, {
        de: { Yes: 'Ja' },
      })
    }))

  it('warn before publishing if a translation makes two answers equal', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      await press(scene.browser, await editor.press('translate-de'), 'save', { translation2: 'No' })
      const { text } = await scene.browser.open(`publish?election=${editor.election}`)
      assertShows(text, 'data-code="label-twice"')
    }))

  it("begin with the town's profile", () =>
    atADesk(async (scene) => {
      const town = { name: 'Ashby', telephone: TELEPHONE, zone: 'Asia/Tokyo', does: 'save' }
      assert.equal((await scene.browser.send('look', { ...town, telephone: '12' })).status, 422)
      await scene.browser.send('look', town)
      await begin(scene.browser, 'a')
      const { telephone, timeZone, organiser } = editorOf(scene, 'a'.repeat(14)).stored()
      assert.deepEqual([telephone, timeZone, organiser?.name], [TELEPHONE, town.zone, town.name])
    }))

  it('leave out the spares for which a weighted list has no room', () =>
    atADesk(async (s) => {
      const { election, publish } = await anEditor(s)
      await bringList(s.browser, election, 'Name,Weight\nAda,1500000000\nBen,700000000\nCy,1000\nDi,1000\n')
      await publish()
      await s.browser.send('codes', { election, passphrase })
      const published = recordOf(s.chain, election).rolls.length
      assert.equal(published, 1)
    }))

  it('keep spares off when the access changes', () =>
    atADesk(async (s) => {
      const { election, stored } = await anEditor(s)
      await saveStep(s, election, 'letters', { 'has-spares': '' })
      assert.equal(stored().spares, 0, 'setup')
      await saveStep(s, election, 'voters', { access: 'log-in' })
      await saveStep(s, election, 'voters', { access: 'letters' })
      assert.equal(stored().spares, 0)
    }))
})
