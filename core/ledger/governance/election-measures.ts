/** Checks the measures that remove a file or lift a hold [M9]. disposal/measures.ts gives them their effect. */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { filesOf } from '../../election/rules/appearance.ts'
import { findReasonError } from '../checks.ts'
import { companionOf } from '../record/companion.ts'
import { findLiftingError } from '../record/disposal.ts'
import { fileId, findFileRemoval, removalsAt } from '../record/removals.ts'
import type { FileRemoval, HoldLifting } from '../state/measure.ts'
import { electionRecord, type State } from '../state/state.ts'
import type { ElectionRecord } from '../types.ts'

/** Describes why the validators cannot decide on this measure; undefined if they can. */
export function findElectionMeasureError(
  state: State,
  measure: FileRemoval | HoldLifting,
): string | undefined {
  const record = electionRecord(state, measure.uuid)
  if (record === undefined) return `there is no election ${measure.uuid}`
  return (
    findReasonError(measure.reason) ??
    (measure.kind === 'liftHold'
      ? findLiftingError(record, measure)
      : findRemovalError(state, record, measure))
  )
}

function findRemovalError(state: State, record: ElectionRecord, measure: FileRemoval): string | undefined {
  const { uuid, pieces } = measure
  const file = filesOf(companionOf(record).appearance).find((named) =>
    equalBytes(fileId(named), measure.file),
  )
  if (file === undefined) return `election ${uuid} names no file ${toHex(measure.file)}`

  const indexes = pieces.map((hash) => file.pieces.indexOf(toHex(hash)))
  if (indexes.length === 0 || indexes.includes(-1) || new Set(indexes).size < indexes.length)
    return 'name one or more different pieces of this file'
  const decided = removalsAt(state.inside.amendments, measure.from)
  const isRepeat = indexes.every((index) => findFileRemoval(decided, file, index))
  return isRepeat ? 'the removal of these pieces is decided already' : undefined
}
