/**
 * The protocol version that introduced each kind of transaction, as docs/specification/versions.md lists
 * them.
 */
import type { TransactionKind } from '../../../core/ledger/transactions/transaction.ts'

export const FIRST_VERSIONS: Readonly<Record<TransactionKind, number>> = {
  draft: 1,
  trusteeKey: 1,
  rollChunk: 1,
  rollSignature: 1,
  ballot: 1,
  partialDecryption: 1,
  ceremonyCertificate: 1,
  ceremonyCommitment: 1,
  ceremonyDealing: 1,
  ceremonyKey: 1,
  ceremonyComplaint: 1,
  evidence: 1,
  motion: 1,
  approval: 1,
  acceptance: 1,
  rollStrike: 1,
  paperTotals: 1,
  mixingPart: 2,
  ticketStrike: 3,
  ticketShuffle: 3,
  ticketDecryption: 3,
  change: 4,
  draftWithdrawal: 4,
  filePiece: 4,
  mixingPiece: 4,
  finding: 4,
  returnKey: 4,
  request: 5,
  hold: 7,
}

/** The last version whose drafts take these kinds. Later elections take a `request` in their place. */
export const LAST_VERSIONS: Readonly<Partial<Record<TransactionKind, number>>> = {
  rollStrike: 4,
  paperTotals: 4,
  ticketStrike: 4,
  change: 4,
}
