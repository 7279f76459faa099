/** The list of voters comes before publishing, and the draft follows from it. */
import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import { aboutOf, addressIndexes } from '../../../apps/desk/model/paper/search.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { MAX_SPARES } from '../../../core/election/rules/limits.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { atADesk, type DeskReply, type DeskScene } from '../../support/desk/desk.ts'
import { dayIn, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { allFields, anEditor, type DraftEditor, saveStep } from '../../support/desk/draft-editor.ts'
import { agreeToColumns, pressButton, previewList } from '../../support/desk/lists.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, linkToPage } from '../../support/desk/shows.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'

const LIST = `Name;Ward;Group;Votes
Ada;North;red;12,5
Ben;north ;red;1
Cy;South;red;1
Di;South;blue;1
Ed;South;blue;1
Fay;Nrth;blue;1
`

const words = ({ text }: DeskReply): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

const listsIn = ({ folder }: DeskScene): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('voters-'))

async function take({ browser }: DeskScene, screen: DeskReply): Promise<DeskReply> {
  return pressButton(browser, await agreeToColumns(browser, screen), 'take')
}

/** Imports the list, and writes a paper for the ward North and a second question without a name. */
async function withWards(scene: DeskScene): Promise<DraftEditor> {
  const editor = await anEditor(scene)
  const upload = await saveStep(scene, editor.election, 'voters', { lists: 'papers', list: utf8(LIST) })
  assertLacks(
    words(await agreeToColumns(scene.browser, upload)),
    officeTexts.mapping.unusedIds(),
    officeTexts.mapping.unusedAddresses(),
    officeTexts.mapping.unusedValues(),
  )
  const preview = await scene.browser.open(`voters?election=${editor.election}`)
  assertShows(words(await take(scene, preview)), [
    'North',
    texts.papers.voters({ count: 2 }),
    'Nrth',
    texts.papers.voters({ count: 1 }),
    'South',
    texts.papers.voters({ count: 3 }),
  ])
  await editor.press('add-question', { 'paper-1': 'Council', 'ward-1-0-0': 'North', template: 'yes-no' })
  await editor.press('save', { 'question-2': 'A library?' })
  return editor
}

describe('the list of voters before publishing', () => {
  it('gives ballot papers their wards and their scale, and then exists once', () =>
    atADesk(async (scene) => {
      const { press } = await withWards(scene)
      assertShows(await press('check'), linkToPage('#paper-2'))
      const review = await press('check', { 'paper-2': 'Library' })
      assert.match(
        words(review),
        /Nrth.*Council .*Ward = North · Voters: 2 .*Library .*All voters · Voters: 6/,
      )
      const codes = await scene.browser.sign(review)
      assertShows(codes, officeTexts.roll.codes.make({ count: 6 }))
      assert.deepEqual(
        elections(scene.chain.state).map((one) => companionOf(one).rules?.weightScale),
        [10, 10],
      )
      assert.deepEqual(
        listsIn(scene).map((path) => path.includes(codes.page.split('=')[1]!)),
        [true],
      )
    }))

  it('takes wards from one column only, and publishes no ward that a newer list lacks', () =>
    atADesk(async (scene) => {
      const { press, election } = await withWards(scene)
      const mixed = await press('check', { 'paper-2': 'Library', 'ward-1-1-0': 'blue' })
      assertShows(mixed, officeTexts.draft['paper-audience']())
      const saved = await press('save', { 'ward-1-1-0': '' })
      assert.match(saved.text, /class="excerpt"[^>]*>Council · North · /)
      const newer = await previewList(scene.browser, { election, pasted: LIST.replace(/north/gi, 'East') })
      assert.match(words(newer), /votes 0 With a different entry under “Ward” 2: Ada, Ben List/)
      const ballot = await bringList(scene.browser, election, LIST.replace(/north/gi, 'East'))
      assert.match(ballot, /value="North" checked>.{0,80}>0 voters/s)
      const review = await press('check')
      assertShows(words(review), 'Council Ward = North 0')
      assert.equal(signingForm(review.text), undefined)
    }))

  it('gives a meeting its scale and its spares, and is due when the meeting begins', () =>
    atADesk(async (scene) => {
      extend(scene.chain, [], Date.now())
      const list = utf8(`Name;Votes\n${Array.from({ length: 420 }, (_, i) => `Owner ${i};12,5\n`).join('')}`)
      const days = { 'opens-date': dayIn(3), 'closes-date': dayIn(3) }
      const empty = allFields((await scene.browser.open('new-meeting')).text)
      await take(scene, await scene.browser.send('new-meeting', { ...empty, ...WRITTEN, ...days, list }))
      const browser = await scene.restart()
      const form = await browser.open(`draft?election=${empty.election}`)
      assertLacks(form, texts.decision.weightScale.label)
      const tasks = await browser.sign(await browser.send('new-meeting', allFields(form.text)))
      assert.match(words(tasks), /Next: Give each voter a voting code Deadline: [^.]* at 0?8:00/)
      const roster = elections(scene.chain.state)[0]!
      assert.deepEqual(
        [companionOf(roster).rules?.weightScale, provisionsOf(roster).spares],
        [10, MAX_SPARES],
      )
      assert.deepEqual(
        listsIn(scene).map((path) => path.includes(roster.draft.uuid)),
        [true],
      )
    }))
})

describe('namesakes at the desk', () => {
  const list = unwrap(
    readVoterList(
      utf8(`Voter number;Name;Card;House number;Street;City
0021;John Smith;0021;23;Mill Lane;Ashby
0051;John Smith;0051;53;High Street;Ashby`),
    ),
  )
  const abouts = list.voters.map((one) => aboutOf(one, addressIndexes(list)))

  it('are told apart by their whole addresses', () => {
    assert.deepEqual(abouts, ['0021, 23 Mill Lane Ashby', '0051, 53 High Street Ashby'])
  })
})

describe('the page for an operator', () => {
  it('is saved as a file that needs nothing from the desk', () =>
    atADesk(async ({ browser }) => {
      assertShows(await browser.open('operator'), linkToPage('operator?save=yes'))
      const { text, headers } = await browser.open('operator?save=yes')
      assertShows(`${headers['content-disposition']}`, 'attachment')
      assertShows(text, 'psephos setup', 'psephos invite', 'psephos admit')
      assertLacks(text, 'href=', 'src=')
    }))
})
