/**
 * Lays a booklet out in pieces, and reads what remains after the validators have removed some of them.
 *
 * The first pieces have the line with all statements. Each further one has one picture, or a few if the election
 * has too many. A booklet from before protocol version 7 is cut at fixed sizes, so a picture shares its pieces
 * with its neighbours.
 */

import { concatAll } from '../../base/bytes.ts'
import { batchesOf, splitBytes, sumOf } from '../../base/collections.ts'
import { checkedJson } from '../../base/json/strict.ts'
import { tabulate } from '../../base/lists.ts'
import type { CodedError, Result } from '../../base/result.ts'
import { type Appearance, type FileReference, pieceSizesOf } from '../rules/appearance.ts'
import { MAX_PICTURE_BYTES, PIECE_BYTES } from '../rules/limits.ts'
import { type BookletParts, countProfiled, LINE_FEED, requireIndex, requirePicture } from './booklet.ts'
import { decodePicture } from './picture.ts'
import { piecesOf } from './pieces.ts'

/** The first byte of a JPEG, and of a PNG. */
const FIRST_BYTES = [0xff, 0x89]

/** What remains of a booklet, and the indexes of the pieces that hold each of its parts. */
export interface RemainingBooklet extends BookletParts {
  readonly indexPieces: readonly number[]
  readonly picturePieces: readonly (readonly number[])[]
}

/**
 * Returns the sizes of at most `room` pieces, with as few pictures in each as possible. Undefined if there is no
 * picture, or too little room. `pictures` are the sizes of the pictures with which the booklet ends.
 */
export function cutBetweenPictures(
  booklet: Uint8Array,
  pictures: readonly number[],
  room: number,
): readonly number[] | undefined {
  const line = booklet.subarray(0, booklet.length - sumOf(pictures))
  const head = splitBytes(line, PIECE_BYTES).map(({ length }) => length)
  if (pictures.length === 0 || room <= head.length) return undefined

  const groups = [...batchesOf(pictures, Math.ceil(pictures.length / (room - head.length)))]
  const sizes = [...head, ...groups.map((group) => sumOf(group))]
  // A reader without the first line takes more pieces than pictures to mean that each picture has its own.
  const isClear = groups.length === pictures.length || sizes.length <= pictures.length
  return isClear && sizes.every((size) => size <= PIECE_BYTES) ? sizes : undefined
}

/** Reads a booklet from its pieces, of which the removed ones are undefined. Checks each remaining picture. */
export function decodeRemainingBooklet(
  pieces: readonly (Uint8Array | undefined)[],
  appearance: Appearance,
  file: FileReference,
): Result<RemainingBooklet, CodedError<'file-invalid'>> {
  const sizes = pieceSizesOf(file)
  const count = countProfiled(appearance, 'pictures')
  const bytes = concatAll(sizes.map((size, i) => pieces[i] ?? new Uint8Array(size)))
  const findPieces = ({ byteOffset, length }: Uint8Array): readonly number[] =>
    piecesOf(bytes, sizes).flatMap((piece, i) =>
      piece.byteOffset < byteOffset + length && byteOffset < piece.byteOffset + piece.length ? i : [],
    )
  const isWhole = (indexes: readonly number[]): boolean => indexes.every((i) => pieces[i] !== undefined)
  const isAlone = file.sizes !== undefined && sizes.length > count

  return checkedJson('file-invalid', () => {
    const lineEnd = bytes.indexOf(LINE_FEED) + 1 || bytes.length
    const index = isWhole(findPieces(bytes.subarray(0, lineEnd)))
      ? requireIndex(bytes, appearance)
      : undefined
    const known =
      index?.sizes ?? (isAlone ? sizes.slice(sizes.length - count) : measureLastPictures(bytes, count))
    const head = bytes.subarray(0, bytes.length - sumOf(known))
    const parts = piecesOf(bytes.subarray(head.length), known)

    // A picture that cannot be found is somewhere before the others.
    const indexPieces = findPieces(head)
    const picturePieces = [...tabulate(count - parts.length, () => indexPieces), ...parts.map(findPieces)]
    const pictures = picturePieces.map((indexes, i) => {
      const part = parts[i - (count - parts.length)]
      return part && isWhole(indexes) ? requirePicture(part, i) : undefined
    })
    return { index, pictures, indexPieces, picturePieces }
  })
}

/** Finds the sizes of the pictures with which a booklet ends, from the last one back to the first hole. */
function measureLastPictures(bytes: Uint8Array, count: number): readonly number[] {
  const sizes: number[] = []
  let end = bytes.length
  for (let start = end - 1; start >= Math.max(0, end - MAX_PICTURE_BYTES) && sizes.length < count; start--) {
    if (!FIRST_BYTES.includes(bytes[start]!) || !decodePicture(bytes.subarray(start, end)).ok) continue
    sizes.unshift(end - start)
    end = start
  }
  return sizes
}
