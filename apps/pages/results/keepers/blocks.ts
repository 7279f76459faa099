/** Reduces verified blocks to what the page shows. Of a ballot, nothing is kept but that it is one. */

import { PsephosError } from '../../../../client/error.ts'
import type { CertifiedGenesis, LightBlock } from '../../../../client/types.ts'
import { proposerOf } from '../../../../consensus/quorum.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { addTo, setOf } from '../../../../core/base/collections.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { isStub } from '../../../../core/ledger/blocks/cut-block.ts'
import { transactionsRoot } from '../../../../core/ledger/blocks/transactions-root.ts'
import { validatorsRoot } from '../../../../core/ledger/state/state.ts'
import type { TransactionKind } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, isEncodedBallot } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Texts } from '../../../locales/compiled/keepers.ts'

export type Subject = keyof Texts['subjects']

/** A finalised block. Validators appear under the names that they had at its height. */
export interface SignedBlock {
  readonly height: number
  readonly time: number
  readonly id: string
  readonly version: number | undefined
  readonly members: readonly string[]
  /** The members in the certificate that a server has sent. Other members may have signed, too. */
  readonly signers: readonly string[]
  /** The proposer of the round that the certificate's signatures cover. */
  readonly proposer: string
  readonly isEmpty: boolean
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

/** Names a verified block's validators. Throws if the certified members are not those of its header. */
export function nameSigners({ header, id, certificate }: LightBlock, offices: CertifiedGenesis): SignedBlock {
  const { height, time, version } = header
  const { validators } = offices.at(height)
  if (!equalBytes(header.validatorsRoot, validatorsRoot(validators.map(({ publicKey }) => publicKey))))
    throw new PsephosError('untrusted-answer', `block ${height} has other validators than the certified ones`)

  const members = validators.map(({ name }) => name)
  const signed = setOf(certificate.signatures, ({ validator }) => validator)
  return {
    height,
    time,
    id,
    version,
    members,
    signers: members.filter((_, index) => signed.has(index)),
    proposer: members[proposerOf(height, certificate.round, members.length)] ?? '',
    isEmpty: equalBytes(header.transactionsRoot, transactionsRoot([])),
  }
}

/** Counts the transactions of a verified block by subject. A ballot that replaces another is just a ballot. */
export function countSubjects(transactions: readonly Uint8Array[]): ReadonlyMap<Subject, number> {
  const counts = new Map<Subject, number>()
  for (const bytes of transactions) addTo(counts, findSubject(bytes))
  return counts
}

function findSubject(bytes: Uint8Array): Subject {
  if (isStub(bytes)) return 'erased'
  return SUBJECTS[isEncodedBallot(bytes) ? 'ballot' : unwrap(decodeTransaction(bytes)).kind]
}
