/**
 * An *outline* is a proof of selected fields of an election's record and its draft. It stays small even if
 * the unselected fields, such as the tally or the decryptions, are large. It contains the values of the
 * selected fields and the Merkle roots of all fields. These roots hash to the record's root, and one Merkle
 * branch leads from there to the state root. The verifiers are safe to call with hostile input, and return
 * only proved values.
 */

import { assert } from '../../base/assert.ts'
import { concatAll, equalBytes } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { ok } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_DRAFT_BYTES, MAX_RECORD_BYTES } from '../limits.ts'
import { type AnnexedRecord, toAnnexedRecord } from '../record/annex.ts'
import { withReasonText } from '../record/ending-ssz.ts'
import { computeRecordFieldRoots } from '../record/field-roots.ts'
import { countEncodedRecordFields, DRAFT_FIELDS, RECORD_FIELDS } from '../record/record.ts'
import { hashesUpTo } from '../schemas.ts'
import {
  buildRecordBranch,
  findElectionEntry,
  isRecordProved,
  RECORD_BRANCH_LENGTH,
  type State,
} from '../state/state.ts'
import {
  hashLevel,
  isWellFormedBranch,
  isZeroRoot,
  type ProofResult,
  ROOT_BYTES,
  refuseProof,
} from '../trees/merkle.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'

/**
 * Every field that an outline can prove: the fields of the record and of its draft. No two fields have the
 * same name. An outline has no part of the annex (annex.ts).
 */
export type OutlineValues = Omit<ElectionRecord, 'companion' | 'pieces'> & ElectionDraft
export type OutlineField = keyof OutlineValues & string
/** The proved fields. Optional fields that the record lacks are absent here too. */
export type Outline<F extends OutlineField> = Pick<OutlineValues, F>

/** The fields that clients need to list elections and to show their turnout. */
export const SUMMARY_FIELDS = [
  'uuid',
  'name',
  'opensAt',
  'closesAt',
  'phase',
  'roll',
  'board',
  'ballotsRoot',
  'ballots',
  'voted',
  'votedWeight',
  'reason',
  'paper',
  'course',
  'ending',
  'reconciliation',
] as const
export type ElectionSummary = Outline<(typeof SUMMARY_FIELDS)[number]>

export interface OutlineProof {
  /** `hash_tree_root` of each field of the record, in order. */
  readonly roots: readonly Uint8Array[]
  /**
   * `hash_tree_root` of each field of the draft, in order; empty if no field inside the draft is selected.
   */
  readonly draftRoots: readonly Uint8Array[]
  /**
   * SSZ of the selected fields: first the record's fields, then the draft's, each in their declared order.
   */
  readonly values: readonly Uint8Array[]
  readonly index: number
  readonly branch: readonly Uint8Array[]
}

/** A field of a record or of a draft, with its index among that container's fields. */
interface Field<T> {
  readonly name: keyof T & string
  readonly index: number
  readonly codec: ssz.SszCodec<unknown>
}

function listFieldCodecs<T>(schemas: ssz.SszFields<T>, maxBytes: number): readonly Field<T>[] {
  const entries = Object.entries(schemas) as [keyof T & string, ssz.SszSchema<unknown>][]
  return entries.map(([name, schema], index) => ({ name, index, codec: ssz.codecOf(schema, maxBytes) }))
}

const OF_RECORD = listFieldCodecs<AnnexedRecord>(RECORD_FIELDS, MAX_RECORD_BYTES)
const OF_DRAFT = listFieldCodecs<ElectionDraft>(DRAFT_FIELDS, MAX_DRAFT_BYTES)
const DRAFT_INDEX = OF_RECORD.findIndex(({ name }) => name === 'draft')
assert(
  OF_DRAFT.every(({ name }) => !(name in RECORD_FIELDS)),
  'no field of a draft has the name of a field of a record',
)

/** Returns the roots of a draft's fields, one after the other. */
const hashDraftFields = /* @__PURE__ */ memoize((draft: ElectionDraft) =>
  concatAll(OF_DRAFT.map(({ name, codec }) => codec.root(draft[name]))),
)
/**
 * The minimum number of fields in a record, which it has when all its trailing optional fields are absent.
 */
const MIN_FIELDS = countEncodedRecordFields({})

export const OUTLINE: ssz.SszSchema<OutlineProof> = ssz.container({
  roots: hashesUpTo(OF_RECORD.length),
  draftRoots: hashesUpTo(OF_DRAFT.length),
  values: ssz.listOf(ssz.bytesUpTo(MAX_RECORD_BYTES), OF_RECORD.length + OF_DRAFT.length),
  index: ssz.UINT32,
  branch: hashesUpTo(RECORD_BRANCH_LENGTH),
})

