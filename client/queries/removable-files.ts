/** Lists what the validators can remove from an election's files, in the form that their measure takes. */

import { fromHex } from '../../core/base/bytes.ts'
import { compact, itemsAt, unique } from '../../core/base/lists.ts'
import { decodeRemainingBooklet } from '../../core/election/files/booklet-pieces.ts'
import type { FileReference } from '../../core/election/rules/appearance.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { missingPieces } from '../../core/ledger/record/preconditions.ts'
import { fileId, findFileRemoval } from '../../core/ledger/record/removals.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { ChainReader } from './certified-reads.ts'
import { fetchFilePieces, readRemovals } from './files.ts'

/** A part of an election's files. Its removal also takes each other part that shares one of its pieces. */
export interface RemovableFile {
  /** All statements are one part. `booklet` is all statements and pictures, if their file cannot be read. */
  readonly kind: 'logo' | 'document' | 'statements' | 'picture' | 'booklet'
  /** Counted from 0. A list comes before its candidates. */
  readonly question?: number
  readonly answer?: number
  /** The fields of the measure `removeFile`. */
  readonly file: Uint8Array
  readonly pieces: readonly Uint8Array[]
  /** Whether all of its pieces are removed. */
  readonly isRemoved: boolean
}

interface Part extends Pick<RemovableFile, 'kind' | 'question' | 'answer'> {
  readonly file: FileReference
  /** The indexes of its pieces. */
  readonly pieces: readonly number[]
}

/** Lists logo, documents, statements and pictures. Fetches the booklet to find its parts. */
export async function fetchRemovableFiles(
  reader: ChainReader,
  record: ElectionRecord,
): Promise<readonly RemovableFile[]> {
  const { organiser, questions = [] } = companionOf(record).appearance ?? {}
  const parts = compact<Part>([
    organiser?.logo && { kind: 'logo', ...wholeFile(organiser.logo) },
    ...questions.map(
      ({ document }, question): Part | undefined =>
        document && { kind: 'document', question, ...wholeFile(document.file) },
    ),
    ...(await fetchBookletParts(reader, record)),
  ])

  const removals = await readRemovals(reader)
  return parts.map((part) => ({
    ...part,
    file: fileId(part.file),
    pieces: unique(itemsAt(part.file.pieces, part.pieces)).map((hash) => fromHex(hash)!),
    isRemoved: part.pieces.every((index) => findFileRemoval(removals, part.file, index)),
  }))
}

function wholeFile(file: FileReference): Pick<Part, 'file' | 'pieces'> {
  return { file, pieces: [...file.pieces.keys()] }
}

async function fetchBookletParts(reader: ChainReader, record: ElectionRecord): Promise<readonly Part[]> {
  const { appearance = {} } = companionOf(record)
  const { booklet: file, questions = [] } = appearance
  if (file === undefined) return []

  const pieces = missingPieces(record) === 0 ? await fetchFilePieces(reader, record, file) : undefined
  const read = pieces && decodeRemainingBooklet(pieces, appearance, file)
  if (!read?.ok) return [{ kind: 'booklet', ...wholeFile(file) }]

  const { indexPieces, picturePieces } = read.value
  const pictured = questions.flatMap(({ pictures = [] }, question) =>
    pictures.map((answer) => ({ question, answer })),
  )
  const pictures = pictured.map(
    (place, i): Part => ({ kind: 'picture', ...place, file, pieces: picturePieces[i]! }),
  )
  const hasStatements = questions.some(({ statements }) => statements)
  return hasStatements ? [{ kind: 'statements', file, pieces: indexPieces }, ...pictures] : pictures
}
