/** Builds the unsigned transactions that publish a draft's files. */
import { findFile, piecesOf } from '../../../core/election/files/pieces.ts'
import { filesOf } from '../../../core/election/rules/appearance.ts'
import { pieceName, pieceNumbers } from '../../../core/ledger/drafts/pieces.ts'
import { type AccompaniedDraft, companionOf } from '../../../core/ledger/record/companion.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'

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