export function proveOutline(
  state: State,
  uuid: string,
  fields: readonly OutlineField[],
): OutlineProof | undefined {
  const election = findElectionEntry(state, uuid)
  if (election === undefined) return undefined

  const { index } = election
  const record = toAnnexedRecord(election.record)
  const roots = splitRoots(computeRecordFieldRoots(record))
  const recordFields = selectOutlineFields(OF_RECORD, fields, roots.length)
  const draftFields = selectOutlineFields(OF_DRAFT, fields)

  return {
    roots,
    draftRoots: draftFields.length === 0 ? [] : splitRoots(hashDraftFields(record.draft)),
    values: [
      ...recordFields.map(({ name, codec }) => codec.encode(record[name])),
      ...draftFields.map(({ name, codec }) => codec.encode(record.draft[name])),
    ],
    index,
    branch: buildRecordBranch(state, index),
  }
}

/**
 * Verifies an outline with exactly these fields against the state root, and returns their values. Include
 * `uuid` in `fields` to learn which election the outline describes.
 */
export function verifyOutline<F extends OutlineField>(
  stateRoot: Uint8Array,
  proof: OutlineProof,
  fields: readonly F[],
): ProofResult<Outline<F>> {
  const { roots, draftRoots, values } = proof
  const recordFields = selectOutlineFields(OF_RECORD, fields, roots.length)
  const draftFields = selectOutlineFields(OF_DRAFT, fields)
  if (
    !areRootsWellFormed(roots) ||
    !isWellFormedBranch(draftRoots, draftFields.length === 0 ? 0 : OF_DRAFT.length) ||
    values.length !== recordFields.length + draftFields.length
  )
    return refuseProof('the outline has not the fields that were asked for')

  if (draftFields.length > 0 && !equalBytes(merkleizeFieldRoots(draftRoots), roots[DRAFT_INDEX]!))
    return refuseProof("the draft's fields do not make the draft")
  if (!isRecordProved(stateRoot, merkleizeFieldRoots(roots), proof))
    return refuseProof('the state root does not commit to this outline')

  const record = verifyOutlineFields(recordFields, roots, values.slice(0, recordFields.length))
  if (!record.ok) return record
  const draft = verifyOutlineFields(draftFields, draftRoots, values.slice(recordFields.length))
  if (!draft.ok) return draft

  const asked = Object.entries(withReasonText(record.value)).filter(([name]) => fields.includes(name as F))
  return ok({ ...Object.fromEntries(asked), ...draft.value } as Outline<F>)
}

/**
 * A record omits trailing optional fields that are absent. So if the last root belongs to an optional field,
 * it must not be all zeros.
 */
function areRootsWellFormed(roots: readonly Uint8Array[]): boolean {
  const { length } = roots
  if (length < MIN_FIELDS || length > OF_RECORD.length || !isWellFormedBranch(roots, length)) return false
  return length === MIN_FIELDS || !isZeroRoot(roots[length - 1]!)
}

/**
 * Returns the fields that an outline carries, among the first `count`. From protocol version 5 on, `reason`
 * follows from `ending`.
 */
function selectOutlineFields<T>(
  fields: readonly Field<T>[],
  asked: readonly string[],
  count = fields.length,
): readonly Field<T>[] {
  const needed = asked.includes('reason') ? [...asked, 'ending'] : asked
  return fields.filter(({ name, index }) => index < count && needed.includes(name))
}

/** Decodes one value for each field, and compares it with that field's root. */
function verifyOutlineFields<T>(
  fields: readonly Field<T>[],
  roots: readonly Uint8Array[],
  values: readonly Uint8Array[],
): ProofResult<Record<string, unknown>> {
  const verified: Record<string, unknown> = {}
  for (const [i, { name, index, codec }] of fields.entries()) {
    const decoded = codec.decode(values[i]!)
    if (!decoded.ok) return refuseProof(`the field ${name} is malformed`, decoded.error)
    if (!equalBytes(codec.root(decoded.value), roots[index]!))
      return refuseProof(`the outline does not commit to this ${name}`)
    if (decoded.value !== undefined) verified[name] = decoded.value
  }
  return ok(verified)
}

function splitRoots(roots: Uint8Array): readonly Uint8Array[] {
  return splitBytes(roots, ROOT_BYTES).map((root) => root.slice())
}

/** Computes the `hash_tree_root` of a container from the roots of its fields. */
export function merkleizeFieldRoots(roots: readonly Uint8Array[]): Uint8Array {
  let nodes = hashLevel(concatAll(roots), 0)
  for (let level = 1; nodes.length > ROOT_BYTES; level++) nodes = hashLevel(nodes, level)
  return nodes
}
