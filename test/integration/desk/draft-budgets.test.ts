/** A clerk drafts a city's budget at the desk. */
import assert from 'node:assert/strict'
import { type DraftContent, finishedQuestions } from '../../../apps/desk/store/draft.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { tabulate } from '../../../core/base/lists.ts'
import type { BudgetRule } from '../../../core/election/rules/types.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { wholeForm } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, allFields, anEditor, wrongFields } from '../../support/desk/draft-editor.ts'
import { assertShows, mistakeAt } from '../../support/desk/shows.ts'
import { changeTexts, officeTexts, ruleTexts, texts } from '../../support/desk/texts.ts'
import { aPortrait } from '../../support/ledger/appearance.ts'

const MONEY = { 'budget-1': '1000', 'currency-1': 'EUR' }
const LIST = utf8('Name,Cost,Category\nPark,400,Green\nPool,700,Sport\nLido,600,Sport\n')
const PABULIB = utf8(
  'META\nkey;value\nbudget;900\ncurrency;PLN\nvote_type;approval\nrule;greedy\nmax_sum_cost;800\n' +
    'categories;"green; blue,sport"\nbudget_per_category;400,500\nPROJECTS\nproject_id;cost;name;category\n' +
    '1;400;Park;"green; blue"\n2;500;Pool;sport\nVOTES\nvoter_id;vote\n1;1\n',
)
const noteIn = ({ text }: { readonly text: string }) =>
  /id="projects-1-mistake">([^<]*)/.exec(text)?.[1] ?? ''
const ruleOf = (draft: DraftContent) => finishedQuestions(draft).rules?.questions[0] as BudgetRule

