/** Simulated elections whose plans change, before the official tool and the plain verifier. */
import { strict as assert } from 'node:assert'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { planOf } from '../tools/simulate/elections/plan.ts'
import { judgeArchives } from './simulated-archives.ts'

const PROFILE = 'thief@6'
const MAX_SEED = 200

describe('the archives of simulated elections', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  for (const [role, feature] of [
    ['copy', 'hasCopy'],
    ['motion', 'isMeeting'],
  ] as const)
    it(`are accepted by both verifiers, up to a declared ${role}`, async () => {
      for (let seed = 1; seed <= MAX_SEED; seed++) {
        if (!planOf(seed, PROFILE)[feature]) continue
        const judged = await judgeArchives({ seed, profile: PROFILE })
        assert.deepEqual(
          judged.flatMap(({ complaints }) => complaints),
          [],
          `seed ${seed}`,
        )
        if (judged.some(({ what, isVerifiedPlainly }) => what === `declared ${role}` && isVerifiedPlainly))
          return
      }
      assert.fail(`no seed has a declared ${role}`)
    })
})
