/** Verifies the proof of `record-range.ts`, for a client that keeps the root of each record. */
import { concatAll } from '../../base/bytes.ts'
import { ok } from '../../base/result.ts'
import { ELECTIONS_DEPTH } from '../limits.ts'
import { hashElectionRecordCached } from '../record/field-roots.ts'
import { decodeRecord } from '../record/record.ts'
import { turnoutCodec, withTurnoutFields } from '../record/turnout.ts'
import { ELECTIONS_FIELD, RECORD_BRANCH_LENGTH, STATE_DEPTH } from '../state/state.ts'
import {
  hashLevel,
  isValidBranch,
  isWellFormedBranch,
  type ProofResult,
  refuseProof,
} from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'
import { isFull, type RecordRangeProof } from './record-range.ts'
import { verifyNoElections } from './verify-absence.ts'

/** A record's root, with the record if the client still needs it. */
export interface KnownRecord {
  readonly root: Uint8Array
  readonly record?: ElectionRecord | undefined
}

export interface RecordRange {
  /** In the order of the list, so that an original comes before its copy. */
  readonly changed: ReadonlyMap<number, { readonly root: Uint8Array; readonly record: ElectionRecord }>
  /** The position at which the next range begins; undefined at the end of the list. */
  readonly next: number | undefined
  /** A hash that changes with the validators' decisions; undefined if the proof has none. */
  readonly decisionsHash: Uint8Array | undefined
}

/** Verifies that the state has the `known` records, apart from the proof's. Safe to call with a hostile proof. */
export function verifyRecordRange(
  stateRoot: Uint8Array,
  from: number,
  known: readonly KnownRecord[],
  { updates, end, first, last, absence }: RecordRangeProof,
): ProofResult<RecordRange> {
  const changed = new Map<number, { root: Uint8Array; record: ElectionRecord }>()
  if (absence !== undefined) {
    const verified = verifyNoElections(stateRoot, absence)
    return verified.ok ? ok({ changed, next: undefined, decisionsHash: undefined }) : verified
  }

  for (const [i, { index, isTurnout, bytes }] of updates.entries()) {
    const record = isTurnout ? applyTurnout(known[index]?.record, bytes) : decodeRecord(bytes)
    if (!record.ok || index <= (updates[i - 1]?.index ?? from - 1) || index >= end)
      return refuseProof(`the record at place ${index} is malformed or out of place`)
    changed.set(index, { record: record.value, root: hashElectionRecordCached(record.value) })
  }

  const roots: Uint8Array[] = []
  for (let index = from; index < end; index++) {
    const root = (changed.get(index) ?? known[index])?.root
    if (root === undefined) return refuseProof(`the election at place ${index} is left out`)
    roots.push(root)
  }
  if (
    roots.length === 0 ||
    ![first, last].every((branch) => isWellFormedBranch(branch, RECORD_BRANCH_LENGTH))
  )
    return refuseProof('the range of records is malformed')

  let nodes = concatAll(roots)
  for (let level = 0; level < ELECTIONS_DEPTH; level++) {
    const left = (from >> level) % 2 === 1 ? [first[level]!] : []
    const right = ((end - 1) >> level) % 2 === 0 ? [last[level]!] : []
    nodes = hashLevel(concatAll([...left, nodes, ...right]), level)
  }
  // The list's length is the first sibling above its tree.
  const upper = last.slice(ELECTIONS_DEPTH)
  if (!isValidBranch(stateRoot, 1 + STATE_DEPTH, 2 * ELECTIONS_FIELD, nodes, upper))
    return refuseProof('the state root does not commit to these records: a change is left out or false')

  const length = new DataView(upper[0]!.buffer, upper[0]!.byteOffset).getUint32(0, true)
  if (end < length && !isFull(updates)) return refuseProof(`the range ends early, at ${end} of ${length}`)
  return ok({ changed, next: end < length ? end : undefined, decisionsHash: upper.at(-1) })
}

function applyTurnout(record: ElectionRecord | undefined, bytes: Uint8Array): ProofResult<ElectionRecord> {
  const turnout = turnoutCodec.decode(bytes)
  return record && turnout.ok ? ok(withTurnoutFields(record, turnout.value)) : refuseProof('no turnout')
}
