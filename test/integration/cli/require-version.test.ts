/** Officers need protocol version 6 or later. Readers do not. */

import { strict as assert } from 'node:assert'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as DESK_TEXTS } from '../../../apps/locales/compiled/desk.ts'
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
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { inTown } from '../../support/office/town.ts'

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

        upgradeTo(chain, 6)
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

  it('has ballot papers whose lists the desk leaves readable for release 0.9', () =>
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
        await browser.post('unlock', { passphrase: PASSPHRASE })
        assert.deepEqual(filesWithText(folder, 'Quentin'), ['voters-1.csv'])
      },
      { protocolVersion: 5, registrars: 3 },
    ))
})

// `test/release/` finishes elections of this version with the commands.
describe('protocol version 6', () => {
  it("takes the default terms of the desk and the library, and the desk's roll", () =>
    atADesk(
      async (scene) => {
        const { browser, chain, folder, peer } = scene
        const { election, press, publish } = await anEditor(scene, 'yes-no')
        await bringList(
          browser,
          election,
          `Name\n${Array.from({ length: 30 }, (_, i) => `Ada ${i}\n`).join('')}`,
        )
        await press('save', { paper: 'yes', paperPlace: 'Town hall' })
        await publish()
        await browser.send('codes', { election, passphrase: PASSPHRASE })
        assert.ok(recordOf(chain, election).rolls.length > 0)

        const meeting = allFields((await browser.open('new-meeting')).text)
        await browser.send('new-meeting', { ...meeting, ...WRITTEN, passphrase: PASSPHRASE })

        const [keyFile, name] = [join(folder, '../chair.key'), 'administrator 1']
        await saveOfficeKey(keyFile, privateKeyOf(name), { office: 'administrator', name })
        const genesisFile = join(folder, 'genesis.json')
        const chair = await Administrator.open({ genesisFile, keyFile, peers: [peer], onWarning: () => {} })
        try {
          const plan = await chair.planDraft({ ...FILE, electorates: ['North', 'South'] })
          await plan.sign({ accept: plan.problems.map(({ code }) => code) })
        } finally {
          await chair.close()
        }
        assert.equal(elections(chain.state).length, 4)
      },
      { protocolVersion: 6 },
    ))
})
