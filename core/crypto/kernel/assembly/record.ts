/**
 * Checks records, such as ballots, and the points that are sent with them. Also computes each record's
 * contribution to the sum of all equations. `core/crypto/batch.ts` defines the terms record, plan and place.
 *
 * All records in a call follow the same plan. A *program* is that plan in binary form, as encoded by
 * `core/crypto/kernel/batch-program.ts`. Addresses in a program are relative to the program's start.
 *
 * The points of a record are stored in pairs, with two neighbouring places in the two lanes. The points that
 * were sent with the record come first, followed by the sums that the plan defines.
 */
import { readDoubled } from './encoding'
import {
  addPoint, AFFINE_ADDEND_WITH_T, blendPoint, copyPoint, double, POINT, setNeutral, spreadPoint, toAffineAddendWithT,
} from './point'
import {
  addProduct, addScalar, addWeighted, addWide, clearScalar, clearWide, copyScalar, equalScalars, isReduced, negate, reduce, SCALAR, WIDE,
} from './scalar'
import { HASH_TEXT, POINT_TEXT, readDecimal, readHex, writeBase64, writeDecimal, writeHex } from './text'

/** Length in bytes of an encoded point, and of a point given as affine coordinates. */
const ENCODED: usize = 32
const AFFINE: usize = 64

/**
 * A program's header has one entry for each of five lists, at these offsets. Each entry holds the list's
 * address and length, 32 bits each.
 */
const SUMS: usize = 0
const WRITTEN: usize = 8
const MESSAGES: usize = 16
const EQUATIONS: usize = 24
const RANGES: usize = 32
/**
 * Offsets of the other header fields:
 * - SENT_PAIRS: the number of pairs sent with a record.
 * - PAIRS: that number plus the number of the record's sums.
 * - SIGNATURE: where the signature's challenge and response are in the record.
 */
const SENT_PAIRS: usize = 40
const PAIRS: usize = 44
const SIGNATURE: usize = 48
/**
 * Size of an equation's entry. It holds the index of the commitment pair, the index of the range, and the
 * offsets of the challenge and response.
 */
const EQUATION: usize = 16
/**
 * Size of a range's entry: the first pair, the last pair, and the value. Equations with the same pairs and
 * value share one range.
 */
const RANGE: usize = 12

const BY_LITERAL: i32 = 0
const BY_POINT: i32 = 1
const BY_SCALAR: i32 = 2

/**
 * Offsets of three 64-byte accumulators. They hold the weighted sums of the equations' responses, of the
 * signatures' responses, and of the equations' `value` terms. The scalars for g and for the public key are
 * computed from these sums.
 *
 * An accumulator has room for 2^13 terms. This is enough, because a batch has fewer than 2^13 pairs, and each
 * signature and each equation has a pair of its own.
 */
const RESPONSES: usize = 0
const SIGNED: usize = WIDE
const VALUES: usize = 2 * WIDE
const SHARED: usize = 3 * WIDE

const TOTALS = memory.data(192)
const PRODUCT = memory.data(64)
const NUMBER = memory.data(32)
const P = memory.data(320)

// @ts-ignore: decorator
@inline function listAt(program: usize, list: usize): usize { return program + load<u32>(program + list) }
// @ts-ignore: decorator
@inline function lengthOf(program: usize, list: usize): i32 { return load<i32>(program + list, 4) }

/**
 * Reads the `sentPairs` pairs that are sent with each of `count` records, and multiplies them by 8. The
 * output at `pairs` has room for `all` pairs per record. Writes a flag for each record: 1 if all its points
 * are on the curve. If the flag is 0, the record's pairs are set to the neutral element.
 */
export function readEighths(pairs: usize, flags: usize, sent: usize, count: i32, sentPairs: i32, all: i32): void {
  for (let i = 0; i < count; i++) {
    const own = pairs + i * all * POINT
    const isGood = readDoubled(own, sent + i * sentPairs * 2 * AFFINE, sentPairs)
    store<u8>(flags + i, isGood ? 1 : 0)
    for (let k = 0; k < sentPairs; k++) {
      if (!isGood) setNeutral(own + k * POINT)
      double(own + k * POINT, own + k * POINT, false)
      // T is only needed if the record has sums. The later call of `normalise` recomputes T anyway.
      double(own + k * POINT, own + k * POINT, all > sentPairs)
    }
  }
}

