/** Lists of polling stations that reach the desk after a correction. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { paperFileOf } from '../../../../apps/desk/store/paper.ts'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { draftedAt } from '../../../../core/ledger/protocol-version.ts'
import { type PapersScene, WARD_LIST } from '../../../support/desk/ballot-papers.ts'
import {
  answer,
  bring,
  correctPaper,
  makeCodes,
  makeKey,
  namedAfterSigning,
  press,
  preview,
  strikeCy,
  tickCy,
  withCorrectedElection,
  withCorrectedPaper,
  withOpenPapers,
} from '../../../support/desk/corrections.ts'
import { PASSPHRASE } from '../../../support/desk/desk.ts'
import { formFields } from '../../../support/desk/desk-drafts.ts'
import { strike } from '../../../support/desk/registrar.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertLacks, assertShows } from '../../../support/desk/shows.ts'
import { LIST, type SparesScene } from '../../../support/desk/spares.ts'
import { texts } from '../../../support/desk/texts.ts'
import { recordOf } from '../../../support/ledger/ledger-builders.ts'

describe('a list that comes after paper ballots were ruled out', () => {
  /** Corrects a copy, and returns the new copy. */
  async function correct(scene: SparesScene, corrects: string): Promise<string> {
    const copy = await scene.correct({}, corrects)
    await makeCodes(scene, copy, LIST)
    return copy
  }

  /** Rules out Cy's paper ballot in a copy with the voters of `list`. */
  function withCopyFor(use: (scene: SparesScene, copy: string) => Promise<void>, list = LIST): Promise<void> {
    return withCorrectedElection(async (scene, copy) => {
      await answer(scene, copy, copy, 'no-carry')
      await use(scene, copy)
    }, list)
  }
  const withCopy = sharedScene<[SparesScene, string]>(withCopyFor)

  /** Rules out Cy's paper ballot on the first ballot paper. */
  const withCopyOfPaper = sharedScene<[PapersScene, string]>((use) =>
    withCorrectedPaper(async (scene, copy) => {
      await answer(scene, scene.id, copy, 'no-carry')
      await use(scene, copy)
    }),
  )

  it('strikes off no earlier voter whose name has changed', () =>
    withCopyFor(
      async (scene, copy) => {
        assertShows(await bring(scene, copy, 'No', 'Cy Lee', 'Ben'), texts.paper.laterList())
        await bring(scene, copy, 'Yes', 'Ben')
        assert.deepEqual(await namedAfterSigning(scene, copy), [1])
      },
      LIST.replace('Cy,13', 'Cy Lee,13'),
    ))

  it('leaves an unclear name to search for only after the answer Yes', () =>
    withCopy(async (scene, copy) => {
      assertLacks(await bring(scene, copy, 'No', 'Sy'), texts.paper.stillUnclear)
      assertShows(await bring(scene, copy, 'Yes', 'Sy'), texts.paper.stillUnclear)
      await tickCy(scene, copy, 'Sy')
      assert.deepEqual(await namedAfterSigning(scene, copy), [1])
    }))

  it('needs its own answer, which holds only for the list in the preview', () =>
    withCopy(async (scene, election) => {
      await bring(scene, election, 'No', 'Cy', 'Ben')
      const browser = await scene.restart()
      const first = await preview(browser, election, 'Ben')
      const second = await preview(browser, election, 'Cy', 'Ben', 'Ada')
      assertLacks(second, texts.paper.allBefore())
      assertShows(await press(browser, first, 'Yes'), texts.paper.whenQuestion())
      await browser.send('paper', { election, does: 'take', seen: formFields(second).seen! })
      await browser.send('paper', { election, does: 'take', seen: formFields(second).seen!, since: '0' })
      assertShows(await press(browser, second, 'No'), texts.paper.nobodyWaiting)
    }))

  it('strikes off a voter who has voted on paper again, despite unknown fields in the file', () =>
    withCopy(async (scene, copy) => {
      await (await scene.restart()).post('unlock', { passphrase: PASSPHRASE })
      const file = paperFileOf({ path: join(scene.folder, 'elections', copy) })
      await file.change((all) => ({ ...all, again: ['00'], ruledOut: [{ name: 'Cy', about: '13' }] }))
      await bring(scene, copy, 'Yes', 'Cy', 'Ben')
      assert.deepEqual(await namedAfterSigning(scene, copy), [2])
    }))

  for (const does of ['carry', 'no-carry'])
    it(`is dated by the last correction that ruled out ballots, after "${does}" in a second copy`, () =>
      withCopy(async (scene, first) => {
        await strikeCy(scene, first)
        const second = await correct(scene, first)
        await answer(scene, second, second, does)
        const time = draftedAt(recordOf(scene.chain, does === 'carry' ? first : second))
        const browser = await scene.restart()
        const page = await preview(browser, second, 'Cy', 'Ben')
        assert.match(page, new RegExp(`value="${time}"[^>]*>Yes`))
        await press(browser, page, 'Yes')
        assert.deepEqual(await namedAfterSigning(scene, second), [2])
      }))

  it('is not read before the clerk has decided on a second copy, although no voter of the first is known', () =>
    withCopy(async (scene, first) => {
      const second = await correct(scene, first)
      makeKey(scene, second)
      const browser = await scene.restart()
      assertShows(await preview(browser, second, 'Ben'), 'value="no-carry"')
      const { text } = await browser.send('paper', { election: second, does: 'no-carry' })
      assert.match(text, new RegExp(`value="${draftedAt(recordOf(scene.chain, second))}"[^>]*>Yes`))
    }))

  it('strikes earlier voters off the other ballot papers, and later ones off the copy, too', () =>
    withCopyOfPaper(async (scene, copy) => {
      const { id } = scene
      assertShows(
        await bring(scene, id, 'No', 'Cy', 'Ben'),
        texts.paper.nobodyWaiting,
        texts.paper.splitList(),
      )
      await bring(scene, id, 'All voted before', 'Cy', 'Ben')
      assertShows(await strike(await scene.restart(), id), texts.paper.struck({ count: 2 }))
      assert.equal(namedIn(recordOf(scene.chain, copy)), 0)
      await bring(scene, id, 'Yes', 'Cy')
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [1])
    }))

  it('passes its answer on to its unclear names, and to no later list', () =>
    withCopyOfPaper(async (scene, copy) => {
      const { id } = scene
      await bring(scene, id, 'All voted before', 'Zed')
      await bring(scene, id, 'Yes', 'Zed')
      const [, later = ''] = (await paperFileOf({ path: join(scene.folder, 'elections', id) }).read()).unclear
      assert.match(later, /^Zed \(.* – …\)$/)
      await tickCy(scene, id, 'Zed')
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [0])
      await tickCy(scene, id, later)
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [1])
      await bring(scene, id, 'All voted before', 'Zed')
      assertShows(await strike(await tickCy(scene, id, 'Zed', 'Ben'), id), texts.paper.struck({ count: 2 }))
      assert.equal(namedIn(recordOf(scene.chain, copy)), 1)
    }))

  it('waits for the decision on earlier ballots, even if these have only unclear names', () =>
    withOpenPapers(async (scene) => {
      const { id: election } = scene
      await bring(scene, election, 'Continue', 'Zed')
      const stale = await preview(await scene.restart(), election, 'Zed', 'Ben')
      makeKey(scene, await correctPaper(scene))
      const browser = await scene.restart()
      assertShows(await press(browser, stale, 'Add'), 'value="carry"')
      const { text } = await browser.send('paper', { election, does: 'no-carry' })
      assertShows(text, texts.paper.whenQuestion())
    }))

  it('can be from between the corrections of two ballot papers', () =>
    withCopyOfPaper(async (scene, first) => {
      const { id } = scene
      const second = await correctPaper(scene, 2, WARD_LIST.replace(/^.*(Ada|Ben).*\n/gm, ''))
      await answer(scene, id, second, 'no-carry')
      await bring(scene, id, 'All voted between', 'Cy')
      assert.deepEqual(await namedAfterSigning(scene, id, [first, second]), [1, 0])
    }))

  it('keeps its answer if the second copy of a ballot paper is not ready yet', () =>
    withCopyOfPaper(async (scene, first) => {
      const { id } = scene
      const second = await correctPaper(scene, 0, WARD_LIST, first)
      await bring(scene, id, 'All voted before', 'Ben')
      await bring(scene, id, 'Yes', 'Cy')
      makeKey(scene, second)
      await (await scene.restart()).send('paper', { election: id, does: 'carry' })
      assert.deepEqual(await namedAfterSigning(scene, id, [second]), [1])
    }))
})
