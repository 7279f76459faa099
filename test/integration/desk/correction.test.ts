/** A correction as one task of two desks. The clerks press only what their task lists offer. */

import { strict as assert } from 'node:assert'
import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { withReachableOpening } from '../../../apps/desk/model/changes/correction.ts'
import { correctionReason } from '../../../apps/office/acts/requests/announcement.ts'
import { reasonError } from '../../../apps/office/acts/requests/requests.ts'
import { madeChanges, votersOnPaper } from '../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../core/ledger/record/group.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { type PapersScene, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, DRAFT, dayIn, formFields } from '../../support/desk/desk-drafts.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { bringList, SECOND, strike } from '../../support/desk/registrar.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { assertLacks, assertShows, countShown, including, pathOf } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { changeTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { findVoter } from '../../support/desk/voter-page.ts'
import { aPreparation, aRoll, extend } from '../../support/ledger/ledger-builders.ts'

const TERMS = {
  opensAt: `${dayIn(3)}T08:00:00Z`,
  closesAt: `${dayIn(5)}T08:00:00Z`,
  timeZone: 'UTC',
  spares: 3,
  paper: false,
  leastBallots: 2,
}

const words = ({ text }: DeskReply): string =>
  visibleHtml(text)
    .replace(/<\/?bdi>/g, '')
    .replace(/(<[^>]+>|\s)+/g, ' ')
const nextIn = ({ text }: DeskReply): string =>
  /href="([^"]+)">Next:/.exec(text)![1]!.replaceAll('&amp;', '&')
const copiesOn = ({ chain }: DeskScene): readonly ElectionRecord[] =>
  elections(chain.state).filter(isCorrectedElectionCopy)

/** A clerk who comes back to the desk, and looks at the vote's tasks. */
interface Sitting extends DeskBrowser {
  readonly tasks: DeskReply
  next(): Promise<DeskReply>
}

async function sit(desk: DeskScene, id: string): Promise<Sitting> {
  const browser = await desk.restart()
  const tasks = await browser.open(`election?election=${id}`)
  const next = () => browser.open(nextIn(tasks))
  return { ...browser, tasks, next }
}

/** Presses the first button that opens the editor. */
async function edit({ tasks, open, send }: Sitting): Promise<DeskReply> {
  const changes = tasks.page.replace('election?', 'changes?')
  const { text } = tasks.text.includes('action="copy"') ? tasks : await open(changes)
  return send('copy', formFields(/<form[^>]*action="copy".*?<\/form>/s.exec(text)![0]))
}

async function mend(clerk: Sitting, more = {}): Promise<DeskReply> {
  const { text } = await edit(clerk)
  const ticks = [...text.matchAll(/name="([^"]+)" value="([^"]*)" checked/g)].map((found) => found.slice(1))
  return clerk.send('draft', {
    ...formFields(text),
    ...Object.fromEntries(ticks),
    'answer-1-1': 'Aye',
    ...more,
    does: 'check',
  })
}

async function passRoll(from: DeskBrowser, to: DeskBrowser, election: string): Promise<DeskReply> {
  const { bytes: file } = await from.send('codes', { election, does: 'handover', passphrase })
  return to.post('compare', { election, file, passphrase })
}

/** Calls `use` when both desks have signed the rolls. Only the first has the administrator's key. */
function withSignedRolls(
  use: (first: PapersScene, second: DeskScene) => Promise<void>,
  terms: object = TERMS,
): Promise<void> {
  const prepare = async (first: PapersScene, second: DeskScene): Promise<void> => {
    await cp(join(first.folder, 'desk.json'), join(second.folder, 'desk.json'))
    await rm(join(second.folder, 'keys/administrator'), { recursive: true })
    await bringList(first.browser, first.id, WARD_LIST)
    await first.browser.send('codes', { election: first.id, passphrase })
    const sam = await second.restart()
    await bringList(sam, first.id, WARD_LIST)
    await sam.sign(await passRoll(first.browser, sam, first.id))
    await use(first, second)
  }
  return withPapers((first) => atADesk((second) => prepare(first, second), SECOND), terms)
}

