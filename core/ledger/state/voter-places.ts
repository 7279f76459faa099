/**
 * Maps each ballot's position on a board to its voter's place on the roll. The map is a `ListTree` with eight
 * places packed into each 32-byte value, so it takes only slightly more than four bytes per ballot. It is
 * never hashed, because it can be derived from the ballots.
 */
import { BOARD_DEPTH } from '../limits.ts'
import { type ListTree, listFrom, viewAt, withValuesFrom, zeroList } from '../trees/list-tree.ts'
import { ROOT_BYTES } from '../trees/merkle.ts'

const PLACES = 8
const PLACES_DEPTH = 3
const PLACE_BYTES: number = ROOT_BYTES / PLACES

/**
 * Reusable buffer for building one list value. Creating a `DataView` on each new array instead would make V8
 * move that array off its heap, which is slow.
 */
const VALUE: Uint8Array = new Uint8Array(ROOT_BYTES)
const VALUE_VIEW: DataView = new DataView(VALUE.buffer)

export const NO_VOTERS: ListTree = zeroList(BOARD_DEPTH - PLACES_DEPTH)

export function voterAt(voters: ListTree, position: number): number {
  const { buffer, byteOffset } = viewAt(voters, Math.floor(position / PLACES))
  return new DataView(buffer, byteOffset).getUint32((position % PLACES) * PLACE_BYTES)
}

export function withVoters(voters: ListTree, position: number, places: readonly number[]): ListTree {
  const length = position + places.length
  const first = Math.floor(position / PLACES)
  const place = (at: number): number => (at < position ? voterAt(voters, at) : places[at - position]!)
  const values = Array.from({ length: Math.ceil(length / PLACES) - first }, (_, i) =>
    eightPlaces(first + i, length, place),
  )
  return withValuesFrom(voters, first, values)
}

export function votersFrom(length: number, place: (position: number) => number): ListTree {
  return listFrom(BOARD_DEPTH - PLACES_DEPTH, Math.ceil(length / PLACES), (index) =>
    eightPlaces(index, length, place),
  )
}

function eightPlaces(index: number, length: number, place: (position: number) => number): Uint8Array {
  VALUE.fill(0)
  for (let at = 0; at < PLACES && index * PLACES + at < length; at++)
    VALUE_VIEW.setUint32(at * PLACE_BYTES, place(index * PLACES + at))
  return VALUE.slice()
}