describe("a city's budget at the desk", () => {
  it('keeps limits and groups with their projects, also after a second import and in a copy', () =>
    atADesk(async (scene) => {
      const { election, press, stored, publish } = await anEditor(scene, 'budget')
      await press('', { ...MONEY, 'projects-1': LIST })
      const limits = {
        'spendingMax-1': '1000',
        'categoriesChoicesMax-1-2': '1',
        'categoriesBudget-1-1': '450',
      }
      await press('up-answer-1-2', {
        ...limits,
        'excludes-1-2': 'a',
        'excludes-1-3': 'A',
        'answer-1-3': 'Lake',
      })
      await press('', { 'projects-1': utf8('Name,Cost\nPark,350\nTrees,50\n') })

      const { costs, spending, categories, exclusive } = ruleOf(stored())
      assert.deepEqual([costs, spending, exclusive], [[700, 350, 600, 50], { max: 1000 }, [[0, 2]]])
      assert.deepEqual(categories, [
        { name: 'Sport', projects: [0, 2], choices: { max: 1 } },
        { name: 'Green', projects: [1], amount: 450 },
      ])
      assertShows(
        await scene.browser.open(`publish?election=${election}`),
        ruleTexts.budgets.spending.max({ amount: '1,000 EUR' }),
      )
      assertShows(await publish(), changeTexts.stages.coming)
      const copy = await aCopyOf(scene, election)
      await copy.press('save')
      assert.deepEqual(ruleOf(copy.stored()), ruleOf(stored()))
    }))

  it('has each kind of ballot, and shows each mistake at a field of the form', () =>
    atADesk(async (scene) => {
      const { election, press, stored } = await anEditor(scene, 'budget')
      await press('', { ...MONEY, 'projects-1': LIST })
      const steps: readonly (readonly [Record<string, string>, ...string[]])[] = [
        [{ 'ballot-1': 'points' }, 'pointsMax-1'],
        [{ 'pointsMax-1': '10', 'maxPerProject-1': '2' }, 'maxPerProject-1'],
        [{ 'maxPerProject-1': '4' }],
        [{ 'ballot-1': 'ranks', 'max-1': '2', 'placeValues-1': '1, 2' }, 'publicBallots-1', 'placeValues-1'],
        [{ 'placeValues-1': '2, 1', 'public-1': 'yes' }],
        [{ 'ballot-1': 'shares', 'categoriesBudget-1-1': '500' }, 'ballot-1'],
        [{ 'categoriesBudget-1-1': '', 'categoriesSpendingMin-1-2': 'x' }, 'categoriesSpendingMin-1-2'],
        [{ 'categoriesSpendingMin-1-2': '', 'spendingMax-1': '300' }, 'spending-1'],
        [{ 'spendingMax-1': '', 'excludes-1-1': '1' }, 'exclusive-1'],
        [{ 'excludes-1-1': '' }],
        [{ 'ballot-1': 'ticks', 'partFunding-1': '80' }, 'partFunding-1'],
        [{ 'tooCostly-1': 'stop', 'leastProjects-1': '2' }],
      ]
      for (const [typed, ...wrong] of steps) {
        await press('save', typed)
        assert.deepEqual(wrongFields(stored()), wrong, JSON.stringify(typed))
        const { text } = await scene.browser.open(`draft?election=${election}&check=yes`)
        for (const name of wrong) assert.ok(text.includes(`id="${name}-mistake"`), name)

        const before = stored()
        await press('save')
        assert.deepEqual(stored(), before)
      }
    }))

  it('refuses a malformed Pabulib file in Japanese, with its line and its value', () =>
    atADesk(async (scene) => {
      const { election, press } = await anEditor(scene, 'budget')
      await scene.browser.send('language', { language: 'ja', place: `draft?election=${election}` })
      const malformed = utf8(new TextDecoder().decode(PABULIB).replace(/1;1\n$/, '1;77\n'))
      const { text } = await press('', { 'projects-1': malformed })
      assert.match(text.replace(/<\/?bdi>|\p{Cf}/gu, ''), /16行目.事業「77」はありません/)
      assert.doesNotMatch(text, /there is no project/i)
    }))

  it('takes 240 projects and their rules from a Pabulib file', () =>
    atADesk(async (scene) => {
      const { press, stored, publish } = await anEditor(scene, 'budget')
      const meta = 'META\nkey;value\nbudget;5000\ncurrency;PLN\nvote_type;approval\nrule;equalshares'
      const rows = tabulate(240, (i) => `${i};${100 + i};Project ${i}`).join('\n')
      await press('', {
        'projects-1': utf8(`${meta}\nPROJECTS\nproject_id;cost;name\n${rows}\nVOTES\nvoter_id;vote\n1;0\n`),
      })
      assert.deepEqual(wrongFields(stored()), ['publicBallots-1'])

      await press('save', { 'public-1': 'yes' })
      assert.deepEqual([ruleOf(stored()).amount, ruleOf(stored()).ballot?.projects.length], [5000, 240])
      assertShows(await publish(), changeTexts.stages.coming)
    }))

  it("applies a file's rules beside a typed amount, and says if it does not, or replaces typed ones", () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene, 'budget')
      assert.equal(noteIn(await press('', { ...MONEY, 'projects-1': PABULIB })), '')
      const { amount, currency, spending } = ruleOf(stored())
      assert.deepEqual([amount, currency, spending], [1000, 'EUR', { max: 800 }])
      assertShows(
        noteIn(await press('', { 'spendingMax-1': '700', 'projects-1': PABULIB })),
        texts.budgets.file.rulesUnused,
      )
      assert.deepEqual(ruleOf(stored()).spending, { max: 700 })

      const other = await anEditor(scene, 'budget')
      assertShows(
        noteIn(await other.press('', { 'ballot-1': 'points', 'projects-1': PABULIB })),
        texts.budgets.file.rulesReplaced,
      )
      assert.equal(ruleOf(other.stored()).ballot, undefined)
    }))

  it("keeps a category's limits if its name has a semicolon, changes, or loses its projects", () =>
    atADesk(async (scene) => {
      const { election, press, stored } = await anEditor(scene, 'budget')
      await press('', { 'projects-1': PABULIB })
      await press('save', { 'category-1-2': 'Sports' })
      assert.deepEqual(ruleOf(stored()).categories, [
        { name: 'green; blue', projects: [0], amount: 400 },
        { name: 'Sports', projects: [1], amount: 500 },
      ])

      await press('', { 'projects-1': utf8('Name,Cost,Category\nPool,500,Water\n') })
      await press('save')
      const { text } = await scene.browser.open(`draft?election=${election}&check=yes`)
      assertShows(text, mistakeAt('categories-1', officeTexts.draft['category-empty']({ name: 'Sports' })))
      await press('save', { 'categoriesBudget-1-3': '' })
      assert.deepEqual(wrongFields(stored()), [])
    }))

  it('recognises projects of one name in a second import, or refuses it', () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene, 'budget')
      const send = (rows: string) => press('', { ...MONEY, 'projects-1': utf8(`Name,Cost\n${rows}`) })
      await send('Bench,100\nBench,200\nPark,300\n')
      await send('Pool,50\nBench,100\nBench,200\nPark,300\n')
      assertShows(noteIn(await send('Bench,70\nBench,100\nBench,200\n')), 'Bench (2), Bench (3)')
      assert.deepEqual(ruleOf(stored()).costs, [100, 200, 300, 50])
    }))

  it('gives no project a picture whose name two folders have, and adds the others in spite of that note', () =>
    atADesk(async (scene) => {
      const { election, stored } = await anEditor(scene, 'budget')
      const list = 'Name,Cost,Picture\nPark,1,park/a.jpg\nPool,2,pool/a.jpg\nLido,4,b.jpg\n'
      const files = [
        new File([list], 'list.csv'),
        ...['a.jpg', 'b.jpg'].map((name) => new File([Buffer.from(aPortrait(0))], name)),
      ]
      const fields = allFields(await wholeForm(scene.browser, election))
      await scene.browser.send('draft', { ...fields, 'projects-1': files })
      assertShows(
        noteIn(await scene.browser.open(`draft?election=${election}&step=ballot`)),
        'park/a.jpg, pool/a.jpg',
      )
      assert.deepEqual(
        stored().questions[0]!.answers!.map((answer) => typeof answer),
        ['string', 'string', 'object'],
      )
    }))

  it('keeps the form, and names the row, if a list is refused', () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene, 'budget')
      const { text } = await press('', { ...MONEY, 'projects-1': utf8('Name,Cost\nPark,much\n') })
      assertShows(text, mistakeAt('projects-1', officeTexts.projects.incomplete({ line: 2 })))
      assert.ok(JSON.stringify(stored()).includes('"budget":1000'))
    }))
})
