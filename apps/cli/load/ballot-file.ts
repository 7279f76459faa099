/**
 * Encodes and decodes the file of ballots that are prepared for a load test. A header identifies the network
 * and the election. One record per ballot follows, with four fields:
 * - the length of the encoded transaction
 * - the length of the accelerator (extra data that speeds up verification)
 * - the transaction
 * - the accelerator
 *
 * Numbers are little-endian. Anybody who has the file can cast the ballots in it. The decoder checks
 * everything except the ballots' proofs, which the network verifies.
 */
import { assert } from '../../../core/base/assert.ts'
import { concat, concatAll, equalBytes, fromUtf8, utf8 } from '../../../core/base/bytes.ts'
import { splitBytes } from '../../../core/base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { MAX_TRANSACTION_BYTES } from '../../../core/ledger/limits.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { MAX_ACCELERATOR_BYTES } from '../../../network/limits.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { MAX_PREPARED_BALLOTS, PREPARED_UUID_BYTES_MAX } from '../limits.ts'

export interface BallotTarget {
  readonly networkId: Uint8Array
  readonly uuid: string
  readonly electionHash: Uint8Array
}

/** An array of ballots, or a lazy list that decodes each ballot on demand. */
export interface BallotList {
  readonly length: number
  at(index: number): OfferedTransaction | undefined
  slice(from: number, to?: number): BallotList
}

export interface PreparedBallots extends BallotTarget {
  /** Encoded transactions with their accelerators, as views of the file's bytes. */
  readonly ballots: BallotList
}

const MAGIC = utf8('psephos ballots 1\n')
const HASH_BYTES = 32
const LENGTHS_BYTES = 8

/**
 * Encodes the file in chunks from batches of ballots, because all ballots together might not fit into
 * memory.
 */
export async function* encodeBallotFile(
  purpose: BallotTarget,
  count: number,
  batches: AsyncIterable<readonly OfferedTransaction[]> | Iterable<readonly OfferedTransaction[]>,
): AsyncGenerator<Uint8Array> {
  const { networkId, uuid, electionHash } = purpose
  assert(networkId.length === HASH_BYTES && electionHash.length === HASH_BYTES, 'ids have 32 bytes')
  const name = utf8(uuid)
  assert(name.length <= PREPARED_UUID_BYTES_MAX, 'a uuid is short')
  yield concat(MAGIC, networkId, electionHash, encodeNumbers(count), Uint8Array.of(name.length), name)

  let written = 0
  for await (const batch of batches) {
    written += batch.length
    yield concatAll(
      batch.flatMap(({ bytes, accelerator = new Uint8Array() }) => [
        encodeNumbers(bytes.length, accelerator.length),
        bytes,
        accelerator,
      ]),
    )
  }
  assert(written === count, 'a file has as many ballots as its header says')
}

/** Decodes a whole file. Never throws. */
export function decodeBallotFile(
  bytes: Uint8Array,
): Result<PreparedBallots, CodedError<'ballots-malformed'>> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const countAt = MAGIC.length + 2 * HASH_BYTES
  let at = countAt + 5 + (bytes[countAt + 4] ?? 0)
  const uuid = fromUtf8(bytes.subarray(countAt + 5, at))
  if (
    bytes.length < at ||
    !equalBytes(bytes.subarray(0, MAGIC.length), MAGIC) ||
    uuid === undefined ||
    !isUuid(uuid)
  )
    return malformed('it is not a file of prepared ballots')

  const [networkId, electionHash] = splitBytes(bytes.slice(MAGIC.length, countAt), HASH_BYTES)
  const purpose = { networkId: networkId!, electionHash: electionHash!, uuid }
  const count = view.getUint32(countAt, true)
  if (count > MAX_PREPARED_BALLOTS) return malformed(`${count} ballots, at most ${MAX_PREPARED_BALLOTS}`)

  const starts = new Float64Array(count)
  for (let i = 0; i < count; i++) {
    const hasLengths = at + LENGTHS_BYTES <= bytes.length
    const length = hasLengths ? view.getUint32(at, true) : 0
    const acceleratorLength = hasLengths ? view.getUint32(at + 4, true) : 0
    const middle = at + LENGTHS_BYTES + length
    const end = middle + acceleratorLength
    const isTooLong =
      length > MAX_TRANSACTION_BYTES || acceleratorLength > MAX_ACCELERATOR_BYTES || end > bytes.length
    if (!hasLengths || isTooLong) return malformed(`ballot ${i + 1} of ${count} is cut off or too long`)

    const problem = findProblem(bytes.subarray(middle - length, middle), purpose)
    if (problem !== undefined) return malformed(`ballot ${i + 1} of ${count}: ${problem}`)
    starts[i] = at
    at = end
  }

  if (at !== bytes.length) return malformed(`${bytes.length - at} bytes after the last ballot`)
  return ok({ ...purpose, ballots: createLazyList(bytes, view, starts) })
}

/**
 * Returns a lazy list that decodes a ballot only when it is accessed. `starts` holds each ballot's offset in
 * `bytes`. Keeping an object for each ballot would make the load test spend a third of its CPU time on
 * garbage collection.
 */
function createLazyList(bytes: Uint8Array, view: DataView, starts: Float64Array): BallotList {
  return {
    length: starts.length,
    slice: (from, to) => createLazyList(bytes, view, starts.subarray(from, to)),
    at: (index) => {
      const at = starts.at(index)
      if (at === undefined) return undefined
      const middle = at + LENGTHS_BYTES + view.getUint32(at, true)
      const end = middle + view.getUint32(at + 4, true)
      const ballot = bytes.subarray(at + LENGTHS_BYTES, middle)
      return end === middle ? { bytes: ballot } : { bytes: ballot, accelerator: bytes.subarray(middle, end) }
    },
  }
}

function findProblem(bytes: Uint8Array, { uuid, electionHash }: BallotTarget): string | undefined {
  const transaction = decodeTransaction(bytes)
  if (!transaction.ok) return transaction.error.detail
  if (transaction.value.kind !== 'ballot') return `a transaction "${transaction.value.kind}"`
  const { ballot } = transaction.value
  return ballot.uuid === uuid && equalBytes(ballot.electionHash, electionHash)
    ? undefined
    : 'it is for another election than the file says'
}

function malformed(detail: string): Result<never, CodedError<'ballots-malformed'>> {
  return refuse('ballots-malformed', detail)
}

function encodeNumbers(...numbers: readonly number[]): Uint8Array {
  const bytes = Buffer.alloc(4 * numbers.length)
  for (const [i, number] of numbers.entries()) bytes.writeUInt32LE(number, 4 * i)
  return bytes
}
