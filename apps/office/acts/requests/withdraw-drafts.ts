/** Withdraws drafts as their administrator. */
import {
  type ElectionRecord,
  hasEndedWithoutResult,
  signTransaction,
  statusOf,
} from '../../../../core/ledger/index.ts'
import type { SigningSession } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import { checkedReason, rejectionError, requireWithdrawable } from './requests.ts'
import { rethrowPartial } from './send.ts'

/** Withdraws the drafts, and waits until that is final. */
export async function withdrawDrafts(
  { client, trust, key, timeoutS }: SigningSession,
  records: readonly ElectionRecord[],
  reason: string,
): Promise<void> {
  const body = {
    kind: 'draftWithdrawal',
    administrator: key.publicKey,
    reason: checkedReason(reason),
  } as const
  for (const record of records) requireWithdrawable(record, key)

  const signed = records.map(({ draft }) =>
    signTransaction(trust.networkId, { ...body, uuid: draft.uuid }, key.privateKey),
  )
  await send({ client }, signed).catch((error) => rethrowPartial(error, records.length))

  const isSettled = (record: ElectionRecord): boolean =>
    statusOf(record) === 'cancelled' || record.roll !== undefined
  for (const { draft } of records) {
    const { record } = await client.waitFor(draft.uuid, isSettled, timeoutS * 1000)
    if (hasEndedWithoutResult(record)) continue
    rethrowPartial(
      rejectionError(record, 'the registrars accepted its roll first, so only they can cancel it'),
      records.length,
    )
  }
}
