/**
 * Encodes and decodes the compact form of ballots. It uses SSZ (Simple Serialize), takes about 40 % of the
 * size of the JSON, and converts to and from JSON without loss.
 *
 *     Ballot  uuid: List[byte, 64], electionHash: Bytes32, credential: Bytes32,
 *             answers: List[Answer, 64], signature: Proof
 *     Answer  choices: List[Choice, 512], overallProof: List[Proof, 514],
 *             blankProof: List[Vector[Proof, 2], 1]
 *     Choice  alpha: Bytes32, beta: Bytes32, proofs: Vector[Proof, 2]
 *     Proof   challenge: uint256, response: uint256
 *
 * A ballot's length depends only on the election, not on how the voter voted (T35). Each value has only one
 * encoding (T05), because the decoder checks every offset and requires scalars below q.
 */

import { fromUtf8, littleEndian, utf8 } from '../../base/bytes.ts'
import { lazyProperties } from '../../base/lazy-properties.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { ORDER, POINT_BYTES, SCALAR_BYTES } from '../../crypto/group.ts'
import { MAX_BALLOT_BYTES, MAX_CHOICES, MAX_QUESTIONS, MAX_UUID_LENGTH } from '../limits.ts'
import type { Ballot, EncryptedAnswer, Proof } from '../types.ts'

const PROOF_BYTES: number = 2 * SCALAR_BYTES
const CHOICE_BYTES: number = 2 * POINT_BYTES + 2 * PROOF_BYTES
const ORDER_TOP = Number(ORDER >> 248n)
/**
 * Sizes of the fixed part of a ballot and of an answer. In SSZ, the fixed part holds the fixed-size values
 * and the offsets of the variable-size values.
 */
const FIXED_BYTES = 136
const FIXED_ANSWER_BYTES = 12
/**
 * Position of the field that holds the offset of the answers. This field follows the uuid's offset, the
 * election's hash and the credential.
 */
const ANSWERS_OFFSET_AT = 68
export const UUID_AT: number = FIXED_BYTES
export const CREDENTIAL_AT: number = 4 + POINT_BYTES

