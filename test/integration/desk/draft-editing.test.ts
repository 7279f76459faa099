/** Pasting and moving answers, moving questions, and copying and deleting drafts. */

import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { draftProblems } from '../../../apps/desk/model/draft.ts'
import { createGroupFolders } from '../../../apps/desk/model/groups.ts'
import { toFieldErrors } from '../../../apps/desk/pages/draft/field-errors.ts'
import { applyDraftForm } from '../../../apps/desk/pages/draft/form.ts'
import { addPastedAnswers } from '../../../apps/desk/pages/draft/paste.ts'
import { type DraftContent, draftContent, NO_HEAD } from '../../../apps/desk/store/draft.ts'
import { ElectionFolder } from '../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { planPublication } from '../../../apps/office/acts/draft/plan.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { DRAFT, formFields, WRITTEN, wholeForm } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, anEditor, editorOf, formFor, wrongFields } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../support/office/publication.ts'

type Typed = Readonly<Record<string, string>>

const PLAIN = { question: 'Q', answers: ['C', 'A', 'B'], blank: false, min: 0, max: 1 }
const BUDGET = { ...PLAIN, budget: 90, currency: 'EUR', costs: [3, 1, 2], tooCostly: 'stop' }
const RANKED = {
  question: 'R',
  answers: ['X', 'Y', 'Z'],
  method: 'scottish-stv',
  seats: 2,
  tieOrder: ['Z', 'X', 'Y'],
}

const draftWith = (questions: readonly object[], more: Partial<DraftContent> = {}): DraftContent =>
  draftContent.parse({ ...DRAFT, questions, ...more })

const pressed = (draft: DraftContent, does: string, typed: Typed = {}): DraftContent =>
  applyDraftForm(addPastedAnswers(formFor(draft, { ...typed, does }), TEXTS).form, draft, {
    texts: TEXTS,
  })

describe('pasted answers', () => {
  const draft = draftWith([{ ...PLAIN, answers: ['Ada', ''] }])
  const box = (text: string, second = 'none'): Typed => ({ 'paste-1': text, 'second-1': second })
  const answersOf = (typed: Typed): unknown => pressed(draft, 'paste-1', typed).questions[0]!.answers

  it('follow the typed ones, and keep their commas, numbers and quotation marks', () => {
    const lines = ['Weiß, Jörg', '1. FC Köln; Süd', '"Yes"', '"Mimi" Rot', '=1+1']
    assert.deepEqual(answersOf(box(`\n${lines.join(' \n\n')}`)), ['Ada', ...lines])
    assert.deepEqual(answersOf(box('•\tBo\n•\tCy\vDi\t')), ['Ada', 'Bo', 'Cy', 'Di'])
  })

  it('have a second column if the clerk says what it means', () => {
    assert.deepEqual(answersOf(box('Bo\t\tLee\nCy', 'answer')), ['Ada', 'Bo Lee', 'Cy'])
    assert.deepEqual(pressed(draftWith([BUDGET]), 'save', box('D\t4\nE\t1.500', 'cost')).questions, [
      { ...BUDGET, answers: ['C', 'A', 'B', 'D', 'E'], costs: [3, 1, 2, 4, '1.500'] },
    ])
  })

  it("keep a word processor's line break inside a statement", () => {
    assert.deepEqual(answersOf(box('Bo\tone\vtwo\u2028three\nCy', 'statement')), [
      'Ada',
      { name: 'Bo', statement: 'one\ntwo\nthree' },
      'Cy',
    ])
  })

  it('stay in their box if they are unclear or too many', () => {
    for (const [typed, reason] of [
      [box('Bo\n\nCy\tLee'), texts.editor.paste.unclear({ line: 3 })],
      [box('\tLee', 'statement'), texts.editor.paste.columns({ line: 1 })],
      [box('Bo\ta\tb', 'statement'), texts.editor.paste.columns()],
      [box('"Bo\nLee"\nCy'), texts.editor.paste.quotes],
      [box('Bo\t"a\nCy\tb"', 'statement'), texts.editor.paste.quotes],
      [box('Bo\vLee\ta', 'statement'), texts.editor.paste.columns({ line: 1 })],
      [box('Bo\ta\vCy\tb', 'statement'), texts.editor.paste.columns()],
      [box('Bo\t4', 'cost'), texts.editor.paste.noBudget],
      [box('Bo\t1.500 €\nCy\t700 €\n\nSum\t2.200 €', 'cost'), texts.editor.paste.total({ line: 4 })],
      [box('All\t0.30\nBo\t0.10\nCy\t0.20', 'cost'), texts.editor.paste.total({ line: 1 })],
      [box('Bo\n'.repeat(256)), 256],
    ] as const) {
      const { form, errors } = addPastedAnswers(formFor(draft, typed), TEXTS)
      assertShows(errors['paste-1']!, reason)
      assert.deepEqual([form.exact('paste-1'), form.text('answer-1-2')], [typed['paste-1'], ''])
    }
    assert.deepEqual(addPastedAnswers(formFor(draft, box('Bo\n'.repeat(255))), TEXTS).errors, {})
  })
})

