/**
 * Searches files for bytes that should be gone. It asks no database, so it also sees deleted values and unused
 * records. It unpacks LevelDB's tables and logs, and deflated blocks wherever they lie, even torn ones.
 */
import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { constants, inflateRawSync } from 'node:zlib'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeTable } from '../../../storage/level-tables.ts'

/** Short, distinctive byte strings, by what they are part of. */
export type Traces = ReadonlyMap<string, Uint8Array>

const TRACE_BYTES = 32
const LOG_PAGE_BYTES = 32_768
const LOG_HEADER_BYTES = 7
const RECORD_HEADER_BYTES = 20
const DEFLATED = 1

/**
 * Returns traces of the ballots, rolls and file pieces among these transactions. A kept election must have other
 * credentials and files, or they are found there.
 */
export function listTraces(transactions: readonly Transaction[]): Traces {
  const traces = new Map<string, Uint8Array>()
  for (const [index, transaction] of transactions.entries()) {
    const add = (part: string, bytes: Uint8Array) =>
      traces.set(`${part} of ${transaction.kind} ${index}`, bytes)
    if (transaction.kind === 'ballot') {
      add('id', ballotId(transaction.ballot))
      add('middle', takeMiddle(encodeTransaction(transaction)))
    } else if (transaction.kind === 'rollChunk')
      for (const at of [0, -1]) add(`credential ${at}`, transaction.entries.at(at)!.credential)
    else if (transaction.kind === 'filePiece') add('middle', takeMiddle(transaction.content))
  }
  return traces
}

/** Returns a trace from the middle of random-looking bytes, such as a picture. */
export function takeMiddle(bytes: Uint8Array): Uint8Array {
  const from = Math.max(0, (bytes.length - TRACE_BYTES) >> 1)
  return bytes.slice(from, from + TRACE_BYTES)
}

/** Returns `FILE: TRACE` for each trace in each file below a folder, as bytes or in hexadecimal. */
export async function findTracesInFolder(folder: string, traces: Traces): Promise<readonly string[]> {
  const found: string[] = []
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const path = join(entry.parentPath, entry.name)
    const file = await readFile(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return Buffer.alloc(0)
      throw error
    })
    for (const name of findTraces([file, ...unpackFile(entry.name, file)], traces))
      found.push(`${relative(folder, path)}: ${name}`)
  }
  return found
}

/** Returns the names of the traces that are in these segments or values. */
export function findTraces(contents: readonly Uint8Array[], traces: Traces): readonly string[] {
  const all = Buffer.concat(contents.flatMap((content) => [content, ...inflateBlocks(Buffer.from(content))]))
  const isFound = (trace: Buffer): boolean => all.includes(trace) || all.includes(trace.toString('hex'))
  return [...traces].filter(([, trace]) => isFound(Buffer.from(trace))).map(([name]) => name)
}

function unpackFile(name: string, file: Buffer): readonly Buffer[] {
  if (/\.(?:ldb|sst)$/.test(name) && file.length > 0) return decodeTable(file).flat()
  if (!/^\d+\.log$/.test(name)) return []

  // A value that crosses a page of the log is interrupted by a header.
  const pages: Buffer[] = []
  for (let at = 0; at < file.length; at += LOG_PAGE_BYTES)
    pages.push(file.subarray(at + LOG_HEADER_BYTES, at + LOG_PAGE_BYTES))
  return [Buffer.concat(pages)]
}

/** Inflates a value that is a packed block, and the block after anything that looks like a record's header. */
function* inflateBlocks(bytes: Buffer): Generator<Buffer> {
  const starts = [0]
  for (let at = 0; at + RECORD_HEADER_BYTES < bytes.length; at++) {
    if (bytes[at + 4] !== 0 || bytes.readUInt32BE(at + 4) !== 0 || bytes.readUInt32BE(at + 8) === 0) continue
    const [certificateBytes, blockBytes] = [bytes.readUInt32BE(at + 12), bytes.readUInt32BE(at + 16)]
    if (certificateBytes < 2 ** 16 && blockBytes < 2 ** 21)
      starts.push(at + RECORD_HEADER_BYTES + certificateBytes)
  }

  for (const start of starts.filter((at) => bytes[at] === DEFLATED))
    try {
      yield inflateRawSync(bytes.subarray(start + 1), { finishFlush: constants.Z_SYNC_FLUSH })
    } catch {
      // It only looked like a block.
    }
}
