/**
 * Tracks a roll while its registrar publishes it in chunks. Each chunk carries the hash of the whole roll,
 * and the chunks may arrive in any order. The roll is complete when all chunks have arrived, and accepted
 * when enough registrars have signed it (T11).
 *
 * Hashing a roll of a million voters is too much work for a single block. So each chunk is hashed when it
 * arrives, both for the Merkle tree and for Belenios' list of credentials. The last chunk then costs only
 * slightly more than any other chunk.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { type RunningSha256, runningSha256 } from '../../base/sha256.ts'
import { sha256 } from '../../crypto/hash.ts'
import { compareCredentials } from '../../election/voters/credential-order.ts'
import { type HashedRoll, rollEntries } from '../../election/voters/roll.ts'
import { PASSED } from '../checks.ts'
import { CHUNK_ENTRIES, MAX_ROLL_CHUNKS, MAX_TOTAL_WEIGHT, ROLL_CHUNKS_DEPTH } from '../limits.ts'
import type { Checked, Rejection, TransactionOf } from '../transactions/transaction.ts'
import type { Unsigned } from '../transactions/transaction-ssz.ts'
import {
  computeMerkleListRoot,
  createZeroMerkleList,
  type ListTree,
  withListValue,
} from '../trees/list-tree.ts'
import type { RollProgress } from '../types.ts'
import {
  buildChunkTree,
  buildRollFromChunks,
  ENTRY_BYTES,
  formatChunkCredentialsJson,
  type HashedChunk,
  type StoredRoll,
  unpackRollEntry,
} from './roll.ts'

export interface PendingRoll {
  readonly registrar: Uint8Array
  readonly hash: Uint8Array
  readonly isWeighted: boolean
  readonly count: number
  /** The chunks received so far, by their index in the roll. */
  readonly chunks: ReadonlyMap<number, HashedChunk>
  /** The SHA-256 of each chunk, by the chunk's index. */
  readonly hashes: ListTree
  readonly prefix: ListPrefix
  readonly signers: readonly Uint8Array[]
  readonly roll?: StoredRoll
}

/**
 * The running hash of Belenios' list of credentials, up to the first missing chunk. Immutable: each change
 * makes a new object.
 */
interface ListPrefix {
  readonly next: number
  readonly hash: RunningSha256
}

export type Chunk = TransactionOf<'rollChunk'>

export function newPendingRoll({
  registrar,
  rollHash,
  isWeighted,
  count,
}: Pick<Chunk, 'registrar' | 'rollHash' | 'isWeighted' | 'count'>): PendingRoll {
  const hashes = createZeroMerkleList(ROLL_CHUNKS_DEPTH, count)
  const prefix = { next: 0, hash: runningSha256().with('[') }
  return { registrar, hash: rollHash, isWeighted, count, chunks: new Map(), hashes, prefix, signers: [] }
}

/**
 * Checks that a single chunk is well-formed. `verifyTransaction` later checks that its credentials are curve
 * points.
 */
export function checkRollChunkForm(chunk: Unsigned<Chunk>): Checked {
  const { index, count, entries, isWeighted } = chunk
  if (count < 1 || count > MAX_ROLL_CHUNKS)
    return refuse('roll-invalid', `${count} chunks, allowed are 1 to ${MAX_ROLL_CHUNKS}`)
  if (index >= count) return refuse('roll-invalid', `chunk ${index} of ${count}`)
  if (entries.length < 1 || entries.length > CHUNK_ENTRIES)
    return refuse('roll-invalid', `${entries.length} entries in a chunk, allowed are 1 to ${CHUNK_ENTRIES}`)
  if (index < count - 1 && entries.length < CHUNK_ENTRIES)
    return refuse('roll-invalid', `only the last chunk may have fewer than ${CHUNK_ENTRIES} entries`)

  for (const [i, { credential, weight }] of entries.entries()) {
    const previous = i > 0 ? entries[i - 1] : undefined
    if (previous !== undefined && compareCredentials(previous.credential, credential) >= 0)
      return refuse('roll-invalid', `entry ${i} of chunk ${index} does not ascend: unsorted or twice there`)
    if (weight < 1n || weight > MAX_TOTAL_WEIGHT || (!isWeighted && weight !== 1n))
      return refuse('roll-invalid', `entry ${i} of chunk ${index} has a wrong weight`)
  }
  return PASSED
}