describe('party lists', () => {
  const listsWith = (candidates: readonly string[]): DraftContent =>
    draftWith([
      {
        question: 'Q',
        lists: [
          { name: 'Red', candidates },
          { name: 'Blue', candidates: ['Bo'] },
        ],
      },
    ])

  it('get no rule that the clerk has not chosen', () => {
    const draft = listsWith(['Ada'])
    assert.deepEqual(pressed(draft, 'save').questions, draft.questions)
    assert.deepEqual(draftProblems(draft, 0), [])
  })

  it('show in the form what would keep them from being published', () => {
    const wrongIn = (names: readonly string[]): readonly string[] => wrongFields(listsWith(names))
    const many = Array.from({ length: 254 }, (_, k) => `Ada ${k}`)
    assert.deepEqual(wrongIn(['Red']), [])
    assert.deepEqual(wrongIn(['Ada', 'Ada']), ['answer-1-1-2'])
    assert.deepEqual(wrongIn([]), ['answer-1-1'])
    assert.deepEqual(wrongIn(many), ['question-1'])
    assert.deepEqual(wrongIn(many.slice(1)), [])
  })
})

describe('editing a draft', () => {
  it('moves costs and the sides of a motion with their answers', () => {
    const draft = draftWith([BUDGET])
    assert.deepEqual(pressed(draft, 'up-answer-1-3').questions, [
      { ...BUDGET, answers: ['C', 'B', 'A'], costs: [3, 2, 1] },
    ])
    assert.deepEqual(pressed(draft, 'sort-1').questions, [
      { ...BUDGET, answers: ['A', 'B', 'C'], costs: [1, 2, 3] },
    ])
    for (const does of ['up-answer-1-1', 'down-answer-1-3', 'down-answer-1-9'])
      assert.deepEqual(pressed(draft, does).questions, [BUDGET])
    const motion = {
      ...PLAIN,
      motion: { for: 'C', against: 'A' },
      majority: ['more than 1/2 of valid votes'],
    }
    assert.deepEqual(pressed(draftWith([motion]), 'down-answer-1-1').questions, [
      { ...motion, answers: ['A', 'C', 'B'] },
    ])
  })

  it('keeps the order for ties when an answer moves or goes', () => {
    const draft = draftWith([RANKED])
    assert.deepEqual(pressed(draft, 'up-answer-1-2').questions, [{ ...RANKED, answers: ['Y', 'X', 'Z'] }])
    assert.deepEqual(pressed(draft, 'remove-answer-1-1').questions, [
      { ...RANKED, answers: ['Y', 'Z'], tieOrder: ['Z', 'Y'] },
    ])
  })

  it('moves a question with the settings of its file, even if the form is sent twice', () => {
    const draft = draftWith([PLAIN, RANKED])
    const form = formFor(draft, { does: 'up-question-2' })
    const once = applyDraftForm(form, draft, { texts: TEXTS })
    assert.deepEqual(once.questions, [RANKED, PLAIN])
    assert.deepEqual(applyDraftForm(form, once, { texts: TEXTS }), once)
  })

  it('brings back removed answers, questions and papers, also after a restart, and keeps later edits', () =>
    atADesk(async (scene) => {
      const { election, path, press, stored } = await anEditor(scene)
      const motion = {
        ...PLAIN,
        motion: { for: 'A', against: 'B' },
        majority: ['more than 1/2 of valid votes'],
      }
      const questions = [{ ...BUDGET, question: 'Money' }, motion, RANKED, { ...PLAIN, question: 'Last' }]
      const paperHeads = [
        { ...NO_HEAD, name: 'Town' },
        NO_HEAD,
        { name: 'North', column: 'Ward', values: ['1'] },
        NO_HEAD,
      ]
      writeFileSync(join(path, 'draft.json'), JSON.stringify({ ...stored(), questions, paperHeads }))

      const removals = ['answer-1-2', 'answer-2-2', 'question-4', 'question-2', 'question-1']
      for (const item of removals) await press(`remove-${item}`)
      await press('save', { 'question-1': 'Edited' })
      assert.equal(stored().questions.length, 1)

      const later = { ...scene, browser: await scene.restart() }
      assertShows(await wholeForm(later.browser, election), 'value="restore"', 'Money')
      for (const _ of removals) await editorOf(later, election).press('restore')
      assert.deepEqual(stored().questions, questions.with(2, { ...RANKED, question: 'Edited' }))
      assert.deepEqual(stored().paperHeads, paperHeads)
      assertLacks(await wholeForm(later.browser, election), 'value="restore"')
    }))

  it('never moves a question to the voters of another ballot paper', () => {
    const draft = draftWith(
      ['a', 'b', 'c'].map((question) => ({ ...PLAIN, question })),
      {
        paperHeads: [
          { ...NO_HEAD, name: 'Town ' },
          NO_HEAD,
          { name: 'North', column: 'Ward', values: ['1'] },
        ],
      },
    )
    const orderAfter = (does: string, typed?: Typed): string => {
      const { questions, paperHeads } = pressed(draft, does, typed)
      return questions.map(({ question }, i) => `${paperHeads![i]!.name}:${question}`).join(' ')
    }
    assert.equal(orderAfter('up-question-2'), 'Town:b :a North:c')
    assert.equal(orderAfter('down-question-2'), 'North:c Town:a :b')
    assert.equal(orderAfter('up-question-3', { 'paper-1': '' }), 'North:c :a :b')
  })

  it('keeps translations with their texts, and asks before it drops one', () => {
    const draft = draftWith([PLAIN], { translations: { de: { A: 'a', C: 'c' } } })
    assert.deepEqual(draftProblems(pressed(draft, 'sort-1'), 0), [])
    const changed = pressed(draft, 'save', { 'answer-1-1': 'D' })
    assert.deepEqual(wrongFields(changed), ['drop-translations'])
    assert.deepEqual(pressed(changed, 'drop-translations').translations, { de: { A: 'a' } })
  })

  it('says at its field by how many characters an answer is too long', () => {
    const answers = ['ж'.repeat(512), 'ж'.repeat(513)]
    assert.deepEqual(toFieldErrors(TEXTS, draftProblems(draftWith([{ ...PLAIN, answers }]), 0)), {
      'answer-1-2': 'Answer 2: This text is too long. Shorten it by one character.',
    })
  })
})

