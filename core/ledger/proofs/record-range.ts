/**
 * Proves which records have changed, to a client that keeps the root of each record. The proof has the changed
 * records of a range of the list of elections, and the branches of the range's first and last record. The client
 * hashes the whole range itself. So it reaches the state root only if no change is left out or invented.
 */
import { sumOf } from '../../base/collections.ts'
import { encodeRecord } from '../record/record.ts'
import { turnoutCodec, turnoutFieldsOf } from '../record/turnout.ts'
import { buildRecordBranch, type State } from '../state/state.ts'
import { elementAt } from '../trees/vector.ts'
import { type NoElectionProof, proveNoElection } from './absence.ts'

/** Maximum number of records in a proof. It also ends with the record that reaches `RANGE_BYTES`. */
export const RANGE_RECORDS = 64
const RANGE_BYTES = 262_144

export interface RecordRangeProof {
  /** Each is a whole record, or only the fields that ballots change. */
  readonly updates: readonly {
    readonly index: number
    readonly isTurnout: boolean
    readonly bytes: Uint8Array
  }[]
  /** The position after the range. */
  readonly end: number
  readonly first: readonly Uint8Array[]
  readonly last: readonly Uint8Array[]
  /** Takes the place of the branches if the network has no elections. */
  readonly absence?: NoElectionProof
}

export function isFull(updates: RecordRangeProof['updates']): boolean {
  return updates.length >= RANGE_RECORDS || sumOf(updates, ({ bytes }) => bytes.length) >= RANGE_BYTES
}

/** Proves a range that begins at `from`; undefined if the list is shorter. */
export function proveRecordRange(
  state: State,
  from: number,
  changeOf: (index: number) => 'record' | 'turnout' | undefined,
): RecordRangeProof | undefined {
  const { elections } = state.inside
  if (from > 0 && from >= elections.length) return undefined
  if (elections.length === 0)
    return { updates: [], end: 0, first: [], last: [], absence: proveNoElection(state, '')! }

  const updates: RecordRangeProof['updates'][number][] = []
  let end = from
  while (end < elections.length) {
    const index = end++
    const change = changeOf(index)
    if (change === undefined) continue
    const { record } = elementAt(elections, index)
    const isTurnout = change === 'turnout'
    updates.push({
      index,
      isTurnout,
      bytes: isTurnout ? turnoutCodec.encode(turnoutFieldsOf(record)) : encodeRecord(record),
    })
    if (isFull(updates)) break
  }
  return { updates, end, first: buildRecordBranch(state, from), last: buildRecordBranch(state, end - 1) }
}
