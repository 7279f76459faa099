/** The watchdog that the fuzzer's processes run under, with decoders that hang, die and grow. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { ROOT } from '../support/source/source-files.ts'
import type { FuzzReport } from '../tools/fuzz/types.ts'
import { watch } from '../tools/fuzz/watchdog.ts'

const PLAN = { seed: 7, inputs: 200 }
const CHILD = join(ROOT, 'test/tools/fuzz/planted/bad-child.ts')

describe('the watchdog of decoders', () => {
  it('convicts whoever hangs, dies or grows, and goes on with the decoders after it', async () => {
    const names = ['hangs', 'good', 'dies', 'grows', 'good']
    let verdicts: readonly FuzzReport[] = []
    // A stalled process looks like a decoder that hangs. Then the test needs the longer limit.
    for (const hangMs of [3000, 30_000]) {
      const told: FuzzReport[] = []
      verdicts = await watch(names, PLAN, (verdict) => told.push(verdict), { child: CHILD, hangMs })
      assert.deepEqual(told, verdicts)
      if (!verdicts.slice(1).some(({ faults }) => faults.some(({ promise }) => promise === 'hangs'))) break
    }
    assert.deepEqual(
      verdicts.map(({ decoder, faults }) => [decoder, ...faults.map(({ promise }) => promise)]),
      [['hangs', 'hangs'], ['good'], ['dies', 'dies'], ['grows', 'grows'], ['good']],
    )
    assert.ok(verdicts[0]?.faults[0]?.input !== undefined, 'and says on which input')
  })
})
