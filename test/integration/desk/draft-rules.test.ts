/** Choosing the rules of a draft at the desk. */

import { strict as assert } from 'node:assert'
import { applyDraftForm } from '../../../apps/desk/pages/draft/form.ts'
import { trialElection } from '../../../apps/desk/pages/trial/draft.ts'
import {
  type DraftContent,
  draftContent,
  finishedQuestions,
  type RuleFields,
} from '../../../apps/desk/store/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'
import { beginDraft, DRAFT, formFields, WRITTEN, wholeForm } from '../../support/desk/desk-drafts.ts'
import { allFields, formFor, wrongFields } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertLacks, assertShows, fieldNamed } from '../../support/desk/shows.ts'
import { officeTexts } from '../../support/desk/texts.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'

type Typed = Readonly<Record<string, string>>

/** These tests send all steps at once, so they untick the options that only codes have. */
const NO_CODES = { 'has-spares': '', 'has-maker': '' }
const LOG_IN = { ...NO_CODES, access: 'log-in' }
const MOTION = { motion: { for: 'C', against: 'A' }, majority: 'at least 2/3 of valid votes' }
const BUDGET = { budget: 90, currency: 'EUR', costs: { A: 30, B: 20, C: 10 }, tooCostly: 'stop' }

const draftWith = (rule: RuleFields, more: Partial<DraftContent> = {}): DraftContent =>
  draftContent.parse({
    ...DRAFT,
    questions: [{ question: 'Q', answers: ['A', 'B', 'C'], min: 1, max: 1, ...rule }],
    ...more,
  })

/** Draws a draft's form, and submits it with these changes. */
function edited(draft: DraftContent, changes: Typed = {}): DraftContent {
  return applyDraftForm(formFor(draft, changes), draft, { texts: TEXTS })
}

/** Publishes a yes/no question with the form's defaults and these changes. Returns the draft's page. */
async function published(browser: DeskBrowser, changes: Typed = {}): Promise<string> {
  const { election = '' } = await beginDraft(browser)
  const address = `draft?election=${election}`
  await browser.send('draft', {
    ...allFields(await wholeForm(browser, election)),
    ...WRITTEN,
    ...changes,
    does: 'check',
  })
  await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
  return (await browser.open(address)).text
}

