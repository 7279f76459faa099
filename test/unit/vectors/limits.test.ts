/**
 * Pins the ledger's limits, most of which decide whether a block is valid. Other tests import a limit, so
 * they would follow a change.
 */
import { strict as assert } from 'node:assert'
import * as limits from '../../../core/ledger/limits.ts'
import pinned from '../../vectors/limits.json' with { type: 'json' }

describe("the ledger's limits", () => {
  it('have the values that existing networks use', () => {
    assert.deepEqual(
      Object.fromEntries(Object.entries(limits).map(([name, value]) => [name, String(value)])),
      pinned,
    )
  })
})
