/**
 * Computes the hashes in a shuffle proof: GetNIZKPChallenges and GetNIZKPChallenge (specification 6). The
 * prover and the verifier share this code. In the hashed texts, a comma follows every element of a list,
 * including the last element.
 */

import { utf8 } from '../../base/bytes.ts'
import { sha256HexOf } from '../../base/sha256.ts'
import { modOrder, type Point, pointToHex } from '../../crypto/group.ts'
import { hashToScalar, sha256Hex } from '../../crypto/hash.ts'
import { AFTER, C, C_HAT, HEAD_POINTS, type ShuffleRow, T_HAT } from './layout.ts'
import {
  allChunksIn,
  chunkIn,
  columnOf,
  type RecordChunk,
  type StoredBytes,
  WORD_BYTES,
} from './record-list.ts'

/** The fields of an election that a shuffle proof includes in its hashes. */
export interface ShuffledElection {
  readonly fingerprint: string
  readonly publicKey: Point
}

/**
 * Hashes the ciphertexts before and after the shuffle (e, e') and the commitments c. Returns a function that
 * derives any chunk of the challenges u_1 to u_N from that hash.
 */
export function deriveChallenges(
  { fingerprint }: ShuffledElection,
  before: StoredBytes,
  { records }: ShuffleRow,
): (chunk: RecordChunk) => readonly bigint[] {
  const lists = [before, columnOf(records, AFTER), columnOf(records, C)]
  const prefix = sha256HexOf(writeHashedText(`shuffle-challenges|${fingerprint}|`, lists, ''))
  return ([from, to]) =>
    Array.from({ length: to - from }, (_, i) => hashToScalar(prefix + sha256Hex(String(from + i))))
}

/** Derives the challenge to which the proof responds. It covers all points of the row. */
export function deriveChallenge(
  { fingerprint, publicKey }: ShuffledElection,
  before: StoredBytes,
  { head, records }: ShuffleRow,
): bigint {
  const lists = [
    chunkIn(head, [0, HEAD_POINTS]),
    columnOf(records, T_HAT),
    before,
    ...[AFTER, C, C_HAT].map((field) => columnOf(records, field)),
  ]
  const hash = sha256HexOf(writeHashedText(`shuffle-challenge|${fingerprint}|`, lists, pointToHex(publicKey)))
  return modOrder(BigInt(`0x${hash}`))
}

function* writeHashedText(start: string, lists: readonly StoredBytes[], end: string): Generator<Uint8Array> {
  yield utf8(start)
  for (const list of lists) for (const points of allChunksIn(list)) yield writePoints(points)
  yield utf8(end)
}

function writePoints(points: Uint8Array): Uint8Array {
  const digits = utf8('0123456789abcdef')
  const text = new Uint8Array(2 * points.length + points.length / WORD_BYTES).fill(','.charCodeAt(0))
  for (let from = 0, at = 0; from < points.length; at++)
    for (const end = from + WORD_BYTES; from < end; from++) {
      text[at++] = digits[points[from]! >> 4]!
      text[at++] = digits[points[from]! & 15]!
    }
  return text
}
