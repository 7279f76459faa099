/**
 * A transaction with its bytes and its id.
 *
 * A ballot's id is the hash of its JSON. Apart from verifying the proofs, producing that JSON is the slowest
 * part of handling a ballot. So a node decodes each transaction only once, when it arrives, and passes the
 * result on to the mempool, blocks and storage.
 */

import { toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result } from '../../base/result.ts'
import { EncodedBallot } from '../../election/ballots/encoded-ballot.ts'
import { ballotId, ballotIdOf } from '../../election/ballots/tracker.ts'
import type { AnyElection } from '../../election/question-types.ts'
import type { Transaction } from './transaction.ts'
import {
  ballotOffsetOf,
  computeWrappedTransactionId,
  decodeTransaction,
  encodedBallot,
  isEncodedBallot,
  toBallotTransaction,
  transactionId,
} from './transaction-ssz.ts'

export interface Decoded {
  readonly transaction: Transaction
  readonly bytes: Uint8Array
  /** The transaction's id in 32 bytes (`transactionId`). `id` is the same value in hexadecimal. */
  readonly hash: Uint8Array
  readonly id: string
  /**
   * Data that came with a ballot to speed up its verification (docs/specification/accelerators.md). Not part
   * of the transaction.
   */
  readonly accelerator?: Uint8Array | undefined
}

/** Finds an election by uuid. Ballot ids are faster to compute if the ballot's election is known. */
export type FindBelenios = (uuid: string) => AnyElection | undefined
const findNoElection: FindBelenios = () => undefined

/**
 * Decodes a transaction and computes its id. Accepts only the canonical encoding, and never throws. The
 * result keeps a reference to `bytes` instead of a copy, so the caller must not modify them.
 */
export function decodeWithId(
  bytes: Uint8Array,
  findElection?: FindBelenios,
): Result<Decoded, CodedError<'malformed'>> {
  const transaction = decodeTransaction(bytes)
  return transaction.ok ? ok(attachId(transaction.value, bytes, findElection)) : transaction
}

/**
 * Like `decodeTransaction`, but if the transaction is a ballot for a known election, the ballot stays
 * encoded: it is returned as an `EncodedBallot`, which is a view of `bytes`.
 */
export function decodeLazily(
  bytes: Uint8Array,
  findElection: FindBelenios,
): Result<Transaction, CodedError<'malformed'>> {
  if (isEncodedBallot(bytes)) {
    const ballot = EncodedBallot.read(bytes, ballotOffsetOf(bytes), findElection)
    if (ballot !== undefined) return ok(toBallotTransaction(bytes, ballot))
  }
  return decodeTransaction(bytes)
}

/** Like {@link decodeWithId}, but decodes with {@link decodeLazily}. */
export function decodeLazilyWithId(
  bytes: Uint8Array,
  findElection: FindBelenios = findNoElection,
): Result<Decoded, CodedError<'malformed'>> {
  const transaction = decodeLazily(bytes, findElection)
  return transaction.ok ? ok(attachId(transaction.value, bytes)) : transaction
}

/** Computes the id of a transaction whose encoding `bytes` is at hand, and returns all three together. */
export function attachId(
  transaction: Transaction,
  bytes: Uint8Array,
  findElection: FindBelenios = findNoElection,
): Decoded {
  const hash =
    computeWrappedTransactionId(bytes) ?? computeBareTransactionId(transaction, bytes, findElection)
  return { transaction, bytes, hash, id: toHex(hash) }
}

/** Computes the id of a transaction that is no wrapped ballot. A known election makes a ballot's id cheaper. */
function computeBareTransactionId(
  transaction: Transaction,
  bytes: Uint8Array,
  findElection: FindBelenios,
): Uint8Array {
  if (transaction.kind === 'ballot') {
    const election = findElection(transaction.ballot.uuid)
    if (election !== undefined) return ballotIdOf(election, transaction.ballot, encodedBallot(bytes))
  }
  return transactionId(transaction)
}

/** Returns the id of a ballot with a replacement or a limit proof, whose transaction has another id; otherwise undefined. */
export function findWrappedBallotId({ transaction }: Pick<Decoded, 'transaction'>): Uint8Array | undefined {
  const isWrapped = transaction.kind === 'ballot' && (transaction.replacement ?? transaction.limitProof)
  return isWrapped ? ballotId(transaction.ballot) : undefined
}

/** Lists the ids of a block's wrapped ballots, each after its index. Nodes index them, too. */
export function listWrappedBallotIds(
  transactions: readonly Decoded[],
): readonly (readonly [number, Uint8Array])[] {
  const ids: [number, Uint8Array][] = []
  for (let index = 0; index < transactions.length; index++) {
    const id = findWrappedBallotId(transactions[index]!)
    if (id !== undefined) ids.push([index, id])
  }
  return ids
}
