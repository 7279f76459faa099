/**
 * Fetches the files that an election's companion names, and checks each piece against its certified hash.
 * Validators check only these hashes, so the client checks the format of each file itself.
 *
 * A piece counts as removed only if the certified decisions of the validators say so. The client reads them when
 * a peer first lacks a piece. Otherwise it asks the next peer.
 */

import { concatAll, equalBytes } from '../../core/base/bytes.ts'
import { indexBy } from '../../core/base/collections.ts'
import { compact } from '../../core/base/lists.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { assembleBooklet, decodeBooklet } from '../../core/election/files/booklet.ts'
import { decodeRemainingBooklet } from '../../core/election/files/booklet-pieces.ts'
import { decodePicture } from '../../core/election/files/picture.ts'
import { isPdf } from '../../core/election/files/pieces.ts'
import type { Booklet, Picture } from '../../core/election/files/types.ts'
import { type FileReference, pieceSizesOf } from '../../core/election/rules/appearance.ts'
import { PIECE_BYTES } from '../../core/election/rules/limits.ts'
import { pieceId, pieceName } from '../../core/ledger/drafts/pieces.ts'
import { MAX_TRANSACTION_BYTES } from '../../core/ledger/limits.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { findFileRemoval, pieceNames, REMOVED_PIECE, removalsAt } from '../../core/ledger/record/removals.ts'
import type { FileRemoval } from '../../core/ledger/state/measure.ts'
import { decodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { encodeIds } from '../../network/messages/transactions.ts'
import { orThrow, PsephosError } from '../error.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import { type ChainReader, queryFirst, requireUndisposed } from './certified-reads.ts'
import { readGovernance } from './offices.ts'

/** The pieces of a file. A removed one is undefined. */
type Pieces = readonly (Uint8Array | undefined)[]

/** Fetches the organiser's logo; undefined if there is none, or it was removed or disposed of. */
export async function fetchLogo(reader: ChainReader, record: ElectionRecord): Promise<Picture | undefined> {
  const file = isDisposed(record) ? undefined : companionOf(record).appearance?.organiser?.logo
  const bytes = file && joinPieces(await fetchFilePieces(reader, record, file))
  return bytes && orThrow(decodePicture(bytes))
}

/** Fetches all statements and pictures that are not removed; undefined if there never were any. */
export async function fetchBooklet(
  reader: ChainReader,
  record: ElectionRecord,
): Promise<Booklet | undefined> {
  const { appearance, rules } = companionOf(record)
  if (appearance?.booklet === undefined) return undefined

  const pieces = await fetchFilePieces(reader, record, appearance.booklet)
  const bytes = joinPieces(pieces)
  const { questions } = record.draft
  if (bytes !== undefined) return orThrow(decodeBooklet(bytes, appearance, questions, rules))
  const remaining = orThrow(decodeRemainingBooklet(pieces, appearance, appearance.booklet))
  return assembleBooklet(remaining, appearance, questions, rules)
}

/** Fetches the PDF document of a question, counted from 0; undefined if it has none, or it was removed. */
export async function fetchDocument(
  reader: ChainReader,
  record: ElectionRecord,
  question: number,
): Promise<Uint8Array | undefined> {
  const file = companionOf(record).appearance?.questions?.[question]?.document?.file
  const bytes = file && joinPieces(await fetchFilePieces(reader, record, file))
  if (bytes === undefined || isPdf(bytes)) return bytes
  throw new PsephosError('file-invalid', `the document of question ${question + 1} is no PDF file`)
}

/** Reads the removals of files that are in force. */
export async function readRemovals(reader: ChainReader): Promise<readonly FileRemoval[]> {
  const { amendments, height } = await readGovernance(reader)
  return removalsAt(amendments, height)
}

function joinPieces(pieces: Pieces): Uint8Array | undefined {
  return pieces.includes(undefined) ? undefined : concatAll(compact(pieces))
}

interface WantedPiece {
  readonly index: number
  readonly name: string
  readonly id: Uint8Array
}

/**
 * Asks for `PIECE_BYTES` after the other, which leaves room on a slow connection for a voter's other requests.
 * Fails with `disposed` after a disposal.
 */
export async function fetchFilePieces(
  reader: ChainReader,
  record: ElectionRecord,
  file: FileReference,
): Promise<Pieces> {
  requireUndisposed(record)
  let removals: readonly FileRemoval[] = []
  const isRemoved = ({ id, index }: WantedPiece): boolean =>
    equalBytes(id, REMOVED_PIECE) || findFileRemoval(removals, file, index) !== undefined
  const areRemoved = async (lacking: readonly WantedPiece[]): Promise<boolean> => {
    if (!lacking.every(isRemoved)) removals = await readRemovals(reader)
    return lacking.every(isRemoved)
  }

  const wanted = listWantedPieces(record, file)
  const contents = new Map<string, Uint8Array>()
  for (const batch of batchBySize(wanted, pieceSizesOf(file))) {
    const asked = batch.filter((piece) => !isRemoved(piece))
    if (asked.length === 0) continue
    for (const [name, content] of await queryFirst(reader, piecesQuery(asked, areRemoved)))
      contents.set(name, content)
  }
  return wanted.map((piece) => (isRemoved(piece) ? undefined : contents.get(piece.name)))
}

function listWantedPieces(record: ElectionRecord, file: FileReference): readonly WantedPiece[] {
  return pieceNames(file).map((name, index) => {
    const id = pieceId(record, name)
    if (id !== undefined) return { index, name, id }
    throw new PsephosError('files-missing', "the administrator has not published all of the election's files")
  })
}

function batchBySize(pieces: readonly WantedPiece[], sizes: readonly number[]): readonly WantedPiece[][] {
  const batches: WantedPiece[][] = []
  let room = 0
  for (const piece of pieces) {
    const size = sizes[piece.index]!
    if (size > room) {
      batches.push([])
      room = PIECE_BYTES
    }
    batches.at(-1)!.push(piece)
    room -= size
  }
  return batches
}

/** Returns the query whose response has the contents of these pieces, by their names. */
function piecesQuery(
  asked: readonly WantedPiece[],
  areRemoved: (lacking: readonly WantedPiece[]) => Promise<boolean>,
): PeerQuery<ReadonlyMap<string, Uint8Array>> {
  const byName = indexBy(asked, ({ name }) => name)
  return {
    protocol: 'transactions',
    request: encodeIds([...byName.values()].map(({ id }) => id)),
    chunksMax: byName.size,
    bytesMax: MAX_TRANSACTION_BYTES,
    check: async (chunks) => {
      const contents = new Map<string, Uint8Array>()
      for (const chunk of chunks) {
        const sent = decodeTransaction(chunk)
        const content = sent.ok && sent.value.kind === 'filePiece' ? sent.value.content : undefined
        const name = content ? pieceName(content) : ''
        if (!content || !byName.has(name))
          return refuse('bad-proof', 'sends another file than the certified one')
        contents.set(name, content)
      }

      if (await areRemoved(asked.filter(({ name }) => !contents.has(name)))) return ok(contents)
      throw new Error("does not have the election's files")
    },
  }
}
