/**
 * Finds the elections that a block acts on, so that a node can index its blocks by election. The index maps
 * an election's uuid to the heights of the blocks that hold its draft, key ceremony, roll, signatures and
 * decryptions. The index omits ballots, because there are too many and the board already lists them. It also
 * omits the election's opening and closing, which can be derived from the draft and the block times. The
 * index stays in the node's own database, and is neither signed nor sent.
 */

import { utf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Transaction } from '../transactions/transaction.ts'
import { decodeTransaction, isEncodedBallot } from '../transactions/transaction-ssz.ts'
import { decodeBlock } from './block.ts'

export type ElectionAct = Exclude<
  Extract<Transaction, { readonly uuid: string }>,
  { readonly kind: 'filePiece' | 'mixingPiece' | 'finding' }
>

/** Whether a transaction acts on a drafted election. Omits pieces and findings, which the record sums up. */
export function isElectionAct(transaction: Transaction): transaction is ElectionAct {
  return 'uuid' in transaction && !['filePiece', 'mixingPiece', 'finding'].includes(transaction.kind)
}

/** Whether a transaction is of a kind with which this election's count can end. */
export function isCountWork(transaction: Transaction, uuid: string): boolean {
  const { kind } = transaction
  return (
    (kind === 'partialDecryption' || kind === 'mixingPart' || kind === 'mixingPiece') &&
    transaction.uuid === uuid
  )
}

export function subjectOf(uuid: string): Uint8Array {
  return sha256(utf8(uuid))
}

/**
 * Returns the index keys of the elections that these transactions act on, without duplicates and in order of
 * first appearance.
 */
export function subjectsOf(transactions: readonly Transaction[]): readonly Uint8Array[] {
  const uuids = new Set<string>()
  for (const transaction of transactions) {
    if (transaction.kind === 'draft') uuids.add(transaction.draft.uuid)
    else if (transaction.kind === 'request') for (const { uuid } of transaction.request.parts) uuids.add(uuid)
    else if (isElectionAct(transaction)) uuids.add(transaction.uuid)
  }
  return [...uuids].map(subjectOf)
}

export function subjectsOfBlock(bytes: Uint8Array): Result<readonly Uint8Array[], CodedError<'malformed'>> {
  const block = decodeBlock(bytes)
  if (!block.ok) return refuse('malformed', block.error.detail)

  const acts: Transaction[] = []
  for (const encoded of block.value.transactions) {
    if (isEncodedBallot(encoded)) continue
    const transaction = decodeTransaction(encoded)
    if (!transaction.ok) return transaction
    acts.push(transaction.value)
  }
  return ok(subjectsOf(acts))
}
