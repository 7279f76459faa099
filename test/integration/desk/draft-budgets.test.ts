/** A clerk drafts a city's budget at the desk. */
import assert from 'node:assert/strict'
import { type DraftContent, finishedQuestions } from '../../../apps/desk/store/draft.ts'
import { tabulate, utf8 } from '../../../core/base/index.ts'
import type { BudgetRule } from '../../../core/election/rules/index.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { aCopyOf, anEditor, wrongFields } from '../../support/desk/draft-editor.ts'

const MONEY = { 'budget-1': '1000', 'currency-1': 'EUR' }
const LIST = utf8('Name,Cost,Category\nPark,400,Green\nPool,700,Sport\nLido,600,Sport\n')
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
      assert.match(
        (await scene.browser.open(`publish?election=${election}`)).text,
        /may cost at most 1,000 EUR/,
      )
      assert.match((await publish()).text, /Upcoming/)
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
      assert.match((await publish()).text, /Upcoming/)
    }))

  it('keeps the form, and names the row, if a list is refused', () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene, 'budget')
      const { text } = await press('', { ...MONEY, 'projects-1': utf8('Name,Cost\nPark,much\n') })
      assert.match(text, /id="projects-1-mistake">[^<]*Row 2 needs a name/)
      assert.ok(JSON.stringify(stored()).includes('"budget":1000'))
    }))
})
