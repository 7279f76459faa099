/** A mandatory trustee that republishes another trustee's key under its own name. */

import { unwrap } from '../../../../core/base/result.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { SubmitOutcome } from '../../../../network/messages/transactions.ts'
import type { TrusteeBoard } from '../../../../node/trustee/board.ts'
import { electionSeenBy, hidingMandatory, resigned, type TrusteeAdversary, tampering } from '../tampering.ts'

/**
 * Copies the key of the mandatory trustee at the place `victim`, with or without its commitment. `told`
 * collects the answers to the submitted keys.
 */
export function mandatoryCopier(
  victim: number,
  copied: 'key' | 'commitment and key',
  told: SubmitOutcome[],
): TrusteeAdversary {
  return (corrupted) => {
    const telling: TrusteeBoard = {
      ...hidingMandatory(corrupted.board),
      submit: async (bytes) => {
        const handed = await corrupted.board.submit(bytes)
        if (unwrap(decodeTransaction(bytes)).kind === 'trusteeKey') told.push(handed)
        return handed
      },
    }
    return tampering({ ...corrupted, board: telling }, async (transaction) => {
      if (transaction.kind !== 'ceremonyCommitment' && transaction.kind !== 'trusteeKey') return transaction
      const { ceremony } = await electionSeenBy(corrupted, transaction.uuid)
      const { commitment, key } = ceremony.mandatory[victim] ?? {}
      if (transaction.kind === 'trusteeKey')
        return key === undefined ? undefined : resigned(corrupted, { ...transaction, key })
      if (copied === 'key') return transaction
      return commitment === undefined ? undefined : resigned(corrupted, { ...transaction, commitment })
    })
  }
}
