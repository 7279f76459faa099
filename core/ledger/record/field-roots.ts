/**
 * Hashes records field by field. A block changes few fields of a record, so the roots of the others are
 * taken from the election's record that was hashed last. That is only a cache: any record gives its own root.
 */
import { hashInto } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import { getOrInsert } from '../../base/collections.ts'
import { isSameValue } from '../../base/same-value.ts'
import type { SszSchema } from '../../base/ssz/codec.ts'
import { ROOT_BYTES } from '../trees/merkle.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import { type AnnexedRecord, toAnnexedRecord } from './annex.ts'
import { countEncodedRecordFields, RECORD_FIELDS } from './record.ts'
import { hasEnded } from './status.ts'

/** Maximum number of leaves of a record's tree. A record of up to 32 fields has half as many. */
const LEAVES = 64

interface HashedFields {
  readonly values: unknown[]
  readonly roots: Uint8Array
}

/** The draft is the key, because all versions of an election's record share the same draft object. */
const lastHashed = /* @__PURE__ */ new WeakMap<ElectionDraft, HashedFields>()
const FIELDS = /* @__PURE__ */ Object.entries(RECORD_FIELDS) as [keyof AnnexedRecord, SszSchema<unknown>][]
const NODES: Uint8Array = /* @__PURE__ */ new Uint8Array(LEAVES * ROOT_BYTES)

/** Returns the roots of a record's fields, one after the other. They are valid only until the next call. */
export function computeRecordFieldRoots(record: AnnexedRecord): Uint8Array {
  const hashed = getOrInsert(lastHashed, record.draft, () => ({
    values: [],
    roots: new Uint8Array(NODES.length),
  }))

  const { values, roots } = hashed
  const count = countEncodedRecordFields(record)
  for (const [index, [name, { type, toSsz }]] of FIELDS.entries()) {
    if (index === count) break
    const value = record[name]
    if (index >= values.length || !isSameValue(value, values[index]))
      type.hashTreeRootInto(toSsz(value), roots, index * ROOT_BYTES)
    values[index] = value
  }
  return roots.subarray(0, count * ROOT_BYTES)
}

/** Computes the same root as `computeElectionRecordRoot`, which hashes all fields. */
export function hashElectionRecordCached(record: ElectionRecord): Uint8Array {
  const roots = computeRecordFieldRoots(toAnnexedRecord(record))
  assert(4 * roots.length > NODES.length, 'every form of a record has more than 16 fields')
  // A node keeps its ended elections for ever, and seldom hashes them again.
  if (hasEnded(record)) lastHashed.delete(record.draft)

  NODES.fill(0, roots.length).set(roots)
  const leafBytes = 2 * roots.length > NODES.length ? NODES.length : NODES.length / 2
  for (let bytes = leafBytes; bytes > ROOT_BYTES; bytes /= 2)
    hashInto(NODES.subarray(0, bytes), NODES.subarray(0, bytes / 2))
  return NODES.slice(0, ROOT_BYTES)
}
