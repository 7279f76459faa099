/** Reduces verified blocks to what the page shows. Of a ballot, nothing is kept but that it is one. */

import type { NamedBlock } from '../../../../client/records/block-signers.ts'
import { addTo } from '../../../../core/base/collections.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { isStub } from '../../../../core/ledger/blocks/cut-block.ts'
import type { TransactionKind } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, isEncodedBallot } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Texts } from '../../../locales/compiled/keepers.ts'

export type Subject = keyof Texts['subjects']

export interface SignedBlock extends NamedBlock {
  /** Number of transactions by subject. Absent until the transactions are downloaded. */
  readonly counts?: ReadonlyMap<Subject, number>
}

const SUBJECTS: Readonly<Record<TransactionKind, Subject>> = {
  ballot: 'ballots',
  draft: 'drafts',
  draftWithdrawal: 'drafts',
  filePiece: 'drafts',
  rollChunk: 'rolls',
  rollSignature: 'rolls',
  trusteeKey: 'keys',
  returnKey: 'keys',
  ceremonyCertificate: 'keys',
  ceremonyCommitment: 'keys',
  ceremonyDealing: 'keys',
  ceremonyKey: 'keys',
  ceremonyComplaint: 'keys',
  request: 'requests',
  change: 'requests',
  hold: 'requests',
  rollStrike: 'requests',
  ticketStrike: 'requests',
  paperTotals: 'requests',
  ticketShuffle: 'counting',
  ticketDecryption: 'counting',
  partialDecryption: 'counting',
  mixingPart: 'counting',
  mixingPiece: 'counting',
  finding: 'counting',
  motion: 'governance',
  approval: 'governance',
  acceptance: 'governance',
  evidence: 'evidence',
}

/** Counts the transactions of a verified block by subject. A ballot that replaces another is just a ballot. */
export function countSubjects(transactions: readonly Uint8Array[]): ReadonlyMap<Subject, number> {
  const counts = new Map<Subject, number>()
  for (const bytes of transactions)
    addTo(
      counts,
      isStub(bytes)
        ? 'erased'
        : SUBJECTS[isEncodedBallot(bytes) ? 'ballot' : unwrap(decodeTransaction(bytes)).kind],
    )
  return counts
}
