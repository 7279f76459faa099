/** Meetings and copies go on after the validators have removed the key of an officer. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { missingPieces } from '../../../core/ledger/record/preconditions.ts'
import { buildCurrentDraft } from '../../../core/ledger/record/registrars.ts'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import { aCouncil, saveCouncilFiles } from '../../support/ledger/appearance.ts'
import { agreed, frozenWith } from '../../support/ledger/changes.ts'
import { aFileRemoval, enact } from '../../support/ledger/disposals.ts'
import { agreeOn, castVotes, declaring, decryptBy } from '../../support/ledger/endings.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { inAMeeting } from '../../support/office/meeting.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { inTown, says } from '../../support/office/town.ts'

function amend(chain: b.TestChain, change: OfficeChange): void {
  const measure = { kind: 'offices', changes: [change], from: chain.state.head.height + 3 } as const
  const motion = aMotionFor(chain, 'validator 1', measure)
  for (const block of [[motion, anApproval(chain, 'validator 2', motion)], [], []]) b.extend(chain, block)
}

const aNetwork = (): b.TestChain =>
  b.aChain(b.aGenesis({ trustees: [b.aTrustee('trustee 1')], noticeBlocks: 2 }))

const LEAVES = aChange('registrar', { leaving: 'registrar 3' })

describe('psephos change successor', () => {
  it('gives the seat of a removed registrar to one whom the validators have admitted', () =>
    inTown(async ({ chain, change }) => {
      const uuid = frozenWith(chain, b.aDraft())
      await says(change(1, 'successor', uuid), /No seat is vacant/)
      amend(chain, LEAVES)
      await says(change(3, 'cancel', uuid, '--reason', 'Spite'), /validators have removed "registrar 3"/, 1)
      await says(change(1, 'successor', uuid), /admitted no registrar who can take the seat/, 1)
      amend(chain, aChange('registrar', { joining: 'registrar 4' }))
      await says(
        change(1, 'successor', uuid, '--joining', 'registrar 2'),
        /one of these: --joining "registrar 4"/,
        2,
      )
      await says(
        change(1, 'successor', uuid),
        /registrar: registrar 4 \(key \w+\).*Removed: registrar 3 .*waits for: registrar 2\./s,
      )
      await says(change(2, 'successor', uuid, '--json'), /"made":true/)
      await says(change(4, 'cancel', uuid, '--reason', 'Typo'), /is signed by registrar 4/)
    }, aNetwork()))

  it('lets the administrator and then one registrar fill all lost seats, as an audit confirms', () =>
    inTown(async ({ chain, change, run, path }) => {
      const uuid = b.anOpenElection(chain)
      amend(chain, aChange('registrar', { leaving: 'registrar 1', joining: 'registrar 4' }))
      amend(chain, aChange('registrar', { leaving: 'registrar 2', joining: 'registrar 5' }))
      amend(chain, LEAVES)
      const first = ['successor', uuid, '--leaving', 'registrar 1', '--joining', 'registrar 4']
      await says(change(4, ...first), /no registrar remains.*--as-administrator/, 1)
      await says(
        run('change', ...first, '--as-administrator', '--yes', '--key', path('administrator 1.key')),
        /its administrator signs.*Signed by the administrator/s,
      )
      await says(
        change(4, 'successor', uuid, '--leaving', 'registrar 2'),
        /Yours is the last signature.*is made/s,
      )
      castVotes(chain, uuid, 0, 1)
      b.closeElection(chain, uuid)
      decryptBy(chain, uuid)
      agreeOn(chain, uuid, declaring(), ['registrar 4', 'registrar 5'])
      await says(run('verify', uuid), /Enough registrars have signed the declaration/)
      await says(run('records', uuid), /administrator 1.* signed a request.*as signed by the administrator/s)
    }, aNetwork()))
})

describe('after a change of officers', () => {
  it('a meeting goes on without a registrar, and with the new keys of a trustee', () => {
    const chain = aNetwork()
    return inAMeeting(chain, async ({ id, word, act, run, path, record }) => {
      amend(chain, LEAVES)
      await says(word('Raise the dues?'), /Motion 1 waits/)
      const joining = { name: 'trustee 1', publicKey: b.keyOf('a new key'), addresses: [] }
      amend(chain, { ...aChange('trustee', { leaving: 'trustee 1' }), joining })
      await says(word('Paint the hall?'), /needs a successor.*psephos change successor/, 1)
      for (const registrar of [1, 2]) {
        const key = path(`registrar ${registrar}.key`)
        await says(
          run('change', 'successor', id, '--leaving', 'trustee 1', '--yes', '--key', key),
          /A successor for /,
        )
      }
      const wording = ['Paint the hall?', '--majority', 'more than 1/2 of valid votes']
      await says(
        run('meeting', 'word', id, ...wording, '--key', path('administrator 1.key')),
        /Motion 2 waits/,
      )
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
      const ward = electorateUuid(JSON.parse(await says(draft(poll), /"ok":true/)).poll, 1)
      await administer('withdraw', ward, '--reason', 'The notary is gone')
      await says(run('election', 'copy', ward, '--out', path('a.json')), /is a copy/)
      const copy = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), mandatoryTrustees: [] }
      await says(draft({ ...copy, translations: { de: { Yes: 'Nein' } } }), /must keep its description/, 1)
      const { election } = JSON.parse(await says(draft(copy), /"ok":true/))
      const roll = write('roll.json', JSON.stringify([toHex(b.aRoll(1)[0]!.credential)]))
      await says(
        as(1, 'roll', 'publish', election, roll),
        /Changes from the original.*Trustees: "Notary, trustee 1" ->/s,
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
      const ward = electorateUuid(JSON.parse(await says(draft(poll), /"ok":true/)).poll, 1)
      enact(chain, aFileRemoval(chain, ward, 1, [2]))
      enact(chain, aFileRemoval(chain, ward, 2))
      await administer('withdraw', ward, '--reason', 'Wrong day')

      await says(run('election', 'copy', ward, '--out', path('a.json')), /is a copy/)
      const text = readFileSync(path('a.json'), 'utf8')
      assert.doesNotMatch(text, /answer-2|\.pdf/)
      for (const changed of [text.replace('answer-1', 'answer-3'), text.replace('More buses', 'No buses')])
        await says(draft(JSON.parse(changed)), /must keep its description/, 1)
      const { election } = JSON.parse(await says(draft(JSON.parse(text)), /"ok":true/))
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
        await says(run('election', 'copy', uuid, '--out', path('a.json')), /is a copy/)
        const file = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), opensAt: '+1h', closesAt: '+2h' }
        const drafted = await says(
          administer('draft', write('b.json', JSON.stringify(file)), '--json'),
          /"ok":true/,
        )
        const { registrars } = b.recordOf(chain, JSON.parse(drafted).election).draft
        assert.deepEqual(registrars, buildCurrentDraft(b.recordOf(chain, uuid)).registrars)
        assert.deepEqual(registrars[2], b.keyOf(joining ?? 'registrar 3'))
      }, aNetwork()))
})
