/**
 * Lays a booklet out in pieces, and reads what remains after the validators have removed some of them.
 *
 * The first pieces have the line with all statements. Each further one has one picture, or a few if the election
 * has too many. A booklet from before protocol version 7 is cut at fixed sizes, so a picture shares its pieces
 * with its neighbours, and no picture can be found without the first line.
 */
import { batchesOf, type CodedError, concatAll, type Result, splitBytes, sumOf } from '../../base/index.ts'
import { checkedJson } from '../../base/json/index.ts'
import { type Appearance, type FileReference, PIECE_BYTES, pieceSizesOf } from '../rules/index.ts'
import { type BookletParts, countProfiled, requireIndex, requirePicture } from './booklet.ts'
import { decodePicture } from './picture.ts'
import { piecesOf } from './pieces.ts'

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
  return sizes.every((size) => size <= PIECE_BYTES) ? sizes : undefined
}

/** Reads a booklet from its pieces, of which the removed ones are undefined. Checks each remaining picture. */
export function decodeRemainingBooklet(
  pieces: readonly (Uint8Array | undefined)[],
  appearance: Appearance,
  file: FileReference,
): Result<RemainingBooklet, CodedError<'file-invalid'>> {
  const sizes = pieceSizesOf(file)
  const bytes = concatAll(sizes.map((size, i) => pieces[i] ?? new Uint8Array(size)))
  const findPieces = ({ byteOffset, length }: Uint8Array): readonly number[] =>
    piecesOf(bytes, sizes).flatMap((piece, i) =>
      piece.byteOffset < byteOffset + length && byteOffset < piece.byteOffset + piece.length ? i : [],
    )
  const isWhole = (indexes: readonly number[]): boolean => indexes.every((i) => pieces[i] !== undefined)

  return checkedJson('file-invalid', () => {
    const indexPieces = findPieces(bytes.subarray(0, bytes.indexOf(10) + 1 || bytes.length))
    if (!isWhole(indexPieces)) return findLonePictures(pieces, countProfiled(appearance, 'pictures'))

    const index = requireIndex(bytes, appearance)
    const parts = piecesOf(bytes.subarray(index.bytes), index.sizes)
    const picturePieces = parts.map(findPieces)
    const pictures = parts.map((part, i) =>
      isWhole(picturePieces[i]!) ? requirePicture(part, i) : undefined,
    )
    return { index, pictures, indexPieces, picturePieces }
  })
}

/** Finds the pictures of a booklet without its first line. That works only if each of the last pieces is one. */
function findLonePictures(pieces: readonly (Uint8Array | undefined)[], count: number): RemainingBooklet {
  const first = pieces.length - count
  const decoded = pieces.slice(Math.max(0, first)).map((piece) => piece && decodePicture(piece))
  const indexes = [...pieces.keys()]
  if (first < 1 || decoded.some((picture) => picture?.ok === false))
    return { index: undefined, pictures: [], indexPieces: indexes, picturePieces: Array(count).fill(indexes) }

  return {
    index: undefined,
    pictures: decoded.map((picture) => (picture?.ok ? picture.value : undefined)),
    indexPieces: indexes.slice(0, first),
    picturePieces: indexes.slice(first).map((i) => [i]),
  }
}
