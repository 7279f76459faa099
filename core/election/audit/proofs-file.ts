/**
 * Reads and writes the file that proves the decryption factors correct (`proofs/factor-proof.ts`).
 * docs/specification/counting.md defines its format. The file is stored next to an archive, because Belenios'
 * format has no place for these proofs.
 *
 * If a budget has limits, a line with each ballot's limit proof follows the JSON (`limits.ts`).
 *
 * The file needs no signature, because each proof is verified against the archive. It has a checksum only so
 * that accidental damage is not blamed on a trustee.
 */

import { fromHex, fromJson, fromUtf8, toBase64, toHex, utf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { sha256Hex } from '../../base/sha256.ts'
import { isObject } from '../../base/unknown.ts'
import { isIntegerIn } from '../formats/json.ts'
import { FACTOR_PROOF_BYTES, MAX_TRUSTEES } from '../limits.ts'
import { isUuid } from '../setup/election.ts'

const FORMAT = 'psephos-factor-proofs'
const VERSION = 1
const HASH_BYTES = 32

/**
 * Maximum length of the file's JSON. The proofs of `MAX_TRUSTEES` trustees take 40 kB; the rest is room for white
 * space.
 */
export const MAX_PROOFS_FILE_BYTES: number = 128 * 1024

export interface OwnedFactorProof {
  /** The trustee's number, from 1, as in the archive. */
  readonly owner: number
  readonly proof: Uint8Array
}

export interface FactorProofs {
  readonly uuid: string
  /** SHA-256 of the election's JSON. */
  readonly electionHash: Uint8Array
  readonly proofs: readonly OwnedFactorProof[]
}

/** The file of factor proofs. */
interface ProofsFile {
  /** The name of this format. */
  readonly format: typeof FORMAT
  /** The version of this format. */
  readonly version: typeof VERSION
  /** The uuid of the election. */
  readonly election: string
  /** The hash of the election, in hexadecimal. */
  readonly electionHash: string
  /** The `proof` of each trustee in hexadecimal. `owner` is the trustee's number in the archive. */
  readonly proofs: readonly { readonly owner: number; readonly proof: string }[]
  /** Tells a damaged file from a false proof. */
  readonly checksum: string
}

/** Returns the JSON value of the file, with the proofs sorted by the trustees' numbers. */
export function proofsJson({ uuid, electionHash, proofs }: FactorProofs): ProofsFile {
  const sorted = [...proofs].sort((a, b) => a.owner - b.owner)
  return {
    format: FORMAT,
    version: VERSION,
    election: uuid,
    electionHash: toHex(electionHash),
    proofs: sorted.map(({ owner, proof }) => ({ owner, proof: toHex(proof) })),
    checksum: computeChecksum({ uuid, electionHash, proofs: sorted }),
  }
}

/** Writes the file: compact JSON and a line feed. */
export function encodeProofsFile(proofs: FactorProofs): Uint8Array {
  return utf8(`${JSON.stringify(proofsJson(proofs))}\n`)
}

/** Writes the line of a ballot's limit proof: the tracker, a space and the proof in base64. */
export function encodeLimitLine(id: Uint8Array, proof: Uint8Array): Uint8Array {
  return utf8(`${toBase64(id)} ${toBase64(proof)}\n`)
}

/** Splits the file into its JSON and the lines of limit proofs, which most files lack. */
export function splitProofsFile(bytes: Uint8Array): {
  readonly json: Uint8Array
  readonly lines: Uint8Array
} {
  const second = bytes.indexOf(0x0a) + 1
  const hasLines = second > 0 && /^[\w+/]{43} $/.test(fromUtf8(bytes.subarray(second, second + 44)) ?? '')
  const end = hasLines ? second : bytes.length
  return { json: bytes.subarray(0, end), lines: bytes.subarray(end) }
}

/**
 * Parses the file's JSON from untrusted bytes, without verifying the proofs. If the file is refused, the error's
 * `detail` is a complete sentence.
 */
export function decodeProofsFile(file: Uint8Array): Result<FactorProofs, CodedError<'proofs-malformed'>> {
  const refuseFile = (problem: string): Result<never, CodedError<'proofs-malformed'>> =>
    refuse('proofs-malformed', `the file of proofs ${problem}`)

  const bytes = splitProofsFile(file).json
  const json = fieldsOf(bytes.length > MAX_PROOFS_FILE_BYTES ? undefined : fromJson(bytes))
  if (json.format !== FORMAT)
    return refuseFile('is damaged, or is another kind of file; export the election again')
  if (json.version !== VERSION)
    return refuseFile(`is not of version ${VERSION}; use a newer release of psephos`)

  const { election: uuid, checksum } = json
  const electionHash = parseHex(json.electionHash, HASH_BYTES)
  const proofs = parseProofList(json.proofs)
  if (typeof uuid === 'string' && isUuid(uuid) && electionHash !== undefined && proofs !== undefined) {
    const content = { uuid, electionHash, proofs }
    if (checksum === computeChecksum(content)) return ok(content)
  }
  return refuseFile('is damaged; export the election again')
}

/** Parses the list of proofs. The trustees' numbers must be in ascending order. */
function parseProofList(list: unknown): readonly OwnedFactorProof[] | undefined {
  if (!Array.isArray(list)) return undefined
  const proofs: OwnedFactorProof[] = []
  for (const { owner, proof: text } of list.map(fieldsOf)) {
    const proof = parseHex(text, FACTOR_PROOF_BYTES)
    const previous = proofs.at(-1)?.owner ?? 0
    if (proof === undefined || !isIntegerIn(owner, previous + 1, MAX_TRUSTEES)) return undefined
    proofs.push({ owner, proof })
  }
  return proofs
}

function computeChecksum({ uuid, electionHash, proofs }: FactorProofs): string {
  const owned = proofs.map(({ owner, proof }) => `${owner}:${toHex(proof)}`)
  return sha256Hex([FORMAT, VERSION, uuid, toHex(electionHash), owned.join(',')].join('|'))
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return isObject(value) ? (value as Record<string, unknown>) : {}
}

function parseHex(text: unknown, length: number): Uint8Array | undefined {
  return typeof text === 'string' ? fromHex(text, length) : undefined
}
