/** Publishes the files of drafts that are final. Only missing pieces are sent, so a second run continues. */

import { asResult } from '../../../../client/error.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { includesAny } from '../../../../core/base/lists.ts'
import { type CodedError, type Result, refuse } from '../../../../core/base/result.ts'
import { findFile, piecesOf } from '../../../../core/election/files/pieces.ts'
import { filesOf } from '../../../../core/election/rules/appearance.ts'
import { PIECE_BYTES } from '../../../../core/election/rules/limits.ts'
import { pieceName, pieceNumbers } from '../../../../core/ledger/drafts/pieces.ts'
import { type AccompaniedDraft, companionOf } from '../../../../core/ledger/record/companion.ts'
import { missingPieces } from '../../../../core/ledger/record/preconditions.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { ignoring, OfficeError, orFail } from '../../base/error.ts'
import { PIECES_AT_ONCE } from '../../importing/drafts/appearance/limits.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'

/** Sends the pieces that an election lacks, and waits until all are final. */
export async function sendFiles(
  session: SigningSession,
  { uuid, files = [] }: AccompaniedDraft,
): Promise<CertifiedElection> {
  const { key, reporter } = session
  const waitFor = async (isDone?: (record: ElectionRecord) => boolean): Promise<CertifiedElection> =>
    orFail(withAdvice(await asResult(awaitElection(session, uuid, isDone))))

  let read = await waitFor()
  if (missingPieces(read.record) === 0) return read

  const named = filesOf(companionOf(read.record).appearance)
  const contents = indexBy(
    named.flatMap((file) => piecesOf(findFile(files, file) ?? new Uint8Array(0), file.sizes)),
    pieceName,
  )
  const numbered = [...pieceNumbers(read.record)]
  const lackedBy = ({ pieces }: ElectionRecord): typeof numbered =>
    numbered.filter(([, index]) => !pieces?.ids[index])

  while (missingPieces(read.record) > 0) {
    const done = numbered.length - missingPieces(read.record)
    reporter.progress(
      `publishing pictures and documents: ${done} of ${numbered.length} pieces`,
      done / numbered.length,
    )
    let room = PIECES_AT_ONCE * PIECE_BYTES
    const batch = lackedBy(read.record).filter(([name]) => {
      room -= Math.max(contents.get(name)?.length ?? 0, PIECE_BYTES / 8)
      return room >= 0
    })
    for (const [name, index] of batch) {
      const content = contents.get(name)
      if (content === undefined)
        throw new OfficeError('files-missing', `election ${uuid} was drafted with other files; withdraw it`)
      const body = { kind: 'filePiece', uuid, administrator: key.publicKey, index, content } as const
      // An interrupted run can have sent the piece. The record shows whether that is true.
      await send(session, [signAs(session, body)]).catch(ignoring('piece-exists'))
    }

    read = await waitFor((record) => !includesAny(batch, lackedBy(record)))
  }
  return read
}

function withAdvice<T>(read: Result<T, CodedError>): Result<T, CodedError> {
  if (read.ok || read.error.code !== 'not-final-in-time') return read
  return refuse(read.error.code, `${read.error.detail}. Publish the same draft again to send its other files`)
}
