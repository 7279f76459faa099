/** Simulated elections whose count waits for the trustees' operators. */
import assert from 'node:assert/strict'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { PERMISSIONS } from '../../tools/simulate/elections/planted/permissions.ts'
import { runElection } from '../../tools/simulate/elections/run.ts'
import type { ElectionWorld } from '../../tools/simulate/elections/world/world.ts'
import { judge } from '../../tools/simulate/planted/run.ts'
import { BugTrials } from '../../tools/simulate/planted/trials.ts'

/** Runs a seed without a violation. Returns its trace, and what became of each count that needed operators. */
async function holdElection(seed: number) {
  const trace: string[] = []
  const counts: object[] = []
  const inspect = async (world: ElectionWorld): Promise<void> => {
    for (const [uuid, decisions] of Map.groupBy(world.decisions, ({ uuid }) => uuid)) {
      const record = world.record(uuid)!
      const allowed = decisions.filter(({ isAllowed }) => isAllowed).length
      const end = record.ending?.cause?.code ?? statusOf(record)
      counts.push({ allowed, refused: decisions.length - allowed, end })
    }
  }

  const { violation } = await runElection({ seed, inspect, write: (line) => trace.push(line) })
  assert.equal(violation, undefined, `npm run simulate -- --elections --seed ${seed}`)
  return { counts, trace }
}

describe("the simulated trustees' operators", () => {
  it("refuse one count of a meeting and allow another, after the trustees' warnings", async () => {
    const { counts, trace } = await holdElection(25)
    assert.deepEqual(counts, [
      { allowed: 0, refused: 3, end: 'countTimedOut' },
      { allowed: 3, refused: 0, end: 'declared' },
    ])
    assert.equal(trace.filter((line) => /trustee \d: warn: .*psephos trustee allow/.test(line)).length, 6)
  })

  it('do not stop a count if one of three refuses', async () => {
    const { counts } = await holdElection(105)
    assert.deepEqual(counts, [{ allowed: 2, refused: 1, end: 'declared' }])
  })

  for (const bug of PERMISSIONS)
    it(`do not hide the planted bug ${bug.name} (${bug.rule})`, async () => {
      const trials = new BugTrials({ name: 'elections', bugs: [bug] })
      const verdict = judge(bug, await trials.withBug(bug, bug.seeds).finally(() => trials.close()))
      assert.ok(verdict.convicted, `npm run simulate -- --elections --planted ${bug.name}: ${verdict.detail}`)
    })
})
