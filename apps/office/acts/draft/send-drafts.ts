/** Signs drafts, sends them, and checks that the network has taken these and no others. */

import { asResult } from '../../../../client/error.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { type AccompaniedDraft, draftBody } from '../../../../core/ledger/record/companion.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure, OfficeError } from '../../base/error.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import { sendFiles } from './send-files.ts'

type SignedDraft = TransactionOf<'draft'>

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
  const signed = drafts.map(
    (draft) => signAs(session, draftBody(draft, session.key.publicKey)) as SignedDraft,
  )
  await send(session, signed).catch(async (error: unknown) => {
    if (isFailure(error, 'election-exists')) await requireUntaken(session, signed)
    throw error
  })

  const final: CertifiedElection[] = []
  for (const sent of signed) {
    const election = await awaitElection(session, sent.draft.uuid)
    requireOwn(election.record, sent)
    requireUncancelled(election.record)
    final.push(election)
  }
  return final
}

/** Fails if another administrator has an election under the uuid of one of these drafts. */
async function requireUntaken({ client }: NetworkConnection, drafts: readonly SignedDraft[]): Promise<void> {
  for (const sent of drafts) {
    const read = await asResult(client.election(sent.draft.uuid))
    if (read.ok && !equalBytes(read.value.record.administrator, sent.administrator))
      throw idTaken(read.value.record)
  }
}

/**
 * Fails unless the ledger's record contains the draft that was sent. Another draft with the same uuid might
 * have reached the ledger first.
 */
function requireOwn(record: ElectionRecord, sent: SignedDraft): void {
  const { draft, administrator } = record
  if (equalBytes(transactionId({ ...sent, draft, administrator }), transactionId(sent))) return
  if (equalBytes(administrator, sent.administrator))
    throw new OfficeError(
      'election-exists',
      `you have drafted another election ${draft.uuid} at the same time`,
    )
  throw idTaken(record)
}

/** Fails if an earlier run of the command has drafted this election, and it was cancelled since. */
export function requireUncancelled(record: ElectionRecord): void {
  if (statusOf(record) !== 'cancelled') return
  const t = say.publication.errors
  throw new Refusal('election-exists', t.rename({ text: t.ended({ name: record.draft.name }) }))
}

export function idTaken({ draft, administrator }: ElectionRecord): OfficeError {
  return new OfficeError(
    'id-taken',
    `the election ${draft.uuid} is not yours: ` +
      `the administrator with the key ${toHex(administrator)} took its id first. ` +
      'Give this id to no voter. Tell the validators, and draft your election again with another "uuid"',
  )
}
