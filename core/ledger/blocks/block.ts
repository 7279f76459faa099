/**
 * Encodes and decodes blocks and their headers, computes block ids, and makes the checks that do not require
 * executing the block.
 *
 * Since protocol version 2, a header ends with an extra field: the version. Headers of version 1 lack the
 * field, so their encoding is unchanged. Later versions must keep this layout, so that a release can read the
 * version number from a certified header even if it does not support that version.
 */

import { assert, compareBytes, equalBytes, ok, type Refusal, type Result, refuse } from '../../base/index.ts'
import * as ssz from '../../base/ssz/index.ts'
import { POINT_BYTES } from '../../crypto/index.ts'
import { validatorsAt } from '../governance/amendments.ts'
import { nextRules, protocolVersionAt } from '../governance/governance.ts'
import * as limits from '../limits.ts'
import { rulesOf } from '../protocol-version.ts'
import { findElection, type State, validatorsRoot } from '../state/state.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { Transaction } from '../transactions/transaction.ts'
import type { Block, BlockHeader, BlockRejection } from '../types.ts'

const FIELDS: ssz.Fields<Omit<BlockHeader, 'version'>> = {
  networkId: ssz.BYTES32,
  height: ssz.UINT64,
  time: ssz.UINT64,
  parent: ssz.BYTES32,
  transactionsRoot: ssz.BYTES32,
  stateRoot: ssz.BYTES32,
  validatorsRoot: ssz.BYTES32,
  nextValidatorsRoot: ssz.BYTES32,
}
const HEADER_BYTES = 208
const VERSIONED_HEADER_BYTES: number = HEADER_BYTES + 2
/**
 * The offset of the transactions in a block whose header has a version. SSZ stores this offset little-endian
 * right after the header, so the offset's first byte shows whether the header has a version.
 */
const VERSIONED_OFFSET = VERSIONED_HEADER_BYTES + 4

interface Form {
  readonly headers: ssz.Codec<BlockHeader>
  readonly blocks: ssz.Codec<Block>
}
function formOf(header: ssz.Schema<BlockHeader>): Form {
  const transactions = ssz.listOf(ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES), limits.MAX_BLOCK_TRANSACTIONS)
  return {
    headers: ssz.codecOf(header, VERSIONED_HEADER_BYTES),
    blocks: ssz.codecOf(ssz.container<Block>({ header, transactions }), limits.MAX_BLOCK_BYTES),
  }
}
const SHORT: Form = formOf(ssz.container<Omit<BlockHeader, 'version'>>(FIELDS) as ssz.Schema<BlockHeader>)
const VERSIONED: Form = formOf(
  ssz.converted(
    ssz.container<Required<BlockHeader>>({ ...FIELDS, version: ssz.UINT16 }),
    (header) => header as Required<BlockHeader>,
    (header) => {
      if (header.version <= 1) throw new ssz.Unreadable(`a header that says version ${header.version}`)
      return header
    },
  ),
)

function formFor({ version }: BlockHeader): Form {
  assert(version === undefined || version > 1, 'a header of version 1 does not say so')
  return version === undefined ? SHORT : VERSIONED
}
function isVersionedBlock(bytes: Uint8Array): boolean {
  return bytes[VERSIONED_HEADER_BYTES] === VERSIONED_OFFSET
}

export const encodeBlock: ssz.Encode<Block> = (block) => formFor(block.header).blocks.encode(block)
export const decodeBlock: ssz.Decode<Block> = (bytes) =>
  (isVersionedBlock(bytes) ? VERSIONED : SHORT).blocks.decode(bytes)
export const encodeHeader: ssz.Encode<BlockHeader> = (header) => formFor(header).headers.encode(header)
export const decodeHeader: ssz.Decode<BlockHeader> = (bytes) =>
  (bytes.length === VERSIONED_HEADER_BYTES ? VERSIONED : SHORT).headers.decode(bytes)
export function blockId(header: BlockHeader): Uint8Array {
  return formFor(header).headers.root(header)
}

export function decodeHeaderOf(block: Uint8Array): Result<BlockHeader, Refusal<'malformed'>> {
  return decodeHeader(block.subarray(0, isVersionedBlock(block) ? VERSIONED_HEADER_BYTES : HEADER_BYTES))
}

