/** Officers need protocol version 6 or later, and 7 to draft. Readers need neither. */

import { strict as assert } from 'node:assert'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as DESK_TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { Administrator } from '../../../apps/office/library/office.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { COPY } from '../../support/client/voters-with-codes.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { WRITTEN } from '../../support/desk/desk-drafts.ts'
import { allFields, anEditor } from '../../support/desk/draft-editor.ts'
import { filesWithText } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import { atSecond, frozenWith, RANGE } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { agreeOn, CANCEL } from '../../support/ledger/endings.ts'
import { upgradeTo } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  privateKeyOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { inAMeeting } from '../../support/office/meeting.ts'
import { draftOnLedger } from '../../support/office/publication.ts'
import { inTown } from '../../support/office/town.ts'

const CHAIR = 'administrator 1'
const WHY = ['--reason', 'A mishap']
const QUESTION = { question: 'Build it?', answers: ['Yes', 'No'], min: 1, max: 1 }
const FILE = { name: 'The pool', opensAt: '+1d', closesAt: '+3d', questions: [QUESTION] }

function anOpenOne(chain: TestChain): string {
  const uuid = frozenWith(chain, aDraftWith({ provisions: { closing: RANGE } }))
  extend(chain, [], atSecond(10))
  return uuid
}

describe('protocol version 5', () => {
  it('lets officers sign nothing, and after the upgrade only for new elections', () =>
    inTown(
      async ({ chain, run, as, administer, write, path }) => {
        const uuid = anOpenOne(chain)
        const draft = write('draft.json', JSON.stringify(FILE))
        await exits(administer('draft', draft), 1, failure('wrong-version', 'version 5'))

        for (const version of [6, 7]) upgradeTo(chain, version)
        extend(chain, [])
        const height = chain.state.head.height
        const keys = aRoll(3).map(({ credential }) => credential)
        const roll = write('roll.json', JSON.stringify(keys.sort(compareCredentials).map(toHex)))
        const old = failure('wrong-version', 'psephos 0.9')
        for (const words of [
          ['change', 'cancel', uuid, ...WHY],
          ['change', 'closing', uuid, '--to', isoTime(atSecond(240)), ...WHY],
          ['change', 'sign', uuid, 'a'.repeat(40)],
          ['change', 'retract', uuid, 'roll'],
          ['change', 'successor', uuid],
          ['roll', 'publish', uuid, roll],
          ['election', 'paper', uuid, write('totals.json', '{}')],
          ['election', 'release', uuid],
          ['election', 'declare', uuid],
        ])
          await exits(as(1, ...words), 1, old)
        await exits(run('election', 'copy', uuid, '--out', path('copy.json')), 1, old)
        await exits(
          administer('draft', write('copy.json', JSON.stringify({ ...FILE, corrects: uuid }))),
          1,
          old,
        )
        assert.equal(chain.state.head.height, height)

        await exits(run('election', 'show', uuid, '--json'), 0, withFields({ phase: 'open' }))
        await exits(run('change', 'list', uuid), 0)
        await exits(administer('draft', draft, '--json'), 0)
      },
      aChain(aGenesis({ protocolVersion: 5, noticeBlocks: 2, trustees: [aTrustee('trustee 1')] })),
    ))

  it('has elections that the desk only shows', () =>
    atADesk(
      async ({ browser, chain }) => {
        const election = anOpenOne(chain)
        const old = DESK_TEXTS.errors['wrong-version']
        assertShows((await browser.open('network')).text, old)
        const { text } = await browser.open(`election?election=${election}`)
        assertShows(text, 'The bridge', DESK_TEXTS.errors['wrong-version'])
        assertLacks(text, 'href="changes?', 'href="paper?')
        for (const page of ['changes', 'paper', 'release'])
          assertShows((await browser.open(`${page}?election=${election}`)).text, old)
        assertShows((await browser.post('change', { election, act: 'cancel', reason: 'No' })).text, old)
      },
      { protocolVersion: 5, registrars: 3 },
    ))

  it('has ballot papers whose plain lists the desk encrypts', () =>
    atADesk(
      async ({ browser, chain, folder }) => {
        const series = { kind: 'papers', name: 'Day', nonce: COPY, papers: ['Mayor', 'Council'] } as const
        const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series)
        for (const [number, name] of series.papers.entries())
          extend(chain, [draftBy(chain, aDraftWith({ series }, { uuid: memberUuid(id, number), name }))])
        for (const [uuid, file] of [
          [id, 'voters-1.csv'],
          [COPY, 'voters-2.csv'],
        ] as const) {
          mkdirSync(join(folder, 'elections', uuid), { recursive: true })
          writeFileSync(join(folder, 'elections', uuid, file), 'Name\nQuentin\n')
        }
        assert.equal(filesWithText(folder, 'Quentin').length, 2)
        await browser.post('unlock', { passphrase: PASSPHRASE })
        assert.deepEqual(filesWithText(folder, 'Quentin'), [])
      },
      { protocolVersion: 5, registrars: 3 },
    ))
})

