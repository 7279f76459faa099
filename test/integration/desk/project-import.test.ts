/** What the desk tells a clerk about imported projects and their rules. */
import assert from 'node:assert/strict'
import { fieldsIn } from '../../../apps/desk/store/draft.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { anEditor, wrongFields } from '../../support/desk/draft-editor.ts'
import { assertLacks, assertShows, mistakeAt } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'

const LIST = utf8('Name,Cost,Picture\nPark,400,photos\\park.jpg\nPool,700,\nLido,600,\nTrees,50,\n')
const TYPED = { 'budget-1': '1000', 'currency-1': 'EUR', 'projects-1': LIST }

describe('after an import of projects, the desk', () => {
  it("asks about the template's maximum, and names missing pictures", () =>
    atADesk(async (scene) => {
      const { press } = await anEditor(scene, 'budget')
      const { text } = await press('', TYPED)
      assertShows(text, mistakeAt('max-1', texts.projectImport.fewChoices({ max: 3, count: 4 })))
      assertShows(text, mistakeAt('projects-1', 'photos/park.jpg'))
      assertLacks(await press('', { ...TYPED, 'max-1': '2' }), mistakeAt('max-1'))
      assertLacks(await press('save'), '-mistake"')
    }))

  it('keeps a limit while voters are to give points, and says that it does not fit', () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene, 'budget')
      await press('', { ...TYPED, 'spendingMax-1': '900' })
      await press('save', { 'ballot-1': 'points', 'pointsMax-1': '4' })
      assert.deepEqual(wrongFields(stored()), ['spending-1'])
      await press('save', { 'ballot-1': 'ticks' })
      assert.deepEqual([wrongFields(stored()), fieldsIn(stored().questions[0]).spending], [[], { max: 900 }])
    }))

  it('names the rule of funding that is in the way of another', () =>
    atADesk(async (scene) => {
      const { election, press } = await anEditor(scene, 'budget')
      await press('', { ...TYPED, 'partFunding-1': '80' })
      const { text } = await scene.browser.open(`draft?election=${election}&check=yes`)
      assert.match(text, /does not work with “Skip it, and try the next one”/)
    }))
})
