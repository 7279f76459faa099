/**
 * Cuts a Merkle list into pieces. Each piece has the values of one subtree, and its *digest* is the root of that
 * subtree. The digests give the list's root. A piece has no branch, so it stays valid while its values stay.
 */
import { concatAll } from '../../base/bytes.ts'
import { tabulate } from '../../base/lists.ts'
import { hashListSubtree, type ListTree } from '../trees/list-tree.ts'
import { encodeSszLengthChunk, hashLevels, hashPair, ROOT_BYTES } from '../trees/merkle.ts'

export interface ListShape {
  readonly depth: number
  /** A full piece has 2^pieceDepth values. */
  readonly pieceDepth: number
  readonly length: number
}

export function countListPieces({ pieceDepth, length }: Omit<ListShape, 'depth'>): number {
  return Math.ceil(length / 2 ** pieceDepth)
}

/** Returns the index of a piece's first value, and the number of its values. */
export function locateListPiece(
  { pieceDepth, length }: Omit<ListShape, 'depth'>,
  number: number,
): { readonly first: number; readonly count: number } {
  const first = number * 2 ** pieceDepth
  return { first, count: Math.min(2 ** pieceDepth, length - first) }
}

/** Returns the packed digests of a list's pieces. */
export function hashListPieces(list: ListTree, pieceDepth: number): Uint8Array {
  const count = countListPieces({ pieceDepth, length: list.length })
  return concatAll(tabulate(count, (number) => hashListSubtree(list, pieceDepth, number)))
}

/** Computes a list's root from packed digests; undefined if the list has another number of pieces. */
export function computeListRoot(shape: ListShape, digests: Uint8Array): Uint8Array | undefined {
  const { depth, pieceDepth, length } = shape
  if (length > 2 ** depth || digests.length !== ROOT_BYTES * countListPieces(shape)) return undefined
  return hashPair(hashLevels(digests, pieceDepth, depth), encodeSszLengthChunk(length))
}

export function digestAt(digests: Uint8Array, number: number): Uint8Array {
  return digests.subarray(number * ROOT_BYTES, (number + 1) * ROOT_BYTES)
}