describe('drafts at the desk', () => {
  for (const [kind, typed] of Object.entries<Typed>({
    election: {},
    poll: { lists: 'several', groups: 'North\nSouth' },
    series: { lists: 'papers', 'paper-1': 'Chair', 'paper-2': 'Board', 'column-2': 'Ward', 'values-2': '1' },
  }))
    it(`copy a published ${kind} with two ranked offices, and warn of the equal name`, () =>
      atADesk(async (scene) => {
        const editor = await anEditor(scene, 'ranking')
        await editor.press('add-question', { 'paste-1': 'A\nB\nC', template: 'ranking' })
        await editor.press('save', {
          ...typed,
          'question-2': 'Board?',
          'paste-2': 'D\nE\nF',
          'seats-2': '2',
        })
        const id = (await editor.publish()).page.split('=')[1]!
        const outline = ({ name, questions, electorates, paperHeads }: DraftContent): unknown => [
          [name, electorates, paperHeads],
          questions.map(({ answers, method }) => [answers, method]),
        ]
        const original = outline(editor.stored())
        assert.deepEqual(outline((await aCopyOf(scene, id)).stored()), original)
        rmSync(join(scene.folder, 'elections'), { recursive: true })
        const copy = await aCopyOf(scene, id)
        assert.deepEqual([outline(copy.stored()), copy.stored().opensAt], [original, ''])
        assertShows(await copy.press('check', WRITTEN), officeTexts.publish.draftedTwice)
      }))

  it('do not copy the name of the administrator from the network', () =>
    atADesk(async (scene) => {
      const { election, path, stored, publish } = await anEditor(scene)
      writeFileSync(join(path, 'draft.json'), JSON.stringify({ ...stored(), administrator: 'Sparta' }))
      await publish()
      rmSync(path, { recursive: true })
      assert.ok(!('administrator' in (await aCopyOf(scene, election)).stored()))
    }))

  it('are deleted with the folders of their groups, unless a group is published', () =>
    atADesk(async (scene) => {
      const elections = join(scene.folder, 'elections')
      const { election, path, press, stored, publish } = await anEditor(scene)
      await press('save', { lists: 'several', groups: 'North\nSouth' })
      await publish()
      const published = readdirSync(elections)
      const refused = await anEditor(scene)
      await refused.press('save', { lists: 'several', groups: 'East\nWest' })
      const desk = await DeskFolder.open(scene.folder)
      const folder = new ElectionFolder(desk, refused.election)
      const draft = await folder.draft.read()
      const plan = unwrap(await planPublication({ ...draft, uuid: undefined }, aPlanContext(scene.chain)))
      await createGroupFolders(desk, folder, draft, plan, toHex(keyOf('administrator 1')))
      await scene.browser.send('delete-draft', { election: refused.election })
      assert.deepEqual(readdirSync(elections), published)
      // After an interrupted publication and its opening, the clerk can make the draft a single election.
      writeFileSync(
        join(path, 'draft.json'),
        JSON.stringify({ ...stored(), opensAt: '', electorates: undefined }),
      )
      assertShows(await scene.browser.send('delete-draft', { election }), texts.editor.delete.refused)
    }))

  it('are deleted with their lists after a preview, but never once they are published', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      const { election, path } = await anEditor(scene)
      const stale = formFields(await wholeForm(browser, election))
      await previewList(browser, { election, list: utf8('Name\nAda\nBo\n') })
      assertShows(await browser.open(`delete-draft?election=${election}`), [texts.editor.delete.lists, 1])
      await browser.send('delete-draft', { election })
      await browser.send('draft', { ...stale, does: 'quietly' })
      assert.equal(existsSync(path), false)
      const other = await anEditor(scene)
      await other.publish()
      assert.equal(recordOf(scene.chain, other.election).draft.name, WRITTEN.name)
      await scene.silence()
      const refused = await (await scene.restart()).send('delete-draft', { election: other.election })
      assertShows(refused, texts.editor.delete.refused)
      assert.ok(existsSync(other.path))
    }))
})
