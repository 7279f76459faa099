/** Keys that the validators remove, and their successors. */
import { strict as assert } from 'node:assert'
import { MAX_SUCCESSIONS } from '../../../../core/ledger/limits.ts'
import { type AccompaniedDraft, draftBody } from '../../../../core/ledger/record/companion.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { findRegistrarActError } from '../../../../core/ledger/requests/acts.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Act, ElectionDraft } from '../../../../core/ledger/types.ts'
import { atSecond, frozenPoll, frozenWith, published } from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices, upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRequestSignature,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  restart,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { rollChunksBy, rollSignatureBy } from '../../../support/ledger/roll-builders.ts'
import { aNetwork, assertImpossible, opened, reach, UUID } from './stage.ts'

const registrars = (...numbers: readonly number[]): Uint8Array[] =>
  numbers.map((n) => keyOf(`registrar ${n}`))
const THIRD_TO_FOURTH: Act = end.succeeding('registrar', 'registrar 3', 'registrar 4')

function replaceThird(chain: TestChain): void {
  changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
}

describe('a removed registrar', () => {
  it('T11 signs nothing, and its waiting signature no longer counts', () => {
    const chain = opened()
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 3'])
    replaceThird(chain)
    const retraction = end.requestedBy(chain, 'registrar 3', UUID, end.CANCEL, true)
    assertRefused(chain, retraction, 'unknown-registrar', 'check', /removed/)
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 1'])
    assert.equal(end.statusTextOf(chain, UUID), 'open')
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 2'])
    assert.equal(end.statusTextOf(chain, UUID), 'cancelled')
  })

  it('T46 does not get its void signature back if the validators admit it again', () => {
    const chain = opened({}, { closesAt: atSecond(9000) })
    const request = end.requestOfAct(chain, UUID, end.CANCEL)
    const signature = aRequestSignature(chain, 'registrar 3', request)
    extend(chain, [signature])
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3' }))
    extend(chain, [aRequestSignature(chain, 'registrar 1', request)])
    changeOffices(chain, aChange('registrar', { joining: 'registrar 3' }))
    assertRefused(chain, signature, 'already-signed', 'check')
  })

  it('T11 does not help to accept a roll', () => {
    const chain = aNetwork()
    const signature = published(chain, aDraft())
    extend(chain, [signature(3)])
    replaceThird(chain)
    extend(chain, [signature(1)])
    assert.equal(end.statusTextOf(chain, UUID), 'draft')
    extend(chain, [signature(2)])
    assert.deepEqual(recordOf(chain, UUID).roll?.signers, registrars(1, 2))
  })
})

