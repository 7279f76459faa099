/** The questions about an election's status. */
import assert from 'node:assert/strict'
import {
  awaitsCount,
  canStrikeVotersOff,
  type ElectionStatus,
  hasCountBegun,
  hasEnded,
  hasEndedWithoutResult,
  hasResult,
  isBeforeClosing,
  isBeforeCount,
  isDecryptingOrTallied,
  isDraft,
  isOpenOrAwaitingCount,
  isUpcoming,
  statusOf,
  takesBallots,
  type WithStatus,
} from '../../../core/ledger/record/status.ts'

const RECORDS: Readonly<Record<ElectionStatus, WithStatus>> = {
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
    assert.deepEqual(Object.values(RECORDS).map(statusOf), Object.keys(RECORDS))
  })

  it('is the stated one in an answer of the client, which has no course', () => {
    assert.equal(statusOf({ phase: 'open', status: 'on-hold' }), 'on-hold')
  })

  for (const [question, statuses] of [
    [isDraft, 'draft'],
    [isUpcoming, 'draft, frozen'],
    [isBeforeClosing, 'draft, frozen, open'],
    [isBeforeCount, 'draft, frozen, open, on-hold, closed'],
    [isOpenOrAwaitingCount, 'open, on-hold, closed'],
    [awaitsCount, 'on-hold, closed'],
    [takesBallots, 'open'],
    [canStrikeVotersOff, 'frozen, open, on-hold, closed'],
    [hasCountBegun, 'sorting, decrypting, tallied, declared'],
    [isDecryptingOrTallied, 'decrypting, tallied, declared'],
    [hasResult, 'tallied, declared'],
    [hasEndedWithoutResult, 'cancelled, abandoned, failed'],
    [hasEnded, 'tallied, declared, cancelled, abandoned, failed'],
  ] as const)
    it(`satisfies ${question.name} only if it is ${statuses}`, () => {
      assert.equal(Object.values(RECORDS).filter(question).map(statusOf).join(', '), statuses)
      assert.equal(question(undefined), false)
    })
})
