/**
 * Maps each ballot's position on a board to its voter's index on the roll. The map is a `ListTree` with eight
 * indexes packed into each 32-byte value, so it takes only slightly more than four bytes per ballot. From
 * protocol version 7 on, the election's record has its root (voters-root.ts).
 */
import { BOARD_DEPTH } from '../limits.ts'
import {
  buildListFromGetter,
  createZeroMerkleList,
  type ListTree,
  viewListValueAt,
  withListValuesFrom,
} from '../trees/list-tree.ts'
import { ROOT_BYTES } from '../trees/merkle.ts'

/** Each value of the list has 2^3 indexes. */
export const INDEXES_DEPTH = 3
const INDEXES: number = 2 ** INDEXES_DEPTH
const INDEX_BYTES: number = ROOT_BYTES / INDEXES

/**
 * Reusable buffer for building one list value. Creating a `DataView` on each new array instead would make V8
 * move that array off its heap, which is slow.
 */
const VALUE: Uint8Array = new Uint8Array(ROOT_BYTES)
const VALUE_VIEW: DataView = new DataView(VALUE.buffer)

export const NO_VOTERS: ListTree = createZeroMerkleList(BOARD_DEPTH - INDEXES_DEPTH)

export function voterIndexAt(voters: ListTree, position: number): number {
  const { buffer, byteOffset } = viewListValueAt(voters, Math.floor(position / INDEXES))
  return new DataView(buffer, byteOffset).getUint32((position % INDEXES) * INDEX_BYTES)
}

export function withVoterIndexesAppended(
  voters: ListTree,
  position: number,
  rollIndexes: readonly number[],
): ListTree {
  const length = position + rollIndexes.length
  const first = Math.floor(position / INDEXES)
  const rollIndexAt = (at: number): number =>
    at < position ? voterIndexAt(voters, at) : rollIndexes[at - position]!
  const values = Array.from({ length: Math.ceil(length / INDEXES) - first }, (_, i) =>
    packEightVoterIndexes(first + i, length, rollIndexAt),
  )
  return withListValuesFrom(voters, first, values)
}

export function buildVoterIndexes(length: number, rollIndexAt: (position: number) => number): ListTree {
  return buildListFromGetter(BOARD_DEPTH - INDEXES_DEPTH, Math.ceil(length / INDEXES), (index) =>
    packEightVoterIndexes(index, length, rollIndexAt),
  )
}

function packEightVoterIndexes(
  index: number,
  length: number,
  rollIndexAt: (position: number) => number,
): Uint8Array {
  VALUE.fill(0)
  for (let slot = 0; slot < INDEXES && index * INDEXES + slot < length; slot++)
    VALUE_VIEW.setUint32(slot * INDEX_BYTES, rollIndexAt(index * INDEXES + slot))
  return VALUE.slice()
}
