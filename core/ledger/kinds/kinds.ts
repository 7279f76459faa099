/**
 * Lists every kind of transaction: first in the order of an election's life, then those of the validators.
 */

import { assert } from '../../base/assert.ts'
import { BALLOT } from '../ballots/ballot.ts'
import { DRAFT_WITHDRAWAL, PLAN_CHANGE } from '../changes/requests.ts'
import { PARTIAL_DECRYPTION } from '../count/decryption.ts'
import { HOLD } from '../disposal/holds.ts'
import {
  CEREMONY_CERTIFICATE,
  CEREMONY_COMMITMENT,
  CEREMONY_COMPLAINT,
  CEREMONY_DEALING,
  CEREMONY_KEY,
  TRUSTEE_KEY,
} from '../dkg/transaction-kinds.ts'
import { NEW_DRAFT } from '../drafts/new-draft.ts'
import { FILE_PIECE } from '../drafts/pieces.ts'
import { NEW_RETURN_KEY } from '../drafts/return-key.ts'
import { ACCEPTANCE } from '../governance/acceptance.ts'
import { EVIDENCE } from '../governance/evidence.ts'
import { APPROVAL, MOTION } from '../governance/governance.ts'
import { MIXING_PART } from '../mixing/mixing.ts'
import { FINDING, MIXING_PIECE } from '../mixing/review.ts'
import { ROLL_STRIKE } from '../paper/paper.ts'
import { PAPER_STATEMENT } from '../paper/paper-totals.ts'
import { SIGNED_REQUEST } from '../requests/request.ts'
import { ROLL_CHUNK } from '../roll/roll-chunk.ts'
import { ROLL_SIGNATURE } from '../roll/roll-signature.ts'
import { TICKET_DECRYPTION, TICKET_SHUFFLE } from '../tickets/ticket-batches.ts'
import { TICKET_STRIKE } from '../tickets/tickets.ts'
import type { ElectionKind, KindRules, NetworkKind } from '../transactions/kind.ts'
import type { Transaction, TransactionKind } from '../transactions/transaction.ts'

const KINDS: { readonly [K in TransactionKind]: KindRules<K> } = {
  draft: NEW_DRAFT,
  filePiece: FILE_PIECE,
  rollChunk: ROLL_CHUNK,
  rollSignature: ROLL_SIGNATURE,
  ceremonyCertificate: CEREMONY_CERTIFICATE,
  ceremonyCommitment: CEREMONY_COMMITMENT,
  ceremonyDealing: CEREMONY_DEALING,
  trusteeKey: TRUSTEE_KEY,
  ceremonyKey: CEREMONY_KEY,
  ceremonyComplaint: CEREMONY_COMPLAINT,
  returnKey: NEW_RETURN_KEY,
  draftWithdrawal: DRAFT_WITHDRAWAL,
  request: SIGNED_REQUEST,
  change: PLAN_CHANGE,
  ballot: BALLOT,
  rollStrike: ROLL_STRIKE,
  ticketStrike: TICKET_STRIKE,
  ticketShuffle: TICKET_SHUFFLE,
  ticketDecryption: TICKET_DECRYPTION,
  partialDecryption: PARTIAL_DECRYPTION,
  mixingPart: MIXING_PART,
  mixingPiece: MIXING_PIECE,
  finding: FINDING,
  paperTotals: PAPER_STATEMENT,
  hold: HOLD,
  motion: MOTION,
  approval: APPROVAL,
  acceptance: ACCEPTANCE,
  evidence: EVIDENCE,
}

type SomeKind = ElectionKind<Transaction> | NetworkKind<Transaction>

/** The returned rules accept only transactions of that kind, although their type allows any. */
export function rulesOfKind(kind: TransactionKind): SomeKind {
  return KINDS[kind] as SomeKind
}

/** Returns the uuid of the election on which a transaction acts. Its kind must be an `ElectionKind`. */
export function electionUuidOf(transaction: Transaction): string {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid
  assert('uuid' in transaction, 'a kind with phases names its election')
  return transaction.uuid
}

/**
 * Whether the proofs in this kind of transaction depend on the state. Execution always verifies them again.
 */
export function dependsOnState(kind: TransactionKind): boolean {
  const { proofs } = rulesOfKind(kind)
  return proofs !== 'none' && !proofs.isLasting
}
