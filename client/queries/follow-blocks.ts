/** Follows the chain's headers for the library. */
import { equalBytes } from '../../core/base/bytes.ts'
import { transactionsRoot } from '../../core/ledger/blocks/transactions-root.ts'
import { MAX_BLOCKS_PER_REQUEST } from '../../network/limits.ts'
import type { BlocksRequest } from '../../network/messages/blocks.ts'
import { orThrow } from '../error.ts'
import { type TrustedHead, toTrustedHead } from '../light/light-block.ts'
import { FOLLOW_PAUSE_MS, HEADER_BATCH_MIN, POLL_INTERVAL_MAX_MS } from '../limits.ts'
import { readBlockBatch, requireHeight } from './blocks.ts'
import { type ChainReader, queryFirst } from './certified-reads.ts'
import { type OpenReader, startFollowing } from './following.ts'

/** Yields the header of each block from the height `from` on, or else from the newest block on. */
export async function* followBlocks(
  open: OpenReader,
  from?: number,
  signal?: AbortSignal,
): AsyncGenerator<TrustedHead> {
  if (from !== undefined) requireHeight('from', from)
  const { reader, unlessEnded, patiently } = startFollowing(open, signal)
  const sync = async (): Promise<TrustedHead> => orThrow(await reader.light.sync(signal && { signal })).head
  let head = await unlessEnded(sync)

  for (let height = from ?? Math.max(1, head.height); ;) {
    for (let pauseMs = FOLLOW_PAUSE_MS; head.height < height; pauseMs = POLL_INTERVAL_MAX_MS) {
      await reader.sleep(pauseMs)
      head = await patiently(sync)
    }
    const range = { from: height, count: Math.min(head.height - height, MAX_BLOCKS_PER_REQUEST) }
    const headers = range.count === 0 ? [head] : await patiently(() => readHeaders(reader, range, signal))
    for (const header of headers) yield await unlessEnded(async () => header)
    height += headers.length
  }
}

/** Reads at least the first header of a range of blocks that exist. */
async function readHeaders(
  reader: ChainReader,
  range: BlocksRequest,
  signal?: AbortSignal,
): Promise<readonly TrustedHead[]> {
  const query = { ...reader.light.createVerifiedHeaderQuery(range.from), signal }
  const block = await queryFirst(reader, query)
  const first = toTrustedHead(block)
  // A batch has whole blocks, which are far larger than their headers while people vote.
  const isEmpty = equalBytes(block.header.transactionsRoot, transactionsRoot([]))
  if (!isEmpty || range.count < HEADER_BATCH_MIN) return [first]

  const rest = { from: range.from + 1, count: range.count - 1 }
  // The next call fails, too, unless only whole blocks are out of reach.
  const blocks = await readBlockBatch(reader, rest, { signal }).catch(() => [])
  const headers = [first]
  for (const { height, time, head } of blocks) {
    // A block names its validators only by their hash, so the batch ends where they change.
    if (!equalBytes(head.header.nextValidatorsRoot, block.header.nextValidatorsRoot)) break
    headers.push({ ...first, height, time, blockId: head.id })
  }
  return headers
}
