/** Withdraws drafts as their administrator. */

import { hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import { checkedReason, rejectionError, requireWithdrawable } from './requests.ts'
import { rethrowPartial } from './send.ts'

/** Withdraws the drafts, and waits until that is final. */
export async function withdrawDrafts(
  session: SigningSession,
  records: readonly ElectionRecord[],
  reason: string,
): Promise<void> {
  const { key } = session
  const body = {
    kind: 'draftWithdrawal',
    administrator: key.publicKey,
    reason: checkedReason(reason),
  } as const
  for (const record of records) requireWithdrawable(record, key)

  const signed = uuidsOf(records).map((uuid) => signAs(session, { ...body, uuid }))
  await send(session, signed).catch((error) => rethrowPartial(error, records.length))

  const isSettled = (record: ElectionRecord): boolean =>
    statusOf(record) === 'cancelled' || record.roll !== undefined
  for (const { draft } of records) {
    const { record } = await awaitElection(session, draft.uuid, isSettled)
    if (hasEndedWithoutResult(record)) continue
    rethrowPartial(
      rejectionError(record, 'the registrars accepted its roll first, so only they can cancel it'),
      records.length,
    )
  }
}
