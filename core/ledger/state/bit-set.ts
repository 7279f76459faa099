/**
 * An immutable set of indexes on a roll, with one bit for each index. The set is not part of any
 * state root. It fits into the CPU cache, so a lookup is much faster than a lookup in an election's Merkle
 * lists.
 */

/** Size of one part of the set. A new version of the set copies only the parts that change. */
const PART_BYTES = 512
const PART_BITS: number = 8 * PART_BYTES

/** The parts of the set, in order. A part is undefined if none of its indexes is in the set. */
export type BitSet = readonly (Uint8Array | undefined)[]

export const EMPTY_BIT_SET: BitSet = []

export function hasBit(set: BitSet, index: number): boolean {
  const byte = set[Math.floor(index / PART_BITS)]?.[(index % PART_BITS) >> 3] ?? 0
  return (byte & (1 << (index & 7))) !== 0
}

export function withBits(set: BitSet, indexes: Iterable<number>): BitSet {
  const parts = [...set]
  for (const index of indexes) {
    const part = Math.floor(index / PART_BITS)
    if (parts[part] === set[part]) parts[part] = set[part]?.slice() ?? new Uint8Array(PART_BYTES)
    parts[part]![(index % PART_BITS) >> 3]! |= 1 << (index & 7)
  }
  return parts
}
