/** Voters who were struck off before their election or ballot paper was corrected. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { isoTime } from '../../../../core/base/index.ts'
import {
  openPapers,
  type PapersScene,
  succeeded,
  WARD_LIST,
  withPapers,
} from '../../../support/desk/ballot-papers.ts'
import { PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { bringList, strike } from '../../../support/desk/registrar.ts'
import { LIST, withSpares } from '../../../support/desk/spares.ts'
import { aPreparation, aRoll, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

/** Makes the codes at the desk, and lets the second registrar sign them. */
async function makeCodes(scene: PapersScene, election: string, list: string): Promise<void> {
  const browser = await scene.restart()
  await bringList(browser, election, list)
  await browser.send('codes', { election, passphrase })
  const made = (name: string): string => join(scene.folder, 'elections', election, 'credentials', name)
  const files =
    election === scene.id ? [made('registers.zip')] : [made('roll.json'), '--register', made('register.csv')]
  const voters = await scene.save('own.csv', list)
  succeeded(await scene.as('registrar 2', 'roll', 'sign', election, ...files, '--voters', voters))
}

async function strikeCy(scene: PapersScene, election: string): Promise<void> {
  const browser = await scene.restart()
  const { text } = await browser.send('paper', { election, does: 'find', name: 'Cy' })
  await browser.send('paper', { election, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
  assert.match(await strike(browser, election), /You have signed for 1 voter/)
}

/** Answers the desk's question, signs, and returns how many voters are named in the copy. */
async function answer(scene: PapersScene, election: string, copy: string, does: string): Promise<number> {
  const { chain } = scene
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
  const browser = await scene.restart()
  assert.match((await browser.open(`paper?election=${election}`)).text, /1 paper voter can.*value="carry"/s)
  await browser.send('paper', { election, does })
  assert.doesNotMatch(await strike(browser, election), /value="carry"/)
  return recordOf(chain, copy).paper?.named ?? 0
}

describe('a paper voter from before a correction', () => {
  for (const counts of [true, false])
    it(`is ${counts ? 'struck off again' : 'left alone'} if the clerk says so @long`, () =>
      withSpares(async (scene) => {
        await makeCodes(scene, scene.uuid, LIST)
        scene.open()
        await strikeCy(scene, scene.uuid)
        const copy = await scene.correct()
        await makeCodes(scene, copy, LIST)
        assert.equal(await answer(scene, copy, copy, counts ? 'carry' : 'no-carry'), Number(counts))
      }))

  it('is struck off the copy of one ballot paper @long', () =>
    withPapers(
      async (scene) => {
        await makeCodes(scene, scene.id, WARD_LIST)
        openPapers(scene)
        await strikeCy(scene, scene.id)
        const { uuid: corrects, name, questions } = scene.records()[0]!.draft
        for (const one of [1, 2])
          succeeded(
            await scene.as(`registrar ${one}`, 'change', 'cancel', corrects, '--reason', 'Typo', '--yes'),
          )
        const times = { opensAt: isoTime(Date.now() + 900_000), closesAt: isoTime(Date.now() + 1_500_000) }
        const file = await scene.save('copy.json', JSON.stringify({ name, questions, corrects, ...times }))
        const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
        const copy: string = JSON.parse(succeeded(drafted)).election
        await makeCodes(scene, copy, WARD_LIST)
        assert.equal(await answer(scene, scene.id, copy, 'carry'), 1)
      },
      { spares: 2 },
    ))
})
