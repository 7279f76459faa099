/**
 * Encodes and decodes a *compact block*: the short form in which a block is sent to a node that already has
 * most of its transactions. It is encoded like any block, but a transaction may be replaced by its id. An
 * element of 32 bytes is always an id, because no transaction is that short.
 *
 * Validators sign only the header, which commits to the full transactions. So a compact block cannot be
 * trusted until `resolve` has filled in the transactions and checked them against the header.
 */
import { assert } from '../../base/assert.ts'
import { splitToHex, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { SIGNATURE_BYTES } from '../../crypto/signatures.ts'
import { EVIDENCE_BODY_BYTES, MAX_BLOCK_TRANSACTIONS } from '../limits.ts'
import { type Decoded, decodeWithId } from '../transactions/decoded.ts'
import type { BlockHeader, BlockRejection } from '../types.ts'
import { blockId, decodeBlock, encodeBlock, transactionsOffsetOf } from './block.ts'
import { type WholeBlock, wholeBlock } from './whole-block.ts'

const ID_BYTES = 32
const OFFSET_BYTES = 4
/**
 * Size of the fixed part at the start of a ballot. No ballot is shorter, so every ballot is longer than an
 * id. The other transactions are also longer than an id: evidence has a fixed size, and all the rest contain
 * a signature.
 */
const FIXED_BALLOT_BYTES = 136
assert(
  Math.min(SIGNATURE_BYTES, FIXED_BALLOT_BYTES, EVIDENCE_BODY_BYTES) > ID_BYTES,
  'no transaction is as short as an id',
)

export interface ReferringBlock {
  readonly id: string
  readonly header: BlockHeader
  /**
   * The block's transactions in order. Each item is either the transaction itself or its id in hexadecimal.
   */
  readonly items: readonly (Decoded | string)[]
}

export function encodeReferring({ header, transactions }: WholeBlock): Uint8Array {
  return encodeBlock({ header, transactions: transactions.map(({ hash }) => hash) })
}

/** Returns the ids of an encoded block that has only ids, one after the other. Does not check the header. */
export function findOnlyIds(block: Uint8Array): Uint8Array | undefined {
  const list = block.subarray(transactionsOffsetOf(block))
  const count = list.length / (OFFSET_BYTES + ID_BYTES)
  if (!Number.isInteger(count) || count > MAX_BLOCK_TRANSACTIONS) return undefined

  const offsets = new DataView(list.buffer, list.byteOffset, list.length)
  for (let i = 0; i < count; i++)
    if (offsets.getUint32(i * OFFSET_BYTES, true) !== count * OFFSET_BYTES + i * ID_BYTES) return undefined
  return list.subarray(count * OFFSET_BYTES)
}

/** Decodes a block that was encoded by {@link encodeReferring} or by `encodeBlock`. Never throws. */
export function decodeReferring(bytes: Uint8Array): Result<ReferringBlock, CodedError<'malformed'>> {
  // The SSZ library would copy each id into an array of its own. So it reads a block of ids as an empty block.
  const ids = findOnlyIds(bytes)
  const block = decodeBlock(ids ? bytes.subarray(0, transactionsOffsetOf(bytes)) : bytes)
  if (!block.ok) return block

  const { header, transactions } = block.value
  const items: (Decoded | string)[] = ids ? splitToHex(ids, ID_BYTES) : []
  for (const [index, item] of transactions.entries()) {
    if (item.length === ID_BYTES) {
      items.push(toHex(item))
      continue
    }
    const decoded = decodeWithId(item)
    if (!decoded.ok) return refuse('malformed', `transaction ${index}: ${decoded.error.detail}`)
    items.push(decoded.value)
  }
  return ok({ id: toHex(blockId(header)), header, items })
}

/** Returns the ids of the transactions that `find` does not return, without duplicates. */
export function missingFrom(
  { items }: ReferringBlock,
  find: (id: string) => Decoded | undefined,
): ReadonlySet<string> {
  return new Set(items.filter((item): item is string => typeof item === 'string' && find(item) === undefined))
}

/**
 * Replaces the ids in a block by their transactions. `find` must return a transaction for every id. Refuses
 * the block if the transactions do not match its header.
 */
export function resolve(
  { header, items }: ReferringBlock,
  find: (id: string) => Decoded | undefined,
): Result<WholeBlock, BlockRejection> {
  const transactions = items.map((item) => {
    const found = typeof item === 'string' ? find(item) : item
    assert(found !== undefined, 'nothing is missing of a block that is made whole')
    return found
  })
  return wholeBlock(header, transactions)
}