/** Computes the sums of `count` records. The program defines each sum by its first and last pair. */
export function addSums(program: usize, pairs: usize, count: i32): void {
  for (let record = 0; record < count; record++) {
    const own = pairs + record * load<i32>(program, PAIRS) * POINT
    for (let i = 0; i < lengthOf(program, SUMS); i++) {
      const sum = listAt(program, SUMS) + 8 * i
      const out = own + (load<i32>(program, SENT_PAIRS) + i) * POINT
      copyPoint(out, own + load<u32>(sum) * POINT)
      for (let k = load<u32>(sum) + 1; k <= load<u32>(sum, 4); k++) addPoint(out, out, own + k * POINT)
    }
  }
}

/**
 * Whether a record contains the correct encodings of its points, and all its scalars are reduced. `encodings`
 * holds the computed encoding for every place.
 */
export function isWritten(program: usize, record: usize, encodings: usize): bool {
  for (let i = 0; i < lengthOf(program, WRITTEN); i++) {
    const written = listAt(program, WRITTEN) + 8 * i
    if (!equalScalars(encodings + load<u32>(written) * ENCODED, record + load<u32>(written, 4))) return false
  }
  for (let i = 0; i < lengthOf(program, EQUATIONS); i++)
    if (!isReducedProof(record, listAt(program, EQUATIONS) + EQUATION * i + 8)) return false
  return isReducedProof(record, program + SIGNATURE)
}

/**
 * Whether a proof's challenge and response are both reduced. `proof` points to the two numbers in the program
 * that give their offsets in the record.
 */
// @ts-ignore: decorator
@inline function isReducedProof(record: usize, proof: usize): bool {
  return isReduced(record + load<u32>(proof)) && isReduced(record + load<u32>(proof, 4))
}

/**
 * Writes one of a record's messages to `out` and returns its length. Points are taken from `encodings`, or
 * from the record itself if `encodings` is 0.
 */
export function writeMessage(
  program: usize, message: i32, record: usize, encodings: usize, hashes: usize, out: usize,
): i32 {
  const start = out
  const entry = listAt(program, MESSAGES) + 16 * message
  const parts = program + load<u32>(entry)
  for (let i = 0; i < load<i32>(entry, 4); i++) {
    const part = parts + 12 * i
    const kind = load<i32>(part)
    const at = load<u32>(part, 4)
    if (kind == BY_LITERAL) out = writeBytes(out, program + at, load<i32>(part, 8))
    else if (kind == BY_POINT) {
      writeHex(out, encodings == 0 ? record + load<u32>(part, 8) : encodings + at * ENCODED)
      out += POINT_TEXT
    } else if (kind == BY_SCALAR) out = writeDecimal(out, record + at)
    else {
      writeBase64(out, hashes + at * ENCODED)
      out += HASH_TEXT
    }
  }
  return (out - start) as i32
}

/**
 * Parses a message's values into a record without checking the text. To check the text, the caller writes the
 * message again and compares the two texts. The memory at `text` must have room for the longest message.
 */
export function readMessage(program: usize, message: i32, record: usize, text: usize): void {
  const entry = listAt(program, MESSAGES) + 16 * message
  const parts = program + load<u32>(entry)
  for (let i = 0; i < load<i32>(entry, 4); i++) {
    const part = parts + 12 * i
    const kind = load<i32>(part)
    if (kind == BY_LITERAL) text += load<u32>(part, 8)
    else if (kind == BY_POINT) {
      readHex(record + load<u32>(part, 8), text)
      text += POINT_TEXT
    } else if (kind == BY_SCALAR) text = readDecimal(record + load<u32>(part, 4), text)
    else text += HASH_TEXT
  }
}

/**
 * Copies `count` parts of `bytes` bytes each. `bytes` must be a multiple of 8. For each part, `list` holds
 * its offset in `out` and its offset in `source`, 32 bits each.
 */
export function copyParts(out: usize, source: usize, list: usize, count: i32, bytes: usize): void {
  for (let i = 0; i < count; i++) {
    const to = out + load<u32>(list + 8 * i)
    const from = source + load<u32>(list + 8 * i, 4)
    for (let k: usize = 0; k < bytes; k += 8) store<u64>(to + k, load<u64>(from + k))
  }
}

