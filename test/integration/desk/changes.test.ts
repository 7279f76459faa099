/** Changes of plans at the desk: the options of a draft, requests, and corrected copies. */

import { strict as assert } from 'node:assert'
import { readGroupForActs } from '../../../apps/office/acts/requests/subjects.ts'
import { requestId } from '../../../apps/office/network/queries/request-status.ts'
import { PsephosError } from '../../../client/error.ts'
import { currentRecords, type ElectionGroup, readWholeGroup } from '../../../client/queries/group.ts'
import { openRequests } from '../../../core/ledger/changes/allowed.ts'
import { MAX_CHANGE_REASON_BYTES } from '../../../core/ledger/limits.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { closingOf, provisionsOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { waitingRequestsOf, wholeRequest } from '../../../core/ledger/requests/waiting.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import type { ChangeRequest } from '../../../core/ledger/types.ts'
import { WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  type DeskSceneOptions,
  PASSPHRASE,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, DRAFT, dayIn, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, wrongFields } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertLacks, assertShows, including, mistakeAt } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { changeTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { aRequest, aSignature } from '../../support/ledger/changes.ts'
import { CANCEL, requestedBy } from '../../support/ledger/endings.ts'
import { aRequestSignature, extend, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'

type Fields = Readonly<Record<string, string>>
const LATER = { 'has-latest': 'yes', reopenWithin: '2h', zone: 'UTC' }
const MOVE = { act: 'move', 'end-date': dayIn(31), 'end-time': '18:00' }

const publish = (browser: DeskBrowser, election: string): Promise<DeskReply> =>
  browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })

/** Calls `use` with the uuid of a published election, or those of a poll's groups. */
function withPublished(
  fields: Fields,
  use: (scene: DeskScene, ...uuids: string[]) => Promise<void>,
  options: DeskSceneOptions = {},
): Promise<void> {
  return atADesk(async (scene) => {
    extend(scene.chain, [], Date.now())
    const uuid = await aDraftAtTheDesk(scene.browser, fields)
    const groups = (await publish(scene.browser, uuid)).text.match(/(?<="election\?election=)\w{30}/g)
    await use(scene, ...(groups ?? [uuid]))
  }, options)
}

function confirm(browser: DeskBrowser, { page, text }: DeskReply, more: Fields = {}): Promise<DeskReply> {
  return browser.send(page.split('?')[0]!, {
    ...formFields(text),
    passphrase: PASSPHRASE,
    does: 'sign',
    ...more,
  })
}

async function ask(browser: DeskBrowser, fields: Fields): Promise<DeskReply> {
  return confirm(browser, await browser.send('change', { reason: 'A <storm>', ...fields }))
}

const waiting = (chain: TestChain, uuid: string): readonly ChangeRequest[] =>
  openRequests(recordOf(chain, uuid), Date.now()).map(({ request }) => request)

function cosign(chain: TestChain, uuid: string): void {
  const { id } = waitingRequestsOf(recordOf(chain, uuid), Date.now())[0]!
  extend(chain, [aRequestSignature(chain, 'registrar 2', wholeRequest(elections(chain.state), id)!)])
}

describe('changes of plans at the desk', () => {
  it('name each ballot paper in the turnout and in a waiting request', () =>
    withPapers(async ({ browser, id: election }) => {
      const words = ({ text }: DeskReply): string => text.replace(/<[^>]+>|\n/g, '')
      const preview = await browser.send('change', { election, act: 'cancel', reason: 'A storm' })
      assert.match(words(preview), /Voted online so far\s*Mayor: 0.*South: 0/)
      assertShows(words(await confirm(browser, preview)), [texts.plans.appliesTo, 'Mayor'], 'South')
    }))

  it('stop if a ballot paper cannot be read, but not if it was never drafted', () =>
    withPapers(async ({ records }) => {
      const record = records()[0]!
      const readWith = (code: 'no-peer' | 'unknown-election'): Promise<ElectionGroup> => {
        const election = async (uuid: string): Promise<object> =>
          uuid === record.draft.uuid ? { record } : Promise.reject(new PsephosError(code, uuid))
        const wholeGroup = (id: string) => readWholeGroup({ election } as never, id)
        return readGroupForActs({ wholeGroup }, record.draft.uuid)
      }
      await assert.rejects(readWith('no-peer'), { code: 'no-peer' })
      assert.deepEqual(currentRecords(await readWith('unknown-election')), [record])
    }))

  it('mark the wrong options of a draft', () => {
    const wrong = (more: object): string => wrongFields({ ...DRAFT, ...more }).join()
    assert.equal(wrong({ spares: 2000, leastVoters: 3, earliestClosing: '2027-05-04 08:00' }), '')
    assert.equal(
      wrong({ spares: 2001, leastVoters: 2, earliestClosing: '2027-05-04 08:00' }),
      'leastBallots,spares',
    )
    assert.equal(wrong({ earliestClosing: DRAFT.closesAt, leastVoters: 3 }), 'earliest-date')
    assert.equal(wrong({ latestClosing: DRAFT.closesAt, reopenWithin: '2h' }), 'latest-date')
    assert.equal(wrong({ spares: 1, exchange: false }), 'spares')
    assert.equal(wrong({ latestClosing: DRAFT.closesAt, earliestClosing: '' }), 'earliest-date,latest-date')
  })

  it('are off unless chosen, but a draft can be withdrawn and corrected as a copy', () =>
    withPublished({}, async (scene, election) => {
      const { browser, chain } = scene
      assert.deepEqual(provisionsOf(recordOf(chain, election)), { paper: false, leastBallots: 3 })
      const { text } = await browser.open(`changes?election=${election}`)
      assert.deepEqual(text.match(/(?<=act=)\w+/g), ['draft'])
      assertShows(text, officeTexts.request.acts.correct)
      const withdrawn = await ask(browser, { election, act: 'correct' })
      assertShows(
        withdrawn,
        changeTexts.course.withdrawn(),
        changeTexts.reason({ reason: including('A &lt;storm&gt;') }),
      )
      assertLacks(withdrawn, texts.plans.copyStory)
      const { copy = '' } = formFields(withdrawn.text)
      await browser.send('copy', { election, copy })
      assert.equal(
        formFields((await browser.send('copy', { election, copy: 'X'.repeat(14) })).text).election,
        copy,
      )
      assertShows(
        await browser.open(`rules?election=${copy}`),
        changeTexts.origin.corrects(),
        texts.provisions.not.latest,
      )
      await publish(browser, copy)
      assert.equal(companionOf(recordOf(chain, copy)).corrects, election)
      assertLacks((await browser.open('elections')).text, texts.elections.cancelled, copy)
      assert.doesNotMatch(Object.keys((await aCopyOf(scene, copy)).stored()).join(), /trustee|registrar/i)
    }))

  it('warn of a withdrawn candidate in a copy, and skip a copy that had no roll', () =>
    withPublished({ 'has-withdrawals': 'yes' }, async ({ browser, chain }, election) => {
      const change = { kind: 'withdraw', question: 0, answer: 1 } as const
      const request = aRequest(change, { expiresAt: Date.now() + 3_600_000 })
      for (const one of [1, 2] as const) extend(chain, [aSignature(chain, election, one, request)])
      let latest = election
      for (const isFirst of [true, false]) {
        const { text } = await ask(browser, { election: latest, act: 'draft' })
        if (isFirst) assertShows(text, officeTexts.correction.withdrawn())
        const { copy = '' } = formFields(text)
        await browser.send('copy', { election: latest, copy })
        await publish(browser, copy)
        assert.equal(companionOf(recordOf(chain, copy)).corrects, election)
        latest = copy
      }
    }))

  it('sign nothing that is wrong or unseen, and can be retracted', () =>
    withPublished(LATER, async ({ browser, chain }, election) => {
      const reason = 'x'.repeat(MAX_CHANGE_REASON_BYTES)
      const preview = await browser.send('change', { election, ...MOVE, reason })
      await browser.send('lock', {})
      for (const [more, message] of [
        [{ 'end-time': '18:01' }, mistakeAt('end-date')],
        [{ reason: '' }, mistakeAt('reason')],
        [{ reason: `${reason}x` }, `${MAX_CHANGE_REASON_BYTES + 1} bytes`],
        [{ 'end-time': '17:00' }, texts.signing.changed],
        [{ passphrase: 'wrong' }, texts.errors['passphrase-wrong']],
      ] as const)
        assertShows((await confirm(browser, preview, more)).text, message)
      assert.deepEqual(waiting(chain, election), [])
      assertShows(
        await confirm(browser, preview),
        texts.plans.requests,
        texts.elections.awaits({ names: 'registrar 2' }),
      )
      assertLacks(preview, officeTexts.request.repeated)
      const again = await browser.send('change', { election, ...MOVE, reason })
      assertShows(again, officeTexts.request.repeated)
      assertLacks(again, officeTexts.request.ownCheck)
      const page = `request?election=${election}&request=${requestId(waiting(chain, election)[0]!)}`
      await confirm(browser, await browser.open(page), { does: 'retract' })
      assert.deepEqual(waiting(chain, election), [])
    }))

  it('sign no extension of an end that has moved meanwhile', () =>
    withPublished(LATER, async (scene, election) => {
      const { browser, chain } = scene
      const preview = await browser.send('change', { election, ...MOVE, reason: 'A storm' })
      const again = await assertStaleSignsNothing(scene, preview, async () => {
        await ask(browser, { election, ...MOVE, 'end-time': '12:00' })
        cosign(chain, election)
      })
      await browser.sign(again)
      assert.equal(waiting(chain, election).length, 1)
    }))

  it('offer a later and an earlier end apart, each with its own times', () =>
    withPublished(
      { ...LATER, 'has-earliest': 'yes', leastBallots: '3' },
      async ({ browser, chain }, election) => {
        const withoutBallots = (await browser.open(`changes?election=${election}`)).text
        assert.deepEqual(withoutBallots.match(/(?<=act=)\w+/g), ['move', 'draft'])
        assertShows(withoutBallots, officeTexts.request.acts.close, texts.meeting.tooFew({ count: 3 }))
        assertShows(withoutBallots, officeTexts.terms.earliest)

        await ask(browser, { election, ...MOVE, 'end-time': '12:00' })
        cosign(chain, election)
        const { text } = await browser.open(`changes?election=${election}`)
        assert.deepEqual(text.match(/(?<=act=)\w+/g), ['move', 'shorten', 'draft'])
        const proposed = formFields((await browser.open(`change?election=${election}&act=move`)).text)
        assertLacks(await browser.send('change', proposed), mistakeAt('end-date'))
        for (const wrong of [{ act: 'shorten' }, { 'end-date': dayIn(29) }]) {
          const refused = await browser.send('change', { election, ...MOVE, reason: 'A storm', ...wrong })
          assertShows(refused, mistakeAt('end-date'))
        }
      },
    ))

  it('reach all groups of a poll', () =>
    withPublished(
      { ...LATER, 'has-withdrawals': 'yes', lists: 'several', groups: 'A\nB' },
      async ({ browser, chain }, election, other) => {
        await ask(browser, { election, ...MOVE })
        cosign(chain, other)
        assert.equal(closingOf(recordOf(chain, other)), Date.parse(`${dayIn(31)}T18:00Z`))
        assertShows(await browser.open(`change?election=${election}&act=withdraw`), 'value="all,0,1,"')
        await ask(browser, { election, act: 'withdraw', candidate: 'all,0,1,' })
        cosign(chain, other)
        assert.deepEqual(withdrawalsOf(recordOf(chain, other)), [
          { kind: 'withdraw', question: 0, answer: 1 },
        ])
      },
    ))

  it('sign the request of another registrar for all groups in one step', () =>
    withPublished({ lists: 'several', groups: 'A\nB' }, async ({ chain, restart }, ...uuids) => {
      extend(chain, [requestedBy(chain, 'registrar 2', uuids, CANCEL)])
      const browser = await restart()
      const id = requestId(waiting(chain, uuids[0]!)[0]!)
      await browser.sign(await browser.open(`request?election=${uuids[1]}&request=${id}&does=sign`))
      assert.deepEqual(
        uuids.map((uuid) => statusOf(recordOf(chain, uuid))),
        ['cancelled', 'cancelled'],
      )
    }))

  it('move all ballot papers together, but cancel and copy a single one', () =>
    withPapers(
      async ({ browser, chain, records, id }) => {
        const offered = await previewList(browser, { election: id, list: Buffer.from(WARD_LIST) })
        await confirm(browser, offered, { does: 'take' })
        const election = records()[1]!.draft.uuid
        const papers = await browser.open(`change?election=${id}&act=correct`)
        assert.ok(papers.text.includes(`change?election=${election}`))
        await ask(browser, { election, ...MOVE })
        assert.deepEqual(
          records().map(({ draft }) => waiting(chain, draft.uuid).length),
          [1, 1, 1],
        )
        const { copy = '' } = formFields((await ask(browser, { election, act: 'draft' })).text)
        assert.deepEqual(
          records().map(({ phase }) => phase),
          ['draft', 'abandoned', 'draft'],
        )
        assert.equal(formFields((await browser.send('copy', { election, copy })).text).name, '<North>')
        const { text } = await browser.open(`voters?election=${copy}`)
        assertShows(text, texts.voters.taken({ count: 2 }), 'Ben')
        assertLacks(text, 'Dora')
      },
      { latestClosing: `${dayIn(40)}T00:00:00Z` },
    ))
})