describe("the rules in a draft's form", () => {
  it('stay the same if the clerk changes nothing', () => {
    const bases = ['valid votes', 'all ballots', 'eligible voters']
    for (const draft of [
      draftWith(MOTION, { quorum: 'more than 30 weight' }),
      draftWith({ ...MOTION, majority: bases.map((base) => `more than 3/5 of ${base}`) }, { eligible: 7 }),
      draftWith({ seats: 2, majority: 'at least 1/2 of all ballots', tieOrder: ['C', 'A', 'B'] }),
      draftWith({ seats: 9, method: 'sainte-lague', threshold: 'at least 5%', ties: 'answer-order' }),
      draftWith({
        seats: 2,
        cannotWin: 'B',
        majority: 'more than 1/2 of valid votes per seat plus abstentions',
      }),
      draftWith({ seats: 9, method: 'dhondt', threshold: 'at least 5% of valid votes plus invalid ballots' }),
      draftWith({
        ...BUDGET,
        budget: '90.50',
        cannotWin: ['B'],
        costs: { A: 0.05, C: '9,99' },
        tieOrder: ['C', 'A'],
      }),
      draftWith({ ...BUDGET, minimumVotes: 3, ties: 'cheaper-first' }),
      draftWith({}, { quorum: 'at least 1/2 of total weight', eligible: { people: 3, weight: 9 } }),
      draftWith(
        {},
        {
          questions: [
            { question: 'Q', answers: ['A', 'B'], method: 'instant-runoff', mistakes: 'skip-all', lot: true },
          ],
        },
      ),
    ]) {
      assert.ok(finishedQuestions(draft).rules)
      assert.deepEqual(finishedQuestions(edited(draft)), finishedQuestions(draft))
      assert.deepEqual(trialElection(draft, 0, TEXTS).rules, finishedQuestions(draft).rules)
      assert.deepEqual(wrongFields(edited(draft)), [])
    }
  })

  it('are not added to a draft that has none', () => {
    const draft = draftWith({}, { latestClosing: false })
    assert.equal(JSON.stringify(edited(draft)), JSON.stringify(draft))
  })

  it('follow their answers when one is renamed or removed', () => {
    const changes = { 'answer-1-3': 'Aye', does: 'remove-answer-1-2' }
    const fieldsOf = (rule: RuleFields): RuleFields => edited(draftWith(rule), changes).questions[0]!
    assert.deepEqual(fieldsOf(MOTION).motion, { for: 'Aye', against: 'A' })
    assert.deepEqual(fieldsOf(BUDGET).costs, [30, 10])
    assert.deepEqual(wrongFields(edited(edited(draftWith(MOTION), { does: 'remove-answer-1-3' }))), ['for-1'])
  })

  it('get "Abstain" by a button, which cannot win wherever it moves and whatever it is called', () => {
    const added = edited(draftWith({ seats: 1 }), { does: 'abstain-1' })
    assert.deepEqual(added.questions[0]!.answers, ['A', 'B', 'C', 'Abstain'])
    const moved = edited(added, { 'answer-1-4': 'Nobody', does: 'up-answer-1-4' })
    assert.deepEqual(finishedQuestions(moved).rules?.questions, [{ kind: 'seats', seats: 1, cannotWin: [2] }])
    assert.deepEqual(edited(added, { does: 'remove-answer-1-4' }), edited(draftWith({ seats: 1 })))
  })

  it('get "Abstain" as a party list, too', () => {
    const lists = ['Oak', 'Elm'].map((name) => ({ name, candidates: ['Ada'] }))
    const questions = [{ question: 'Q', lists, seats: 2, method: 'dhondt', candidates: 'list-order' }]
    const added = finishedQuestions(edited(edited(draftWith({}, { questions }), { does: 'abstain-1' })))
    assert.deepEqual(added.questions[0]?.answers[2], ['Abstain', 'Abstain'])
    assertShows(JSON.stringify(added.rules), 'cannotWin":[2]')
  })

  it('keep the sides of a motion while its answers are empty', () => {
    const emptied = edited(draftWith(MOTION), { 'answer-1-1': '', 'answer-1-3': '' })
    const refilled: RuleFields = edited(emptied, { 'answer-1-1': 'No', 'answer-1-3': 'Yes' }).questions[0]!
    assert.deepEqual(refilled.motion, { for: 'Yes', against: 'No' })
  })

  it('name the field that is wrong, while the preview still shows the question', () => {
    for (const [rule, changes, field] of [
      [MOTION, { 'majority-1-1': 'typedAtLeast', 'majority-1-1-amount': '66,7 %' }, 'majority-1-1'],
      [MOTION, { 'majority-1-2': 'overHalf' }, 'majority-1-2'],
      [MOTION, { 'against-1': '3' }, 'against-1'],
      [MOTION, { 'max-1': '2' }, 'max-1'],
      [BUDGET, { 'cost-1-2': '91' }, 'cost-1-2'],
      [BUDGET, { 'budget-1': '1k' }, 'budget-1'],
      [BUDGET, { 'currency-1': '000 EUR' }, 'currency-1'],
      [{ seats: 2, cannotWin: 'C' }, { 'max-1': '2', 'needs-1': 'overHalf' }, 'needs-1'],
      [{ seats: 1, cannotWin: ['A', 'B', 'C'] }, {}, 'cannotWin-1'],
      [{ seats: 1 }, { 'places-1': '1001' }, 'places-1'],
      [{ seats: 1 }, { 'ties-1': 'typed', 'ties-1-order': 'A\nB' }, 'ties-1-order'],
      [{}, { quorum: 'typedAtLeast', 'quorum-amount': '25' }, 'quorum'],
      [{}, { quorum: 'half', ...LOG_IN }, 'eligible'],
    ] as const) {
      const draft = edited(draftWith(rule), changes)
      assert.deepEqual(wrongFields(draft), [field])
      assert.equal(trialElection(draft, 0, TEXTS).questions.length, 1)
    }
  })

  it('are published with an election with an exchange', () =>
    atADesk(async ({ browser }) => {
      const page = await published(browser, { quorum: 'half', ...NO_CODES, access: 'hidden', eligible: '40' })
      assert.match(page, /is published.*motion needs more than half.*Quorum/s)
    }))

  it('need the sum of weights if the listed voters log in', () =>
    atADesk(async ({ browser }) => {
      const { election = '' } = await beginDraft(browser)
      const list = Buffer.from('name,weight\nAda,5\nBo,2')
      const { seen = '' } = formFields((await previewList(browser, { election, list })).text)
      await browser.send('voters', { election, does: 'take', seen })
      const checked = async (weight: string): Promise<string> => {
        const fields = allFields(await wholeForm(browser, election))
        const rule = { 'majority-1-1-base': 'of eligible voters', eligible: '2', 'eligible-weight': weight }
        return (await browser.send('draft', { ...fields, ...WRITTEN, ...rule, ...LOG_IN, does: 'check' }))
          .text
      }
      assertShows(await checked(''), officeTexts.publication.errors.fewEligible({ people: 2, votes: '7' }))
      assertShows(await checked('7'), fieldNamed('plan'), officeTexts.publication.publish)
    }))

  it('get the eligible voters from the list if voters log in, and wait without either', () =>
    atADesk(async ({ browser, chain }) => {
      const { election = '' } = await beginDraft(browser)
      const fields = { ...allFields(await wholeForm(browser, election)), ...WRITTEN, ...LOG_IN }
      const { text } = await browser.send('draft', { ...fields, does: 'check' })
      assertShows(text, officeTexts.draft['eligible-missing'])
      assertLacks(text, fieldNamed('passphrase'))
      const list = Buffer.from('name,weight\nAda,5\nBo,2')
      const { seen = '' } = formFields((await previewList(browser, { election, list })).text)
      await browser.send('voters', { election, does: 'take', seen })
      const shown = formFields((await browser.open(`publish?election=${election}`)).text)
      await browser.send('publish', { ...shown, name: WRITTEN.name, passphrase: PASSPHRASE })
      assert.deepEqual(companionOf(recordOf(chain, election)).rules?.eligible, { people: 2, weight: 7 })
    }))

  it('are published with a poll, shown on the page of each group, and copied to a new draft', () =>
    atADesk(async ({ browser }) => {
      const poll = await published(browser, {
        lists: 'several',
        groups: 'North\nSouth',
        quorum: 'half',
        eligible: '40',
      })
      const [, from = ''] = /election\?election=(\w{30})"/.exec(poll) ?? []
      assert.match((await browser.open(`draft?election=${from}`)).text, /is published.*motion needs.*Quorum/s)
      await browser.send('new', { election: 'a'.repeat(14), from })
      const copy = allFields(await wholeForm(browser, 'a'.repeat(14)))
      assert.deepEqual([copy['decides-1'], copy.quorum, copy.eligible], ['motion', 'half', ''])
    }))
})