export function isSameText(a: usize, b: usize, length: i32): bool {
  let i = 0
  for (; i + 8 <= length; i += 8) if (load<u64>(a + i) != load<u64>(b + i)) return false
  for (; i < length; i++) if (load<u8>(a + i) != load<u8>(b + i)) return false
  return true
}

/** Copies a literal. Most literals are a comma or a few words, and `memory.copy` is slow for so few bytes. */
function writeBytes(out: usize, bytes: usize, length: i32): usize {
  let i = 0
  for (; i + 8 <= length; i += 8) store<u64>(out + i, load<u64>(bytes + i))
  for (; i < length; i++) store<u8>(out + i, load<u8>(bytes + i))
  return out + length
}

/**
 * Whether the challenges of a message add up to its hash (32 big-endian bytes) modulo q. True for a message
 * without challenges.
 */
export function isChallenge(program: usize, message: i32, record: usize, hash: usize): bool {
  const entry = listAt(program, MESSAGES) + 16 * message
  const count = load<i32>(entry, 12)
  if (count == 0) return true
  const challenges = program + load<u32>(entry, 8)
  clearWide(PRODUCT)
  for (let i = 0; i < count; i++) addScalar(PRODUCT, record + load<u32>(challenges + 4 * i))
  reduce(NUMBER, PRODUCT)
  clearWide(PRODUCT)
  for (let i: usize = 0; i < 32; i += 8) store<u64>(PRODUCT + i, bswap<u64>(load<u64>(hash + 24 - i)))
  reduce(PRODUCT, PRODUCT)
  return equalScalars(NUMBER, PRODUCT)
}

// ---- the sums of all equations ----------------------------------------------------------------------------
/*
 * There are two sums, one in each lane. Both halves of an equation about a pair have the same weight,
 * challenge and response, so each pair has one scalar. Signatures are about single points, so the signatures
 * of two neighbouring records share a pair.
 *
 * The pairs have this order. First come (g, key) and (g, g). Then come (credential, credential) and
 * (commitment, commitment) for the signatures of every two records. Last come each record's other received
 * pairs.
 */

/**
 * Returns the number of pairs that have a separate scalar for each lane. These pairs come before the pairs
 * that use one scalar for both lanes.
 */
export function pairsApart(count: i32): i32 { return 2 + 2 * ((count + 1) >> 1) }

/**
 * Writes the affine addends of all pairs in the order that `sumOfMultiples` needs (see above). `pairs` has
 * (g, key), followed by the pairs of `count` records, all with Z = 1.
 */
export function arrangePairs(program: usize, addends: usize, pairs: usize, count: i32): void {
  const sentPairs = load<i32>(program, SENT_PAIRS)
  const all = load<i32>(program, PAIRS)
  toAffineAddendWithT(addends, pairs)
  spreadPoint(P, pairs, false)
  toAffineAddendWithT(addends + AFFINE_ADDEND_WITH_T, P)
  let others = addends + pairsApart(count) * AFFINE_ADDEND_WITH_T
  let signatures = addends + 2 * AFFINE_ADDEND_WITH_T
  pairs += POINT
  for (let i = 0; i < count; i++) {
    if ((i & 1) == 0) {
      // If the number of records is odd, the last one is paired with itself, and the scalars of the second
      // lane are 0.
      const next = i + 1 < count ? pairs + all * POINT : pairs
      spreadPoint(P, next, false)
      blendPoint(P, pairs, P)
      toAffineAddendWithT(signatures, P)
      spreadPoint(P, pairs, true)
      blendPoint(P, P, next)
      toAffineAddendWithT(signatures + AFFINE_ADDEND_WITH_T, P)
      signatures += 2 * AFFINE_ADDEND_WITH_T
    }
    for (let k = 1; k < sentPairs; k++) {
      toAffineAddendWithT(others, pairs + k * POINT)
      others += AFFINE_ADDEND_WITH_T
    }
    pairs += all * POINT
  }
}

/**
 * Computes the scalars by which a record's points are multiplied: one for the credential, one for the
 * signature's commitment, and one for each other pair. Also fills `shared` (SHARED bytes) with the record's
 * contribution to the scalars for g and for the public key.
 *
 * `weight` is the signature's weight, and `weights` has one weight per equation. `wide` is scratch space with
 * one wide number (scalar.ts) per range.
 */
