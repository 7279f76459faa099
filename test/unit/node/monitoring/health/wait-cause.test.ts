import { strict as assert } from 'node:assert'
import { STUCK_BALLOT_MS, WAIT_BOUNDS_MS } from '../../../../../node/monitoring/health/limits.ts'
import {
  findWaitCause,
  type RecentWaits,
  type ValidatorDelays,
  type WaitFigures,
} from '../../../../../node/monitoring/health/wait-cause.ts'

const QUICK = { verification: 5, mempool: 100, consensus: 50, disk: 10 }

function slowIn(stage: keyof typeof QUICK, changes: Partial<RecentWaits> = {}): RecentWaits {
  const stageMs = { ...QUICK, [stage]: 4000 }
  return {
    origin: 'client',
    ballots: 100,
    p95Ms: 5000,
    slowBlocks: 5,
    slowForMs: 20_000,
    placeMs: 0,
    stageMs,
    ...changes,
  }
}

/** Returns code, stage and validator as validator a sees them. `delays` are those of b, c and d. */
function judge(
  figures: Partial<WaitFigures>,
  ...delays: readonly Partial<ValidatorDelays>[]
): string | undefined {
  const usual = { proposalMs: 20, voteMs: 5 }
  const others = ['b', 'c', 'd'].map((name, i) => ({
    name,
    isSelf: false,
    ...usual,
    requestMs: 10,
    ...delays[i],
  }))
  const validators = [{ name: 'a', isSelf: true, ...usual }, ...others]
  const cause = findWaitCause({ limitMs: 2000, queued: 0, writeMs: 3, lagMs: 0, validators, ...figures })
  return cause && [cause.code, cause.stage, cause.validator ?? '-'].join(' ')
}

describe('the cause of slow ballots', () => {
  const recent = slowIn('mempool')
  const far = { requestMs: 1500 }

  it('is absent without ballots, with quick ones, and after a short delay', () => {
    assert.equal(judge({ writeMs: 900 }, far, far, far), undefined)
    assert.equal(judge({ recent: slowIn('mempool', { p95Ms: 2000 }) }), undefined)
    assert.equal(judge({ recent: slowIn('mempool', { slowForMs: 4000 }) }), undefined)
    assert.equal(judge({ recent: slowIn('mempool', { slowBlocks: 2 }) }), undefined)
    const afterHold = slowIn('mempool', { p95Ms: 600_000, slowBlocks: 1, slowForMs: 0 })
    assert.equal(judge({ recent: afterHold }), undefined)
  })

  it("is this node's verifiers, disk or link", () => {
    assert.equal(judge({ recent: slowIn('verification') }), 'slow-verifiers verification a')
    assert.equal(judge({ recent: slowIn('disk'), writeMs: 500 }), 'slow-disk disk a')
    assert.equal(judge({ recent }, far, far, far), 'slow-link consensus a')
  })

  it('is no disk that is only busy, and no link if the machine itself lags', () => {
    assert.equal(judge({ recent: slowIn('disk') }), 'slow-consensus consensus -')
    assert.equal(judge({ recent, lagMs: 1000 }, far, far, far), 'slow-consensus consensus -')
  })

  it('is another validator that alone delays blocks, or its link', () => {
    assert.equal(judge({ recent }, {}, { proposalMs: 2000 }), 'slow-consensus consensus c')
    assert.equal(judge({ recent }, { voteMs: 2000, ...far }), 'slow-link consensus b')
    assert.equal(judge({ recent }, { voteMs: 2000 }, { voteMs: 1500 }), 'slow-consensus consensus -')
    assert.equal(judge({ recent }, far), 'slow-consensus consensus -', 'no block waits for the far one')
  })

  it('is a backlog if ballots wait for a place, or blocks leave many behind', () => {
    assert.equal(judge({ recent: slowIn('mempool', { placeMs: 3000 }) }), 'backlog mempool -')
    assert.equal(judge({ recent, queued: 3000 }, { proposalMs: 950 }), 'backlog mempool -')
    assert.equal(
      judge({ recent: slowIn('disk'), queued: 3000, writeMs: 300, lagMs: 500 }),
      'backlog mempool -',
    )
  })

  it('counts a ballot that never becomes final', () => {
    const stuck = (ageMs: number) => ({ oldest: { ageMs, stageMs: { ...QUICK, verification: ageMs } } })
    assert.equal(judge(stuck(STUCK_BALLOT_MS)), undefined)
    assert.equal(judge(stuck(STUCK_BALLOT_MS + 1)), 'slow-verifiers verification a')
  })

  it('rests on buckets that give a percentile within 20%', () => {
    assert.ok(WAIT_BOUNDS_MS.slice(1).every((bound, i) => 5 * bound <= 6 * WAIT_BOUNDS_MS[i]!))
  })
})