/**
 * Tracks the room left in a block. A proposer uses it to fill a block, and a validator to check a block's
 * limits.
 */
export interface BlockRoom {
  /** Whether a transaction fits. */
  fits(transaction: Transaction, bytes: Uint8Array): boolean
  /** Reserves room for a transaction if it fits. Returns whether it fitted. */
  takes(transaction: Transaction, bytes: Uint8Array): boolean
}

/**
 * Returns the room in an empty block that follows `state`. The rules of that block's protocol version apply.
 */
export function roomAfter(state: State): BlockRoom {
  return blockRoom(nextRules(state)?.hasSafeguards === true ? state : undefined)
}

/**
 * Returns the room of an empty block. Without `state`, the costs that grow with the size of a key ceremony
 * are not counted, and each roll entry counts as a point.
 */
export function blockRoom(state?: State): BlockRoom {
  /** The number of `ceremonyKey` transactions in this block so far, by election. */
  const keys = new Map<string, number>()
  const { rollEntriesPerPoint = 1 } = (state && nextRules(state)) ?? {}
  const costOf = (transaction: Transaction): number =>
    pointsOf(transaction, rollEntriesPerPoint) +
    (state === undefined ? 0 : ceremonyPointsOf(transaction, state, keys))
  let count = 0
  let bytes = limits.BLOCK_OVERHEAD_BYTES
  let points = 0
  const fits: BlockRoom['fits'] = (transaction, encoded) =>
    count < limits.MAX_BLOCK_TRANSACTIONS &&
    bytes + encoded.length + limits.TRANSACTION_OVERHEAD_BYTES <= limits.MAX_BLOCK_BYTES &&
    points + costOf(transaction) <= limits.MAX_BLOCK_POINTS
  const takes: BlockRoom['takes'] = (transaction, encoded) => {
    if (!fits(transaction, encoded)) return false
    count += 1
    bytes += encoded.length + limits.TRANSACTION_OVERHEAD_BYTES
    points += costOf(transaction)
    if (transaction.kind === 'ceremonyKey') keys.set(transaction.uuid, (keys.get(transaction.uuid) ?? 0) + 1)
    return true
  }
  return { fits, takes }
}

const STRIKE_POINTS: number = limits.MAX_BLOCK_POINTS / limits.MAX_STRIKES

/** Size in bytes of one factor and its proof in a partial decryption. */
const FACTOR_BYTES = 96

/**
 * Returns the cost of a transaction in the unit of `MAX_BLOCK_POINTS`: one subgroup check of a curve point.
 * Partial decryptions have a cost because executing a block always verifies them, even if they were verified
 * before. Verifying the decryption of two ciphertexts takes 1.5 to 2 ms.
 */
function pointsOf(transaction: Transaction, rollEntriesPerPoint: number): number {
  if (transaction.kind === 'partialDecryption') {
    const factors = Math.floor(transaction.decryption.length / FACTOR_BYTES)
    return Math.min(limits.MAX_BLOCK_POINTS, 2 * factors + 8)
  }
  // Every `mixingPart` after the first uses a block's whole budget, because it may complete a shuffle or
  // decryption. Executing the block would then verify the proofs for thousands of ciphertexts.
  if (transaction.kind === 'mixingPart')
    return transaction.index > 0
      ? limits.MAX_BLOCK_POINTS
      : Math.min(limits.MAX_BLOCK_POINTS, 8 + Math.floor(transaction.content.length / POINT_BYTES))
  if (transaction.kind === 'ticketStrike') return transaction.tickets.length
  if (transaction.kind === 'ticketShuffle') return 8 + Math.floor(transaction.shuffle.length / POINT_BYTES)
  if (transaction.kind === 'ticketDecryption') {
    const factors = Math.floor(transaction.decryption.length / FACTOR_BYTES)
    const struck = transaction.credentials.length * STRIKE_POINTS
    return Math.min(limits.MAX_BLOCK_POINTS, 2 * factors + 8 + struck)
  }
  if (transaction.kind === 'rollChunk') return Math.ceil(transaction.entries.length / rollEntriesPerPoint)
  if (transaction.kind === 'rollStrike') return transaction.credentials.length * STRIKE_POINTS
  if (transaction.kind !== 'ceremonyDealing') return 0
  return 2 * transaction.shares.length + Math.floor(transaction.polynomial.length / POINT_BYTES)
}

