/** Checks the validators' measures that remove a file [D10] or lift a hold [D7], and gives them their effect. */
import { equalBytes, toHex } from '../../base/index.ts'
import { filesOf } from '../../election/rules/index.ts'
import { findReasonError } from '../changes/requests.ts'
import { withRemovedPieces } from '../drafts/pieces.ts'
import { companionOf } from '../record/companion.ts'
import { missingPieces } from '../record/preconditions.ts'
import type { FileRemoval } from '../state/measure.ts'
import { electionRecord, liveElections, nextHeightOf, type State } from '../state/state.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import { requireEntry } from './disposal.ts'
import { fileId, findFileRemoval, removalsAt } from './files.ts'
import { applyHoldLifting } from './holds.ts'

/** Describes why the validators cannot decide on this removal; undefined if they can. */
export function findFileRemovalError(state: State, measure: FileRemoval): string | undefined {
  const { uuid, pieces, reason } = measure
  const record = electionRecord(state, uuid)
  if (record === undefined) return `there is no election ${uuid}`
  const file = filesOf(companionOf(record).appearance).find((named) =>
    equalBytes(fileId(named), measure.file),
  )
  if (file === undefined) return `election ${uuid} names no file ${toHex(measure.file)}`

  const { length } = file.pieces
  if (pieces.length === 0 || pieces.some((index, i) => index >= length || index <= (pieces[i - 1] ?? -1)))
    return `the file has ${length} pieces; name one or more of them, ascending from 0`
  const decided = removalsAt(state.inside.amendments, measure.from)
  return pieces.every((index) => findFileRemoval(decided, file, index))
    ? 'the removal of these pieces is decided already'
    : findReasonError(reason)
}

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
