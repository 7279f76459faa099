/**
 * Convictions by the checker of block times: blocks that are ahead of the true time, and ballots that count
 * although they were late.
 */
import assert from 'node:assert/strict'
import type { Happening } from '../../../tools/simulate/types.ts'
import { committing, convicts, withBlock } from './convictions.ts'
import { BALLOTS, BLOCKS, CORRECT, facts, honestRun, judge, seatOf } from './honest-run.ts'

const HOUR_MS = 3_600_000
const { closesAt } = facts.election

/** Sets the clocks of the first correct validators. */
function wrong(count: number, wrongMs: number): readonly Happening[] {
  return CORRECT.slice(0, count).map((index) => ({ type: 'clock', atMs: 0, seat: seatOf(index), wrongMs }))
}

describe('the checker of block times', () => {
  /** The closing block is final at this time before its own. */
  const ahead = (ms: number): readonly Happening[] =>
    committing(2, (committed) => ({ ...committed, atMs: BLOCKS[2]!.time - ms }))
  const allowedMs = facts.maxLeadMs + facts.maxSkewMs

  it('convicts a block that is further ahead than allowed, and not one that is just not', () => {
    convicts('block-times', ahead(allowedMs + 1), /1 ms further ahead/)
    assert.deepEqual(judge('block-times', ahead(allowedMs)), [])
  })

  it('acquits a block that follows its parent by a millisecond, whatever the time', () => {
    const run = committing(1, (committed) => ({
      ...withBlock(committed, ({ header }) => ({ header: { ...header, time: BLOCKS[0]!.time + 1 } })),
      atMs: 0,
    }))
    assert.deepEqual(judge('block-times', run), [])
  })

  it('allows for clocks that were set wrong only if more than f validators have such a clock or are faulty', () => {
    const run = ahead(HOUR_MS)
    const noPuppet = { seats: facts.seats.map((seat) => ({ ...seat, role: 'correct' as const })) }
    assert.equal(judge('block-times', [...wrong(1, HOUR_MS), ...run], noPuppet).length, 1)
    assert.deepEqual(judge('block-times', [...wrong(2, HOUR_MS), ...run], noPuppet), [])
    assert.deepEqual(judge('block-times', [...wrong(1, HOUR_MS), ...run]), [])
    assert.equal(judge('block-times', [...wrong(1, HOUR_MS / 2), ...run]).length, 1)
  })

  it('convicts a ballot that counts although it was cast too late, by the round of its block', () => {
    /** The ballot of the second block, which became final in round 1, is cast so long after the closing. */
    const late = (ms: number): readonly Happening[] =>
      honestRun().map((happening) =>
        happening.type === 'cast' && happening.ballot === BALLOTS[2]
          ? { ...happening, atMs: closesAt + ms }
          : happening,
      )
    const mostMs = facts.maxDelayMs(1) + 2 * facts.maxSkewMs
    convicts('block-times', late(mostMs + 1), new RegExp(`cast ${mostMs + 1} ms after the closing counts`))
    assert.deepEqual(judge('block-times', late(mostMs)), [])
    assert.deepEqual(judge('block-times', [...wrong(1, -HOUR_MS), ...late(HOUR_MS)]), [])
  })
})
