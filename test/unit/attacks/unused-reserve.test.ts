/** The maker of codes prepares a second register, with other names, for an exchange that is not held. */
import { strict as assert } from 'node:assert'
import { heldExchanges } from '../../../apps/office/voters/fixed-registers.ts'
import type { Exchange } from '../../../core/election/internal.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'

function held(...phases: readonly ElectionRecord['phase'][]): readonly number[] {
  const exchanges = phases.map((phase, number) => ({
    ...({ weight: 1n, group: number >> 1, isReserve: number % 2 === 1 } as unknown as Exchange),
    read: { record: { phase, number } },
  }))
  return heldExchanges(exchanges).map(({ number }) => number)
}

describe('the registers that a strike accepts', () => {
  it('are not those of an unused reserve or an abandoned exchange', () => {
    assert.deepEqual(held('tallied', 'frozen', 'abandoned', 'tallied'), [0, 3])
  })
})