export function weighRecord(
  program: usize, record: usize, weight: usize, weights: usize, scalars: usize, shared: usize, wide: usize,
): void {
  const signature = program + SIGNATURE
  for (let i = 0; i < lengthOf(program, RANGES); i++) clearWide(wide + i * WIDE)
  for (let i: usize = 0; i < SHARED; i += WIDE) clearWide(shared + i)
  for (let k = load<i32>(program, SENT_PAIRS); k > 1; k--) clearScalar(scalars + k * SCALAR)
  for (let i = 0; i < lengthOf(program, EQUATIONS); i++) {
    const equation = listAt(program, EQUATIONS) + EQUATION * i
    copyScalar(scalars + (load<u32>(equation) + 1) * SCALAR, weights)
    addWeighted(wide + load<u32>(equation, 4) * WIDE, weights, record + load<u32>(equation, 8))
    addWeighted(shared + RESPONSES, weights, record + load<u32>(equation, 12))
    weights += SCALAR
  }
  spreadRanges(program, wide, scalars, shared + VALUES)
  copyScalar(scalars + SCALAR, weight)
  clearWide(PRODUCT)
  addWeighted(PRODUCT, weight, record + load<u32>(signature))
  reduce(scalars, PRODUCT)
  negate(scalars)
  addWeighted(shared + SIGNED, weight, record + load<u32>(signature, 4))
}

/**
 * For each range, takes the sum of its weighted challenges from `wide` and subtracts it from the scalar of
 * every pair in the range. Also adds that sum times the range's value to `values`.
 */
function spreadRanges(program: usize, wide: usize, scalars: usize, values: usize): void {
  for (let i = 0; i < lengthOf(program, RANGES); i++) {
    const range = listAt(program, RANGES) + RANGE * i
    reduce(NUMBER, wide + i * WIDE)
    addProduct(values, range + 8, 1, NUMBER, 8)
    negate(NUMBER)
    for (let pair = load<i32>(range); pair <= load<i32>(range, 4); pair++) {
      const scalar = scalars + (pair + 1) * SCALAR
      clearWide(PRODUCT)
      addScalar(PRODUCT, scalar)
      addScalar(PRODUCT, NUMBER)
      reduce(scalar, PRODUCT)
    }
  }
}

/**
 * Writes the scalars of `count` records in the order of `arrangePairs`. All scalars of an unselected record
 * are 0.
 */
export function selectRecords(
  program: usize, out: usize, scalars: usize, shared: usize, selected: usize, count: i32,
): void {
  const sentPairs = load<i32>(program, SENT_PAIRS)
  const apart = pairsApart(count)
  let others = out + 2 * apart * SCALAR
  for (let i = 4; i < 2 * apart; i++) clearScalar(out + i * SCALAR)
  for (let i: usize = 0; i < SHARED; i += WIDE) clearWide(TOTALS + i)
  clearWide(PRODUCT)
  for (let i = 0; i < count; i++) {
    const isSelected = load<u8>(selected + i) != 0
    const own = scalars + i * (sentPairs + 1) * SCALAR
    for (let k = 1; k < sentPairs; k++) {
      if (isSelected) copyScalar(others, own + (k + 1) * SCALAR)
      else clearScalar(others)
      others += SCALAR
    }
    if (!isSelected) continue
    const signature = out + (4 + 4 * (i >> 1) + (i & 1)) * SCALAR
    copyScalar(signature, own)
    copyScalar(signature + 2 * SCALAR, own + SCALAR)
    addWide(TOTALS + RESPONSES, shared + i * SHARED + RESPONSES)
    addWide(TOTALS + VALUES, shared + i * SHARED + VALUES)
    // Odd records are in lane b, even ones in lane a.
    addWide(i & 1 ? TOTALS + SIGNED : PRODUCT, shared + i * SHARED + SIGNED)
  }
  reduce(out + SCALAR, TOTALS + RESPONSES)
  negate(out + SCALAR)
  addWide(PRODUCT, TOTALS + RESPONSES)
  reduce(out, PRODUCT)
  negate(out)
  clearScalar(out + 2 * SCALAR)
  reduce(NUMBER, TOTALS + SIGNED)
  negate(NUMBER)
  addScalar(TOTALS + VALUES, NUMBER)
  reduce(out + 3 * SCALAR, TOTALS + VALUES)
}