/** Cost of verifying a ceremony member's key or complaint, in the unit of `MAX_BLOCK_POINTS`. */
const MEMBER_POINTS = 8

/**
 * Returns the part of a transaction's cost that grows with the size of its election's key ceremony. A
 * member's key or a complaint is checked against one polynomial. Two transactions need all members'
 * polynomials: the first key that any member submits, and the transaction that freezes the election. The
 * latter is the last key, a roll signature that arrives after the last key, or the key of return codes.
 *
 * If a ceremony attempt begins in this same block, `state` does not contain it yet, so this function
 * underestimates the cost of the attempt's keys. That does no harm: the block must then also contain the
 * attempt's dealings, which cost more than the missing amount.
 */
function ceremonyPointsOf(transaction: Transaction, state: State, keys: ReadonlyMap<string, number>): number {
  const { kind } = transaction
  if (
    kind !== 'ceremonyKey' &&
    kind !== 'ceremonyComplaint' &&
    kind !== 'rollSignature' &&
    kind !== 'returnKey'
  )
    return 0
  const election = findElection(state, transaction.uuid)
  const threshold = election?.record.draft.trusteeThreshold ?? 0
  const members = election?.ceremony.members ?? []
  const polynomials = Math.floor((members.length * threshold) / 8)
  if (kind === 'returnKey') return Math.min(limits.MAX_BLOCK_POINTS, threshold + 1 + polynomials)
  const before = members.filter(({ key }) => key !== undefined).length + (keys.get(transaction.uuid) ?? 0)
  const own = kind === 'rollSignature' ? 0 : MEMBER_POINTS + Math.floor(threshold / 4)
  const needsAll =
    kind === 'ceremonyKey'
      ? before === 0 || before + 1 === members.length
      : kind === 'rollSignature' && before >= members.length
  return Math.min(limits.MAX_BLOCK_POINTS, own + (needsAll ? polynomials : 0))
}

export function checkHeader(state: State, header: BlockHeader): Result<void, BlockRejection> {
  const { head, networkId } = state
  if (!equalBytes(header.networkId, networkId)) return refuse('wrong-network', 'of another network')
  if (header.height !== head.height + 1)
    return refuse('wrong-height', `height ${header.height} after ${head.height}`)
  const version = protocolVersionAt(state, header.height)
  if ((header.version ?? 1) !== version || rulesOf(state.release, version) === undefined)
    return refuse('wrong-version', `version ${header.version ?? 1}, where ${version} holds`)
  if (!equalBytes(header.parent, head.id)) return refuse('wrong-parent', 'does not continue the last block')
  if (!Number.isSafeInteger(header.time) || header.time <= head.time)
    return refuse('wrong-time', `time ${header.time} is not after the parent's ${head.time}`)
  const own = validatorsRoot(validatorsAt(state, header.height))
  const next = validatorsRoot(validatorsAt(state, header.height + 1))
  if (!equalBytes(header.validatorsRoot, own) || !equalBytes(header.nextValidatorsRoot, next))
    return refuse('wrong-validators-root', 'not the roots of the validators of this height and the next')
  return ok(undefined)
}

/** Checks the limits and the order of a block's transactions: ballots come last, ascending by id (T34). */
export function checkArrangement(
  state: State,
  transactions: readonly Decoded[],
): Result<void, BlockRejection> {
  const room = roomAfter(state)
  for (const [i, next] of transactions.entries()) {
    if (!room.takes(next.transaction, next.bytes))
      return refuse('too-large', `transaction ${i} is one more than a block may hold`)
    const before = transactions[i - 1]
    if (before !== undefined && !isOrdered(before, next))
      return refuse('wrong-order', `transaction ${i}: ballots come last, strictly ascending by id`)
  }
  return ok(undefined)
}

function isOrdered(before: Decoded, next: Decoded): boolean {
  if (before.transaction.kind !== 'ballot') return true
  return next.transaction.kind === 'ballot' && compareBytes(before.hash, next.hash) < 0
}