/** Encodes a ballot. Each individual proof and blank proof must have exactly two branches. */
export function encodeBallot({ uuid, electionHash, credential, answers, signature }: Ballot): Uint8Array {
  const uuidBytes = utf8(uuid)
  const parts = answers.map(encodeAnswer)
  const listAt = FIXED_BYTES + uuidBytes.length + 4 * parts.length
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, listAt))
  const view = new DataView(bytes.buffer)

  view.setUint32(0, FIXED_BYTES, true)
  bytes.set(electionHash, 4)
  bytes.set(credential, CREDENTIAL_AT)
  view.setUint32(ANSWERS_OFFSET_AT, FIXED_BYTES + uuidBytes.length, true)
  writeProofs(view, ANSWERS_OFFSET_AT + 4, [signature])
  bytes.set(uuidBytes, FIXED_BYTES)

  let at = listAt
  for (const [i, part] of parts.entries()) {
    view.setUint32(FIXED_BYTES + uuidBytes.length + 4 * i, at - FIXED_BYTES - uuidBytes.length, true)
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

function encodeAnswer(answer: EncryptedAnswer): Uint8Array {
  const { choices, individualProofs, overallProof, blankProof = [] } = answer
  const overallAt = FIXED_ANSWER_BYTES + CHOICE_BYTES * choices.length
  const blankAt = overallAt + PROOF_BYTES * overallProof.length
  const bytes = new Uint8Array(blankAt + PROOF_BYTES * blankProof.length)
  const view = new DataView(bytes.buffer)

  for (const [i, at] of [FIXED_ANSWER_BYTES, overallAt, blankAt].entries()) view.setUint32(4 * i, at, true)
  for (const [i, { alpha, beta }] of choices.entries()) {
    const at = FIXED_ANSWER_BYTES + CHOICE_BYTES * i
    bytes.set(alpha, at)
    bytes.set(beta, at + POINT_BYTES)
    writeProofs(view, at + 2 * POINT_BYTES, individualProofs[i]!)
  }
  writeProofs(view, overallAt, overallProof)
  writeProofs(view, blankAt, blankProof)
  return bytes
}

function writeProofs(view: DataView, from: number, proofs: readonly Proof[]): void {
  let at = from
  for (const { challenge, response } of proofs)
    for (const scalar of [challenge, response])
      for (let word = 0n; word < 4n; word++, at += 8) view.setBigUint64(at, scalar >> (64n * word), true)
}

/**
 * Decodes a ballot from its compact form. Its points and proofs are not verified. Never throws. The bytes
 * must not change afterwards, because proofs are converted to numbers only when they are first read.
 *
 * This function does not use the SSZ library, whose decoder was too slow: it was the second-largest cost per
 * ballot, after verifying the proofs.
 */
export function decodeBallot(bytes: Uint8Array): Result<Ballot, CodedError<'ballot-malformed'>> {
  if (bytes.length > MAX_BALLOT_BYTES)
    return refuse('ballot-malformed', `${bytes.length} bytes, at most ${MAX_BALLOT_BYTES}`)
  if (bytes.length < FIXED_BYTES)
    return refuse('ballot-malformed', `${bytes.length} bytes, at least ${FIXED_BYTES}`)

  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const uuidAt = view.getUint32(0, true)
  const answersAt = view.getUint32(ANSWERS_OFFSET_AT, true)
  const uuidBytes = answersAt - FIXED_BYTES
  if (uuidAt !== FIXED_BYTES || answersAt > bytes.length || uuidBytes < 0 || uuidBytes > MAX_UUID_LENGTH)
    return refuse('ballot-malformed', 'the offsets of its parts are wrong')
  const uuid = fromUtf8(bytes.subarray(uuidAt, answersAt))
  if (uuid === undefined) return refuse('ballot-malformed', 'the uuid is not text')

  const answers = readAnswers({ bytes, view }, answersAt, bytes.length)
  if (typeof answers === 'string') return refuse('ballot-malformed', answers)
  const signatureAt = ANSWERS_OFFSET_AT + 4
  if (!areReduced(view, signatureAt, 1)) return refuse('ballot-malformed', UNREDUCED)

  const electionHash = bytes.slice(4, 4 + POINT_BYTES)
  const credential = bytes.slice(CREDENTIAL_AT, ANSWERS_OFFSET_AT)
  const ballot = { uuid, electionHash, credential, answers }
  return ok(withSignature(ballot, () => ({ signature: readProof(view, signatureAt) })))
}

/** Returns the length of the uuid of the ballot that starts at offset `at`. It is meaningless if the ballot is malformed. */
export function uuidLengthAt(bytes: Uint8Array, at: number): number {
  // Reading the offset's lowest byte is enough, because the offset is below 256 even with the longest uuid.
  return (bytes[at + ANSWERS_OFFSET_AT] ?? 0) - UUID_AT
}

const withSignature = lazyProperties<Pick<Ballot, 'signature'>>('signature')
type Proofs = Required<Omit<EncryptedAnswer, 'choices'>>
const withProofs = lazyProperties<Omit<Proofs, 'blankProof'>>('individualProofs', 'overallProof')
const withBlankProofs = lazyProperties<Proofs>('individualProofs', 'overallProof', 'blankProof')

type DecodeFailure = typeof MISSHAPEN | typeof UNREDUCED
const MISSHAPEN = 'the offsets or lengths of its answers are wrong'
const UNREDUCED = 'a scalar is not reduced modulo the order'

interface Source {
  readonly bytes: Uint8Array
  readonly view: DataView
}

/**
 * Reads the SSZ list of answers, which consists of the answers' offsets followed by the answers without gaps.
 */
function readAnswers(source: Source, from: number, to: number): readonly EncryptedAnswer[] | DecodeFailure {
  if (from === to) return []
  if (to - from < 4) return MISSHAPEN
  const { view } = source
  const first = view.getUint32(from, true)
  const count = first / 4
  if (!Number.isInteger(count) || count < 1 || count > MAX_QUESTIONS || first > to - from) return MISSHAPEN

  const answers: EncryptedAnswer[] = []
  let start = from + first
  for (let i = 1; i <= count; i++) {
    const end = i === count ? to : from + view.getUint32(from + 4 * i, true)
    if (end < start || end > to) return MISSHAPEN
    const answer = readAnswer(source, start, end)
    if (typeof answer === 'string') return answer
    answers.push(answer)
    start = end
  }
  return answers
}

function readAnswer({ bytes, view }: Source, from: number, to: number): EncryptedAnswer | DecodeFailure {
  if (to - from < FIXED_ANSWER_BYTES || view.getUint32(from, true) !== FIXED_ANSWER_BYTES) return MISSHAPEN

  const choicesAt = from + FIXED_ANSWER_BYTES
  const overallAt = from + view.getUint32(from + 4, true)
  const blankAt = from + view.getUint32(from + 8, true)
  const choiceCount = countParts(choicesAt, overallAt, CHOICE_BYTES, MAX_CHOICES)
  const overallCount = countParts(overallAt, blankAt, PROOF_BYTES, MAX_CHOICES + 2)
  const blankCount = countParts(blankAt, to, 2 * PROOF_BYTES, 1)
  if (choiceCount === undefined || overallCount === undefined || blankCount === undefined) return MISSHAPEN

  let isReduced = areReduced(view, overallAt, overallCount + 2 * blankCount)
  const choices: { readonly alpha: Uint8Array; readonly beta: Uint8Array }[] = []
  for (let at = choicesAt; at < overallAt; at += CHOICE_BYTES) {
    const betaAt = at + POINT_BYTES
    const proofsAt = betaAt + POINT_BYTES
    choices.push({ alpha: bytes.slice(at, betaAt), beta: bytes.slice(betaAt, proofsAt) })
    isReduced &&= areReduced(view, proofsAt, 2)
  }
  if (!isReduced) return UNREDUCED

  const proofs = (): Proofs => ({
    individualProofs: choices.map((_, i) =>
      readProofs(view, choicesAt + i * CHOICE_BYTES + 2 * POINT_BYTES, 2),
    ),
    overallProof: readProofs(view, overallAt, overallCount),
    blankProof: readProofs(view, blankAt, 2 * blankCount),
  })
  return blankCount === 0 ? withProofs({ choices }, proofs) : withBlankProofs({ choices }, proofs)
}

/**
 * Counts the parts of `size` bytes between two offsets. Undefined unless the result is a whole number from 0
 * to `limit`.
 */
function countParts(from: number, to: number, size: number, limit: number): number | undefined {
  const count = (to - from) / size
  return Number.isInteger(count) && count >= 0 && count <= limit ? count : undefined
}

function readProofs(view: DataView, at: number, count: number): readonly Proof[] {
  return Array.from({ length: count }, (_, i) => readProof(view, at + i * PROOF_BYTES))
}

function readProof(view: DataView, at: number): Proof {
  return { challenge: littleEndian(view, at), response: littleEndian(view, at + SCALAR_BYTES) }
}

/**
 * Whether all scalars in a run of consecutive proofs are below q. `proofs` is the number of proofs. Comparing
 * a scalar's highest byte is nearly always enough.
 */
function areReduced(view: DataView, from: number, proofs: number): boolean {
  for (let at = from; at < from + proofs * PROOF_BYTES; at += SCALAR_BYTES)
    if (view.getUint8(at + SCALAR_BYTES - 1) >= ORDER_TOP && littleEndian(view, at) >= ORDER) return false
  return true
}
