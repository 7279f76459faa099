/** The watchdog that the fuzzer's processes run under, with decoders that hang, die and grow. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { ROOT } from '../support/source/source-files.ts'
import type { FuzzReport } from '../tools/fuzz/types.ts'
import { watch } from '../tools/fuzz/watchdog.ts'

const PLAN = { seed: 7, inputs: 200 }
const CHILD = join(ROOT, 'test/tools/fuzz/planted/bad-child.ts')

/** Returns the verdicts, which must also have been told as they came. */
async function verdictsOf(names: readonly string[], hangMs: number): Promise<readonly FuzzReport[]> {
  const told: FuzzReport[] = []
  const verdicts = await watch(names, PLAN, (verdict) => told.push(verdict), { child: CHILD, hangMs })
  assert.deepEqual(told, verdicts)
  return verdicts
}

function summary(verdicts: readonly FuzzReport[]): readonly string[] {
  return verdicts.map(({ decoder, faults }) => `${decoder}: ${faults.map(({ promise }) => promise)}`)
}

describe('the watchdog of decoders', () => {
  it('convicts a decoder that hangs, and says on which input', async () => {
    const verdicts = await verdictsOf(['hangs'], 1000)
    assert.deepEqual(summary(verdicts), ['hangs: hangs'])
    assert.notEqual(verdicts[0]?.faults[0]?.input, undefined)
  })

  it('convicts a decoder that dies or grows, and goes on with the decoders after it', async () => {
    const verdicts = await verdictsOf(['good', 'dies', 'grows', 'good'], MAX_WAIT_MS)
    assert.deepEqual(summary(verdicts), ['good: ', 'dies: dies', 'grows: grows', 'good: '])
  })
})
