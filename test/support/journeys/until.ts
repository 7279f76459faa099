/** Waits for something that no terminal shows. */
import { strict as assert } from 'node:assert'
import { setTimeout as wait } from 'node:timers/promises'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'

/** Waits until a condition holds. */
export async function until(expected: string, holds: () => Promise<boolean>): Promise<void> {
  const signal = AbortSignal.timeout(MAX_WAIT_MS)
  while (!(await holds())) {
    assert.ok(!signal.aborted, `waited in vain until ${expected}`)
    await wait(200)
  }
}
