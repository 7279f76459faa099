/** What protocol version 5 changes for older elections, and which provisions need it. */
import { strict as assert } from 'node:assert'
import { encodeCompanion } from '../../../../core/election/rules/companion.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { aCeremonyRun } from '../../../support/ledger/ceremony-builders.ts'
import { agreed, atSecond, frozenWith, RANGE } from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices, upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  anOpenElection,
  aPaperCount,
  aStrike,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { assertImpossible, DAY_MS, reach, UUID } from './stage.ts'

describe('the provisions for the end of an election', () => {
  it('are refused in version 4', () => {
    const chain = aChainOfVersion(4)
    const all: readonly Provisions[] = [
      { paper: true },
      { paper: false },
      { release: true },
      { releaseMs: 1000 },
      { countMs: 1000 },
      { leastBallots: 2 },
    ]
    for (const provisions of all)
      assertRefused(chain, draftBy(chain, aDraftWith({ provisions })), 'wrong-version', 'check', /version 5/)
  })

  for (const [name, least, most] of [
    ['releaseMs', 1000, 90 * DAY_MS],
    ['countMs', 1000, 90 * DAY_MS],
    ['leastBallots', 2, 2 ** 32 - 1],
  ] as const)
    it(`have a ${name} from ${least} to ${most}`, () => {
      const isValid = (value: number): boolean =>
        encodeCompanion({ provisions: { [name]: value } }, QUESTIONS).ok
      assert.deepEqual([least - 1, least, most, most + 1].map(isValid), [false, true, true, false])
    })
})

describe('the upgrade to version 5', () => {
  it('lets an open election end by the rules of its draft', () => {
    const chain = aChainOfVersion(4)
    anOpenElection(chain)
    end.castVotes(chain, UUID, 0, 1)
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0, 1])])
    upgradeTo(chain, 5)
    assertImpossible(chain, UUID, end.CANCEL, /before protocol version 5/)
    extend(chain, [aStrike(chain, UUID, 'registrar 2', [0])])
    // Neither the standstill nor the half-signed strike holds its count.
    reach(chain, 100)
    end.decryptBy(chain, UUID)
    const totals = { ballots: 1, counts: [[0n, 1n]] }
    for (const name of end.TWO_REGISTRARS) extend(chain, [aPaperCount(chain, UUID, name, totals)])
    assertImpossible(chain, UUID, end.declaring(), /before protocol version 5/)
    restart(chain)
    const record = recordOf(chain, UUID)
    assert.deepEqual([record.result, agreedTotals(record), record.ending], [[[1n, 0n]], totals, undefined])
  })

  it('keeps a hold, and the sentence of a later cancellation', () => {
    const chain = aChainOfVersion(4)
    anOpenElection(chain, { draft: aDraftWith({ provisions: { closing: RANGE } }) })
    reach(chain, 100)
    upgradeTo(chain, 5)
    extend(chain, [])
    assert.equal(end.statusTextOf(chain, UUID), 'on-hold')
    assertImpossible(chain, UUID, end.RELEASE, /before protocol version 5/)
    extend(chain, agreed(chain, UUID, { kind: 'move', from: atSecond(20), to: atSecond(105) }))
    assert.equal(end.statusTextOf(chain, UUID), 'open')
    extend(chain, agreed(chain, UUID, { kind: 'cancel' }))
    restart(chain)
    const { reason, ending } = recordOf(chain, UUID)
    assert.deepEqual([reason, ending], ['cancelled: The board has decided so', undefined])
  })

  for (const version of [3, 4])
    it(`T11 ends the signatures of a removed key in an election of version ${version}, and allows a successor`, () => {
      const chain = aChainOfVersion(version)
      anOpenElection(chain)
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
      extend(chain, [aStrike(chain, UUID, 'registrar 3', [0])])
      for (let next = version + 1; next <= 5; next++) upgradeTo(chain, next)
      assertRefused(chain, aStrike(chain, UUID, 'registrar 3', [1]), 'unknown-registrar', 'check', /removed/)
      end.agreeOn(chain, UUID, end.succeeding('registrar', 'registrar 3', 'registrar 4'))
      restart(chain)
      assert.deepEqual(registrarsOf(recordOf(chain, UUID))[2], keyOf('registrar 4'))
      for (const name of ['registrar 4', 'registrar 1']) extend(chain, [aStrike(chain, UUID, name, [1])])
      assert.equal(recordOf(chain, UUID).paper?.struck, 1)
    })

  it('T48 lets the copy of an older ballot paper wait for the other papers', () => {
    const chain = aChainOfVersion(4)
    const [first, second] = end
      .paperDrafts(chain, { closing: RANGE })
      .map((draft) => frozenWith(chain, draft))
    extend(chain, agreed(chain, first!, { kind: 'move', from: atSecond(20), to: atSecond(24) }))
    extend(chain, agreed(chain, second!, { kind: 'cancel' }))
    upgradeTo(chain, 5)
    frozenWith(chain, aDraftWith({ corrects: second! }))
    const standings = [10, 20, 24, 25].map((time) => {
      reach(chain, time)
      return end.statusTextOf(chain, UUID)
    })
    assert.deepEqual(standings, ['open', 'closed: voting', 'closed: voting', 'decrypting'])
  })
})

describe('the key ceremony of a motion', () => {
  it('waits a heartbeat and a round for a silent trustee from version 5 on, once enough others have answered', () => {
    const waits = [4, 5].map((version) => {
      const chain = aChainOfVersion(version)
      const officers = { ...thresholdTrustees(3, 2), opensAt: atSecond(600), closesAt: atSecond(900) }
      const [roster, motion] = [0, 1].map((number) => end.meetingDraft(chain, number, {}, officers))
      extend(chain, [draftBy(chain, roster!), draftBy(chain, motion!)])
      return [roster!, motion!].map((draft) => {
        extend(chain, aCeremonyRun(chain.networkId, draft).certificates.slice(1))
        return electionCeremony(chain.state, draft.uuid)!.deadline - chain.state.head.time === 4000
      })
    })
    assert.deepEqual(waits, [
      [false, false],
      [false, true],
    ])
  })
})
