/** How the desk carries voters on paper into a corrected copy. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { paperFileOf } from '../../../../apps/desk/store/paper.ts'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { type PapersScene, succeeded, WARD_LIST } from '../../../support/desk/ballot-papers.ts'
import {
  answer,
  beginCount,
  correctPaper,
  makeCodes,
  makeKey,
  registerOf,
  see,
  strikeCy,
  strikeElsewhere,
  tickCy,
  withCorrectedElection,
  withCorrectedPaper,
  withOpenPapers,
} from '../../../support/desk/corrections.ts'
import { strike } from '../../../support/desk/registrar.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertLacks, assertShows } from '../../../support/desk/shows.ts'
import { LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { texts } from '../../../support/desk/texts.ts'
import { extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

const withPapersOpen = sharedScene<[PapersScene]>(withOpenPapers)
const withCopy = sharedScene<[SparesScene, string]>(withCorrectedElection)
const withRenamedVoter: typeof withCopy = (use) => withCorrectedElection(use, LIST.replace('Cy', 'Cy Lee'))
const withCopyOfPaper = sharedScene(withCorrectedPaper)

describe('a paper voter from before a correction', () => {
  for (const counts of [true, false])
    it(`is ${counts ? 'struck off again' : 'left alone'} if the clerk says so`, () =>
      withCopy(async (scene, copy) => {
        assert.equal(await answer(scene, copy, copy, counts ? 'carry' : 'no-carry'), Number(counts))
      }))

  it('is struck off the open papers at once, and off the copy when it is ready', () =>
    withPapersOpen(async (scene) => {
      const copy = await correctPaper(scene)
      await strikeCy(scene, scene.id)
      assert.equal(namedIn(scene.records()[2]!), 1)
      assert.equal(await answer(scene, scene.id, copy, 'carry'), 1)
    }))

  it('who must vote again stays on the copy if the tick was not signed yet', () =>
    withPapersOpen(async (scene) => {
      await tickCy(scene, scene.id)
      assert.equal(await answer(scene, scene.id, await correctPaper(scene), 'no-carry'), 0)
    }))

  it("who must vote again stays on the copy if a command reads the desk's file", () =>
    withPapersOpen(async (scene) => {
      const { id, chain } = scene
      await strikeCy(scene, id)
      const earlier = await see(scene, 'paper-file', id)
      const copy = await correctPaper(scene)
      await answer(scene, id, copy, 'no-carry')
      const text = await see(scene, 'paper-file', id)
      const options = ['--yes', ...registerOf(scene, id), ...registerOf(scene, copy)]
      const run = async (name: string, list: string): Promise<string> =>
        succeeded(
          await scene.as('registrar 2', 'roll', 'strike', id, await scene.save(name, list), ...options),
        )
      await assert.rejects(run('unread.csv', text.replace('copies', 'remark')), /needs a newer psephos/)
      await run('desk.csv', text)
      const alone = [copy, await scene.save('desk.csv', text), '--yes', ...registerOf(scene, copy)]
      succeeded(await scene.as('registrar 2', 'roll', 'strike', ...alone))
      await run('earlier.csv', earlier)
      await run('older.csv', earlier.replace(/,\w*$/gm, ''))
      assert.equal(recordOf(chain, copy).paper, undefined)
      assert.deepEqual(scene.records()[2]!.paper?.lists.slice(0, 2), [1, 1])
      await run('plain.csv', 'Name\nCy\nBen\n')
      assert.equal(namedIn(recordOf(chain, copy)), 1)
      await strikeElsewhere(scene, copy, 'Cy')
      assert.equal(namedIn(recordOf(chain, copy)), 2)
    }))

  it('who must vote again is struck off the copy by a later file, but not by an earlier one', () =>
    withPapersOpen(async (scene) => {
      const { id: election, chain } = scene
      await strikeCy(scene, election)
      const earlier = await see(scene, 'paper-file', election)
      const copy = await correctPaper(scene)
      await answer(scene, election, copy, 'no-carry')
      const browser = await scene.restart()
      const namedAfter = async (text: string): Promise<number> => {
        await browser.send('paper', { election, does: 'take-over', file: Buffer.from(text) })
        await strike(browser, election)
        return namedIn(recordOf(chain, copy))
      }
      assert.equal(await namedAfter(earlier), 0)
      const ofOlderDesk = earlier.replace(/,\w*$/gm, '')
      assert.equal(await namedAfter(ofOlderDesk), 0)
      assertShows(await browser.open(`paper?election=${election}`), 'value="carry"', 'Cy')
      await browser.send('paper', { election, does: 'no-carry' })
      assert.equal(await namedAfter(earlier.replace(/none$/m, `${copy}=yes`)), 1)
    }))

  it('is asked about for each of two copies', () =>
    withCopyOfPaper(async (scene, first) => {
      const { id: election, chain } = scene
      const copies = [first, await correctPaper(scene, 2, WARD_LIST.replace(/^.*(Ada|Ben).*\n/gm, ''))]
      for (const copy of copies) makeKey(scene, copy)
      const browser = await scene.restart()
      for (const does of ['carry', 'no-carry']) {
        const { text } = await browser.open(`paper?election=${election}`)
        await browser.send('paper', {
          election,
          does,
          copy: /name="copy" value="(\w+)"/.exec(text)?.[1] ?? '',
        })
      }
      await strike(browser, election)
      assert.deepEqual(
        copies.map((copy) => namedIn(recordOf(chain, copy))),
        [1, 0],
      )
    }))

  it('is still asked about during the count at a desk without ticks', () =>
    withSpares(async (scene) => {
      await makeCodes(scene, scene.uuid, LIST)
      scene.open()
      await strikeElsewhere(scene, scene.uuid, 'Cy')
      const copy = await scene.correct()
      await makeCodes(scene, copy, LIST)
      makeKey(scene, copy)
      extend(scene.chain, [], recordOf(scene.chain, copy).draft.opensAt)
      beginCount(scene, copy)
      assertShows(await see(scene, 'paper', copy), 'value="carry"')
      await (await scene.restart()).send('paper', { election: copy, does: 'no-carry' })
      assertLacks(await see(scene, 'paper', copy), 'value="carry"')
    }))

  for (const isRenamed of [false, true])
    it(`is looked for after the closing if ${isRenamed ? 'the name is unclear' : 'no clerk has decided'}`, () =>
      (isRenamed ? withRenamedVoter : withCopy)(async (scene, copy) => {
        makeKey(scene, copy)
        extend(scene.chain, [], recordOf(scene.chain, copy).draft.opensAt)
        const carry = async () => (await scene.restart()).send('paper', { election: copy, does: 'carry' })
        if (isRenamed) await carry()
        beginCount(scene, copy)
        assertLacks(await see(scene, 'election', copy), texts.elections.nothing)
        const page = await see(scene, 'paper', copy)
        assertShows(page, isRenamed ? texts.paper.stillUnclear : 'value="carry"', 'Cy')
        await (isRenamed ? tickCy(scene, copy, /name="unclear" value="([^"]+)"/.exec(page)![1]) : carry())
        assertShows(await see(scene, 'paper', copy), texts.paper.late({ count: 1 }), 'value="twice"')
      }))

  it('is a task on the copy although the clerk dismissed as many strikes of the original', () =>
    withPapersOpen(async (scene) => {
      const { id: election } = scene
      await strikeElsewhere(scene, election, 'Cy')
      const counters = /name="counters" value="([^"]+)"/.exec(await see(scene, 'paper', election))![1]!
      await (await scene.restart()).send('paper', { election, does: 'dismiss', counters })
      const copy = await correctPaper(scene)
      await answer(scene, election, copy, 'no-carry')
      await strikeElsewhere(scene, copy, 'Ben')
      assertShows(await see(scene, 'paper', election), texts.paper.atRisk({ count: 1 }))
    }))

  it('who must vote again is struck off the copy only by a new tick', () =>
    withCopyOfPaper(async (scene, copy) => {
      const { id: election, chain } = scene
      assert.equal(await answer(scene, election, copy, 'no-carry'), 0)
      const file = Buffer.from(await see(scene, 'paper-file', election))
      // Act as a desk that has not signed for this voter yet.
      await paperFileOf({ path: join(scene.folder, 'elections', election) }).change((all) => ({
        ...all,
        sent: [],
      }))
      const browser = await scene.restart()
      await browser.send('paper', { election, does: 'take-over', file })
      assertShows(await strike(browser, election), texts.paper.struck({ count: 1 }))
      assert.equal(recordOf(chain, copy).paper, undefined)
      await strikeCy(scene, election)
      assert.equal(namedIn(recordOf(chain, copy)), 1)
    }))
})
