/**
 * Encodes and decodes transactions.
 *
 * On the wire and in blocks, a transaction begins with one byte for its kind. The rest depends on the kind:
 * - a ballot: its compact form;
 * - a *wrapped* ballot: a replacement (the replaced ballot's id and the 64-byte signature), a limit proof (its
 *   length in two bytes, little-endian, and the proof), or both, and then the compact form;
 * - evidence or a `mixingPiece`: its SSZ encoding;
 * - any other kind: a 64-byte signature, then the SSZ encoding of the body.
 *
 * The bytes that the author signs have a different layout: domain tag, network id, kind, SSZ encoding of the
 * body (T15). docs/specification/transactions.md describes both layouts, and test vectors pin them.
 *
 * Protocol version 4 adds fields to seven kinds. A transaction that has such a field is in its *longer form*,
 * and begins with a different byte. A transaction without such a field is encoded as in older versions.
 * Version 5 adds a third form of `rollSignature`, for a signature that has a fingerprint. Version 7 adds a
 * fourth, for one that accepts disclosures.
 */

import { assert } from '../../base/assert.ts'
import { concat, utf8 } from '../../base/bytes.ts'
import { ok, refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { sha256 } from '../../crypto/hash.ts'
import { SIGNATURE_BYTES } from '../../crypto/signatures.ts'
import { ballotId } from '../../election/ballots/tracker.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../election/formats/ballot-bytes.ts'
import type { AnyBallot } from '../../election/question-types.ts'
import { PIECE_BYTES } from '../../election/rules/limits.ts'
import type { RollEntry } from '../../election/types.ts'
import * as limits from '../limits.ts'
import { COMPANION } from '../record/annex.ts'
import { CHANGE_REASON, REQUEST, SPARES } from '../record/changes-ssz.ts'
import { COUNTS, PAPER_DETAILS } from '../record/paper-details.ts'
import { DRAFT, FACTOR_PROOF, PAPER_TOTALS, RETURN_KEY } from '../record/record.ts'
import { WHOLE_REQUEST } from '../record/requests-ssz.ts'
import { OUTCOME } from '../record/review-ssz.ts'
import { hashesUpTo, recordCodec } from '../schemas.ts'
import { decodeEquivocation, encodeEquivocation } from '../state/evidence-ssz.ts'
import { MEASURE } from '../state/measure.ts'
import { ENTRY_BYTES, packRollEntries, unpackRollEntries } from '../state/roll.ts'
import type { PaperTotals } from '../types.ts'
import type { Transaction, TransactionKind, TransactionOf } from './transaction.ts'

export type Unsigned<T> = T extends { signature: Uint8Array } ? Omit<T, 'signature'> : never
/**
 * A transaction that carries its author's signature. This excludes ballots, which have the voter's Belenios
 * signature instead, and evidence and a `mixingPiece`, which have no author.
 */
export type AuthoredTransaction = Extract<Transaction, { readonly signature: Uint8Array }>
export type UnsignedTransaction = Unsigned<Transaction>

const SIGNING_DOMAIN = utf8('psephos/transaction/1')
const ID_DOMAIN = utf8('psephos/transaction-id/1')

/** The first byte of each kind. It is never 0, so that a buffer of zeros is not a valid transaction. */
const NUMBERS: Readonly<Record<TransactionKind, number>> = {
  draft: 1,
  trusteeKey: 2,
  rollChunk: 3,
  rollSignature: 4,
  ballot: 5,
  partialDecryption: 6,
  ceremonyCertificate: 7,
  ceremonyCommitment: 8,
  ceremonyDealing: 9,
  ceremonyKey: 10,
  ceremonyComplaint: 11,
  evidence: 12,
  motion: 13,
  approval: 14,
  acceptance: 15,
  rollStrike: 16,
  paperTotals: 17,
  mixingPart: 18,
  ticketStrike: 19,
  ticketShuffle: 20,
  ticketDecryption: 21,
  change: 29,
  draftWithdrawal: 30,
  filePiece: 31,
  mixingPiece: 32,
  finding: 33,
  returnKey: 34,
  request: 35,
  hold: 51,
}
/** The first byte of each longer form. */
const LONGER_NUMBERS = {
  rollChunk: 22,
  rollSignature: 23,
  motion: 24,
  mixingPart: 25,
  partialDecryption: 26,
  draft: 27,
  paperTotals: 28,
} as const
type LongerKind = keyof typeof LONGER_NUMBERS

/** The first byte of a ballot with a replacement. */
const REPLACING = 36
/** The first byte of a ballot with a limit proof, and of one that also has a replacement. */
const LIMITED = 49
const REPLACING_LIMITED = 50
/** The first byte of a `rollSignature` with a fingerprint. */
const SEALED_SIGNATURE_NUMBER = 37
/** The first byte of a `rollSignature` with `acceptsDisclosure`. */
const ACCEPTING_SIGNATURE_NUMBER = 48
const ID_BYTES = 32

const FORMS = [
  ...Object.entries(NUMBERS),
  ...Object.entries(LONGER_NUMBERS),
  ...[REPLACING, LIMITED, REPLACING_LIMITED].map((number) => ['ballot', number] as const),
  ['rollSignature', SEALED_SIGNATURE_NUMBER] as const,
  ['rollSignature', ACCEPTING_SIGNATURE_NUMBER] as const,
]
const KIND_BY_NUMBER = new Map(FORMS.map(([kind, number]) => [number, kind as TransactionKind]))
assert(KIND_BY_NUMBER.size === FORMS.length, 'no two forms begin with the same byte')

type Body<K extends TransactionKind> = Omit<TransactionOf<K>, 'kind' | 'signature'>
const createTransactionBodyCodec = <T extends object>(fields: ssz.SszFields<NoInfer<T>>): ssz.SszCodec<T> =>
  recordCodec<T>(limits.MAX_TRANSACTION_BYTES - 1 - SIGNATURE_BYTES, fields)

const UUID = ssz.textUpTo(limits.MAX_UUID_LENGTH)
/**
 * The first fields of several kinds of transaction: OFFICE for registrars' transactions, BATCH for work on a
 * batch of tickets, and ACT for steps of the key ceremony.
 */
const OFFICE = { uuid: UUID, registrar: ssz.BYTES32 }
const BATCH = { uuid: UUID, trustee: ssz.BYTES32, batch: ssz.UINT32, step: ssz.UINT16 }
const ACT = { uuid: UUID, trustee: ssz.BYTES32, attempt: ssz.UINT16 }

/**
 * The same bytes as `List[{credential: Bytes32, weight: uint64}, CHUNK_ENTRIES]`. The library is several
 * times slower at encoding and decoding such a list.
 */
const ROLL_ENTRIES: ssz.SszSchema<readonly RollEntry[]> = ssz.converted(
  ssz.bytesUpTo(limits.CHUNK_ENTRIES * ENTRY_BYTES),
  packRollEntries,
  (bytes) => {
    if (bytes.length % ENTRY_BYTES !== 0) throw new ssz.SszDecodeError('a roll entry is cut short')
    return unpackRollEntries(bytes)
  },
)
const ROLL_CHUNK = {
  ...OFFICE,
  rollHash: ssz.BYTES32,
  isWeighted: ssz.BOOLEAN,
  index: ssz.UINT16,
  count: ssz.UINT16,
  entries: ROLL_ENTRIES,
}
const ROLL_SIGNATURE = { ...OFFICE, rollHash: ssz.BYTES32 }
const MOTION = { validator: ssz.BYTES32, decisions: ssz.UINT32, measure: MEASURE }
const MIXING_PART = {
  uuid: UUID,
  trustee: ssz.BYTES32,
  hash: ssz.BYTES32,
  index: ssz.UINT16,
  content: ssz.bytesUpTo(limits.MAX_MIXING_PART_BYTES),
}
const MIXING_PIECE: ssz.SszCodec<Body<'mixingPiece'>> = createTransactionBodyCodec({
  uuid: UUID,
  owner: ssz.UINT16,
  step: ssz.UINT32,
  index: ssz.UINT16,
  content: MIXING_PART.content,
})
const PARTIAL_DECRYPTION = {
  uuid: UUID,
  trustee: ssz.BYTES32,
  decryption: ssz.bytesUpTo(limits.MAX_DECRYPTION_BYTES),
}

/** The schema of a step. A transaction without the property `step` is encoded with step 0. */
const STEP: ssz.SszSchema<number | undefined> = ssz.converted<number | undefined, number>(
  ssz.UINT32,
  (step) => step ?? 0,
  (step) => (step === 0 ? undefined : step),
)

/** The schema of a roll's spares. A signature without the property `spares` has an empty list. */
const ANY_SPARES = ssz.converted<readonly number[] | undefined, readonly number[]>(
  SPARES,
  (spares) => spares ?? [],
  (spares) => (spares.length === 0 ? undefined : spares),
)

/** Declares an optional property that a longer form always has. */
function asOptionalPropertySchema<V>(schema: ssz.SszSchema<V>): ssz.SszSchema<V | undefined> {
  return schema as ssz.SszSchema<V | undefined>
}

const LONGER_BODIES: {
  readonly [K in LongerKind]: ssz.SszCodec<Omit<Body<K>, 'fingerprint' | 'acceptsDisclosure'>>
} = {
  rollChunk: createTransactionBodyCodec({ ...ROLL_CHUNK, step: STEP }),
  rollSignature: createTransactionBodyCodec({ ...ROLL_SIGNATURE, step: STEP, spares: ANY_SPARES }),
  motion: createTransactionBodyCodec({ ...MOTION, step: STEP }),
  mixingPart: createTransactionBodyCodec({
    ...MIXING_PART,
    step: STEP,
    factorProof: ssz.optional(FACTOR_PROOF),
  }),
  partialDecryption: createTransactionBodyCodec({
    ...PARTIAL_DECRYPTION,
    factorProof: asOptionalPropertySchema(FACTOR_PROOF),
  }),
  draft: createTransactionBodyCodec({
    draft: DRAFT,
    administrator: ssz.BYTES32,
    companion: asOptionalPropertySchema(COMPANION),
  }),
  paperTotals: createTransactionBodyCodec({
    ...OFFICE,
    number: ssz.UINT32,
    totals: ssz.container<Omit<PaperTotals, 'sealed'>>({
      ballots: ssz.UINT32,
      counts: COUNTS,
      details: asOptionalPropertySchema(PAPER_DETAILS),
    }),
  }),
}

type SignatureCodec = ssz.SszCodec<Omit<Body<'rollSignature'>, 'acceptsDisclosure'>>
const SEALED_SIGNATURE: SignatureCodec = createTransactionBodyCodec({
  ...ROLL_SIGNATURE,
  step: STEP,
  spares: ANY_SPARES,
  fingerprint: asOptionalPropertySchema(ssz.BYTES32),
})
const ACCEPTING_SIGNATURE: SignatureCodec = createTransactionBodyCodec({
  ...ROLL_SIGNATURE,
  step: STEP,
  spares: ANY_SPARES,
  fingerprint: ssz.optional(ssz.BYTES32),
})
const SIGNATURE_FORMS: Readonly<Record<number, SignatureCodec>> = {
  [SEALED_SIGNATURE_NUMBER]: SEALED_SIGNATURE,
  [ACCEPTING_SIGNATURE_NUMBER]: ACCEPTING_SIGNATURE,
}

type ShortBody<K extends TransactionKind> = K extends LongerKind
  ? Omit<Body<K>, 'step' | 'factorProof' | 'companion' | 'spares' | 'fingerprint' | 'acceptsDisclosure'>
  : Body<K>

const BODIES: { readonly [K in AuthoredTransaction['kind']]: ssz.SszCodec<ShortBody<K>> } = {
  draft: createTransactionBodyCodec({ draft: DRAFT, administrator: ssz.BYTES32 }),
  rollChunk: createTransactionBodyCodec(ROLL_CHUNK),
  rollSignature: createTransactionBodyCodec(ROLL_SIGNATURE),
  returnKey: createTransactionBodyCodec({ ...OFFICE, key: RETURN_KEY }),
  change: createTransactionBodyCodec({ ...OFFICE, request: REQUEST, isRetraction: ssz.BOOLEAN }),
  request: createTransactionBodyCodec({
    registrar: ssz.BYTES32,
    request: WHOLE_REQUEST,
    isRetraction: ssz.BOOLEAN,
  }),
  draftWithdrawal: createTransactionBodyCodec({
    uuid: UUID,
    administrator: ssz.BYTES32,
    reason: CHANGE_REASON,
  }),
  hold: createTransactionBodyCodec({
    uuid: UUID,
    holder: ssz.BYTES32,
    number: ssz.UINT16,
    isLifting: ssz.BOOLEAN,
    reason: CHANGE_REASON,
  }),
  filePiece: createTransactionBodyCodec({
    uuid: UUID,
    administrator: ssz.BYTES32,
    index: ssz.UINT16,
    content: ssz.bytesUpTo(PIECE_BYTES),
  }),
  rollStrike: createTransactionBodyCodec({
    ...OFFICE,
    credentials: hashesUpTo(limits.MAX_STRIKES),
  }),
  ticketStrike: createTransactionBodyCodec({
    ...OFFICE,
    tickets: hashesUpTo(limits.MAX_BATCH_TICKETS),
  }),
  ticketShuffle: createTransactionBodyCodec({
    ...BATCH,
    tickets: hashesUpTo(limits.MAX_BATCH_TICKETS),
    shuffle: ssz.bytesUpTo(limits.MAX_TICKET_SHUFFLE_BYTES),
  }),
  ticketDecryption: createTransactionBodyCodec({
    ...BATCH,
    decryption: ssz.bytesUpTo(limits.MAX_TICKET_DECRYPTION_BYTES),
    credentials: hashesUpTo(limits.MAX_BATCH_TICKETS),
  }),
  paperTotals: createTransactionBodyCodec({ ...OFFICE, number: ssz.UINT32, totals: PAPER_TOTALS }),
  partialDecryption: createTransactionBodyCodec(PARTIAL_DECRYPTION),
  mixingPart: createTransactionBodyCodec(MIXING_PART),
  finding: createTransactionBodyCodec({
    uuid: UUID,
    validator: ssz.BYTES32,
    subject: ssz.BYTES32,
    outcome: ssz.optional(OUTCOME),
  }),
  trusteeKey: createTransactionBodyCodec({ ...ACT, key: ssz.bytesUpTo(limits.MAX_TRUSTEE_KEY_BYTES) }),
  ceremonyCertificate: createTransactionBodyCodec({
    ...ACT,
    certificate: ssz.fixedBytes(limits.CERTIFICATE_BYTES),
  }),
  ceremonyCommitment: createTransactionBodyCodec({ ...ACT, commitment: ssz.BYTES32 }),
  ceremonyDealing: createTransactionBodyCodec({
    ...ACT,
    polynomial: ssz.bytesUpTo(limits.MAX_POLYNOMIAL_BYTES),
    shares: ssz.listOf(ssz.bytesUpTo(limits.MAX_SHARE_BYTES), limits.MAX_TRUSTEES),
  }),
  ceremonyKey: createTransactionBodyCodec({ ...ACT, key: ssz.fixedBytes(limits.MEMBER_KEY_BYTES) }),
  ceremonyComplaint: createTransactionBodyCodec({
    ...ACT,
    dealer: ssz.UINT16,
    share: ssz.bytesUpTo(limits.MAX_SHARE_BYTES),
    branch: ssz.vectorOf(ssz.BYTES32, limits.TRUSTEES_DEPTH + 1),
    complaint: ssz.fixedBytes(limits.COMPLAINT_BYTES),
  }),
  motion: createTransactionBodyCodec(MOTION),
  approval: createTransactionBodyCodec({ validator: ssz.BYTES32, motion: ssz.BYTES32 }),
  acceptance: createTransactionBodyCodec({ validator: ssz.BYTES32, decided: ssz.UINT64 }),
}

/** Whether transactions of this kind carry their author's signature. */
export function isAuthoredTransaction(transaction: Transaction): transaction is AuthoredTransaction {
  return transaction.kind in BODIES
}

function hasKindLongerEncoding(kind: TransactionKind): kind is LongerKind {
  return kind in LONGER_NUMBERS
}

/** Whether a transaction has a field that protocol version 4 added. */
export function needsLongerTransactionEncoding(body: Transaction | UnsignedTransaction): boolean {
  if (body.kind === 'draft') return body.companion !== undefined
  if (body.kind === 'paperTotals') return body.totals.details !== undefined
  if (body.kind === 'rollSignature' && (body.spares ?? []).length > 0) return true
  if (!hasKindLongerEncoding(body.kind)) return false
  const { step = 0, factorProof } = body as { readonly step?: number; readonly factorProof?: Uint8Array }
  return step > 0 || factorProof !== undefined
}

/** Returns the first byte of a transaction and the SSZ of its body. */
function encodeKindAndBody(body: UnsignedTransaction): readonly [Uint8Array, Uint8Array] {
  const { kind } = body
  if (body.kind === 'rollSignature' && body.acceptsDisclosure)
    return [Uint8Array.of(ACCEPTING_SIGNATURE_NUMBER), ACCEPTING_SIGNATURE.encode(body)]
  if (body.kind === 'rollSignature' && body.fingerprint !== undefined)
    return [Uint8Array.of(SEALED_SIGNATURE_NUMBER), SEALED_SIGNATURE.encode(body)]
  if (!hasKindLongerEncoding(kind) || !needsLongerTransactionEncoding(body))
    return [encodeTransactionKind(kind), BODIES[kind].encode(body as never)]
  return [Uint8Array.of(LONGER_NUMBERS[kind]), LONGER_BODIES[kind].encode(body as never)]
}

function encodeTransactionKind(kind: TransactionKind): Uint8Array {
  return Uint8Array.of(NUMBERS[kind])
}

export function encodeTransactionForSigning(networkId: Uint8Array, body: UnsignedTransaction): Uint8Array {
  assert(networkId.length === 32, 'a network id has 32 bytes')
  return concat(SIGNING_DOMAIN, networkId, ...encodeKindAndBody(body))
}

export function encodeTransaction(transaction: Transaction): Uint8Array {
  if (transaction.kind === 'ballot') return encodeBallotTransaction(transaction)
  if (transaction.kind === 'evidence')
    return concat(encodeTransactionKind('evidence'), encodeEquivocation(transaction))
  if (transaction.kind === 'mixingPiece')
    return concat(encodeTransactionKind('mixingPiece'), MIXING_PIECE.encode(transaction))

  assert(transaction.signature.length === SIGNATURE_BYTES, 'a signature has 64 bytes')
  const [firstByte, body] = encodeKindAndBody(transaction)
  return concat(firstByte, transaction.signature, body)
}

function encodeBallotTransaction({ ballot, replacement, limitProof }: TransactionOf<'ballot'>): Uint8Array {
  const [bare, limited] = replacement ? [REPLACING, REPLACING_LIMITED] : [NUMBERS.ballot, LIMITED]
  const parts: Uint8Array[] = [Uint8Array.of(limitProof ? limited : bare)]
  if (replacement) {
    const { replaced, signature } = replacement
    assert(replaced.length === ID_BYTES && signature.length === SIGNATURE_BYTES, 'a replacement has its size')
    parts.push(replaced, signature)
  }
  if (limitProof) {
    assert(limitProof.length < 2 ** 16, "a limit proof's length fits two bytes")
    parts.push(Uint8Array.of(limitProof.length, limitProof.length >> 8), limitProof)
  }
  return concat(...parts, encodeAnyBallot(ballot))
}

export function isEncodedBallot(transaction: Uint8Array): boolean {
  return transaction[0] === NUMBERS.ballot || isWrapped(transaction)
}

function isWrapped(transaction: Uint8Array): boolean {
  return transaction[0] === REPLACING || hasLimitProof(transaction)
}

function hasLimitProof(transaction: Uint8Array): boolean {
  return transaction[0] === LIMITED || transaction[0] === REPLACING_LIMITED
}

function replacementEndOf(transaction: Uint8Array): number {
  return transaction[0] === REPLACING || transaction[0] === REPLACING_LIMITED
    ? 1 + ID_BYTES + SIGNATURE_BYTES
    : 1
}

/** Returns the offset of a ballot's compact form in its transaction: after the kind, any replacement and any proof. */
export function ballotOffsetOf(transaction: Uint8Array): number {
  const at = replacementEndOf(transaction)
  return hasLimitProof(transaction) ? at + 2 + (transaction[at] ?? 0) + 256 * (transaction[at + 1] ?? 0) : at
}

/** Returns a view of the ballot's compact form within its transaction. */
export function encodedBallot(transaction: Uint8Array): Uint8Array {
  return transaction.subarray(ballotOffsetOf(transaction))
}

/** Completes the decoding of a transaction whose ballot is decoded. */
export function toBallotTransaction(bytes: Uint8Array, ballot: AnyBallot): TransactionOf<'ballot'> {
  if (!isWrapped(bytes)) return { kind: 'ballot', ballot }

  const copy = (from: number, to: number): Uint8Array => new Uint8Array(bytes.subarray(from, to))
  const end = replacementEndOf(bytes)
  return {
    kind: 'ballot',
    ballot,
    ...(end > 1 && { replacement: { replaced: copy(1, 1 + ID_BYTES), signature: copy(1 + ID_BYTES, end) } }),
    ...(hasLimitProof(bytes) && { limitProof: copy(end + 2, ballotOffsetOf(bytes)) }),
  }
}

export const decodeTransaction: ssz.SszDecode<Transaction> = (bytes) => {
  if (bytes.length > limits.MAX_TRANSACTION_BYTES)
    return refuse('malformed', `${bytes.length} bytes, at most ${limits.MAX_TRANSACTION_BYTES}`)
  const kind = KIND_BY_NUMBER.get(bytes[0] ?? 0)
  if (kind === undefined) return refuse('malformed', `no kind of transaction is numbered ${bytes[0] ?? 'so'}`)

  if (kind === 'ballot') return decodeBallotTransaction(bytes)
  if (kind === 'evidence') {
    const equivocation = decodeEquivocation(bytes.slice(1))
    return equivocation.ok ? ok({ kind, ...equivocation.value }) : equivocation
  }
  if (kind === 'mixingPiece') {
    const piece = MIXING_PIECE.decode(bytes.slice(1))
    return piece.ok ? ok({ kind, ...piece.value }) : piece
  }
  return decodeAuthoredTransaction(kind, bytes)
}

type DecodeResult = ReturnType<ssz.SszDecode<Transaction>>

function decodeBallotTransaction(bytes: Uint8Array): DecodeResult {
  if (bytes.length > ballotOffsetOf(bytes) + limits.MAX_BALLOT_BYTES)
    return refuse('malformed', `a ballot of more than ${limits.MAX_BALLOT_BYTES} bytes`)

  const ballot = decodeAnyBallot(encodedBallot(bytes))
  return ballot.ok ? ok(toBallotTransaction(bytes, ballot.value)) : refuse('malformed', ballot.error.detail)
}

function decodeAuthoredTransaction(kind: AuthoredTransaction['kind'], bytes: Uint8Array): DecodeResult {
  if (bytes.length < 1 + SIGNATURE_BYTES) return refuse('malformed', 'too short for a signature')

  const isLonger = hasKindLongerEncoding(kind) && bytes[0] === LONGER_NUMBERS[kind]
  const codec = SIGNATURE_FORMS[bytes[0] ?? 0] ?? (isLonger ? LONGER_BODIES[kind] : BODIES[kind])
  const body = codec.decode(bytes.slice(1 + SIGNATURE_BYTES))
  if (!body.ok) return body

  const transaction = { kind, ...body.value, signature: bytes.slice(1, 1 + SIGNATURE_BYTES) } as Transaction
  if (transaction.kind === 'rollSignature' && bytes[0] === ACCEPTING_SIGNATURE_NUMBER)
    return ok({ ...transaction, acceptsDisclosure: true })
  if (isLonger && !needsLongerTransactionEncoding(transaction))
    return refuse('malformed', 'the longer form of a transaction that does not need it')
  return ok(transaction)
}

/**
 * Computes the 32-byte id of a transaction: for a ballot that is not wrapped its Belenios id, otherwise
 * SHA-256 of a domain tag and the encoded transaction. So an id always covers all bytes of its transaction, and a
 * copy with a missing or false proof never has the id of the honest transaction.
 */
export function transactionId(transaction: Transaction): Uint8Array {
  if (transaction.kind === 'ballot' && !transaction.replacement && !transaction.limitProof)
    return ballotId(transaction.ballot)
  return hashTransactionBytes(encodeTransaction(transaction))
}

/** Returns the id of an encoded, wrapped ballot; undefined for any other transaction. */
export function computeWrappedTransactionId(transaction: Uint8Array): Uint8Array | undefined {
  return isWrapped(transaction) ? hashTransactionBytes(transaction) : undefined
}

function hashTransactionBytes(transaction: Uint8Array): Uint8Array {
  return sha256(concat(ID_DOMAIN, transaction))
}
