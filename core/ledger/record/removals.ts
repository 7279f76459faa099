/**
 * Says which pieces of files the validators have removed (rule D10 of disposal/disposal.ts). A removal is an
 * amendment, so the proof of the governance shows it to clients. It names pieces by their hashes, and holds in
 * every file of every election, because elections share pieces.
 */
import { concat, fromHex, toBigEndian, toHex, utf8 } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import { sha256 } from '../../crypto/hash.ts'
import { type FileReference, filesOf, pieceSizesOf } from '../../election/rules/appearance.ts'
import type { Amendment } from '../state/amendments.ts'
import type { FileRemoval } from '../state/measure.ts'
import { companionOf, type WithCompanion } from './companion.ts'

/** Stands in a record for the id of a piece that was removed before the election got it. */
export const REMOVED_PIECE: Uint8Array = /* @__PURE__ */ new Uint8Array(32)

/** Computes the 32 bytes by which a measure names a file. */
export const fileId: (file: FileReference) => Uint8Array = /* @__PURE__ */ memoize(({ bytes, pieces }) =>
  sha256(
    concat(utf8('psephos/file/1'), toBigEndian(BigInt(bytes), 4), ...pieces.map((hash) => fromHex(hash)!)),
  ),
)

export function pieceNames(file: FileReference): readonly string[] {
  return pieceSizesOf(file).map((size, i) => `${file.pieces[i]}/${size}`)
}

/** Returns the removals that are in force at a height, the oldest first. */
export function removalsAt(amendments: readonly Amendment[], height: number): readonly FileRemoval[] {
  return amendments.flatMap(({ measure }) =>
    measure.kind === 'removeFile' && measure.from <= height ? measure : [],
  )
}

/** Finds the removal of a file's piece with this index, or of any of its pieces. */
export function findFileRemoval(
  removals: readonly FileRemoval[],
  file: FileReference,
  index?: number,
): FileRemoval | undefined {
  const wanted = index === undefined ? file.pieces : file.pieces.slice(index, index + 1)
  return removals.find((removal) => wanted.some((hash) => removedHashesOf(removal).has(hash)))
}

const removedHashesOf = /* @__PURE__ */ memoize(({ pieces }: FileRemoval) => new Set(pieces.map(toHex)))

/** Returns the names of the pieces of an election's files that are not removed. */
export function listKeptPieces(
  election: WithCompanion,
  removals: readonly FileRemoval[],
): ReadonlySet<string> {
  return new Set(
    filesOf(companionOf(election).appearance).flatMap((file) =>
      pieceNames(file).filter((_, index) => findFileRemoval(removals, file, index) === undefined),
    ),
  )
}
