/**
 * Creates and verifies the steps by which trustees open a batch of tickets (ticket-batches.ts). The trustees
 * first shuffle the batch's ciphertexts and then publish partial decryptions. Each step comes with a proof,
 * and is encoded as in an election with one ranking question.
 *
 * Unlike in Belenios (specification 4.20), a decryption's proofs here also cover a hash of the ciphertexts
 * and all decryption factors. Belenios does not hash the factors. So there, a trustee can choose the proof's
 * commitments first, and then make the proof verify for a wrong, random factor. In a tally such a factor is
 * noticed, because the sum no longer decrypts to a count. In a batch of tickets it would go unnoticed, and
 * would keep a voter from being struck off.
 */
import { assert } from '../../base/assert.ts'
import { concat, concatAll } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse, unwrap } from '../../base/result.ts'
import { sha256Hex } from '../../base/sha256.ts'
import { POINT_BYTES, type Point } from '../../crypto/group.ts'
import type { Random } from '../../crypto/random.ts'
import { exchangedCredentials } from '../../election/exchange/exchange.ts'
import { decodeLongDecryption, decodeShuffle, encodeLongDecryption } from '../../election/mixnet/bytes.ts'
import { makeShuffle } from '../../election/mixnet/create-shuffle.ts'
import { flatRow, splitRow } from '../../election/mixnet/rows.ts'
import { findShuffleError } from '../../election/mixnet/verify-shuffle.ts'
import { decodeRow } from '../../election/numbers/tally.ts'
import type { AnyElection } from '../../election/question-types.ts'
import { createPartialDecryption, verifyPartialDecryption } from '../../election/tally/partial-decryption.ts'
import { combineDecryptions } from '../../election/tally/result.ts'
import type { EncodedCiphertext, EncryptedTally, PartialDecryption } from '../../election/types.ts'
import { buildBeleniosTrustees } from '../record/trustees.ts'
import type { Ceremony, ElectionRecord, TicketBatch } from '../types.ts'

/** The exchange to which the tickets belong. */
export interface TicketExchange {
  readonly record: Pick<ElectionRecord, 'draft'>
  readonly ceremony: Ceremony
}

type Proved = Result<Uint8Array, CodedError<'shuffle-invalid' | 'decryption-invalid'>>

/** Splits bytes into ciphertexts. */
export function ticketRow(bytes: Uint8Array): readonly EncodedCiphertext[] {
  return splitRow(bytes.slice())
}

/** Shuffles the ciphertexts of a batch, and returns the encoded shuffle with its proof. */
export function createTicketShuffle(
  exchange: AnyElection,
  ciphertexts: Uint8Array,
  random: Random,
): Uint8Array {
  return makeShuffle(exchange, [ciphertexts], random)
}

/** Verifies a shuffle of a batch, and returns the shuffled ciphertexts. */
export function verifyTicketShuffle(
  exchange: AnyElection,
  ciphertexts: Uint8Array,
  shuffle: Uint8Array,
): Proved {
  const before = ticketRow(ciphertexts)
  const decoded = decodeShuffle(shuffle, 1, before.length)
  if (!decoded.ok) return refuse('shuffle-invalid', decoded.error.detail)

  const error = findShuffleError(exchange, [ciphertexts], shuffle)
  return error === undefined ? ok(flatRow(decoded.value.ciphertexts[0]!)) : refuse('shuffle-invalid', error)
}

/** Reads the ciphertexts from a verified shuffle of `count` tickets. */
export function ciphertextsIn(shuffle: Uint8Array, count: number): Uint8Array {
  return flatRow(unwrap(decodeShuffle(shuffle, 1, count)).ciphertexts[0]!)
}

/** Reads the decryption factors from a verified partial decryption of `count` tickets. */
export function factorsIn(decryption: Uint8Array, count: number): Uint8Array {
  return joinFactors(unwrap(decodeLongDecryption(decryption, [count])).factors)
}

/**
 * Computes a trustee's partial decryption of a batch's shuffled ciphertexts, and returns it encoded with its
 * proofs. `privateKey` is the trustee's key in the exchange.
 */
export function createTicketDecryption(
  exchange: AnyElection,
  ciphertexts: Uint8Array,
  privateKey: bigint,
  random: Random,
): Uint8Array {
  const tally = decodeAsTally(ciphertexts)
  const { factors } = createPartialDecryption(exchange, tally, privateKey, random)

  // The proofs must cover the factors, so decrypt twice. The first run, above, gave the factors. The second
  // run gives the same factors, with proofs that include their hash.
  const bound = bindFingerprintToFactors(exchange, ciphertexts, joinFactors(factors))
  return encodeLongDecryption(createPartialDecryption(bound, tally, privateKey, random))
}

/**
 * Verifies a trustee's decryption of a batch. Returns its factors. `key` is the trustee's verification key in
 * the exchange.
 */
export function verifyTicketDecryption(
  exchange: AnyElection,
  key: Point,
  ciphertexts: Uint8Array,
  decryption: Uint8Array,
): Proved {
  const tally = decodeAsTally(ciphertexts)
  const decoded = decodeLongDecryption(decryption, [tally.ciphertexts[0]!.length])
  if (!decoded.ok) return refuse('decryption-invalid', decoded.error.detail)

  const factors = joinFactors(decoded.value.factors)
  const verified = verifyPartialDecryption(
    bindFingerprintToFactors(exchange, ciphertexts, factors),
    tally,
    key,
    decoded.value,
  )
  return verified.ok ? ok(factors) : refuse('decryption-invalid', verified.error.detail)
}

/**
 * Combines the partial decryptions of a batch, and returns the credentials in the same sort order as on a
 * roll. Returns undefined if more decryptions are needed.
 */
export function openedCredentials(
  { record, ceremony }: TicketExchange,
  ciphertexts: Uint8Array,
  decryptions: TicketBatch['decryptions'],
): readonly Uint8Array[] | undefined {
  const owned = decryptions.map(({ owner, factors }) => ({ owner, decryption: splitFactors(factors) }))
  const points = combineDecryptions(
    buildBeleniosTrustees(record.draft, ceremony),
    decodeAsTally(ciphertexts),
    owned,
  )
  return points.ok ? exchangedCredentials(points.value.flat()) : undefined
}

function decodeAsTally(ciphertexts: Uint8Array): EncryptedTally {
  const row = decodeRow(ticketRow(ciphertexts))
  assert(row !== undefined, 'the ciphertexts of verified ballots and shuffles are valid')
  return { ciphertexts: [row] }
}

function joinFactors(factors: PartialDecryption['factors']): Uint8Array {
  return concatAll(factors.flat())
}

function splitFactors(factors: Uint8Array): PartialDecryption {
  return { factors: [splitBytes(factors, POINT_BYTES)], proofs: [] }
}

/**
 * Extends the exchange's fingerprint, so that a decryption's proofs also cover its ciphertexts and factors.
 */
function bindFingerprintToFactors(
  { fingerprint }: AnyElection,
  ciphertexts: Uint8Array,
  factors: Uint8Array,
): Pick<AnyElection, 'fingerprint'> {
  return { fingerprint: `${fingerprint}|tickets|${sha256Hex(concat(ciphertexts, factors))}` }
}
