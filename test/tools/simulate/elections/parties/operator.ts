/** The node's operator loads the stored state as a restart does, while plans change. */
import { strict as assert } from 'node:assert'
import { checkTransaction } from '../../../../../core/ledger/kinds/check.ts'
import { type State, stateRoot } from '../../../../../core/ledger/state/state.ts'
import type { Dice } from '../../types.ts'
import type { PartyStep } from '../types.ts'
import type { ElectionWorld } from '../world/world.ts'

export function startOperator(world: ElectionWorld, dice: Dice): PartyStep {
  const verdictsOf = (state: State): readonly boolean[] =>
    [...world.seen.values()].map(
      ({ transaction }) => checkTransaction(state, transaction, state.head.time).ok,
    )
  return async () => {
    if (!world.plan.changesPlans || !dice.chance(0.1)) return
    const loaded = await world.site.load()
    assert.deepEqual(stateRoot(loaded), stateRoot(world.state), 'the loaded state has another root')
    assert.deepEqual(verdictsOf(loaded), verdictsOf(world.state), 'the loaded state takes other transactions')
  }
}
