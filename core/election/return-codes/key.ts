/**
 * Shares the printer's secret k among the members of a key ceremony (docs/specification/return-codes.md), by
 * Feldman's verifiable secret sharing. The printer draws a polynomial F with F(0) = k, and encrypts F(i) to
 * the key in the certificate of member i.
 *
 * A member cannot complain about a bad share, and must never be able to. A complaint would reveal R^dk, and a
 * printer that copies R from a message of the ceremony could then read that message.
 */
import { bigEndian, concat, toBigEndian, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse, unwrap } from '../../base/result.ts'
import { GENERATOR, modOrder, ORDER, type Point, pointToHex } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecret } from '../../crypto/secrets.ts'
import { evaluateCommitments } from '../dkg/coefficients.ts'
import type { CeremonyContext } from '../dkg/types.ts'
import { decodeProof, encodeProof, PROOF_BYTES } from '../formats/compact.ts'
import { proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'

/** What the printer publishes. Its points are encoded, and only {@link findReturnKeyError} checks them. */
export interface ReturnKey {
  /** g to the power of each coefficient of F, as many as the threshold. The first is g^k. */
  readonly coefficients: readonly Uint8Array[]
  /** R = g^e, for the e with which the shares are encrypted. */
  readonly ephemeral: Uint8Array
  /** The encrypted F(i) of each member, in the order of the ceremony. */
  readonly shares: readonly bigint[]
}

/** Names an election on its network. */
export interface ReturnKeyContext {
  readonly networkId: Uint8Array
  readonly uuid: string
}

/** Names a member by its index in the ceremony's last attempt, counted from 1. */
export interface ReturnMemberContext extends ReturnKeyContext {
  readonly index: number
}

export function derivePad(
  { networkId, uuid, index }: ReturnMemberContext,
  ephemeral: Uint8Array,
  shared: Point,
): bigint {
  const points = `${toHex(ephemeral)}|${pointToHex(shared)}`
  return hashToScalar(`psephos/return-share/1|${toHex(networkId)}|${uuid}|${index}|${points}`)
}

/**
 * Says why a key does not fit a ceremony; undefined if it does. The other functions take only keys that pass.
 * Only a member can tell whether its share is right.
 */
export function findReturnKeyError(
  { coefficients, ephemeral, shares }: ReturnKey,
  { size, threshold }: CeremonyContext,
): string | undefined {
  if (coefficients.length !== threshold) return `${coefficients.length} coefficients, not ${threshold}`
  if (shares.length !== size) return `${shares.length} shares for ${size} members`
  if (shares.some((share) => share < 0n || share >= ORDER)) return 'a share is not reduced modulo the order'

  for (const encoded of [...coefficients, ephemeral]) {
    const point = decodePoint(encoded)
    if (!point.ok) return `a point is refused: ${point.error.detail}`
    if (point.value.is0()) return 'a point is the neutral element'
  }
  return undefined
}

/** Decrypts a member's share F(i) with the decryption key of its certificate, and checks the share. */
export function openReturnShare(
  key: ReturnKey,
  context: ReturnMemberContext,
  decryption: bigint,
): Result<bigint, CodedError<'return-share-invalid'>> {
  const expected = computeShareKey(key, context.index)
  if (expected === undefined) return refuse('return-share-invalid', `there is no member ${context.index}`)

  const shared = multiplySecret(unwrap(decodePoint(key.ephemeral)), decryption)
  const share = modOrder(key.shares[context.index - 1]! - derivePad(context, key.ephemeral, shared))
  return multiplySecret(GENERATOR, share).equals(expected)
    ? ok(share)
    : refuse('return-share-invalid', `the share of member ${context.index} does not match the coefficients`)
}

/** Computes X_i = g^F(i); undefined if no member has this index. */
export function computeShareKey({ coefficients, shares }: ReturnKey, index: number): Point | undefined {
  if (index < 1 || index > shares.length) return undefined
  return evaluateCommitments(
    coefficients.map((encoded) => unwrap(decodePoint(encoded))),
    index,
  )
}

const INDEX_BYTES = 2
/** Length of a member's index with a challenge and a response. Each answer of a member begins with these. */
export const SHARE_PROOF_BYTES: number = INDEX_BYTES + PROOF_BYTES

/** A member's index, with its proof about F(i). */
export interface ShareProof {
  readonly index: number
  readonly challenge: bigint
  readonly response: bigint
}

export function encodeShareProof(proof: ShareProof): Uint8Array {
  return concat(toBigEndian(BigInt(proof.index), INDEX_BYTES), encodeProof(proof))
}

/** Decodes the output of {@link encodeShareProof}; undefined for any other bytes. */
export function decodeShareProof(bytes: Uint8Array): ShareProof | undefined {
  const proof = decodeProof(bytes.subarray(INDEX_BYTES))
  return proof && { index: Number(bigEndian(bytes.subarray(0, INDEX_BYTES))), ...proof }
}

/** Proves that a member has its share. The proof may be kept and sent again. */
export function proveShare(context: ReturnMemberContext, share: bigint, random: Random): Uint8Array {
  const proof = proveKnowledge(share, memberPrefix(context, multiplySecret(GENERATOR, share)), random)
  return encodeShareProof({ index: context.index, ...proof })
}

/** Verifies the output of {@link proveShare}, and returns the member's index. Never throws. */
export function verifyShare(
  key: ReturnKey,
  context: ReturnKeyContext,
  bytes: Uint8Array,
): Result<number, CodedError<'share-proof-invalid'>> {
  const proof = decodeShareProof(bytes)
  const expected = proof && computeShareKey(key, proof.index)
  if (proof === undefined || expected === undefined)
    return refuse('share-proof-invalid', 'not the proof of a member')
  return verifyKnowledge(expected, proof, memberPrefix({ ...context, index: proof.index }, expected))
    ? ok(proof.index)
    : refuse('share-proof-invalid', `the proof of member ${proof.index} does not verify`)
}

function memberPrefix({ networkId, uuid, index }: ReturnMemberContext, key: Point): string {
  return `psephos/return-member/1|${toHex(networkId)}|${uuid}|${index}|${pointToHex(key)}|`
}
