/** Builds the unsigned transactions that publish a draft's files. */
import { findFile, piecesOf } from '../../../core/election/files/index.ts'
import { filesOf } from '../../../core/election/rules/index.ts'
import {
  type AccompaniedDraft,
  companionOf,
  pieceName,
  pieceNumbers,
  type TransactionOf,
} from '../../../core/ledger/index.ts'

export function pieceBodies(
  draft: AccompaniedDraft,
  administrator: Uint8Array,
): readonly Omit<TransactionOf<'filePiece'>, 'signature'>[] {
  const pieces = filesOf(companionOf({ ...draft, draft }).appearance).flatMap((file) =>
    piecesOf(findFile(draft.files ?? [], file) ?? new Uint8Array(0), file.sizes),
  )
  const contents = new Map(pieces.map((content) => [pieceName(content), content]))
  return [...pieceNumbers({ ...draft, draft })].flatMap(([name, index]) => {
    const content = contents.get(name)
    return content ? { kind: 'filePiece', uuid: draft.uuid, administrator, index, content } : []
  })
}
