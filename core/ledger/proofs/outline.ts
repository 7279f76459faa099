/**
 * An *outline* is a proof of selected fields of an election's record and its draft. It stays small even if
 * the unselected fields, such as the tally or the decryptions, are large. It contains the values of the
 * selected fields and the Merkle roots of all fields. These roots hash to the record's root, and one Merkle
 * branch leads from there to the state root. The verifiers are safe to call with hostile input, and return
 * only proved values.
 */

import { hashInto } from '@chainsafe/persistent-merkle-tree'
import { assert, concatAll, equalBytes, memoize, ok, refuse } from '../../base/index.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_DRAFT_BYTES, MAX_RECORD_BYTES } from '../limits.ts'
import { type AnnexedRecord, annexed } from '../record/annex.ts'
import { withReason } from '../record/ending-ssz.ts'
import { hashFields } from '../record/field-roots.ts'
import { DRAFT_FIELDS, fieldCount, RECORD_FIELDS } from '../record/record.ts'
import { buildRecordBranch, findEntry, isRecordIn, RECORD_BRANCH_LENGTH, type State } from '../state/state.ts'
import { isWellFormedBranch, isZero, type ProofResult, ROOT_BYTES } from '../trees/merkle.ts'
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

type FieldCodecs<T> = ReadonlyMap<keyof T & string, ssz.SszCodec<unknown>>

function codecsOf<T>(fields: ssz.SszFields<T>, maxBytes: number): FieldCodecs<T> {
  const all = Object.entries(fields) as [keyof T & string, ssz.SszSchema<unknown>][]
  return new Map(all.map(([name, field]) => [name, ssz.codecOf(field, maxBytes)]))
}

const OF_RECORD: FieldCodecs<AnnexedRecord> = codecsOf(RECORD_FIELDS, MAX_RECORD_BYTES)
const OF_DRAFT: FieldCodecs<ElectionDraft> = codecsOf(DRAFT_FIELDS, MAX_DRAFT_BYTES)
const DRAFT_INDEX: number = [...OF_RECORD.keys()].indexOf('draft')
assert(
  new Set([...OF_RECORD.keys(), ...OF_DRAFT.keys()]).size === OF_RECORD.size + OF_DRAFT.size,
  'no field of a draft has the name of a field of a record',
)

/** Returns the roots of a draft's fields, one after the other. */
const hashDraftFields = /* @__PURE__ */ memoize((draft: ElectionDraft) =>
  concatAll([...OF_DRAFT].map(([name, codec]) => codec.root(draft[name]))),
)
/**
 * The minimum number of fields in a record, which it has when all its trailing optional fields are absent.
 */
const MIN_FIELDS = fieldCount({})

export const OUTLINE: ssz.SszSchema<OutlineProof> = ssz.container({
  roots: ssz.listOf(ssz.BYTES32, OF_RECORD.size),
  draftRoots: ssz.listOf(ssz.BYTES32, OF_DRAFT.size),
  values: ssz.listOf(ssz.bytesUpTo(MAX_RECORD_BYTES), OF_RECORD.size + OF_DRAFT.size),
  index: ssz.UINT32,
  branch: ssz.listOf(ssz.BYTES32, RECORD_BRANCH_LENGTH),
})

export function proveOutline(
  state: State,
  uuid: string,
  fields: readonly OutlineField[],
): OutlineProof | undefined {
  const election = findEntry(state, uuid)
  if (election === undefined) return undefined
  const { index } = election
  const record = annexed(election.record)
  const ofDraft = chosen(OF_DRAFT, fields)
  const roots = splitRoots(hashFields(record))
  return {
    roots,
    draftRoots: ofDraft.length === 0 ? [] : splitRoots(hashDraftFields(record.draft)),
    values: [
      ...chosen(OF_RECORD, fields, roots.length).map((name) => OF_RECORD.get(name)!.encode(record[name])),
      ...ofDraft.map((name) => OF_DRAFT.get(name)!.encode(record.draft[name])),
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
  const ofRecord = chosen(OF_RECORD, fields, roots.length)
  const ofDraft = chosen(OF_DRAFT, fields)
  if (
    !isRecord(roots) ||
    !isWellFormedBranch(draftRoots, ofDraft.length === 0 ? 0 : OF_DRAFT.size) ||
    values.length !== ofRecord.length + ofDraft.length
  )
    return refuse('bad-proof', 'the outline has not the fields that were asked for')
  if (ofDraft.length > 0 && !equalBytes(rootOfFields(draftRoots), roots[DRAFT_INDEX]!))
    return refuse('bad-proof', "the draft's fields do not make the draft")
  if (!isRecordIn(stateRoot, rootOfFields(roots), proof))
    return refuse('bad-proof', 'the state root does not commit to this outline')
  const record = decoded(OF_RECORD, ofRecord, roots, values.slice(0, ofRecord.length))
  if (!record.ok) return record
  const asked = Object.entries(withReason(record.value)).filter(([name]) => fields.includes(name as F))
  const draft = decoded(OF_DRAFT, ofDraft, draftRoots, values.slice(ofRecord.length))
  return draft.ok ? ok({ ...Object.fromEntries(asked), ...draft.value } as Outline<F>) : draft
}

/**
 * Whether `roots` is well-formed as the list of a record's field roots. A record omits trailing optional
 * fields that are absent. So if the last root belongs to an optional field, it must not be all zeros.
 */
function isRecord(roots: readonly Uint8Array[]): boolean {
  const { length } = roots
  const isFull = length >= MIN_FIELDS && length <= OF_RECORD.size && isWellFormedBranch(roots, length)
  return isFull && (length === MIN_FIELDS || !isZero(roots[length - 1]!))
}

/** Returns the fields that an outline carries. From protocol version 5 on, `reason` follows from `ending`. */
function chosen<T>(
  codecs: FieldCodecs<T>,
  fields: readonly string[],
  length = codecs.size,
): readonly (keyof T & string)[] {
  const needed = fields.includes('reason') ? [...fields, 'ending'] : fields
  return [...codecs.keys()].slice(0, length).filter((name) => needed.includes(name))
}

function decoded<T>(
  codecs: FieldCodecs<T>,
  names: readonly (keyof T & string)[],
  roots: readonly Uint8Array[],
  values: readonly Uint8Array[],
): ProofResult<Record<string, unknown>> {
  const found: Record<string, unknown> = {}
  const places = [...codecs.keys()]
  for (const [i, name] of names.entries()) {
    const codec = codecs.get(name)!
    const read = codec.decode(values[i]!)
    if (!read.ok) return refuse('bad-proof', `the field ${name} is malformed: ${read.error.detail}`)
    if (!equalBytes(codec.root(read.value), roots[places.indexOf(name)]!))
      return refuse('bad-proof', `the outline does not commit to this ${name}`)
    if (read.value !== undefined) found[name] = read.value
  }
  return ok(found)
}

function splitRoots(roots: Uint8Array): readonly Uint8Array[] {
  const split: Uint8Array[] = []
  for (let at = 0; at < roots.length; at += ROOT_BYTES) split.push(roots.slice(at, at + ROOT_BYTES))
  return split
}

export function rootOfFields(roots: readonly Uint8Array[]): Uint8Array {
  let width = 2
  while (width < roots.length) width *= 2
  let nodes = new Uint8Array(width * ROOT_BYTES)
  for (const [i, root] of roots.entries()) nodes.set(root, i * ROOT_BYTES)
  while (nodes.length > ROOT_BYTES) {
    const parents = new Uint8Array(nodes.length / 2)
    hashInto(nodes, parents)
    nodes = parents
  }
  return nodes
}
