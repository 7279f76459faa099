/** Counts that fail, and the causes that a record stores. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import { earliestGiveUpTime } from '../../../../core/ledger/changes/allowed.ts'
import { MAX_CAUSE_PARTS, MAX_NAME_BYTES } from '../../../../core/ledger/limits.ts'
import { type Cause, createFailureCause, truncateCause } from '../../../../core/ledger/reasons.ts'
import { decodeRecord, encodeRecord } from '../../../../core/ledger/record/record.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { atSecond, frozenWith, published } from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  cast,
  closeElection,
  extend,
  recordOf,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import { assertLastRefused, assertRefused } from '../../../support/ledger/rejections.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { assertImpossible, assertSurvivesRestart, DAY_MS, opened, reach, UUID } from './stage.ts'

function failureOf(chain: TestChain): unknown {
  const { ending } = recordOf(chain, UUID)
  return [end.statusTextOf(chain, UUID), ending?.failedIn, ending?.cause]
}

describe('a count that a trustee never finishes', () => {
  it('fails at its deadline, takes no late decryption, and can be corrected by a copy', async () => {
    const chain = opened({ countMs: 10_000 })
    end.castVotes(chain, UUID, 0, 1)
    reach(chain, 20)
    end.decryptBy(chain, UUID, ['validator 1'])
    const copy = aDraftWith(
      { corrects: UUID },
      { uuid: 'Second1Bridge2', opensAt: atSecond(100), closesAt: atSecond(110) },
    )
    assertRefused(chain, draftBy(chain, copy), 'draft-invalid', 'check', /must be cancelled/)
    runUntil(chain, atSecond(30) - 1)
    const last = aDecryption(chain, UUID, 'validator 2')
    assertLastRefused(chain, [last], 'wrong-phase', /./, atSecond(30))
    reach(chain, 30)
    assert.deepEqual(failureOf(chain), ['failed', 'decrypting', { code: 'countTimedOut', values: [] }])
    await assertSurvivesRestart(chain)
    frozenWith(chain, copy)
    assert.equal(recordOf(chain, UUID).course?.successor, copy.uuid)
  })

  it('lets the network rest again, also if it has rankings', async () => {
    const chain = opened({ countMs: 10_000 }, { questions: ALL_TYPES.slice(2) })
    extend(chain, [cast(anAnyBallot(chain, UUID, 0, [[1, 2, 3]]))])
    reach(chain, 20)
    extend(chain, aShuffle(chain, UUID, 'validator 1'))
    assert.equal(restsUntil(chain.state), undefined)
    runUntil(chain, atSecond(30))
    assert.deepEqual([end.statusTextOf(chain, UUID), restsUntil(chain.state)], ['failed', atSecond(630)])
    await assertSurvivesRestart(chain)
  })

  it('gets the time back in which the network stalls', () => {
    const chain = opened({ countMs: 10_000 })
    reach(chain, 20)
    reach(chain, 1020)
    assert.equal(recordOf(chain, UUID).ending?.count?.failsAt, atSecond(1026))
    end.decryptBy(chain, UUID)
    assert.equal(end.statusTextOf(chain, UUID), 'tallied')
  })

  it('gets back even a stall of one millisecond', () => {
    const chain = opened({ countMs: 10_000 })
    reach(chain, 20)
    const { heartbeatMs, roundTimeoutMs } = chain.genesis.parameters
    extend(chain, [], atSecond(20) + heartbeatMs + roundTimeoutMs + 1)
    assert.equal(recordOf(chain, UUID).ending?.count?.failsAt, atSecond(30) + 1)
  })

  it('can be given up by the registrars after a day in which the network ran', async () => {
    const chain = opened()
    reach(chain, 20)
    assert.equal(earliestGiveUpTime(recordOf(chain, UUID)), atSecond(20) + DAY_MS)
    reach(chain, 1624)
    const from = atSecond(1020) + DAY_MS
    runUntil(chain, from - 2)
    assertImpossible(chain, UUID, end.CANCEL, /only after a day/)
    const signatures = end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, end.CANCEL))
    extend(chain, signatures, from)
    const cause = { code: 'countGivenUp', values: ['The board has decided so'] }
    assert.deepEqual(failureOf(chain), ['failed', 'decrypting', cause])
    await assertSurvivesRestart(chain)
  })
})

describe('a count of too few ballots in protocol version 5', () => {
  it('T48 never begins, also if a strike has made them too few', async () => {
    const chain = opened({ leastBallots: 3, releaseMs: 1000 }, {}, 5)
    end.castVotes(chain, UUID, 0, 1, 2)
    end.strikeOff(chain, UUID, 0)
    for (const second of [20, 21]) reach(chain, second)
    assert.deepEqual(failureOf(chain), ['failed', 'open', { code: 'tooFewBallots', values: ['2', '3'] }])
    assertRefused(chain, aDecryption(chain, UUID, 'validator 1'), 'wrong-phase', 'check')
    await assertSurvivesRestart(chain)
  })

  it('T48 does not reach the trustees if opened tickets have made them too few', async () => {
    const chain = aChainOfVersion(5)
    const { description, companion } = aDraftWith({ provisions: { leastBallots: 2 } })
    const draft = { ...tickets.TWO_OF_THREE, description, companion }
    tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 2 }), draft)
    tickets.openElection(chain)
    end.castVotes(chain, UUID, ...[0, 1].map(tickets.credentialNumber))
    tickets.nameTickets(chain, [0])
    closeElection(chain, UUID)
    tickets.openTickets(chain)
    assert.deepEqual(failureOf(chain), ['failed', 'sorting', { code: 'tooFewBallots', values: ['1', '2'] }])
    await assertSurvivesRestart(chain)
  })
})

describe('the cause of an end without a result', () => {
  let record: ElectionRecord
  before(() => {
    const chain = aChain()
    extend(chain, [published(chain, aDraft())(1)])
    reach(chain, 10)
    record = recordOf(chain, UUID)
  })
  const withCause = (cause: Cause): Uint8Array => encodeRecord({ ...record, ending: { revision: 0, cause } })

  it('is stored as a code with values, from which a reader gets the sentence', () => {
    const bytes = encodeRecord(record)
    const text = Buffer.from(bytes).toString('latin1')
    assert.ok(text.includes('["notReady",[["rollUnsigned","1","2"]]]'))
    assert.doesNotMatch(text, /not ready|is signed by/)
    const { reason } = unwrap(decodeRecord(bytes))
    assert.equal(reason, 'not ready at its opening: the roll is signed by 1 of 2 registrars')
  })

  it('is never stored as a sentence', () => {
    assert.equal(decodeRecord(encodeRecord({ ...record, ending: { revision: 0 } })).ok, false)
  })

  it('has one encoding, with a known code and all its values', () => {
    const stored = Buffer.from(withCause(createFailureCause('sameKey', { first: 'A', second: 'BCDEFG' })))
    const good = '["sameKey","A","BCDEFG"]'
    const isRead = (text: string): boolean => {
      const bytes = Buffer.from(stored)
      bytes.write(text, stored.indexOf(good))
      return decodeRecord(new Uint8Array(bytes)).ok
    }
    assert.ok(isRead('["sameKey","AB","CDEFG"]'))
    for (const wrong of [
      '["sameKey", "A","BCDEF"]',
      '["sameKey","A","\\u0042"]',
      '["someKey","A","BCDEFG"]',
      '["toString","A","BCDEF"]',
      '["sameKey","A__BCDEFG_"]',
      '["sameKey","A",12345678]',
      '["sameKey","A","BCDEFG"}',
    ])
      assert.equal(isRead(wrong), false, wrong)
  })

  it('has at most four levels', () => {
    const nested = (levels: number): Cause =>
      levels === 1
        ? createFailureCause('noRoll', {})
        : createFailureCause('notReady', { parts: [nested(levels - 1)] })
    assert.deepEqual(
      [4, 5].map((levels) => decodeRecord(withCause(nested(levels))).ok),
      [true, false],
    )
  })

  it('lists eight faults, and fits a record even with the longest names', () => {
    const name = '"'.repeat(MAX_NAME_BYTES)
    const faults = new Array<Cause>(9).fill(
      createFailureCause('false-complaint', { trustee: name, other: name }),
    )
    const cause = truncateCause(
      createFailureCause('tooFewTrustees', { threshold: 256, trustees: 256, members: 255, faults }),
    )
    assert.equal(unwrap(decodeRecord(withCause(cause))).ending?.cause?.values[3]?.length, MAX_CAUSE_PARTS)
  })
})
