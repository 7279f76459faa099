/**
 * Reads finalised blocks, for clients that follow the chain without keeping its state. The client cannot
 * verify that a peer has sent the newest block. It can verify a block's content: a quorum's certificate
 * covers the header, and the header contains the Merkle root of the transactions.
 *
 * After a disposal, peers send *cut* blocks (`core/ledger/blocks/cut-block.ts`). A peer can cut any transaction.
 * So the client asks a further peer for a cut block, and keeps each transaction that one of them has.
 */

import { minOf } from '../../core/base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { decodeBlock, encodeHeader } from '../../core/ledger/blocks/block.ts'
import { isCutBlock, matchesCutRoot, mergeCutBlocks } from '../../core/ledger/blocks/cut-block.ts'
import type { Block } from '../../core/ledger/types.ts'
import { MAX_BLOCKS_PER_REQUEST } from '../../network/limits.ts'
import {
  type BlocksRequest,
  decodeCertifiedBlock,
  encodeBlocksRequest,
} from '../../network/messages/blocks.ts'
import type { PeerName } from '../../network/types.ts'
import { READ_PEERS, RESPONSE_BYTES_MAX } from '../limits.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import type { FinalisedBlock, LightBlock, SignedHead } from '../types.ts'
import { type ChainReader, credibleResponses, queryFirst } from './certified-reads.ts'

/** A block with its signed header. */
export interface VerifiedBlock extends FinalisedBlock {
  readonly head: SignedHead
}

/** Which peers to ask last, and how long to wait for them. */
type PeerChoice = Pick<PeerQuery<unknown>, 'askedLast' | 'onAsk' | 'timeoutMs' | 'signal'> & {
  /** How many copies of a cut block to merge. Default: `READ_PEERS`. */
  readonly copies?: number
}

/**
 * Reads certified blocks in order, beginning at height `from`. Asks one peer, which sends as many blocks as
 * fit into one response. Returns an empty list if the peer has not reached that height. The caller can use
 * `choice` to avoid a stalled peer.
 */
export function readBlocks(
  reader: ChainReader,
  from: number,
  choice?: PeerChoice,
): Promise<readonly FinalisedBlock[]> {
  return queryBlocks(reader, { from, count: MAX_BLOCKS_PER_REQUEST }, 0, choice)
}

/**
 * Reads a range of blocks in order. The caller must know that the blocks exist, because a peer that has none
 * of them is skipped.
 */
export async function* readOldBlocks(
  reader: ChainReader,
  { from, count }: BlocksRequest,
  choice?: PeerChoice,
): AsyncGenerator<VerifiedBlock> {
  for (let next = from; next < from + count;) {
    const blocks = await readBlockBatch(
      reader,
      { from: next, count: Math.min(from + count - next, MAX_BLOCKS_PER_REQUEST) },
      choice,
    )
    yield* blocks
    next += blocks.length
  }
}

/** Reads the first blocks of a range that fit into one response. The caller must know that they exist. */
export function readBlockBatch(
  reader: ChainReader,
  range: BlocksRequest,
  choice?: PeerChoice,
): Promise<readonly VerifiedBlock[]> {
  return queryBlocks(reader, range, 1, choice)
}

/** Reads one block. The caller must know that it exists. */
export async function readBlock(reader: ChainReader, height: number): Promise<VerifiedBlock> {
  return (await readBlockBatch(reader, { from: height, count: 1 }))[0]!
}

/** Reads the header and the validators of a block. The caller must know that it exists. */
export async function readHeader(reader: ChainReader, height: number): Promise<LightBlock> {
  return queryFirst(reader, reader.light.createVerifiedHeaderQuery(height))
}

async function queryBlocks(
  reader: ChainReader,
  request: BlocksRequest,
  min: number,
  { copies = READ_PEERS, ...choice }: PeerChoice = {},
): Promise<readonly VerifiedBlock[]> {
  const areWhole = (blocks: readonly VerifiedBlock[]): boolean => !blocks.some(isCutBlock)
  const query: PeerQuery<readonly VerifiedBlock[]> = {
    ...choice,
    suffices: areWhole,
    // A quick peer must not decide alone what is erased.
    settles: (responses) => responses.length >= copies || responses.some(areWhole),
    protocol: 'blocks',
    request: encodeBlocksRequest(request),
    chunksMax: request.count,
    bytesMax: RESPONSE_BYTES_MAX,
    check: async (chunks, peer) => {
      if (chunks.length < min) throw new Error(`does not have the block of height ${request.from}`)
      const blocks: VerifiedBlock[] = []
      for (const [i, chunk] of chunks.entries()) {
        const block = await verifyBlock(chunk, request.from + i, reader, peer)
        if (!block.ok) return block
        blocks.push(block.value)
      }
      return ok(blocks)
    },
  }

  return mergeResponses(credibleResponses(reader, await reader.peers.query(query, copies)))
}

/** Merges the copies of each block. Returns only those blocks that all peers with any block have sent. */
function mergeResponses(responses: readonly (readonly VerifiedBlock[])[]): readonly VerifiedBlock[] {
  const batches = responses.filter(({ length }) => length > 0)
  if (batches.length < 2) return batches[0] ?? []

  const shared = minOf(batches, ({ length }) => length)
  return batches[0]!.slice(0, shared).map((block, i) => {
    const copies = batches.map((batch) => ({ ...batch[i]!, header: block.head.header }))
    return { ...block, transactions: copies.reduce<Block>(mergeCutBlocks, copies[0]!).transactions }
  })
}

async function verifyBlock(
  chunk: Uint8Array,
  height: number,
  reader: ChainReader,
  peer: PeerName,
): Promise<Result<VerifiedBlock, CodedError>> {
  const sent = decodeCertifiedBlock(chunk)
  if (!sent.ok) return sent
  const block = decodeBlock(sent.value.block)
  if (!block.ok) return block

  const { header, transactions } = block.value
  if (header.height !== height)
    return refuse('bad-proof', `a block of height ${header.height} in place of ${height}`)

  const { certificate } = sent.value
  const head = await reader.light.verifyReceivedPastHead({ header: encodeHeader(header), certificate }, peer)
  if (!head.ok) return head
  return matchesCutRoot(block.value)
    ? ok({ height, time: header.time, transactions, head: head.value })
    : refuse('bad-proof', `the transactions of block ${height} are not those of its header`)
}

/** Throws unless a program's argument is the height of a block. */
export function requireHeight(name: string, height: number): void {
  if (Number.isSafeInteger(height) && height >= 1) return
  throw new RangeError(
    `"${name}" is ${height}; give the height of a block, which is a whole number from 1 on`,
  )
}
