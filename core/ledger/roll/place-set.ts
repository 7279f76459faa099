/**
 * A persistent set of places on a roll, with one bit for each. It is not hashed. It is small enough for the
 * processor's cache, so it answers much sooner than the long lists of an election do.
 */

/** Size of one part of the set. A new version of the set copies only the parts that change. */
const PART_BYTES = 512
const PART_PLACES: number = 8 * PART_BYTES

/** A part is missing if the set has none of its places. */
export type PlaceSet = readonly (Uint8Array | undefined)[]

export const NO_PLACES: PlaceSet = []

export function hasPlace(set: PlaceSet, place: number): boolean {
  const byte = set[Math.floor(place / PART_PLACES)]?.[(place % PART_PLACES) >> 3] ?? 0
  return (byte & (1 << (place & 7))) !== 0
}

export function withPlaces(set: PlaceSet, places: Iterable<number>): PlaceSet {
  const parts = [...set]
  for (const place of places) {
    const index = Math.floor(place / PART_PLACES)
    if (parts[index] === set[index]) parts[index] = set[index]?.slice() ?? new Uint8Array(PART_BYTES)
    parts[index]![(place % PART_PLACES) >> 3]! |= 1 << (place & 7)
  }
  return parts
}
