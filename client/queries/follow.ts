/**
 * Reads verdicts, and follows elections and blocks, for the library. Pages load this module on demand.
 *
 * The iterators read only when the caller asks for the next value, so nothing piles up behind a slow caller.
 * After their first read, which shows that the addresses are right, they outlast a lack of peers.
 */
import { equalBytes } from '../../core/base/index.ts'
import { loadArithmetic } from '../../core/crypto/index.ts'
import { encodeRecord, hasEndedWithoutResult, transactionsRoot } from '../../core/ledger/index.ts'
import { type BlocksRequest, MAX_BLOCKS_PER_REQUEST } from '../../network/index.ts'
import type { Election, ElectionDecision, FinalTransaction } from '../api.ts'
import { orThrow, PsephosError, type PsephosErrorCode } from '../error.ts'
import { type TrustedHead, toTrustedHead } from '../light/light-block.ts'
import { FOLLOW_PAUSE_MS, HEADER_BATCH_MIN, POLL_INTERVAL_MAX_MS } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import { decide } from '../verdict/decide.ts'
import { decisionField } from '../verdict/json.ts'
import { correctionOf, toApiElection } from './api-election.ts'
import { describeTransaction } from './block-transactions.ts'
import { readBlock, readBlockBatch } from './blocks.ts'
import { type ChainReader, credibleResponses, readElection, withVotes } from './certified-reads.ts'
import { groupDecision } from './group-decision.ts'
import { lookUpElection } from './look-up.ts'
import { recordFigures } from './record-figures.ts'
import { readGroupResult, requireResult, resultOf } from './results.ts'
import { ElectionWatch } from './watch.ts'

/** Returns the client's reader. Throws once the client is closed. */
type OpenReader = () => ChainReader & { readonly onWarning?: ((warning: string) => void) | undefined }

/** The errors that end when a good peer answers again. */
const OUTAGES: readonly PsephosErrorCode[] = ['no-peer', 'untrusted-answer']

/** Recomputes the results of what an id names, and applies their rules. */
export async function readDecision(reader: ChainReader, id: string): Promise<ElectionDecision> {
  const { decision } = groupDecision(requireResult(await readGroupResult(reader, id)))
  if (decision !== undefined) return decision
  throw new PsephosError('not-tallied', `${id} is an exchange of credentials, which decides nothing`)
}

/** Yields an election as it is now, and again after each change, until it is declared or void. */
export async function* followElection(
  open: OpenReader,
  uuid: string,
  signal?: AbortSignal,
): AsyncGenerator<Election> {
  const { reader, unlessEnded, patiently } = following(open, signal)
  let read = await unlessEnded(async () => withVotes(reader, await lookUpElection(reader, uuid)))
  const watch = new ElectionWatch(reader, 'record', read.height, false)
  const nextRecord = async (): Promise<void> => {
    const known = encodeRecord(read.record)
    while (equalBytes(known, encodeRecord(read.record))) {
      await watch.next({
        subjects: [uuid],
        pauseMs: FOLLOW_PAUSE_MS,
        isDue: () => watch.changedAt() > read.height,
      })
      read = await patiently(() => readElection(reader, uuid))
    }
  }
  signal?.addEventListener('abort', watch.release)
  try {
    for (let last = ''; ; await nextRecord()) {
      const election = await patiently(() => decidedElection(reader, read))
      const content = contentOf(election)
      if (content !== last) yield election
      if (election.finality === 'declared' || hasEndedWithoutResult(read.record)) return
      last = content
    }
  } finally {
    signal?.removeEventListener('abort', watch.release)
    watch.release()
  }
}

async function decidedElection(reader: ChainReader, read: CertifiedElection): Promise<Election> {
  const election = Object.assign(toApiElection(read), await correctionOf(reader, read.record))
  if (read.record.result === undefined) return election
  await loadArithmetic()
  return Object.assign(election, resultOf(read) && decisionField(decide(recordFigures(read.record))))
}

function contentOf({ height, time, ...content }: Election): string {
  return JSON.stringify(content, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
}

/** Yields the header of each block from the height `from` on, or else from the newest block on. */
export async function* followBlocks(
  open: OpenReader,
  from?: number,
  signal?: AbortSignal,
): AsyncGenerator<TrustedHead> {
  if (from !== undefined) requireHeight('from', from)
  const { reader, unlessEnded, patiently } = following(open, signal)
  const sync = async (): Promise<TrustedHead> => orThrow(await reader.light.sync(signal && { signal })).head
  let head = await unlessEnded(sync)
  for (let height = from ?? Math.max(1, head.height); ; ) {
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

/** Reads the transactions of a block. Returns undefined if the peers have not reached its height. */
export async function readBlockTransactions(
  reader: ChainReader,
  height: number,
): Promise<readonly FinalTransaction[] | undefined> {
  requireHeight('height', height)
  if (height > reader.light.head().height && height > orThrow(await reader.light.sync()).head.height)
    return undefined
  return (await readBlock(reader, height)).transactions.map(describeTransaction)
}

function requireHeight(name: string, height: number): void {
  if (Number.isSafeInteger(height) && height >= 1) return
  throw new RangeError(
    `"${name}" is ${height}; give the height of a block, which is a whole number from 1 on`,
  )
}

/** Reads at least the first header of a range of blocks that exist. */
async function readHeaders(
  reader: ChainReader,
  range: BlocksRequest,
  signal?: AbortSignal,
): Promise<readonly TrustedHead[]> {
  const query = { ...reader.light.createVerifiedHeaderQuery(range.from), signal }
  const block = credibleResponses(reader, await reader.peers.query(query, 1))[0]!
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

/** Returns a reader whose pauses end with the signal or the client, and two ways to read that end so, too. */
function following(open: OpenReader, signal: AbortSignal | undefined) {
  const unlessEnded = <T>(work: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      open()
      const abort = (): void => reject(signal?.reason)
      signal?.addEventListener('abort', abort)
      work()
        .finally(() => signal?.removeEventListener('abort', abort))
        .then(resolve, reject)
    })
  const reader = { ...open(), sleep: (ms: number) => unlessEnded(async () => open().sleep(ms)) }
  const patiently = async <T>(read: () => Promise<T>): Promise<T> => {
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await unlessEnded(read)
      } catch (error) {
        const { onWarning } = open()
        if (!(error instanceof PsephosError && OUTAGES.includes(error.code))) throw error
        if (isFirst) onWarning?.(`the client goes on trying, but ${error.message}`)
      }
      await reader.sleep(POLL_INTERVAL_MAX_MS)
    }
  }
  return { reader, unlessEnded, patiently }
}
