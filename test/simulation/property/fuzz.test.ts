/** Every decoder under some mutated real values (T32). `npm run fuzz` goes on where this stops. */
import { strict as assert } from 'node:assert'
import { runsByDepth, SEED } from '../../support/basics/depth.ts'
import { judge } from '../../tools/fuzz/judge.ts'
import { allTargets } from '../../tools/fuzz/registry.ts'

const PLAN = { seed: SEED, inputs: runsByDepth(100) }
/** A verifier of proofs is slow; a few inputs show that it is whole. */
const SLOW_INPUTS = runsByDepth(10)

describe('T32 fuzzing', () => {
  it('T32 breaks no promise of any decoder', async () => {
    for (const target of await allTargets()) {
      const inputs = target.share === undefined ? PLAN.inputs : SLOW_INPUTS
      const { faults } = await judge(target, { ...PLAN, inputs })
      assert.deepEqual(faults, [], `npm run fuzz -- --only '${target.name}' --seed ${PLAN.seed}`)
    }
  })
})
