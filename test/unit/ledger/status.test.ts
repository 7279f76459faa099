/** The questions about an election's status. */
import assert from 'node:assert/strict'
import * as ledger from '../../../core/ledger/index.ts'

const RECORDS: Readonly<Record<ledger.ElectionStatus, ledger.WithStatus>> = {
  draft: { phase: 'draft' },
  frozen: { phase: 'frozen', course: { awaitsOpening: true } },
  open: { phase: 'open', course: { reopenUntil: 1 } },
  'on-hold': { phase: 'open', course: { heldUntil: 1 } },
  sorting: { phase: 'sorting' },
  decrypting: { phase: 'decrypting' },
  tallied: { phase: 'tallied' },
  cancelled: { phase: 'abandoned', course: { cancelledAt: 1 } },
  abandoned: { phase: 'abandoned' },
}

describe('the status of an election', () => {
  it('follows from its phase and its course', () => {
    assert.deepEqual(Object.values(RECORDS).map(ledger.statusOf), Object.keys(RECORDS))
  })

  it('is the stated one in an answer of the client, which has no course', () => {
    assert.equal(ledger.statusOf({ phase: 'open', status: 'on-hold' }), 'on-hold')
  })

  for (const [question, statuses] of [
    [ledger.isDraft, 'draft'],
    [ledger.isUpcoming, 'draft, frozen'],
    [ledger.isBeforeClosing, 'draft, frozen, open'],
    [ledger.isBeforeCount, 'draft, frozen, open, on-hold'],
    [ledger.isUnderWay, 'open, on-hold'],
    [ledger.takesBallots, 'open'],
    [ledger.takesStrikes, 'frozen, open, on-hold'],
    [ledger.hasCountBegun, 'sorting, decrypting, tallied'],
    [ledger.isSorted, 'decrypting, tallied'],
    [ledger.hasResult, 'tallied'],
    [ledger.isVoid, 'cancelled, abandoned'],
    [ledger.hasEnded, 'tallied, cancelled, abandoned'],
  ] as const)
    it(`satisfies ${question.name} only if it is ${statuses}`, () => {
      assert.equal(Object.values(RECORDS).filter(question).map(ledger.statusOf).join(', '), statuses)
      assert.equal(question(undefined), false)
    })
})
