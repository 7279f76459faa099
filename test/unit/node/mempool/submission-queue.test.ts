import { strict as assert } from 'node:assert'
import type { OfferedTransaction } from '../../../../network/messages/transactions.ts'
import type { CommittedBlock } from '../../../../node/chain/chain.ts'
import type { MempoolOutcome } from '../../../../node/mempool/entry.ts'
import {
  MIN_WAITING_TRANSACTIONS,
  SUBMISSION_LOOK_MS,
  SUBMISSION_PATIENCE_MS,
  SUBMISSION_QUANTUM,
  WAITING_BLOCKS,
  WAITING_BLOCKS_MEMORY,
} from '../../../../node/mempool/limits.ts'
import { SubmissionQueue } from '../../../../node/mempool/submission-queue.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'

const TAKEN: MempoolOutcome = { code: 'accepted', detail: '' }

/** A line before a mempool that accepts everything at once. */
function aLine() {
  const clock = createManualClock(1_735_689_600_000)
  const taken: { readonly from: string | undefined; readonly count: number }[] = []
  const mempool = {
    waitingBallotCount: 0,
    verifyingCount: 0,
    // All transactions are ballots of one election.
    findShare: () => ({ group: 'group', share: 'election' }),
    countSharePlaces: (_: unknown, most: number): number => most - mempool.waitingBallotCount,
    hasGuaranteedRoom: () => false,
    addMany: async (all: readonly OfferedTransaction[], from: string | undefined) => {
      mempool.waitingBallotCount += all.length
      taken.push({ from, count: all.length })
      return all.map(() => TAKEN)
    },
  }
  let commit: (committed: CommittedBlock) => void = () => {}
  const chain = {
    onCommit: (listener: typeof commit) => {
      commit = listener
    },
  }
  const submissions = new SubmissionQueue({ clock, chain, mempool })
  /** A block takes this many transactions out of the mempool. */
  const block = (count: number): void => {
    mempool.waitingBallotCount -= count
    commit({ block: { transactions: Array(count).fill({}) } } as unknown as CommittedBlock)
  }
  return { clock, mempool, taken, submissions, block }
}

const batch = (count: number): readonly OfferedTransaction[] =>
  Array.from({ length: count }, () => ({ bytes: new Uint8Array(1) }))
const codes = (outcomes: readonly MempoolOutcome[]): readonly string[] => [
  ...new Set(outcomes.map(({ code }) => code)),
]

describe('the line of clients', () => {
  it('passes a request on at once while few transactions wait', async () => {
    const { submissions, taken, clock } = aLine()
    const many = 3 * SUBMISSION_QUANTUM
    assert.deepEqual(await submissions.submit(batch(many), 'a'), Array(many).fill(TAKEN))
    assert.deepEqual(taken, [{ from: 'a', count: many }], 'all together')
    assert.equal(clock.nextTimer(), undefined)
  })

  it('lets a client wait for the next block instead of refusing it', async () => {
    const { submissions, mempool, clock, block } = aLine()
    mempool.waitingBallotCount = MIN_WAITING_TRANSACTIONS
    let outcomes: readonly MempoolOutcome[] | undefined
    void submissions.submit(batch(5), 'a').then((all) => {
      outcomes = all
    })
    await clock.advance(SUBMISSION_PATIENCE_MS / 2)
    assert.equal(outcomes, undefined)
    block(5)
    await clock.advance(SUBMISSION_LOOK_MS)
    assert.deepEqual(codes(outcomes!), ['accepted'])
  })

  it('answers busy after a while for those that found no place', async () => {
    const { submissions, mempool, clock } = aLine()
    mempool.waitingBallotCount = MIN_WAITING_TRANSACTIONS - 2
    const answer = submissions.submit(batch(4), 'a')
    await clock.advance(SUBMISSION_PATIENCE_MS)
    assert.deepEqual(
      (await answer).map(({ code }) => code),
      ['accepted', 'accepted', 'busy', 'busy'],
    )
    assert.equal(clock.nextTimer(), undefined, 'no timer runs for an empty line')
  })

  it('serves a voter before the rest of a large request', async () => {
    const { submissions, mempool, taken, clock, block } = aLine()
    mempool.waitingBallotCount = MIN_WAITING_TRANSACTIONS
    void submissions.submit(batch(10 * SUBMISSION_QUANTUM), 'many')
    void submissions.submit(batch(1), 'voter')
    block(SUBMISSION_QUANTUM + 1)
    await clock.advance(SUBMISSION_LOOK_MS)
    assert.deepEqual(taken, [
      { from: 'many', count: SUBMISSION_QUANTUM },
      { from: 'voter', count: 1 },
    ])
  })

  it('accepts more when blocks are large, and less again after small ones', async () => {
    const { submissions, mempool, taken, clock, block } = aLine()
    mempool.waitingBallotCount = MIN_WAITING_TRANSACTIONS
    block(MIN_WAITING_TRANSACTIONS)
    mempool.waitingBallotCount = WAITING_BLOCKS * MIN_WAITING_TRANSACTIONS - 1
    void submissions.submit(batch(2), 'a')
    assert.deepEqual(taken, [{ from: 'a', count: 1 }])
    for (let blocks = 0; blocks < WAITING_BLOCKS_MEMORY; blocks++) block(1)
    await clock.advance(SUBMISSION_LOOK_MS)
    assert.equal(taken.length, 1)
  })

  it('forgets a client that has left', async () => {
    const { submissions, mempool, taken, clock, block } = aLine()
    mempool.waitingBallotCount = MIN_WAITING_TRANSACTIONS
    const leaving = new AbortController()
    const answer = submissions.submit(batch(1), 'a', leaving.signal)
    leaving.abort()
    assert.deepEqual(codes(await answer), ['busy'])
    block(1)
    await clock.advance(SUBMISSION_LOOK_MS)
    assert.deepEqual(taken, [])
  })
})
