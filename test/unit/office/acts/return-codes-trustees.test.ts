/** Which trustees a draft with return codes may have. */
import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { trusteesError } from '../../../../apps/office/importing/drafts/return-codes.ts'
import { MAX_HOSTS } from '../../../../node/home/limits.ts'

function faultWith(count: number): string | undefined {
  const trustees = Array.from({ length: count }, (_, i) => ({
    name: `trustee ${i}`,
    publicKey: new Uint8Array(32).fill(i),
  }))
  const fault = trusteesError({ trustees, trusteeThreshold: 2 }, trustees)
  return fault && textOf(fault)
}

describe('the trustees of a draft with return codes', () => {
  it("are at most as many as the voters' page can ask", () => {
    assert.equal(faultWith(MAX_HOSTS), undefined)
    assert.match(faultWith(MAX_HOSTS + 1)!, /at most 32 trustees.*Name fewer/)
  })
})