describe("a registrar's successor", () => {
  it('T11 gets the seat only from both the validators and the registrars', () => {
    const chain = opened()
    assertImpossible(chain, UUID, THIRD_TO_FOURTH, /have not removed/)
    replaceThird(chain)
    assertRefused(
      chain,
      end.requestedBy(chain, 'registrar 4', UUID, end.CANCEL),
      'unknown-registrar',
      'check',
    )
    for (const [leaving, joining, detail] of [
      [3, 5, /have not admitted/],
      [3, 2, /has or had a seat/],
      [5, 4, /has no seat/],
    ] as const)
      assertImpossible(
        chain,
        UUID,
        end.succeeding('registrar', `registrar ${leaving}`, `registrar ${joining}`),
        detail,
      )
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH, ['registrar 1'])
    assert.deepEqual(registrarsOf(recordOf(chain, UUID)), registrars(1, 2, 3))
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH, ['registrar 2'])
    restart(chain)
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 4', 'registrar 1'])
    assert.deepEqual(recordOf(chain, UUID).changes?.made[0]?.signers, [2, 0])
  })

  it('needs all other registrars if all must sign', () => {
    const chain = opened({}, { registrarThreshold: 3 })
    replaceThird(chain)
    const seats = end.TWO_REGISTRARS.map((name) => {
      end.agreeOn(chain, UUID, THIRD_TO_FOURTH, [name])
      return registrarsOf(recordOf(chain, UUID))
    })
    assert.deepEqual(seats, [registrars(1, 2, 3), registrars(1, 2, 4)])
  })

  it('needs only the registrars who remain, from protocol version 6 on', () => {
    const chain = aChainOfVersion(5)
    anOpenElection(chain)
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 2' }))
    replaceThird(chain)
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH, ['registrar 1'])
    assert.deepEqual(registrarsOf(recordOf(chain, UUID)), registrars(1, 2, 3))
    upgradeTo(chain, 6)
    assertRefused(
      chain,
      end.requestedBy(chain, 'administrator 1', UUID, THIRD_TO_FOURTH),
      'unknown-registrar',
      'check',
    )
    const request = { ...end.requestOfAct(chain, UUID, THIRD_TO_FOURTH), reason: 'Again' }
    extend(chain, [aRequestSignature(chain, 'registrar 1', request)])
    assert.deepEqual(registrarsOf(recordOf(chain, UUID)), registrars(1, 2, 4))
  })

  it("T11 is seated by the election's administrator if no registrar remains, and by no other party", () => {
    const chain = aNetwork()
    const drafts = end.electorateDrafts(chain, {}, [{}, { registrars: registrars(3), registrarThreshold: 1 }])
    const both = frozenPoll(chain, drafts)
    const ward = both[1]!
    const assertStranger = (name: string, act: Act = THIRD_TO_FOURTH, uuids = [ward]): void =>
      assertRefused(chain, end.requestedBy(chain, name, uuids, act), 'unknown-registrar', 'check')
    assertStranger('administrator 1')
    replaceThird(chain)
    changeOffices(chain, aChange('administrator', { joining: 'administrator 2' }))
    for (const name of ['registrar 1', 'registrar 3', 'registrar 4', 'administrator 2']) assertStranger(name)
    assertStranger('administrator 1', end.CANCEL)
    assertStranger('administrator 1', THIRD_TO_FOURTH, both)
    end.agreeOn(chain, both, THIRD_TO_FOURTH)
    assert.deepEqual(registrarsOf(recordOf(chain, ward)), registrars(3))
    const signature = end.requestedBy(chain, 'administrator 1', ward, THIRD_TO_FOURTH)
    changeOffices(chain, aChange('administrator', { leaving: 'administrator 1' }))
    assertRefused(chain, signature, 'unknown-administrator', 'check', /removed/)
    changeOffices(chain, aChange('administrator', { joining: 'administrator 1' }))
    extend(chain, [signature])
    restart(chain)
    assertRefused(chain, signature, 'unknown-registrar', 'check')
    end.agreeOn(chain, ward, end.CANCEL, ['registrar 4'])
    assert.equal(end.statusTextOf(chain, ward), 'cancelled')
  })

  it('inherits no roll and no signature', () => {
    const chain = aNetwork()
    extend(chain, [draftBy(chain, aDraft())])
    extend(chain, [
      ...rollChunksBy(chain, UUID, 'registrar 3', 2),
      ...rollChunksBy(chain, UUID, 'registrar 1', 3),
    ])
    extend(chain, [rollSignatureBy(chain, UUID, 'registrar 3', 3)])
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 3'])
    replaceThird(chain)
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH)
    restart(chain)
    const { rolls } = recordOf(chain, UUID)
    assert.deepEqual(
      rolls.map(({ registrar, signers }) => [registrar, signers]),
      [[keyOf('registrar 1'), []]],
    )
    end.agreeOn(chain, UUID, end.CANCEL, ['registrar 1'])
    for (const name of ['registrar 4', 'registrar 1']) extend(chain, [rollSignatureBy(chain, UUID, name, 3)])
    assert.deepEqual(recordOf(chain, UUID).roll?.signers, registrars(4, 1))
  })

  it('is one of at most 64', () => {
    const chain = opened()
    replaceThird(chain)
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH)
    const record = recordOf(chain, UUID)
    const faults = [MAX_SUCCESSIONS - 1, MAX_SUCCESSIONS].map((length) => {
      const successions = new Array(length).fill(record.requests!.successions[0])
      const next = end.succeeding('registrar', 'registrar 4', 'registrar 5')
      return findRegistrarActError(
        { ...record, requests: { ...record.requests!, successions } },
        next,
        atSecond(11),
      )
    })
    assert.deepEqual(faults, [undefined, '64 seats have got successors already'])
  })
})