export function checkChunkFits(pending: PendingRoll, chunk: Chunk): Checked {
  if (chunk.count !== pending.count || chunk.isWeighted !== pending.isWeighted)
    return refuse('roll-invalid', 'number of chunks or weighting differs from the other chunks')
  if (pending.chunks.has(chunk.index))
    return refuse('roll-exists', `chunk ${chunk.index} of this roll is there already`)

  const [first, last] = [chunk.entries[0], chunk.entries.at(-1)]
  assert(first !== undefined && last !== undefined, 'a checked chunk has entries')
  const previousChunk = pending.chunks.get(chunk.index - 1)
  const nextChunk = pending.chunks.get(chunk.index + 1)
  if (previousChunk && compareCredentials(lastCredentialOf(previousChunk), first.credential) >= 0)
    return refuse('roll-invalid', `chunk ${chunk.index} does not ascend from the one before`)
  if (nextChunk && compareCredentials(last.credential, unpackRollEntry(nextChunk.bytes, 0).credential) >= 0)
    return refuse('roll-invalid', `chunk ${chunk.index} does not ascend to the one after`)
  return PASSED
}

function lastCredentialOf({ bytes }: HashedChunk): Uint8Array {
  return unpackRollEntry(bytes, bytes.length / ENTRY_BYTES - 1).credential
}

/**
 * Adds a chunk that has passed its checks. If the chunk completes the roll, also verifies the roll against
 * the hash that the chunks carry.
 */
export function addPendingChunk(
  pending: PendingRoll,
  index: number,
  bytes: Uint8Array,
): Result<PendingRoll, Rejection> {
  const chunks = new Map(pending.chunks).set(index, buildChunkTree(bytes))
  const hashes = withListValue(pending.hashes, index, sha256(bytes))
  const prefix = extendRunningRollHash(pending.prefix, chunks, pending.isWeighted)
  const next = { ...pending, chunks, hashes, prefix }
  return chunks.size < pending.count ? ok(next) : assembleAndVerifyRoll(next)
}

function extendRunningRollHash(
  prefix: ListPrefix,
  chunks: PendingRoll['chunks'],
  isWeighted: boolean,
): ListPrefix {
  let { next, hash } = prefix
  for (let chunk = chunks.get(next); chunk !== undefined; chunk = chunks.get(next)) {
    const lines = formatChunkCredentialsJson(chunk.bytes, isWeighted)
    hash = hash.with(next === 0 ? lines : `,${lines}`)
    next += 1
  }
  return { next, hash }
}

function assembleAndVerifyRoll(pending: PendingRoll): Result<PendingRoll, Rejection> {
  const chunks = Array.from({ length: pending.count }, (_, index) => {
    const chunk = pending.chunks.get(index)
    assert(chunk !== undefined, 'a complete roll has all its chunks')
    return chunk
  })
  const roll = buildRollFromChunks(chunks)
  if (roll.totalWeight > MAX_TOTAL_WEIGHT)
    return refuse('roll-invalid', `total weight ${roll.totalWeight}, at most ${MAX_TOTAL_WEIGHT}`)

  const hash = pending.prefix.hash.with(']').digest()
  if (!equalBytes(hash, pending.hash))
    return refuse('roll-invalid', `the whole roll has hash ${toHex(hash)}, not the promised one`)
  return ok({ ...pending, roll })
}

/** Finds the complete roll with this hash, whichever registrar has published it. */
export function findCompleteRoll(rolls: readonly PendingRoll[], hash: Uint8Array): PendingRoll | undefined {
  return rolls.find((pending) => pending.roll !== undefined && equalBytes(pending.hash, hash))
}

export function computePendingRollProgress(pending: PendingRoll): RollProgress {
  return {
    registrar: pending.registrar,
    hash: pending.hash,
    isWeighted: pending.isWeighted,
    chunks: pending.count,
    received: pending.chunks.size,
    chunksRoot: computeMerkleListRoot(pending.hashes),
    signers: pending.signers,
  }
}

/** Returns the number of chunks in which a roll is published. */
export function chunkCount({ voters }: HashedRoll): number {
  return Math.ceil(voters / CHUNK_ENTRIES)
}

/**
 * Returns one chunk of a roll as an unsigned transaction. If the roll replaces an earlier roll, call
 * `withStep` on the chunk before signing it.
 */
export function rollChunk(
  uuid: string,
  registrar: Uint8Array,
  roll: HashedRoll,
  index: number,
): Unsigned<Chunk> {
  return {
    kind: 'rollChunk',
    uuid,
    registrar,
    rollHash: roll.hash,
    isWeighted: roll.isWeighted,
    index,
    count: chunkCount(roll),
    entries: rollEntries(roll, index * CHUNK_ENTRIES, (index + 1) * CHUNK_ENTRIES),
  }
}
