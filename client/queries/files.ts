/**
 * Fetches the files that an election's companion names, and checks each piece against its certified hash.
 * Validators check only these hashes, so the client checks the format of each file itself.
 */
import { concatAll, ok, refuse } from '../../core/base/index.ts'
import {
  type Booklet,
  decodeBooklet,
  decodePicture,
  isPdf,
  type Picture,
} from '../../core/election/files/index.ts'
import { type FileReference, filesOf } from '../../core/election/rules/index.ts'
import {
  companionOf,
  decodeTransaction,
  type ElectionRecord,
  pieceId,
  pieceName,
  pieceNames,
} from '../../core/ledger/index.ts'
import { orThrow, PsephosError } from '../error.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import { type ChainReader, queryFirst } from './certified-reads.ts'
import { transactionRequest } from './transaction-request.ts'

/** Fetches the organiser's logo; undefined if there is none. */
export async function fetchLogo(reader: ChainReader, record: ElectionRecord): Promise<Picture | undefined> {
  const file = companionOf(record).appearance?.organiser?.logo
  return file && orThrow(decodePicture(await fetchFile(reader, record, file)))
}

/** Fetches all statements and pictures; undefined if there are none. */
export async function fetchBooklet(
  reader: ChainReader,
  record: ElectionRecord,
): Promise<Booklet | undefined> {
  const { appearance, rules } = companionOf(record)
  if (appearance?.booklet === undefined) return undefined
  const bytes = await fetchFile(reader, record, appearance.booklet)
  return orThrow(decodeBooklet(bytes, appearance, record.draft.questions, rules))
}

/** Fetches the PDF document of a question, counted from 0; undefined if it has none. */
export async function fetchDocument(
  reader: ChainReader,
  record: ElectionRecord,
  question: number,
): Promise<Uint8Array | undefined> {
  const file = companionOf(record).appearance?.questions?.[question]?.document?.file
  const bytes = file && (await fetchFile(reader, record, file))
  if (bytes === undefined || isPdf(bytes)) return bytes
  throw new PsephosError('file-invalid', `the document of question ${question + 1} is no PDF file`)
}

/** Fetches all files in the order of `filesOf`. Checks their hashes, but not their formats. */
export async function fetchFiles(
  reader: ChainReader,
  record: ElectionRecord,
): Promise<readonly Uint8Array[]> {
  const files: Uint8Array[] = []
  for (const file of filesOf(companionOf(record).appearance))
    files.push(await fetchFile(reader, record, file))
  return files
}

/**
 * Asks for one piece after the other, which leaves room on a slow connection for a voter's other requests.
 */
async function fetchFile(
  reader: ChainReader,
  record: ElectionRecord,
  file: FileReference,
): Promise<Uint8Array> {
  const pieces: Uint8Array[] = []
  for (const name of pieceNames(file)) {
    const id = pieceId(record, name)
    if (id === undefined)
      throw new PsephosError(
        'files-missing',
        "the administrator has not published all of the election's files",
      )
    pieces.push(await queryFirst(reader, pieceQuery(id, name)))
  }
  return concatAll(pieces)
}

function pieceQuery(id: Uint8Array, name: string): PeerQuery<Uint8Array> {
  return {
    ...transactionRequest(id),
    check: ([chunk]) => {
      if (chunk === undefined) throw new Error("does not have the election's files")
      const sent = decodeTransaction(chunk)
      return sent.ok && sent.value.kind === 'filePiece' && pieceName(sent.value.content) === name
        ? ok(sent.value.content)
        : refuse('bad-proof', 'sends another file than the certified one')
    },
  }
}
