/** Gives their effect to the validators' measures that remove a file [D10] or lift a hold [D7]. */
import { withRemovedPieces } from '../drafts/pieces.ts'
import { missingPieces } from '../record/preconditions.ts'
import { removalsAt } from '../record/removals.ts'
import { liveElections, nextHeightOf } from '../state/state.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import { requireEntry } from './disposal.ts'
import { applyHoldLifting } from './holds.ts'

/** At the start of a block, applies the measures of its height. */
export function applyDisposalMeasures(block: ApplyContext): void {
  const { state } = block
  const height = nextHeightOf(state)
  for (const { measure } of state.inside.amendments) {
    if (measure.from !== height) continue
    if (measure.kind === 'liftHold') applyHoldLifting(measure, block)
    if (measure.kind !== 'removeFile') continue

    const removals = removalsAt(state.inside.amendments, height)
    for (const record of liveElections(state).filter((election) => missingPieces(election) > 0))
      block.touch(withRemovedPieces(requireEntry(record, block), removals))
  }
}
