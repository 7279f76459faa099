/**
 * Encodes and decodes blocks and their headers, computes block ids, and makes the checks that do not require
 * executing the block.
 *
 * Since protocol version 2, a header ends with an extra field: the version. Headers of version 1 lack the
 * field, so their encoding is unchanged. Later versions must keep this layout, so that a release can read the
 * version number from a certified header even if it does not support that version.
 */

import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import * as limits from '../limits.ts'
import { rulesOf } from '../protocol-version.ts'
import { recordCodec } from '../schemas.ts'
import { validatorsAt } from '../state/amendments.ts'
import { protocolVersionAt, type State, validatorsRoot } from '../state/state.ts'
import type { Block, BlockHeader, BlockRejection } from '../types.ts'

const FIELDS: ssz.SszFields<Omit<BlockHeader, 'version'>> = {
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

interface BlockCodecs {
  readonly headers: ssz.SszCodec<BlockHeader>
  readonly blocks: ssz.SszCodec<Block>
}

function createBlockCodecs(header: ssz.SszSchema<BlockHeader>): BlockCodecs {
  const transactions = ssz.listOf(ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES), limits.MAX_BLOCK_TRANSACTIONS)
  return {
    headers: ssz.codecOf(header, VERSIONED_HEADER_BYTES),
    blocks: recordCodec<Block>(limits.MAX_BLOCK_BYTES, { header, transactions }),
  }
}

const UNVERSIONED: BlockCodecs = createBlockCodecs(
  ssz.container<Omit<BlockHeader, 'version'>>(FIELDS) as ssz.SszSchema<BlockHeader>,
)
const VERSIONED: BlockCodecs = createBlockCodecs(
  ssz.converted(
    ssz.container<Required<BlockHeader>>({ ...FIELDS, version: ssz.UINT16 }),
    (header) => header as Required<BlockHeader>,
    (header) => {
      if (header.version <= 1) throw new ssz.SszDecodeError(`a header that says version ${header.version}`)
      return header
    },
  ),
)

function selectBlockCodecs({ version }: BlockHeader): BlockCodecs {
  assert(version === undefined || version > 1, 'a header of version 1 does not say so')
  return version === undefined ? UNVERSIONED : VERSIONED
}

function isVersionedBlock(bytes: Uint8Array): boolean {
  return bytes[VERSIONED_HEADER_BYTES] === VERSIONED_OFFSET
}

export const encodeBlock: ssz.SszEncode<Block> = (block) =>
  selectBlockCodecs(block.header).blocks.encode(block)
export const decodeBlock: ssz.SszDecode<Block> = (bytes) =>
  (isVersionedBlock(bytes) ? VERSIONED : UNVERSIONED).blocks.decode(bytes)
export const encodeHeader: ssz.SszEncode<BlockHeader> = (header) =>
  selectBlockCodecs(header).headers.encode(header)
export const decodeHeader: ssz.SszDecode<BlockHeader> = (bytes) =>
  (bytes.length === VERSIONED_HEADER_BYTES ? VERSIONED : UNVERSIONED).headers.decode(bytes)

export function blockId(header: BlockHeader): Uint8Array {
  return selectBlockCodecs(header).headers.root(header)
}

export function decodeHeaderOf(block: Uint8Array): Result<BlockHeader, CodedError<'malformed'>> {
  return decodeHeader(block.subarray(0, isVersionedBlock(block) ? VERSIONED_HEADER_BYTES : HEADER_BYTES))
}

/** Returns where the list of transactions begins in an encoded block. */
export function transactionsOffsetOf(block: Uint8Array): number {
  return (isVersionedBlock(block) ? VERSIONED_HEADER_BYTES : HEADER_BYTES) + 4
}

/** Returns a view of one transaction of an encoded block; empty past the end. Does not check the block's form. */
export function sliceTransaction(block: Uint8Array, index: number): Uint8Array {
  const list = block.subarray(transactionsOffsetOf(block))
  const offsetAt = (at: number): number =>
    list.subarray(at, at + 4).reduceRight((sum, byte) => 256 * sum + byte, 0)
  const startOf = (i: number): number => (4 * i < offsetAt(0) ? offsetAt(4 * i) : list.length)
  return list.subarray(startOf(index), startOf(index + 1))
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

  const currentRoot = validatorsRoot(validatorsAt(state, header.height))
  const nextRoot = validatorsRoot(validatorsAt(state, header.height + 1))
  if (!equalBytes(header.validatorsRoot, currentRoot) || !equalBytes(header.nextValidatorsRoot, nextRoot))
    return refuse('wrong-validators-root', 'not the roots of the validators of this height and the next')
  return ok(undefined)
}
