/**
 * Counts of rankings and grades: ours and those of the official tool. PSEPHOS_ELECTIONS sets how many random
 * elections are compared for each method.
 */
import { strict as assert } from 'node:assert'
import { COMPARISONS, type ToolComparison } from '../support/counting/tool-counts.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const ELECTIONS = Number(process.env.PSEPHOS_ELECTIONS ?? 15)
/** Elections that the tool counts at once. */
const AT_ONCE = 4

describe('counting like belenios-tool method', function () {
  if (process.env.PSEPHOS_ELECTIONS !== undefined) this.timeout(0)
  before(function () {
    requireBeleniosTool(this)
  })

  for (const [method, compare] of Object.entries(COMPARISONS))
    it(`gives the same by ${method}, apart from the rounding errors of the tool`, async () => {
      const found: ToolComparison[] = []
      for (let first = 0; first < ELECTIONS; first += AT_ONCE) {
        const some = Array.from({ length: Math.min(AT_ONCE, ELECTIONS - first) }, (_, i) => first + i)
        found.push(...(await Promise.all(some.map((i) => compare(`election ${i}`)))))
      }
      assert.deepEqual(
        found.filter((agreement) => typeof agreement === 'object'),
        [],
      )
      const rounded = found.filter((agreement) => agreement === 'rounded').length
      assert.ok(rounded <= ELECTIONS / 100, `${rounded} differ by rounding`)
    })
})
