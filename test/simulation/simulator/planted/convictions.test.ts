/** Replays the seeds that convict planted bugs: one bug for each rule of consensus, and all in a deep run. */
import assert from 'node:assert/strict'
import { byDepth } from '../../../support/basics/depth.ts'
import { readSource } from '../../../tools/simulate/planted/copy.ts'
import { PLANTED } from '../../../tools/simulate/planted/index.ts'
import { isSwappable } from '../../../tools/simulate/planted/modules.ts'
import { judge, runPlanted } from '../../../tools/simulate/planted/run.ts'
import { BugTrials } from '../../../tools/simulate/planted/trials.ts'
import { NETWORKS } from '../../../tools/simulate/simulations.ts'

/** These bugs share one process, and together break each rule. */
const USUAL: readonly string[] = [
  'authors-counted-twice',
  'proposer-for-life',
  'begun-without-timer',
  'block-held-over-a-rest',
  'new-block-over-prepared',
  'proposal-unjustified',
  'invalid-block-prepared',
  'commit-without-quorum',
  'votes-counted-together',
  'claim-forgotten',
  'nothing-repeated',
  'claim-unchecked',
  'one-validator-followed',
  'earlier-proposal-followed',
  'second-proposal-counts',
  'evidence-of-repetition',
  'far-votes-kept',
  'observer-prepares',
  'journal-not-replayed',
  'timeout-in-seconds',
  'late-block-prepared',
  'absence-by-certificates',
  'closed-connection-ignored',
]

const usualBugs = PLANTED.filter(({ name }) => USUAL.includes(name))
const bugs = byDepth(usualBugs, PLANTED)

describe('the simulator with a planted bug', () => {
  const trials = new BugTrials({ name: NETWORKS.name, bugs })
  after(() => trials.close())

  it('is tried for each rule of consensus, in one process', () => {
    const rules = readSource('consensus/README.md').match(/(?<=^\*\*\[)R\d+/gm) ?? []
    const broken = usualBugs.flatMap(({ rule }) => rule.match(/\bR\d+/g) ?? [])
    assert.ok(rules.length > 0)
    assert.deepEqual(new Set(broken), new Set(rules))
    assert.equal(usualBugs.filter(isSwappable).length, USUAL.length)
  })

  for (const bug of bugs)
    it(`convicts ${bug.name} (${bug.rule})`, async () => {
      const verdict = judge(bug, await trials.withBug(bug, bug.seeds))
      assert.ok(verdict.convicted, `npm run simulate -- --planted ${bug.name}: ${verdict.detail}`)
    })

  it('finds no violation in the same seeds and process once the bugs are taken out', async () => {
    const tried = new Set<string>()
    for (const bug of byDepth(bugs.slice(0, 1), bugs)) {
      const seed = bug.seeds.from
      const command = `npm run simulate -- --profile ${bug.profile} --seed ${seed}`
      if (tried.has(command)) continue
      tried.add(command)
      const { detail } = await trials.withoutBug(bug, { from: seed, count: 1 })
      assert.match(detail, /^no violation/, `${command}: ${detail}`)
    }
  })

  it('reports the conviction of a bug that needs a process of its own', async () => {
    const name = 'another-block-committed'
    const lines: string[] = []
    const options = { suite: NETWORKS, only: name, seeds: {}, json: false, jobs: 1 }
    const { ok, missed, planted } = await runPlanted(options, (line) => lines.push(line))
    assert.deepEqual([ok, missed], [true, []])
    assert.deepEqual(
      planted.map((result) => [result.name, result.convicted]),
      [[name, true]],
    )
    assert.match(lines.join('\n'), new RegExp(`^${name}: convicted by agreement with seed \\d+ in`))
  })
})