const withTwoDesks = sharedScene<[PapersScene, DeskScene]>(withSignedRolls)

async function signNext(desk: DeskScene, id: string): Promise<DeskReply> {
  const clerk = await sit(desk, id)
  return clerk.sign(await clerk.next())
}

async function cancelForCorrection(first: PapersScene, second: DeskScene): Promise<void> {
  const pat = await sit(first, first.id)
  await pat.sign(await mend(pat))
  await signNext(second, first.id)
}

describe('a correction', () => {
  it('is one task at both desks, shows only the edit, and leaves one vote', () =>
    withTwoDesks(async (first, second) => {
      const { id, chain } = first
      const difference = including(
        officeTexts.differences.title({ count: 2 }),
        ['Yes', 'Aye', changeTexts.headings.provisions],
        changeTexts.provisions.release(),
      )
      let pat = await sit(first, id)
      const review = await assertStaleSignsNothing(
        { browser: pat, chain },
        await mend(pat, { 'answer-1-1': 'Ay' }),
        () => mend(pat),
      )
      assertShows(words(review), difference)
      assertShows(
        words(await pat.sign(review)),
        [texts.correction.title, 'Mayor', texts.correction.stages.cancel],
        texts.elections.awaits({ names: 'registrar 2' }),
      )

      let sam = await sit(second, id)
      assertLacks(words(sam.tasks), texts.plans.requests)
      const cancellation = await sam.next()
      assertShows(words(cancellation), [texts.correction.title, 'Yes → Aye'])
      const waiting = words(await sam.sign(cancellation))
      assertShows(
        waiting,
        texts.correction.stages.publish,
        texts.elections.awaits({ names: 'administrator 1' }),
      )
      assertLacks(
        waiting,
        texts.elections.nothing,
        texts.elections.tasks['tell-voters'],
        officeTexts.request.effects.reopen,
      )

      pat = await sit(first, id)
      const published = await pat.sign(await pat.next())
      const copy = copiesOn(first)[0]!.draft.uuid
      assert.equal(published.page, `codes?election=${copy}`)
      assertShows(
        words(await pat.open(`election?election=${copy}`)),
        texts.correction.stages.roll,
        texts.elections.sendFile,
      )

      sam = await sit(second, id)
      assert.equal((await sam.next()).page, `compare?election=${copy}`)
      const roll = await passRoll(pat, sam, copy)
      assertShows(words(roll), difference)
      await sam.sign(roll)
      assert.equal(first.records()[0]!.course?.successor, copy)

      for (const desk of [second, first]) {
        pat = await sit(desk, first.records()[0]!.draft.uuid)
        assert.equal(pat.tasks.page, `election?election=${id}`)
        assertLacks(
          words(pat.tasks),
          texts.correction.stages.cancel,
          texts.correction.stages.publish,
          texts.correction.stages.roll,
          texts.elections.tasks['tell-voters'],
          [texts.elections.tasks.letters, 'Mayor'],
          texts.elections.cancelled,
        )
        assert.deepEqual([...new Set((await pat.open('elections')).text.match(/(?<=\?election=)\w+/g))], [id])
      }
      const election = 'N'.repeat(14)
      await pat.send('new', { election, from: id })
      assertShows(await pat.open(`draft?election=${election}&step=ballot`), 'value="Aye"')
    }))

  it('lets a lost code be one task, and brings it to a copy that has missed it', () =>
    withTwoDesks(async (first, second) => {
      const { id: election } = first
      const replace = async (name: string): Promise<void> => {
        const pat = await sit(first, election)
        const found = await findVoter(pat, election, name)
        const form = {
          election,
          voter: found.voter,
          cause: 'lost',
          passphrase,
        }
        await pat.send('spares', form)
        assert.equal(countShown(words((await sit(second, election)).tasks), texts.plans.requests), 1)
        await (await sit(second, election)).send('spares', form)
      }
      await replace('Cy')
      assert.equal(countShown((await sit(first, election)).tasks, texts.elections.isDone), 1)
      await cancelForCorrection(first, second)
      await signNext(first, election)
      await replace('Ben')
      const sam = await sit(second, election)
      await sam.sign(await passRoll(await first.restart(), sam, copiesOn(first)[0]!.draft.uuid))
      const tasks = await sam.open(`election?election=${election}`)
      assertShows(words(tasks), [texts.elections.next, texts.elections.tasks['finish-change']])
      await sam.sign(await sam.open(nextIn(tasks)))
      await signNext(first, election)
      assert.equal(madeChanges(copiesOn(first)[0]!).length, 1)
      assertLacks(words((await sit(first, election)).tasks), texts.elections.tasks['finish-change'])
    }))

  it('returns with its edit if the copy lapses, outlives a lost folder, and can be given up', () =>
    withTwoDesks(async (first, second) => {
      const { id, chain } = first
      await cancelForCorrection(first, second)
      await signNext(first, id)
      extend(chain, [], copiesOn(first)[0]!.draft.opensAt)
      assert.equal(formFields((await edit(await sit(first, id))).text)['answer-1-1'], 'Aye')
      await rm(join(first.folder, 'elections'), { recursive: true })
      const pat = await sit(first, id)
      assertShows(words(pat.tasks), texts.correction.stages.publish, texts.elections.tasks.correction)
      const left = await pat.send('election', { election: id, cancelled: first.records()[0]!.draft.uuid })
      assertLacks(words(left), texts.correction.stages.publish)
      assertShows(words(left), texts.elections.tasks['tell-voters'])
    }))

  it('goes on with the old codes if the desk is lost before it has sent the list of the copy', () =>
    withTwoDesks(async (first, second) => {
      const { id: election } = first
      const { bytes: file } = await first.browser.post('save-codes', { election, passphrase })
      await cancelForCorrection(first, second)
      await signNext(first, election)
      await rm(join(first.folder, 'elections'), { recursive: true })
      await (await first.restart()).post('restore', { election, file, passphrase })

      const pat = await sit(first, election)
      const review = await pat.next()
      assertShows(words(review), officeTexts.roll.problems['other-desk'], officeTexts.roll.codes.story.kept)
      await pat.sign(review)
      const copy = copiesOn(first)[0]!.draft.uuid
      const sam = await sit(second, election)
      await sam.sign(await passRoll(pat, sam, copy))
      assert.equal(first.records()[0]!.course?.successor, copy)
      assertLacks(
        words((await sit(first, election)).tasks),
        texts.correction.stages.cancel,
        texts.correction.stages.publish,
        texts.correction.stages.roll,
        [texts.elections.tasks.letters, 'Mayor'],
      )
    }))

  it('carries a voter on paper into the copy after both desks were restored', () =>
    withSignedRolls(
      async (first, second) => {
        const { id: election } = first
        const find = async (clerk: DeskBrowser): Promise<string> =>
          (await clerk.send('paper', { election, does: 'find', name: 'Dora' })).text
        const saved = async (desk: DeskScene, page: string): Promise<Uint8Array> =>
          (await (await desk.restart()).post(page, { election, does: 'handover', passphrase })).bytes
        const restore = async (desk: DeskScene, file: Uint8Array): Promise<DeskBrowser> => {
          await rm(join(desk.folder, 'elections'), { recursive: true })
          const clerk = await desk.restart()
          assert.equal(pathOf(await clerk.post('restore', { election, file, passphrase })), 'election')
          return clerk
        }
        const makeKeys = (records: readonly ElectionRecord[]): void => {
          for (const { draft } of records)
            extend(first.chain, aPreparation(first.chain.networkId, draft, aRoll(1)).keys)
        }
        makeKeys(first.records())
        const backups = [await saved(first, 'save-codes'), await saved(second, 'save-codes')] as const
        let pat = await sit(first, election)
        await pat.send('paper', { election, voter: /name="voter" value="(\w+)"/.exec(await find(pat))![1]! })
        await strike(pat, election)
        const file = await saved(first, 'paper')
        await (await second.restart()).send('paper', { election, does: 'take-over', file, passphrase })
        await restore(first, backups[0])
        await restore(second, backups[1])

        await cancelForCorrection(first, second)
        pat = await sit(first, election)
        await pat.sign(await pat.post('correction', { ...formFields((await pat.next()).text), carry: 'yes' }))
        const sam = await sit(second, election)
        const question = await passRoll(pat, sam, copiesOn(first)[0]!.draft.uuid)
        await sam.sign(await sam.post('compare', { ...formFields(question.text), carry: 'yes' }))
        makeKeys(copiesOn(first))
        for (const desk of [first, second]) {
          const clerk = await desk.restart()
          await clerk.send('paper', { election, does: 'carry' })
          await strike(clerk, election)
        }
        assert.equal(votersOnPaper(copiesOn(first)[0]!), 1)

        const again = await restore(first, backups[0])
        await again.post('restore', { election, file: await saved(second, 'register'), trust: 'yes' })
        await again.send('paper', { election, does: 'carry' })
        assertShows(await find(again), texts.paper.isTicked)
        assertLacks(
          words(await again.open(`election?election=${election}`)),
          texts.unstrike.lapsed,
          texts.paper.allDone,
          texts.paper.atRisk(),
        )
      },
      { ...TERMS, paper: true },
    ))

  it('is not announced by a plain cancellation whose reason has an arrow', () =>
    withTwoDesks(async (first, second) => {
      const election = first.records()[1]!.draft.uuid
      const pat = await sit(first, first.id)
      await pat.send('change', { election, act: 'cancel', reason: 'Unopposed → no vote', passphrase })
      const sam = await sit(second, first.id)
      assertLacks(
        words(sam.tasks),
        texts.correction.stages.cancel,
        texts.correction.stages.publish,
        texts.correction.stages.roll,
      )
      assertShows(words(await sam.next()), 'Unopposed')
    }))

  it('drafts all papers anew with one signature while they have no roll, so that voters get one letter', () =>
    withPapers(async (scene) => {
      await bringList(scene.browser, scene.id, WARD_LIST)
      const pat = await sit(scene, scene.id)
      const review = await mend(pat)
      assertShows(words(review), officeTexts.differences.title({ count: 1 }), 'Mayor', 'Yes Aye')
      await pat.sign(review)
      assert.deepEqual(
        elections(scene.chain.state).map((one) => `${statusOf(one)} ${one.rolls.length}`),
        [...Array(3).fill('cancelled 0'), ...Array(3).fill('draft 1')],
      )
      assertLacks(words(await pat.open('elections')), texts.correction.title)
    }, TERMS))

  it('of a plain election takes one signature if one registrar is enough, and keeps its first id', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        extend(chain, [], Date.now())
        const election = await aDraftAtTheDesk(browser)
        await bringList(browser, election, WARD_LIST)
        for (const page of ['publish', 'codes']) await browser.send(page, { election, passphrase })
        const pat = await sit(scene, election)
        assert.equal((await pat.sign(await mend(pat))).page, `election?election=${election}`)
        const { draft, roll } = copiesOn(scene)[0]!
        assert.ok(roll)
        assert.equal((await pat.open(`letters?election=${election}`)).page, `letters?election=${draft.uuid}`)
        assertLacks((await pat.open('elections')).text, texts.elections.cancelled, draft.uuid)
      },
      { registrars: 1 },
    ))

  it('proposes a new opening only if the old one is out of reach', () => {
    const draft = { ...DRAFT, timeZone: 'UTC', opensAt: '2027-05-02 08:00', closesAt: '2027-05-02 18:00' }
    const at = (time: string, shown?: string): string =>
      withReachableOpening(draft, Date.parse(`2027-05-02T${time}Z`), shown).opensAt.slice(11)
    assert.deepEqual(
      ['07:58', '07:59', '17:40', '17:59'].map((time) => at(time)),
      ['08:00', '08:29', '17:50', '08:00'],
    )
    assert.equal(at('09:01', '2027-05-02 09:30'), '09:30')
  })

  it('has a reason that the ledger takes, however long the texts are', () => {
    const long = '𠮷'.repeat(200)
    const reason = correctionReason('Исправление', Array(9).fill([`${long}a\n${long}`, `${long}b${long}`]))
    assert.equal(reasonError(reason), undefined)
    assertShows(reason, 'a ', ' → ', 'b')
  })
})
