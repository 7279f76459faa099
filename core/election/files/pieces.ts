/** Cuts files into the pieces in which they travel, and names them by the hashes of these pieces. */

import { splitBytes } from '../../base/collections.ts'
import { present } from '../../base/present.ts'
import { sha256Hex } from '../../base/sha256.ts'
import type { FileReference } from '../rules/appearance.ts'
import { PIECE_BYTES } from '../rules/limits.ts'

/** Cuts a file into pieces of these sizes, or else of `PIECE_BYTES`. */
export function piecesOf(file: Uint8Array, sizes?: readonly number[]): readonly Uint8Array[] {
  if (sizes === undefined) return splitBytes(file, PIECE_BYTES)
  let end = 0
  return sizes.map((size) => {
    end += size
    return file.subarray(end - size, end)
  })
}

export function referenceTo(file: Uint8Array, sizes?: readonly number[]): FileReference {
  return present({
    bytes: file.length,
    pieces: piecesOf(file, sizes).map((piece) => sha256Hex(piece)),
    sizes,
  })
}

/** Finds the file that a reference names. */
export function findFile(
  files: readonly Uint8Array[],
  wanted: FileReference | undefined,
): Uint8Array | undefined {
  return files.find(
    (file) =>
      file.length === wanted?.bytes && referenceTo(file, wanted.sizes).pieces.join() === wanted.pieces.join(),
  )
}

/** Whether a file begins like a PDF document. Nothing else in a document is checked. */
export function isPdf(file: Uint8Array): boolean {
  return String.fromCharCode(...file.subarray(0, 5)) === '%PDF-'
}
