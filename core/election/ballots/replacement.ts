/**
 * Signs and verifies *replacements*. A replacement travels beside a voter's further ballot, and names the
 * ballot that it replaces. So a ballot that a node held back no longer fits once another ballot counts (T27).
 *
 * Belenios has no such thing, and an archive has no replacements. The signature is a Schnorr proof like that
 * of a ballot (specification 4.16), but its text has a tag of its own. A ballot's id covers its election.
 */

import { toHex } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { decodeProof, encodeProof } from '../formats/compact.ts'
import { proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'
import type { AnyBallot } from '../question-types.ts'
import type { BallotRefusal } from '../types.ts'
import { refuseBallot } from './rejection.ts'
import { ballotId } from './tracker.ts'

/** A voter's statement that a ballot replaces another one. */
export interface BallotReplacement {
  /** The id of the ballot that counts until then. */
  readonly replaced: Uint8Array
  /** Challenge and response, each in 32 big-endian bytes. */
  readonly signature: Uint8Array
}

function signedPrefix(ballot: AnyBallot, replaced: Uint8Array): string {
  const parts = [ballot.credential, ballotId(ballot), replaced].map(toHex).join('|')
  return `psephos/replacement/1|${parts}|`
}

/**
 * Signs that `ballot` replaces the ballot with the id `replaced`. `secret` belongs to the ballot's
 * credential.
 */
export function signReplacement(
  ballot: AnyBallot,
  replaced: Uint8Array,
  secret: bigint,
  random: Random,
): BallotReplacement {
  return {
    replaced,
    signature: encodeProof(proveKnowledge(secret, signedPrefix(ballot, replaced), random)),
  }
}

/** Verifies that the holder of a ballot's credential signed its replacement. */
export function verifyReplacement(
  ballot: AnyBallot,
  { replaced, signature }: BallotReplacement,
): Result<void, BallotRefusal> {
  const key = decodePoint(ballot.credential)
  // Decoding refuses scalars that are not reduced, from which a stranger could derive further transactions.
  const proof = decodeProof(signature)
  const isSigned =
    key.ok && proof !== undefined && verifyKnowledge(key.value, proof, signedPrefix(ballot, replaced))
  const detail = 'the voter has not signed that this ballot replaces the other one'
  return isSigned ? ok(undefined) : refuseBallot('bad-signature', detail)
}
