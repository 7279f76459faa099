/** Meetings and copies go on after the validators have removed the key of an officer. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as ACTS_TEXTS } from '../../../apps/locales/compiled/acts.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { missingPieces } from '../../../core/ledger/record/preconditions.ts'
import { buildCurrentDraft } from '../../../core/ledger/record/registrars.ts'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import { ANY, assertLacks, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import { aCouncil, saveCouncilFiles } from '../../support/ledger/appearance.ts'
import { agreed, frozenWith } from '../../support/ledger/changes.ts'
import { aFileRemoval, enact } from '../../support/ledger/disposals.ts'
import { agreeOn, castVotes, declaring, decryptBy } from '../../support/ledger/endings.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { inAMeeting } from '../../support/office/meeting.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { inTown } from '../../support/office/town.ts'

function amend(chain: b.TestChain, change: OfficeChange): void {
  const measure = { kind: 'offices', changes: [change], from: chain.state.head.height + 3 } as const
  const motion = aMotionFor(chain, 'validator 1', measure)
  for (const block of [[motion, anApproval(chain, 'validator 2', motion)], [], []]) b.extend(chain, block)
}

const aNetwork = (): b.TestChain =>
  b.aChain(b.aGenesis({ trustees: [b.aTrustee('trustee 1')], noticeBlocks: 2 }))

const OTHER_TEXTS = failure(
  'draft-invalid',
  say.publication.errors.uncorrectable({ name: ANY, cause: 'texts', other: '' }),
)
const LEAVES = aChange('registrar', { leaving: 'registrar 3' })

describe('psephos change successor', () => {
  it('gives the seat of a removed registrar to one whom the validators have admitted', () =>
    inTown(async ({ chain, change }) => {
      const uuid = frozenWith(chain, b.aDraft())
      await exits(change(1, 'successor', uuid), 0)
      assert.deepEqual(b.recordOf(chain, uuid).requests?.waiting ?? [], [])
      amend(chain, LEAVES)
      await exits(
        change(3, 'cancel', uuid, '--reason', 'Spite'),
        1,
        failure('unknown-registrar', 'registrar 3'),
      )
      await exits(change(1, 'successor', uuid), 1, failure('change-invalid', 'registrar 3'))
      amend(chain, aChange('registrar', { joining: 'registrar 4' }))
      await exits(
        change(1, 'successor', uuid, '--joining', 'registrar 2'),
        2,
        failure('usage', '--joining "registrar 4"'),
      )
      await exits(change(1, 'successor', uuid), 0, 'registrar 4', 'registrar 3', 'registrar 2')
      await exits(change(2, 'successor', uuid, '--json'), 0, withFields({ made: true }))
      await exits(change(4, 'cancel', uuid, '--reason', 'Typo'), 0)
    }, aNetwork()))

  it('lets the administrator and then one registrar fill all lost seats, as an audit confirms', () =>
    inTown(async ({ chain, change, run, path }) => {
      const uuid = b.anOpenElection(chain)
      amend(chain, aChange('registrar', { leaving: 'registrar 1', joining: 'registrar 4' }))
      amend(chain, aChange('registrar', { leaving: 'registrar 2', joining: 'registrar 5' }))
      amend(chain, LEAVES)
      const first = ['successor', uuid, '--leaving', 'registrar 1', '--joining', 'registrar 4']
      await exits(
        change(4, ...first),
        1,
        failure('change-invalid', ACTS_TEXTS.phrases.administrator, '--as-administrator'),
      )
      await exits(
        run(
          'change',
          ...first,
          '--as-administrator',
          '--yes',
          '--key',
          path('administrator 1.key'),
          '--json',
        ),
        0,
        withFields({ made: true }),
      )
      await exits(
        change(4, 'successor', uuid, '--leaving', 'registrar 2', '--json'),
        0,
        withFields({ made: true }),
      )
      castVotes(chain, uuid, 0, 1)
      b.closeElection(chain, uuid)
      decryptBy(chain, uuid)
      agreeOn(chain, uuid, declaring(), ['registrar 4', 'registrar 5'])
      await exits(run('verify', uuid), 0, /Enough registrars have signed the declaration/)
      await exits(
        run('records', uuid),
        0,
        ACTS_TEXTS.phrases.administrator,
        ACTS_TEXTS.phrases.request({ elections: 1, request: ANY }),
        ACTS_TEXTS.phrases.succeeded({
          name: 'registrar 4',
          office: 'registrar',
          names: 'the administrator',
        }),
      )
    }, aNetwork()))
})

describe('after a change of officers', () => {
  it('a meeting goes on without a registrar, and with the new keys of a trustee', () => {
    const chain = aNetwork()
    return inAMeeting(chain, async ({ id, word, act, run, path, record }) => {
      amend(chain, LEAVES)
      await exits(word('Raise the dues?'), 0)
      const joining = { name: 'trustee 1', publicKey: b.keyOf('a new key'), addresses: [] }
      amend(chain, { ...aChange('trustee', { leaving: 'trustee 1' }), joining })
      await exits(
        word('Paint the hall?'),
        1,
        failure('draft-invalid', 'psephos change successor', say.motion.errors.officerLeft({ reason: ANY })),
      )
      for (const registrar of [1, 2]) {
        const key = path(`registrar ${registrar}.key`)
        await exits(run('change', 'successor', id, '--leaving', 'trustee 1', '--yes', '--key', key), 0)
      }
      const wording = ['Paint the hall?', '--majority', 'more than 1/2 of valid votes']
      await exits(run('meeting', 'word', id, ...wording, '--key', path('administrator 1.key')), 0)
      assert.deepEqual(record(2).draft.trustees, [{ name: 'trustee 1', publicKey: joining.publicKey }])
      for (const registrar of [1, 2] as const) await act(registrar, 'sign', 2)
      assert.notEqual(record(2).roll, undefined)
    })
  })

  it("a ward's copy may name other trustees, whom its registrars see, but no other texts", () =>
    inTown(async ({ chain, run, as, administer, path, write }) => {
      const poll = {
        ...BARE_TERMS,
        name: 'Town',
        description: 'Yes builds it',
        telephone: '+30 210 1234567',
        questions: [
          { question: 'Build?', answers: [{ name: 'Yes', statement: 'Good' }, 'No'], min: 1, max: 1 },
        ],
        translations: { de: { Yes: 'Ja', Good: 'Gut', 'Yes builds it': 'Ja baut sie' } },
        mandatoryTrustees: [{ name: 'Notary', publicKey: toHex(b.keyOf('Notary')) }],
        electorates: [{ name: 'North' }, { name: 'South' }],
        opensAt: '+1h',
        closesAt: '+2h',
      }
      const draft = (file: object) => administer('draft', write('b.json', JSON.stringify(file)), '--json')
      const ward = electorateUuid(JSON.parse(await exits(draft(poll), 0)).poll, 1)
      await administer('withdraw', ward, '--reason', 'The notary is gone')
      await exits(run('election', 'copy', ward, '--out', path('a.json')), 0)
      const copy = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), mandatoryTrustees: [] }
      await exits(draft({ ...copy, translations: { de: { Yes: 'Nein' } } }), 1, OTHER_TEXTS)
      const { election } = JSON.parse(await exits(draft(copy), 0))
      const roll = write('roll.json', JSON.stringify([toHex(b.aRoll(1)[0]!.credential)]))
      await exits(
        as(1, 'roll', 'publish', election, roll),
        0,
        'Notary, trustee 1',
        say.differences.title({ count: 1 }),
      )
      assert.deepEqual(b.recordOf(chain, election).draft.mandatoryTrustees, [])
    }, aNetwork()))

  it("a ward's copy lacks a removed picture and document, but can change no other", () =>
    inTown(async ({ chain, run, administer, path, write }) => {
      const council = aCouncil(3)
      saveCouncilFiles(council, path('.'))
      const times = { opensAt: '+1h', closesAt: '+2h' }
      const poll = {
        ...BARE_TERMS,
        ...council.fields,
        ...times,
        name: 'Town',
        electorates: ['North', 'South'],
      }
      const draft = (file: object) => administer('draft', write('b.json', JSON.stringify(file)), '--json')
      const ward = electorateUuid(JSON.parse(await exits(draft(poll), 0)).poll, 1)
      enact(chain, aFileRemoval(chain, ward, 1, [2]))
      enact(chain, aFileRemoval(chain, ward, 2))
      await administer('withdraw', ward, '--reason', 'Wrong day')

      await exits(run('election', 'copy', ward, '--out', path('a.json')), 0)
      const text = readFileSync(path('a.json'), 'utf8')
      assertLacks(text, 'answer-2', '.pdf')
      for (const changed of [text.replace('answer-1', 'answer-3'), text.replace('More buses', 'No buses')])
        await exits(draft(JSON.parse(changed)), 1, OTHER_TEXTS)
      const { election } = JSON.parse(await exits(draft(JSON.parse(text)), 0))
      const [original, copy] = [b.recordOf(chain, ward), b.recordOf(chain, election)]
      assert.deepEqual(
        [companionOf(copy).appearance, missingPieces(copy)],
        [companionOf(original).appearance, 0],
      )
    }, aNetwork()))

  for (const joining of [undefined, 'registrar 4'])
    it(`a cancelled election gets a copy with ${joining ? 'the successor' : 'the vacant seat'}`, () =>
      inTown(async ({ chain, change, run, administer, path, write }) => {
        const uuid = frozenWith(chain, b.aDraft())
        amend(chain, aChange('registrar', { leaving: 'registrar 3', ...(joining && { joining }) }))
        b.extend(chain, agreed(chain, uuid, { kind: 'cancel' }))
        for (const registrar of joining ? ([1, 2] as const) : []) await change(registrar, 'successor', uuid)
        await exits(run('election', 'copy', uuid, '--out', path('a.json')), 0)
        const file = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), opensAt: '+1h', closesAt: '+2h' }
        const drafted = await exits(administer('draft', write('b.json', JSON.stringify(file)), '--json'), 0)
        const { registrars } = b.recordOf(chain, JSON.parse(drafted).election).draft
        assert.deepEqual(registrars, buildCurrentDraft(b.recordOf(chain, uuid)).registrars)
        assert.deepEqual(registrars[2], b.keyOf(joining ?? 'registrar 3'))
      }, aNetwork()))
})