// `test/release/` finishes elections of this version with the commands.
describe('protocol version 6', () => {
  const aSixth = (): TestChain =>
    aChain(aGenesis({ protocolVersion: 6, noticeBlocks: 2, trustees: [aTrustee('trustee 1')] }))
  const UPGRADE = say.draft['needs-version']({ version: '6' })

  it('takes no new election, copy or meeting from the commands until its upgrade', () =>
    inTown(async ({ chain, run, administer, write, path }) => {
      const uuid = anOpenOne(chain)
      const refused = failure('wrong-version', UPGRADE, 'governance propose upgrade')
      await exits(run('election', 'copy', uuid, '--out', path('early.json')), 1, refused)
      agreeOn(chain, uuid, CANCEL)
      const height = chain.state.head.height
      const draft = write('draft.json', JSON.stringify(FILE))
      const copy = write('copy.json', JSON.stringify({ ...FILE, name: 'Again', corrects: uuid }))
      for (const file of [draft, copy]) await exits(administer('draft', file), 1, refused)
      const meeting = write('meeting.yaml', 'name: Club\nopensAt: +2h\nclosesAt: +5h\n')
      await saveOfficeKey(path('chair.key'), privateKeyOf(CHAIR), { office: 'administrator', name: CHAIR })
      await exits(run('meeting', 'draft', meeting, '--key', path('chair.key')), 1, refused)
      assert.equal(chain.state.head.height, height)

      upgradeTo(chain, 7)
      extend(chain, [])
      for (const file of [draft, copy]) await exits(administer('draft', file), 0)
    }, aSixth()))

  it('recognises a file that was published before', () =>
    inTown(async ({ chain, administer, write }) => {
      const [opensAt, closesAt] = [1, 2].map((days) => isoTime(Date.now() + days * 86_400_000))
      const file = { ...FILE, opensAt, closesAt }
      const election = await draftOnLedger(chain, file)
      await exits(
        administer('draft', write('draft.json', JSON.stringify(file)), '--json'),
        0,
        withFields({ election }),
      )
    }, aSixth()))

  it('takes the motions of a published meeting', () =>
    inAMeeting(aSixth(), async ({ word, act, vote }) => {
      await exits(word('Raise the dues?'), 0)
      await exits(act(1, 'sign', 1), 0)
      for (const registrar of [2, 1] as const) await exits(act(registrar, 'open', 1), 0)
      assert.ok(vote(1, 0))
    }))

  it('takes no new election or meeting from the desk or the library', () =>
    atADesk(
      async (scene) => {
        const { browser, chain, folder, peer } = scene
        const { election, press } = await anEditor(scene, 'yes-no')
        await bringList(browser, election, 'Name\nAda\nBen\nCy\n')
        await press('save', { paper: 'yes', paperPlace: 'Town hall' })
        assertShows((await browser.open(`publish?election=${election}`)).text, UPGRADE)

        const meeting = allFields((await browser.open('new-meeting')).text)
        assertShows((await browser.post('new-meeting', { ...meeting, ...WRITTEN })).text, UPGRADE)

        const keyFile = join(folder, '../chair.key')
        await saveOfficeKey(keyFile, privateKeyOf(CHAIR), { office: 'administrator', name: CHAIR })
        const genesisFile = join(folder, 'genesis.json')
        const chair = await Administrator.open({ genesisFile, keyFile, peers: [peer], onWarning: () => {} })
        try {
          const refused = { code: 'wrong-version', message: /upgrade the network/ }
          await assert.rejects(chair.planDraft({ ...FILE, electorates: ['North', 'South'] }), refused)
          await assert.rejects(chair.planMeeting({ name: 'Club', opensAt: '+2h', closesAt: '+5h' }), refused)
        } finally {
          await chair.close()
        }
        assert.equal(elections(chain.state).length, 0)
      },
      { protocolVersion: 6 },
    ))
})
