/** Asserts operating errors. */
import { strict as assert } from 'node:assert'
import type { NodeErrorCode } from '../../../node/system/error.ts'

/** Asserts that `work` fails with this code and a message of one line. */
export async function failsWith(
  code: NodeErrorCode,
  work: () => unknown,
  message: RegExp = /./,
): Promise<void> {
  await assert.rejects(
    async () => work(),
    (error: Error) => {
      assert.equal((error as Error & { code?: string }).code, code, error.message)
      assert.ok(!error.message.includes('\n'), 'one line')
      assert.match(error.message, message)
      return true
    },
  )
}
