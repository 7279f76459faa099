/**
 * A transaction with its bytes and its id.
 *
 * A ballot's id is the hash of its JSON. Apart from verifying the proofs, producing that JSON is the slowest
 * part of handling a ballot. So a node decodes each transaction only once, when it arrives, and passes the
 * result on to the mempool, blocks and storage.
 */
import { type CodedError, ok, type Result, toHex } from '../../base/index.ts'
import { type AnyElection, ballotId, ballotIdOf, EncodedBallot } from '../../election/index.ts'
import type { Transaction } from './transaction.ts'
import {
  ballotAt,
  ballotTransaction,
  decodeTransaction,
  encodedBallot,
  encodeTransaction,
  isEncodedBallot,
  replacingId,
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
const FINDS_NONE: FindBelenios = () => undefined

/**
 * Decodes a transaction and computes its id. Accepts only the canonical encoding, and never throws. The
 * result keeps a reference to `bytes` instead of a copy, so the caller must not modify them.
 */
export function decodeWithId(
  bytes: Uint8Array,
  electionBy?: FindBelenios,
): Result<Decoded, CodedError<'malformed'>> {
  const transaction = decodeTransaction(bytes)
  return transaction.ok ? ok(carried(transaction.value, bytes, electionBy)) : transaction
}

/**
 * Like `decodeTransaction`, but if the transaction is a ballot for a known election, the ballot stays
 * encoded: it is returned as an `EncodedBallot`, which is a view of `bytes`.
 */
export function decodeSparing(
  bytes: Uint8Array,
  electionBy: FindBelenios,
): Result<Transaction, CodedError<'malformed'>> {
  const ballot = isEncodedBallot(bytes) ? EncodedBallot.read(bytes, ballotAt(bytes), electionBy) : undefined
  return ballot === undefined ? decodeTransaction(bytes) : ok(ballotTransaction(bytes, ballot))
}

/** Like {@link decodeWithId}, but decodes with {@link decodeSparing}. */
export function decodeSparingWithId(
  bytes: Uint8Array,
  electionBy: FindBelenios = FINDS_NONE,
): Result<Decoded, CodedError<'malformed'>> {
  const transaction = decodeSparing(bytes, electionBy)
  return transaction.ok ? ok(carried(transaction.value, bytes)) : transaction
}

export function identified(transaction: Transaction): Decoded {
  return carried(transaction, encodeTransaction(transaction))
}

export function carried(
  transaction: Transaction,
  bytes: Uint8Array,
  electionBy: FindBelenios = FINDS_NONE,
): Decoded {
  const election = transaction.kind === 'ballot' ? electionBy(transaction.ballot.uuid) : undefined
  const hash =
    replacingId(bytes) ??
    (transaction.kind === 'ballot' && election !== undefined
      ? ballotIdOf(election, transaction.ballot, encodedBallot(bytes))
      : transactionId(transaction))
  return { transaction, bytes, hash, id: toHex(hash) }
}

/**
 * Returns the id of a ballot with a replacement, which differs from its transaction's id; otherwise
 * undefined.
 */
export function innerBallotId({ transaction }: Pick<Decoded, 'transaction'>): Uint8Array | undefined {
  return transaction.kind === 'ballot' && transaction.replacement ? ballotId(transaction.ballot) : undefined
}

/** Lists the ids of a block's ballots with a replacement, each after its index. Nodes index them, too. */
export function innerBallotIds(transactions: readonly Decoded[]): readonly (readonly [number, Uint8Array])[] {
  const ids: [number, Uint8Array][] = []
  for (let index = 0; index < transactions.length; index++) {
    const id = innerBallotId(transactions[index]!)
    if (id !== undefined) ids.push([index, id])
  }
  return ids
}
