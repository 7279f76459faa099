/** Withholds its transactions of one kind, and behaves honestly otherwise. */
import type { TransactionKind } from '../../../../core/ledger/transactions/transaction.ts'
import { type TrusteeAdversary, tampering } from '../tampering.ts'

/** Withholds its transactions of this kind. */
export function silentIn(kind: TransactionKind): TrusteeAdversary {
  return (corrupted) =>
    tampering(corrupted, async (transaction) => (transaction.kind === kind ? undefined : transaction))
}