describe('a meeting whose officers change', () => {
  const assertNoDraft = (chain: TestChain, draft: Transaction, detail: RegExp): void =>
    assertRefused(chain, draft, 'draft-invalid', 'check', detail)

  it('words motions with a vacant seat, and then with the successor', () => {
    const chain = aNetwork()
    const roster = frozenWith(chain, end.meetingDraft(chain, 0))
    replaceThird(chain)
    assertRefused(chain, draftBy(chain, aDraft()), 'unknown-registrar', 'check')
    const first = frozenWith(chain, end.meetingDraft(chain, 1))
    const second = { ...end.meetingDraft(chain, 2), registrars: registrars(1, 2, 4) }
    assertNoDraft(chain, draftBy(chain, second), /present administrator, registrars/)
    end.agreeOn(chain, [roster, first], THIRD_TO_FOURTH)
    assertNoDraft(chain, draftBy(chain, end.meetingDraft(chain, 2)), /present administrator, registrars/)
    frozenWith(chain, second)
    end.agreeOn(chain, first, { kind: 'open' }, ['registrar 4', 'registrar 2'])
    assert.equal(end.statusTextOf(chain, first), 'open')
  })

  it('words no motion while too few registrars are left', () => {
    const chain = aNetwork()
    frozenWith(chain, end.meetingDraft(chain, 0))
    changeOffices(chain, ...[2, 3].map((n) => aChange('registrar', { leaving: `registrar ${n}` })))
    assertRefused(chain, draftBy(chain, end.meetingDraft(chain, 1)), 'unknown-registrar', 'check')
  })

  it("gets its motions from the administrator's successor", () => {
    const chain = aNetwork()
    const roster = frozenWith(chain, end.meetingDraft(chain, 0))
    const [leaving, joining] = ['administrator 1', 'administrator 2']
    changeOffices(chain, aChange('administrator', { leaving, joining }))
    const motion = signed(chain.networkId, draftBody(end.meetingDraft(chain, 1), keyOf(joining)), joining)
    assertNoDraft(chain, motion, /present administrator/)
    end.agreeOn(chain, roster, end.succeeding('administrator', leaving, joining))
    extend(chain, [motion])
  })

  it('T49 takes only the trustee that the validators have put in the place of a needed one', () => {
    const officers = thresholdTrustees(2, 2)
    const chain = aChain(aGenesis({ noticeBlocks: 2, trustees: [...officers.trustees, aTrustee('friend')] }))
    const motion = (number: number): AccompaniedDraft => end.meetingDraft(chain, number, {}, officers)
    const roster = frozenWith(chain, motion(0))
    changeOffices(chain, aChange('trustee', { leaving: 'trustee 2', joining: 'trustee 3' }))
    assertNoDraft(chain, draftBy(chain, motion(1)), /"trustee 2"; its seat needs a successor/)
    assertImpossible(chain, roster, end.succeeding('trustee', 'trustee 2', 'friend'), /have not admitted/)
    end.agreeOn(chain, roster, end.succeeding('trustee', 'trustee 2', 'trustee 3'))
    frozenWith(chain, { ...motion(1), trustees: ['trustee 1', 'trustee 3'].map(aTrustee) })
  })
})

describe('the copy of an election whose registrar has left', () => {
  it('has the vacant seat or its successor', () => {
    const chain = opened()
    end.agreeOn(chain, UUID, end.CANCEL)
    replaceThird(chain)
    const copy = (uuid: string, changes: Partial<ElectionDraft> = {}): Transaction =>
      draftBy(chain, aDraftWith({ corrects: UUID }, { uuid, opensAt: atSecond(19), ...changes }))
    extend(chain, [copy('Second1Bridge2')])
    const renewed = copy('Third1Bridge22', { registrars: registrars(1, 2, 4) })
    assertRefused(chain, renewed, 'draft-invalid', 'check', /the same administrator and registrars/)
    end.agreeOn(chain, UUID, THIRD_TO_FOURTH)
    extend(chain, [renewed])
  })
})

describe('a removed trustee', () => {
  it('is named by no new draft and makes no key, but decrypts with the share that it has', () => {
    const officers = thresholdTrustees(2, 2)
    const chain = aChain(aGenesis({ noticeBlocks: 2, trustees: officers.trustees }))
    const later = (uuid: string): ElectionDraft => aDraft({ ...officers, uuid, opensAt: atSecond(19) })
    anOpenElection(chain, { draft: officers })
    const { draft, keys } = aPreparation(chain.networkId, later('Second1Bridge2'), aRoll(1))
    extend(chain, [draft])
    changeOffices(chain, aChange('trustee', { leaving: 'trustee 1' }))
    assertRefused(chain, keys[0]!, 'unknown-trustee', 'check', /removed/)
    assertRefused(chain, draftBy(chain, later('Third1Bridge22')), 'draft-invalid', 'check', /removed/)
    reach(chain, 20)
    end.decryptBy(chain, UUID, ['trustee 1', 'trustee 2'])
    assert.equal(end.statusTextOf(chain, UUID), 'tallied')
  })
})

describe('a removed administrator', () => {
  it('withdraws no draft', () => {
    const chain = aNetwork()
    extend(chain, [draftBy(chain, aDraft())])
    const [leaving, joining] = ['administrator 1', 'administrator 2']
    changeOffices(chain, aChange('administrator', { leaving, joining }))
    const by = (name: string): Transaction =>
      signed(
        chain.networkId,
        { kind: 'draftWithdrawal', uuid: UUID, administrator: keyOf(name), reason: 'No' },
        name,
      )
    for (const name of [leaving, joining]) assertRefused(chain, by(name), 'unknown-administrator', 'check')
    end.agreeOn(chain, UUID, end.succeeding('administrator', leaving, joining))
    extend(chain, [by(joining)])
    assert.equal(end.statusTextOf(chain, UUID), 'cancelled')
  })
})
