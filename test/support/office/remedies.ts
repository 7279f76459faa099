/** Words the office's errors as a terminal does, for tests of the options that a user is offered. */
import assert from 'node:assert/strict'
import { failureOf } from '../../../apps/cli/error.ts'
import { withRemedy } from '../../../apps/cli/remedies.ts'
import type { RefusalData } from '../../../apps/office/base/diagnostics/refusal.ts'

/** Returns the line for the error of a result. */
export function terminalLine({ detail, remedy, values }: RefusalData<string>): string {
  return withRemedy(detail, remedy, values)
}

/** Returns a check of a thrown error's line, for `assert.rejects`. */
export function offering(expected: RegExp): (error: unknown) => true {
  return (error) => {
    assert.match(failureOf(error).detail, expected)
    return true
  }
}
