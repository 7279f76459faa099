/** Several groups of voters with the same questions, from the form to the tasks of each group. */
import { strict as assert } from 'node:assert'
import { draftProblems } from '../../../apps/desk/model/draft.ts'
import { entriesOf } from '../../../apps/desk/model/listing.ts'
import type { DraftContent } from '../../../apps/desk/store/draft.ts'
import type { ListedElection } from '../../../apps/office/network/queries/members.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import {
  aDraftAtTheDesk,
  beginDraft,
  DRAFT,
  formFields,
  WRITTEN,
  wholeForm,
} from '../../support/desk/desk-drafts.ts'
import { assertLacks, assertShows, countShown } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'

const NOW = Date.parse('2027-03-01T12:00Z')
const GROUPS = { lists: 'several', groups: ' Athens \n\nPiraeus\r\nMarathon' }

describe('several groups of voters', () => {
  it('need two different names or more', () => {
    const mistakeIn = (electorates: DraftContent['electorates']): string | undefined =>
      draftProblems({ ...DRAFT, electorates }, NOW)[0]?.code
    assert.equal(mistakeIn(undefined), undefined)
    assert.equal(mistakeIn(['Athens', { name: 'Piraeus' }]), undefined)
    assert.equal(mistakeIn(['Athens']), 'groups-invalid')
    assert.equal(mistakeIn(['Athens', 'athens']), 'groups-same')
    assert.equal(mistakeIn(['Athens', 'Piraeus: east']), 'groups-invalid')
    const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `Group ${i}`)
    assert.equal(mistakeIn(names(256)), undefined)
    assert.equal(mistakeIn(names(257)), 'groups-invalid')
  })

  it('are written in the form, which keeps their order and the version of the draft', () =>
    atADesk(async ({ browser }) => {
      const fields = await beginDraft(browser)
      await browser.send('draft', { ...fields, ...WRITTEN, ...GROUPS, does: 'save' })
      const saved = await browser.open(`draft?election=${fields.election}&step=voters`)
      assert.equal(formFields(saved.text).groups, 'Athens\nPiraeus\nMarathon')
      assertShows(saved, 'value="several" checked')
      const quiet = { ...formFields(await wholeForm(browser, fields.election)), ...GROUPS, does: 'quietly' }
      const { version } = JSON.parse((await browser.send('draft', quiet)).text) as { version: string }
      assert.equal(version, formFields(saved.text).version)
      assert.equal(
        (await browser.send('draft', { ...quiet, lists: 'one', does: 'check' })).page.slice(0, 7),
        'publish',
      )
    }))

  it('are published together, and each has its own tasks', () =>
    atADesk(async ({ browser, chain, restart }) => {
      const election = await aDraftAtTheDesk(browser, GROUPS)
      assertLacks(await browser.open(`election?election=${election}`), texts.elections.tasks.voters)
      assertShows(
        await browser.open(`publish?election=${election}`),
        officeTexts.publication.publishPoll({ count: 3 }),
      )
      const { name } = WRITTEN
      const poll = await browser.send('publish', {
        election,
        name,
        passphrase: PASSPHRASE,
        proofreader: 'Ben',
      })
      assertShows(poll, texts.elections.pollStory({ count: 3 }))
      const links = [...poll.text.matchAll(/href="election\?election=(\w{30})"><span><bdi>(\w+)</g)]
      assert.deepEqual(
        links.map(([, , group]) => group),
        ['Athens', 'Piraeus', 'Marathon'],
      )
      const [, athens = ''] = links[0]!
      assert.equal(recordOf(chain, athens).draft.name, `${name}: Athens`)
      const again = await restart()
      const list = await again.open('elections')
      assert.equal(countShown(list, texts.elections.groupsOf({ count: 3 })), 1)
      assertLacks(list, texts.elections.isDraft)
      assertShows(await again.open(`election?election=${athens}`), [
        texts.elections.next,
        texts.elections.tasks.voters,
      ])
      assert.equal((await again.open(`draft?election=${election}`)).page, poll.page)
      const draft = await again.open(`draft?election=${athens}`)
      assertShows(draft, texts.draft.isPublished, [texts.draft.wasProofRead, 'Ben'])
    }))

  it('are one entry in the list of elections, in the phase that says most', () => {
    const about = { opensAt: 0, closesAt: 1, status: 'tallied' } as unknown as ListedElection
    const id = 'A'.repeat(28)
    const members = ['Athens', 'Piraeus'].map((name, i) => ({ uuid: `${id}1${i + 1}`, name }))
    const poll = { id, kind: 'poll', name: 'Pool: part 2', members } as const
    const entries = entriesOf(
      [
        { ...about, uuid: `${id}12`, name: 'Pool: part 2: Piraeus', status: 'open' },
        { ...about, uuid: 'AAAAAAAAAAAAAA', name: 'Bridge: old' },
        { ...about, uuid: `${id}11`, name: 'Pool: part 2: Athens' },
      ],
      new Map(members.map(({ uuid }) => [uuid, poll])),
    )
    assert.deepEqual(
      entries.map((entry) => [
        entry.name,
        entry.first.status,
        ...(entry.electorates ?? []).map((group) => group.name),
      ]),
      [
        ['Pool: part 2', 'open', 'Athens', 'Piraeus'],
        ['Bridge: old', 'tallied'],
      ],
    )
  })
})
