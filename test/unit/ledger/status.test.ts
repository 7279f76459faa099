/** The questions about an election's status. */
import assert from 'node:assert/strict'
import * as ledger from '../../../core/ledger/index.ts'

const RECORDS: Readonly<Record<ledger.ElectionStatus, ledger.WithStatus>> = {
  draft: { phase: 'draft' },
  frozen: { phase: 'frozen', course: { awaitsOpening: true } },
  open: { phase: 'open', course: { reopenUntil: 1 } },
  'on-hold': { phase: 'open', course: { heldUntil: 1 } },
  closed: { phase: 'open', course: { heldUntil: 1 }, ending: { revision: 0 } },
  sorting: { phase: 'sorting' },
  decrypting: { phase: 'decrypting' },
  tallied: { phase: 'tallied' },
  declared: {
    phase: 'tallied',
    ending: { revision: 0, declaration: { time: 1, signers: [], lots: [], reason: '' } },
  },
  cancelled: { phase: 'abandoned', course: { cancelledAt: 1 } },
  abandoned: { phase: 'abandoned' },
  failed: { phase: 'abandoned', ending: { revision: 0, failedIn: 'open' } },
}

describe('the status of an election', () => {
  it('follows from its phase, its course and its ending', () => {
    assert.deepEqual(Object.values(RECORDS).map(ledger.statusOf), Object.keys(RECORDS))
  })

  it('is the stated one in an answer of the client, which has no course', () => {
    assert.equal(ledger.statusOf({ phase: 'open', status: 'on-hold' }), 'on-hold')
  })

  for (const [question, statuses] of [
    [ledger.isDraft, 'draft'],
    [ledger.isUpcoming, 'draft, frozen'],
    [ledger.isBeforeClosing, 'draft, frozen, open'],
    [ledger.isBeforeCount, 'draft, frozen, open, on-hold, closed'],
    [ledger.isOpenOrAwaitingCount, 'open, on-hold, closed'],
    [ledger.awaitsCount, 'on-hold, closed'],
    [ledger.takesBallots, 'open'],
    [ledger.canStrikeVotersOff, 'frozen, open, on-hold, closed'],
    [ledger.hasCountBegun, 'sorting, decrypting, tallied, declared'],
    [ledger.isDecryptingOrTallied, 'decrypting, tallied, declared'],
    [ledger.hasResult, 'tallied, declared'],
    [ledger.hasEndedWithoutResult, 'cancelled, abandoned, failed'],
    [ledger.hasEnded, 'tallied, declared, cancelled, abandoned, failed'],
  ] as const)
    it(`satisfies ${question.name} only if it is ${statuses}`, () => {
      assert.equal(Object.values(RECORDS).filter(question).map(ledger.statusOf).join(', '), statuses)
      assert.equal(question(undefined), false)
    })
})
