/**
 * Creates and verifies enrolments. To enrol, a voter's device creates the credential itself and submits only
 * the public part, so no registrar ever has the private part.
 *
 * The device adds a proof that it knows the private part (Schnorr, as in specification 4.5). The proof is
 * bound to the election and to the voter's name, so another person cannot enrol a copy of the public
 * credential. Belenios has no enrolment, but the resulting roll is an ordinary Belenios roll.
 */

import { toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { decodeProof, encodeProof } from '../formats/compact.ts'
import { proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'
import { credentialSecret, publicCredential } from './credentials.ts'

/** The entry that a voter submits. All of it is public. */
export interface Enrolment {
  /** The voter's name or number, exactly as in the list of voters. */
  readonly name: string
  readonly credential: Uint8Array
  /** 64 bytes: challenge and response. */
  readonly proof: Uint8Array
}

/**
 * An enrolment with all values as text. The properties are the fields of the submitted JSON object. In this
 * order, they are also the columns of a CSV line.
 */
export interface EnrolmentTexts {
  readonly name: string
  readonly credential: string
  readonly proof: string
}

export function enrolmentTexts({ name, credential, proof }: Enrolment): EnrolmentTexts {
  return { name, credential: toHex(credential), proof: toHex(proof) }
}

/** Creates a voter's enrolment from the private credential, which must be well-formed. */
export function createEnrolment(uuid: string, name: string, credential: string, random: Random): Enrolment {
  const secret = credentialSecret(uuid, credential)
  const point = publicCredential(secret)
  const proof = proveKnowledge(secret, enrolmentPrefix(uuid, name, point), random)
  return { name, credential: point, proof: encodeProof(proof) }
}

/**
 * Verifies that the enrolment's author knows the private credential, and made the enrolment for this election
 * and this voter name. Safe for untrusted bytes.
 */
export function verifyEnrolment(
  uuid: string,
  { name, credential, proof }: Enrolment,
): Result<void, CodedError<'enrolment-credential' | 'enrolment-proof'>> {
  const point = decodePoint(credential)
  if (!point.ok) return refuse('enrolment-credential', point.error.detail)
  if (point.value.is0())
    return refuse('enrolment-credential', 'everybody knows the secret of the neutral element')

  const decoded = decodeProof(proof)
  return decoded !== undefined &&
    verifyKnowledge(point.value, decoded, enrolmentPrefix(uuid, name, credential))
    ? ok(undefined)
    : refuse('enrolment-proof', 'the proof does not fit this credential, name and election')
}

/**
 * Builds the text that the proof hashes. The name is the only part that may contain any character, and only
 * the fixed-length commitment follows it, so the text is unambiguous.
 */
function enrolmentPrefix(uuid: string, name: string, credential: Uint8Array): string {
  return `psephos/enrolment/1|Ed25519|${uuid}|${toHex(credential)}|${name}|`
}
