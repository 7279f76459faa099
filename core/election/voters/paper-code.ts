/**
 * Creates and verifies the codes that let a voter give up a credential and vote on paper instead. The voter's
 * device shows the code at a polling station, and the registrars then strike the credential off.
 *
 * The code holds the public credential and a Schnorr proof that whoever made the code knows the private
 * credential (as in specification 4.5). So only a credential's owner can give it up. The proof is bound to
 * the election and the polling station, so a code made for one station is invalid at every other station.
 * Belenios has no such codes.
 */

import { fromBase64Url, toBase64Url, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { decodeProof, encodeProof, PROOF_BYTES } from '../formats/compact.ts'
import { proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'
import { isUuid } from '../setup/election.ts'
import { credentialSecret, publicCredential } from './credentials.ts'

/** A code by which a voter gives up a credential. All fields are public. */
export interface PaperCode {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly credential: Uint8Array
  /** 64 bytes: challenge and response. */
  readonly proof: Uint8Array
}

const PREFIX = 'psephos:paper/1/'

/**
 * Makes the code by which a voter gives up a credential at a polling station. The private credential must be
 * well-formed.
 */
export function createPaperCode(
  uuid: string,
  station: string,
  credential: string,
  random: Random,
): PaperCode {
  const secret = credentialSecret(uuid, credential)
  const point = publicCredential(secret)
  const proof = proveKnowledge(secret, codePrefix(uuid, station, point), random)
  return { election: uuid, credential: point, proof: encodeProof(proof) }
}

/**
 * Verifies that the credential's owner made this code, and made it for this polling station. Safe to call
 * with untrusted input.
 */
export function verifyPaperCode(
  { election, credential, proof }: PaperCode,
  station: string,
): Result<void, CodedError<'paper-code-invalid'>> {
  const point = decodePoint(credential)
  if (!point.ok) return refuse('paper-code-invalid', point.error.detail)
  if (point.value.is0())
    return refuse('paper-code-invalid', 'everybody knows the secret of the neutral element')

  const decoded = decodeProof(proof)
  return decoded !== undefined &&
    verifyKnowledge(point.value, decoded, codePrefix(election, station, credential))
    ? ok(undefined)
    : refuse('paper-code-invalid', 'its proof does not fit this credential, election and polling station')
}

/**
 * Builds the text that the proof hashes. The station's name is the only part that may contain any character,
 * and only the fixed-length commitment follows it, so the text is unambiguous.
 */
function codePrefix(uuid: string, station: string, credential: Uint8Array): string {
  return `psephos/paper/1|Ed25519|${uuid}|${toHex(credential)}|${plainStation(station)}|`
}

/** Normalises the name of a polling station: case, spaces and full-width characters. */
export function plainStation(name: string): string {
  return name.normalize('NFKC').toLowerCase().trim().replace(/\s+/g, ' ')
}

/**
 * Writes the code as text, for a QR code: `psephos:paper/1/UUID/CREDENTIAL/PROOF`. Credential and proof are
 * in base64url without padding (RFC 4648, section 5).
 */
export function paperCodeText({ election, credential, proof }: PaperCode): string {
  return `${PREFIX}${election}/${toBase64Url(credential)}/${toBase64Url(proof)}`
}

/** Whether a text begins like a code for voting on paper. The rest may still be malformed. */
export function isPaperCode(text: string): boolean {
  return text.trimStart().startsWith(PREFIX)
}

/**
 * Parses the text of a code, but does not verify its proof. Ignores spaces and line breaks, which copying may
 * have added.
 */
export function parsePaperCode(copied: string): Result<PaperCode, CodedError<'paper-code-invalid'>> {
  const text = copied.replace(/\s+/g, '')
  const [election = '', point, response, ...more] = text.slice(PREFIX.length).split('/')
  const credential = fromBase64Url(point, POINT_BYTES)
  const proof = fromBase64Url(response, PROOF_BYTES)

  const isWhole = text.startsWith(PREFIX) && isUuid(election) && more.length === 0
  if (isWhole && credential !== undefined && proof !== undefined) return ok({ election, credential, proof })
  return refuse(
    'paper-code-invalid',
    `a code for voting on paper has the form ${PREFIX}UUID/CREDENTIAL/PROOF`,
  )
}
