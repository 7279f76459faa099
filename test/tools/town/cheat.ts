/** A third registrar who signs whatever might change or block the result. It uses no plans. */

import { releaseFigures, resultFigures } from '../../../core/ledger/requests/figures.ts'
import { buildStrikeActs } from '../../../core/ledger/requests/strikes.ts'
import type { Act } from '../../../core/ledger/types.ts'
import { anAct, keyOf } from '../../support/ledger/ledger-builders.ts'
import type { Dice } from '../simulate/types.ts'
import { CHOICES } from './people.ts'
import { totalsOf } from './totals.ts'
import { credentialOf, type DraftingContext, listEligible, type TownWard } from './ward.ts'

const CHEAT = 'registrar 3'

/** Signs one act, or sends an earlier transaction of the other registrars again. */
export function cheat({ network, setting: { contest } }: DraftingContext, ward: TownWard, dice: Dice): void {
  if (network.overheard.length > 0 && dice.chance(0.3)) {
    network.submit(dice.pick(network.overheard))
    return
  }
  const record = network.record(ward.uuid)
  const credential = credentialOf(ward, dice.pick(listEligible(ward)))
  const [strike] = buildStrikeActs(record, keyOf(CHEAT), 'strike', [credential])
  const others: readonly Act[] = [
    {
      kind: 'totals',
      totals: totalsOf(contest, { votes: [{ choice: dice.pick(CHOICES[contest]), weight: 1 }] }),
    },
    { kind: 'release', figures: releaseFigures(record) },
    { kind: 'declare', figures: resultFigures(record), lots: [] },
    { kind: 'remove', credential },
    { kind: 'cancel' },
  ]
  network.submit(anAct(network.chain, ward.uuid, CHEAT, dice.chance(0.5) ? strike! : dice.pick(others)))
}
