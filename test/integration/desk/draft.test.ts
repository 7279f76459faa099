/** Writing and publishing an election at the desk. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { draftProblems } from '../../../apps/desk/model/draft.ts'
import type { DraftContent } from '../../../apps/desk/store/draft.ts'
import { atADesk, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { beginDraft, DRAFT, dayIn, formFields, WRITTEN, wholeForm } from '../../support/desk/desk-drafts.ts'
import { wrongFields } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertShows, pathOf } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'

const NOW = Date.parse('2027-03-01T12:00Z')

describe('a draft', () => {
  it('can be published if nothing is missing', () => {
    assert.deepEqual(draftProblems(DRAFT, NOW), [])
    const fieldsOf = (changes: Partial<DraftContent>): readonly string[] =>
      wrongFields({ ...DRAFT, ...changes }, NOW)
    const [question] = DRAFT.questions
    assert.deepEqual(fieldsOf({ name: '' }), ['name'])
    assert.deepEqual(fieldsOf({ questions: [{ ...question!, answers: ['Yes', ' yes', ''] }] }), [
      'answer-1-2',
      'answer-1-3',
    ])
    assert.deepEqual(fieldsOf({ opensAt: '08:00' }), ['opens-date'])
    assert.deepEqual(fieldsOf({ opensAt: '2027-02-03 08:00' }), ['opens-date'])
    assert.deepEqual(fieldsOf({ closesAt: '2027-05-03 07:00' }), ['closes-date'])
    // Summer time begins: the clocks skip the hour from 3 to 4.
    assert.deepEqual(fieldsOf({ opensAt: '2027-03-28 03:30' }), ['opens-time'])
  })
})

const draftIn = ({ folder }: DeskScene, uuid = ''): DraftContent =>
  JSON.parse(readFileSync(join(folder, 'elections', uuid, 'draft.json'), 'utf8'))

describe('writing a draft at the desk', () => {
  it('saves with every button, and adds and removes answers', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const fields = await beginDraft(browser)
      assert.equal(fields['answer-1-2'], 'No', 'a form that was sent twice makes one election')
      const added = await browser.send('draft', { ...fields, ...WRITTEN, does: 'add-answer-1' })
      assertShows(added.page, '#answer-1-3')
      const more = { ...formFields(added.text), 'answer-1-3': 'Later', zone: 'Europe/Athens' }
      await browser.send('draft', { ...more, does: 'remove-answer-1-1' })
      const { name, questions, opensAt, timeZone } = draftIn(scene, fields.election)
      assert.deepEqual(questions[0]?.answers, ['No', 'Later'])
      assert.deepEqual([name, opensAt, timeZone], [WRITTEN.name, `${dayIn(20)} 08:00`, 'Europe/Athens'])
    }))

  it('asks voters to rank or to grade the answers, and says what that costs in secrecy', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const answers = { 'question-1': 'Who?', 'answer-1-1': 'Ada', 'answer-1-2': 'Bo', 'answer-1-3': 'Cy' }
      const ranking: Record<string, string> = {
        ...(await beginDraft(browser, 'ranking')),
        ...answers,
        name: 'The board',
      }
      const saved = await browser.send('draft', { ...ranking, 'seats-1': '2', does: 'save' })
      assertShows(saved, texts.draft.counted.published)
      const question = { question: 'Who?', answers: ['Ada', 'Bo', 'Cy'] }
      assert.deepEqual(draftIn(scene, ranking.election).questions, [{ ...question, method: 'stv', seats: 2 }])
      const grades: Record<string, string> = {
        ...(await beginDraft(browser, 'grades')),
        ...answers,
        name: 'The plans',
      }
      assert.match(grades['grades-1'] ?? '', /^Excellent\nGood/)
      const few = await browser.send('draft', { ...grades, ...WRITTEN, 'grades-1': 'Good', does: 'check' })
      assertShows(few, officeTexts.draft['grades-few']())
      await browser.send('draft', { ...formFields(few.text), 'grades-1': 'Good\n\n Bad ', does: 'save' })
      assert.deepEqual(draftIn(scene, grades.election).questions[0], {
        ...question,
        question: WRITTEN['question-1'] ?? 'Who?',
        method: 'majority-judgment',
        grades: ['Good', 'Bad'],
      })
    }))

  it('keeps invisible characters that a text needs, such as marks of direction', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const fields = await beginDraft(browser)
      const name = 'Donau\u00adbrücke \u200f(2027)\u200e "\u200d"'
      const saved = await browser.send('draft', { ...fields, step: 'details', name, does: 'save' })
      assert.equal(formFields(saved.text).name, name)
      assert.equal(draftIn(scene, fields.election).name, name)
    }))

  it('does not undo what another window has saved', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const fields = await beginDraft(browser)
      await browser.send('draft', { ...fields, name: 'First window', does: 'save' })
      const late = await browser.send('draft', {
        ...fields,
        step: 'details',
        name: 'Second window',
        does: 'save',
      })
      assertShows(late, texts.changedElsewhere)
      assert.equal(draftIn(scene, fields.election).name, 'First window')
      const quiet = await browser.send('draft', { ...fields, name: 'Second window', does: 'quietly' })
      assert.deepEqual(JSON.parse(quiet.text), {})
      await browser.send('draft', { ...formFields(late.text), does: 'save' })
      assert.equal(draftIn(scene, fields.election).name, 'Second window')
    }))

  it('keeps what a button did, in whatever order the script saves the same form', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const fields: Record<string, string> = { ...(await beginDraft(browser)), name: 'The bridge' }
      const quiet = (): Promise<unknown> => browser.send('draft', { ...fields, does: 'quietly' })
      const added = browser.send('draft', { ...fields, does: 'add-answer-1' })
      await Promise.all([quiet(), added, quiet()])
      await quiet()
      assertShows((await added).page, '#answer-1-3')
      assert.equal(draftIn(scene, fields.election).questions[0]?.answers?.length, 3)
    }))

  it('ends with publishing, which wants the passphrase, and happens once', () =>
    atADesk(async ({ browser, chain }) => {
      const fields = await beginDraft(browser)
      const { election = '' } = fields
      const empty = await browser.send('draft', { ...fields, does: 'check' })
      assert.equal(empty.status, 422)
      const check = await browser.send('draft', {
        ...formFields(await wholeForm(browser, election)),
        ...WRITTEN,
        does: 'check',
      })
      assert.equal(pathOf(check), 'publish')
      assert.ok(check.text.includes('The &quot;old&quot; &lt;bridge&gt;'))
      const wrong = await browser.send('publish', { election, passphrase: 'wrong' })
      assertShows(wrong, texts.errors['passphrase-wrong'])
      const right = { election, name: WRITTEN.name, passphrase: PASSPHRASE }
      assert.equal(pathOf(await browser.send('publish', right)), 'election')
      assert.equal(recordOf(chain, election).draft.name, WRITTEN.name)
      const { length } = chain.blocks
      assert.equal(pathOf(await browser.send('publish', right)), 'election')
      assertShows(await browser.open(`draft?election=${election}`), texts.draft.isPublished)
      assert.equal(chain.blocks.length, length)
    }))

  it('can begin again with the same questions and voters if the election was abandoned', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      let { browser } = scene
      const fields = await beginDraft(browser)
      const { election = '' } = fields
      await browser.send('draft', { ...fields, ...WRITTEN, does: 'check' })
      const list = await previewList(browser, { election, pasted: 'Name\tCity\nAda\tAthens' })
      await browser.send('voters', { election, does: 'take', seen: formFields(list.text).seen ?? '' })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      extend(chain, [], recordOf(chain, election).draft.opensAt)
      browser = await scene.restart()
      const page = await browser.open(`election?election=${election}`)
      assertShows(page, texts.elections.wasAbandoned)
      const next = formFields(page.text)
      assertShows((await browser.send('new', next)).page, `draft?election=${next.election}`)
      const { questions, opensAt } = draftIn(scene, next.election)
      assert.deepEqual([questions[0]?.question, opensAt], [WRITTEN['question-1'], ''])
      assertShows(await browser.open(`voters?election=${next.election}`), texts.voters.taken({ count: 1 }))
    }))

  it('waits for the network if it is away, and goes on where it was', () =>
    atADesk(async ({ browser, silence, restart }) => {
      const fields = await beginDraft(browser)
      const { election = '' } = fields
      await browser.send('draft', { ...fields, ...WRITTEN, does: 'check' })
      await silence()
      const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      assertShows(sent, texts.errors['no-peer'])
      const page = await (await restart()).open(`election?election=${election}`)
      assertShows(page, texts.network.silent, [texts.elections.next, texts.elections.tasks.publish])
    }))
})
