/** Runs a few seeds of the simulation of joins and disposals, and all its planted bugs in a deep run. */
import assert from 'node:assert/strict'
import { byDepth, IS_DEEP, seedsByDepth } from '../../support/basics/depth.ts'
import { runJoins } from '../../tools/simulate/joins/run.ts'
import { JOINS } from '../../tools/simulate/joins/simulation.ts'
import { AIMED_CUTS } from '../../tools/simulate/joins/steps.ts'
import { judge } from '../../tools/simulate/planted/run.ts'
import { BugTrials } from '../../tools/simulate/planted/trials.ts'

async function runSeed(seed: number, write?: (line: string) => void): Promise<readonly string[]> {
  const { violation, notes } = await runJoins({ seed, profile: undefined }, write)
  assert.equal(violation, undefined, `npm run simulate -- --joins --seed ${seed}`)
  return notes
}

describe('nodes that join and erase while their power is cut', () => {
  it('keep every promise in each short profile', async () => {
    const notes: string[] = []
    for (const seed of [1, 2, 3]) notes.push(...(await runSeed(seed)))
    for (const note of [/installs a state/, /^power cut/, /^an adversary/])
      assert.match(notes.join('\n'), RegExp(note, 'm'))
  })

  it('do the same again with the same seed', async () => {
    const traces: string[][] = [[], []]
    for (const trace of traces) await runSeed(3, (line) => trace.push(line))
    assert.deepEqual(traces[1], traces[0])
  })

  if (IS_DEEP)
    it('lose their power before, during and after each step', async function () {
      this.timeout(1_200_000)
      const notes = new Set<string>()
      for (const seed of seedsByDepth([], 300)) for (const note of await runSeed(seed)) notes.add(note)
      assert.deepEqual(new Set(AIMED_CUTS).difference(notes), new Set())
    })

  it('have a planted bug for each checker', () => {
    const first = new Set(JOINS.bugs.map(({ convictedBy }) => convictedBy[0]))
    assert.deepEqual(first, new Set(JOINS.checkers))
  })

  // Most seeds convict this bug, so it stays cheap if a change of the node moves them.
  const usual = JOINS.bugs.filter(({ name }) => name === 'backfill-not-resumed')
  for (const bug of byDepth(usual, JOINS.bugs))
    it(`are convicted with the bug ${bug.name}`, async () => {
      const verdict = judge(bug, await new BugTrials(JOINS).withBug(bug, bug.seeds))
      assert.ok(verdict.convicted, `npm run simulate -- --joins --planted ${bug.name}: ${verdict.detail}`)
    })
})
