/** Signs drafts, sends them, and checks that the network has taken these and no others. Then sends their files. */

import { asResult } from '../../../../client/error.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { includesAny } from '../../../../core/base/lists.ts'
import { findFile, piecesOf } from '../../../../core/election/files/pieces.ts'
import { filesOf } from '../../../../core/election/rules/appearance.ts'
import { PIECE_BYTES } from '../../../../core/election/rules/limits.ts'
import { pieceName, pieceNumbers } from '../../../../core/ledger/drafts/pieces.ts'
import { type AccompaniedDraft, companionOf, draftBody } from '../../../../core/ledger/record/companion.ts'
import { missingPieces } from '../../../../core/ledger/record/preconditions.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ignoring, isFailure, toError } from '../../base/error.ts'
import { PIECES_AT_ONCE } from '../../importing/drafts/appearance/limits.ts'
import { type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'

type SignedDraft = TransactionOf<'draft'>

const t = say.publication.errors

/**
 * Sends these drafts and their files, and waits until all are final. Fails if the network has another
 * election under one of their uuids.
 */
export async function sendDrafts(
  session: SigningSession,
  drafts: readonly AccompaniedDraft[],
): Promise<readonly CertifiedElection[]> {
  if (drafts.every(({ files }) => files === undefined)) return sendTogether(session, drafts)

  const final: CertifiedElection[] = []
  // The first draft goes ahead, so that the others can share its files.
  for (const group of [drafts.slice(0, 1), drafts.slice(1)]) {
    if (group.length > 0) await sendTogether(session, group)
    for (const draft of group) final.push(await sendFiles(session, draft))
  }
  return final
}

async function sendTogether(
  session: SigningSession,
  drafts: readonly AccompaniedDraft[],
): Promise<readonly CertifiedElection[]> {
  const { client, key } = session
  const requireOwn = (record: ElectionRecord): void => {
    if (!equalBytes(record.administrator, key.publicKey)) throw idTaken(record)
  }
  const signed = drafts.map((draft) => signAs(session, draftBody(draft, key.publicKey)) as SignedDraft)
  await send(session, signed).catch(async (error: unknown) => {
    for (const { uuid } of isFailure(error, 'election-exists') ? drafts : []) {
      const read = await asResult(client.election(uuid))
      if (read.ok) requireOwn(read.value.record)
    }
    throw error
  })

  return Array.fromAsync(signed, async (sent) => {
    const election = await awaitElection(session, sent.draft.uuid)
    const { record } = election
    requireOwn(record)
    // Another draft with the same uuid might have reached the ledger first.
    if (!equalBytes(transactionId({ ...sent, draft: record.draft }), transactionId(sent)))
      throw new Refusal('election-exists', t.twice({ uuid: record.draft.uuid }))
    requireUncancelled(record)
    return election
  })
}

/** Fails if an earlier run of the command has drafted this election, and it was cancelled since. */
export function requireUncancelled(record: ElectionRecord): void {
  if (statusOf(record) !== 'cancelled') return
  throw new Refusal('election-exists', t.rename({ text: t.ended({ name: record.draft.name }) }))
}

/** Refuses an id under which another administrator has published this election. */
export function idTaken(election: MemberOrRecord): Refusal {
  const { draft, administrator } = toRecord(election)
  return new Refusal('id-taken', t.taken({ uuid: draft.uuid, key: toHex(administrator) }), 'other-uuid')
}

/** Sends the pieces that an election lacks, and waits until all are final. A second run continues. */
export async function sendFiles(
  session: SigningSession,
  { uuid, files = [] }: AccompaniedDraft,
): Promise<CertifiedElection> {
  const { key, reporter } = session
  const waitFor = async (isDone?: (record: ElectionRecord) => boolean): Promise<CertifiedElection> => {
    const read = await asResult(awaitElection(session, uuid, isDone))
    if (read.ok) return read.value
    const { code, detail } = read.error
    throw toError(
      code === 'not-final-in-time'
        ? { code, detail: `${detail}. Publish the same draft again to send its other files` }
        : read.error,
    )
  }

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
      if (!content) throw new Refusal('files-missing', t.otherFiles({ uuid }))
      const body = { kind: 'filePiece', uuid, administrator: key.publicKey, index, content } as const
      // An interrupted run can have sent the piece. The record shows whether that is true.
      await send(session, [signAs(session, body)]).catch(ignoring('piece-exists'))
    }

    read = await waitFor((record) => !includesAny(batch, lackedBy(record)))
  }
  return read
}
