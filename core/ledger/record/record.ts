/**
 * Defines the SSZ encoding of an election's record. The record's `hash_tree_root` is a leaf of the state's
 * Merkle tree. Proofs and the stored state contain the encoded record.
 */

import type { ContainerType } from '@chainsafe/ssz'
import { assert } from '../../base/assert.ts'
import { bigEndian, toBigEndian } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { SIGNATURE_BYTES } from '../../crypto/signatures.ts'
import { FACTOR_PROOF_BYTES } from '../../election/limits.ts'
import type { ReturnKey } from '../../election/return-codes/key.ts'
import * as limits from '../limits.ts'
import { hashesUpTo, optionalRecord, recordsUpTo } from '../schemas.ts'
import type {
  ElectionDraft,
  ElectionRecord,
  Mixing,
  MixingFaultKind,
  Paper,
  PaperTotals,
  Party,
  Phase,
  Safeguards,
  TicketBatch,
  Tickets,
} from '../types.ts'
import { ANNEX, type AnnexedRecord, fromAnnexedRecord, toAnnexedRecord } from './annex.ts'
import { CHANGES, COURSE } from './changes-ssz.ts'
import { DISPOSAL } from './disposal-ssz.ts'
import { ENDING, RECONCILIATION, SECRECY, UNSTRIKES, withReasonText } from './ending-ssz.ts'
import { COUNTS } from './paper-details.ts'
import { QUESTIONS } from './questions-ssz.ts'
import { REQUESTS } from './requests-ssz.ts'
import { REVIEW } from './review-ssz.ts'

const TEXT = ssz.textUpTo(limits.MAX_TEXT_BYTES)
const PARTIES: ssz.SszSchema<readonly Party[]> = recordsUpTo<Party>(limits.MAX_TRUSTEES, {
  name: ssz.textUpTo(limits.MAX_NAME_BYTES),
  publicKey: ssz.BYTES32,
})

/** The fields of a draft. Encode only drafts that `checkDraft` has accepted. */
export const DRAFT_FIELDS: ssz.SszFields<ElectionDraft> = {
  uuid: ssz.textUpTo(limits.MAX_UUID_LENGTH),
  name: TEXT,
  description: ssz.textUpTo(limits.MAX_DESCRIPTION_BYTES),
  questions: QUESTIONS,
  administratorName: ssz.optional(TEXT),
  credentialAuthorityName: ssz.optional(TEXT),
  registrars: hashesUpTo(limits.MAX_REGISTRARS),
  registrarThreshold: ssz.UINT16,
  mandatoryTrustees: PARTIES,
  trustees: PARTIES,
  trusteeThreshold: ssz.UINT16,
  opensAt: ssz.UINT64,
  closesAt: ssz.UINT64,
}
export const DRAFT: ssz.SszSchema<ElectionDraft> = ssz.constant(DRAFT_FIELDS)
export const draftCodec: ssz.SszCodec<ElectionDraft> = ssz.codecOf(DRAFT, limits.MAX_DRAFT_BYTES)

/** Paper totals without their details. A record has the details in its annex. */
export const PAPER_TOTALS: ssz.SszSchema<PaperTotals> = ssz.container<
  Omit<PaperTotals, 'details' | 'sealed'>
>({
  ballots: ssz.UINT32,
  counts: COUNTS,
})

/** Each phase is encoded as its index, so never reorder this list. */
const PHASES: readonly Phase[] = ['draft', 'frozen', 'open', 'decrypting', 'tallied', 'abandoned', 'sorting']
const SIGNERS = hashesUpTo(limits.MAX_REGISTRARS)
const BY_REGISTRAR = ssz.listOf(ssz.UINT32, limits.MAX_REGISTRARS)

const FIELDS: ssz.SszFields<Omit<AnnexedRecord, LaterField>> = {
  draft: DRAFT,
  administrator: ssz.BYTES32,
  phase: ssz.oneOf('phase', PHASES),
  ceremonyRoot: ssz.BYTES32,
  rolls: recordsUpTo(limits.MAX_REGISTRARS, {
    registrar: ssz.BYTES32,
    hash: ssz.BYTES32,
    isWeighted: ssz.BOOLEAN,
    chunks: ssz.UINT16,
    received: ssz.UINT16,
    chunksRoot: ssz.BYTES32,
    signers: SIGNERS,
  }),
  roll: optionalRecord({
    registrar: ssz.BYTES32,
    hash: ssz.BYTES32,
    root: ssz.BYTES32,
    isWeighted: ssz.BOOLEAN,
    voters: ssz.UINT32,
    totalWeight: ssz.BIG_UINT64,
    signers: SIGNERS,
  }),
  electionKey: ssz.optional(ssz.BYTES32),
  electionHash: ssz.optional(ssz.BYTES32),
  board: optionalRecord({ hash: ssz.BYTES32, height: ssz.UINT32 }),
  ballotsRoot: ssz.BYTES32,
  ballots: ssz.UINT32,
  idsRoot: ssz.BYTES32,
  countingRoot: ssz.BYTES32,
  voted: ssz.UINT32,
  votedWeight: ssz.BIG_UINT64,
  tally: ssz.optional(ssz.bytesUpTo(limits.MAX_TALLY_BYTES)),
  decryptions: recordsUpTo(limits.MAX_TRUSTEES, {
    owner: ssz.UINT16,
    decryption: ssz.bytesUpTo(limits.MAX_DECRYPTION_BYTES),
  }),
  result: ssz.optional(COUNTS),
  reason: ssz.optional(ssz.textUpTo(limits.MAX_REASON_BYTES)),
}

const PAPER: ssz.SszSchema<Paper> = ssz.container({
  strikesRoot: ssz.BYTES32,
  lists: BY_REGISTRAR,
  named: ssz.UINT32,
  struck: ssz.UINT32,
  withdrawn: ssz.UINT32,
  leftOut: ssz.UINT32,
  totals: recordsUpTo(limits.MAX_REGISTRARS, {
    registrar: ssz.UINT16,
    number: ssz.UINT32,
    totals: PAPER_TOTALS,
  }),
})

/** Each kind of fault is encoded as its index, so never reorder this list. */
const MIXING_FAULTS: readonly MixingFaultKind[] = ['silent', 'false-shuffle', 'false-decryption']
const MIXING: ssz.SszSchema<Mixing> = ssz.container({
  numbersRoot: ssz.BYTES32,
  turn: ssz.UINT16,
  deadline: ssz.UINT64,
  shuffles: recordsUpTo(limits.MAX_TRUSTEES, {
    owner: ssz.UINT16,
    hash: ssz.BYTES32,
    signature: ssz.fixedBytes(SIGNATURE_BYTES),
  }),
  faults: recordsUpTo(MIXING_FAULTS.length * limits.MAX_TRUSTEES, {
    owner: ssz.UINT16,
    kind: ssz.oneOf('kind of fault', MIXING_FAULTS),
    times: ssz.UINT32,
  }),
  publications: recordsUpTo(limits.MAX_TRUSTEES, {
    owner: ssz.UINT16,
    hash: ssz.BYTES32,
    parts: ssz.UINT16,
    digest: ssz.BYTES32,
  }),
  votes: ssz.optional(ssz.bytesUpTo(limits.MAX_VOTES_BYTES)),
})

const TICKETS: ssz.SszSchema<Tickets> = ssz.container({
  entriesRoot: ssz.BYTES32,
  lists: BY_REGISTRAR,
  named: ssz.UINT32,
  waiting: ssz.UINT32,
  absent: ssz.UINT32,
  opened: ssz.UINT32,
  batches: ssz.UINT32,
  open: recordsUpTo<TicketBatch>(limits.MAX_OPEN_BATCHES, {
    number: ssz.UINT32,
    exchange: ssz.UINT32,
    tickets: hashesUpTo(limits.MAX_BATCH_TICKETS),
    ballots: hashesUpTo(limits.MAX_BATCH_TICKETS),
    lists: hashesUpTo(limits.MAX_BATCH_TICKETS * limits.MAX_REGISTRARS),
    strikers: ssz.UINT32,
    ciphertexts: ssz.bytesUpTo(64 * limits.MAX_BATCH_TICKETS),
    shuffles: recordsUpTo(limits.MAX_TRUSTEES, { owner: ssz.UINT16, transaction: ssz.BYTES32 }),
    decryptions: recordsUpTo(limits.MAX_TRUSTEES, {
      owner: ssz.UINT16,
      factors: ssz.bytesUpTo(32 * limits.MAX_BATCH_TICKETS),
    }),
  }),
})

export const FACTOR_PROOF: ssz.SszSchema<Uint8Array> = ssz.fixedBytes(FACTOR_PROOF_BYTES)
const SAFEGUARDS: ssz.SszSchema<Safeguards> = ssz.container({
  draftedAt: ssz.UINT64,
  rollSteps: BY_REGISTRAR,
  signatureSteps: BY_REGISTRAR,
  mixingSteps: ssz.listOf(ssz.UINT32, limits.MAX_TRUSTEES),
  shuffleSteps: recordsUpTo(limits.MAX_TRUSTEES, { owner: ssz.UINT16, step: ssz.UINT32 }),
  factorProofs: recordsUpTo(limits.MAX_TRUSTEES, { owner: ssz.UINT16, proof: FACTOR_PROOF }),
  minute: ssz.UINT64,
  minuteFrom: ssz.UINT32,
  agreement: optionalRecord({ totals: PAPER_TOTALS, numbers: BY_REGISTRAR }),
})

const SCALAR: ssz.SszSchema<bigint> = ssz.converted(
  ssz.BYTES32,
  (scalar) => toBigEndian(scalar, 32),
  bigEndian,
)
export const RETURN_KEY: ssz.SszSchema<ReturnKey> = ssz.constant<ReturnKey>({
  coefficients: hashesUpTo(limits.MAX_TRUSTEES),
  ephemeral: ssz.BYTES32,
  shares: ssz.listOf(SCALAR, limits.MAX_TRUSTEES),
})

export const RECORD_FIELDS: ssz.SszFields<AnnexedRecord> = {
  ...FIELDS,
  paper: ssz.optional(PAPER),
  mixing: ssz.optional(MIXING),
  tickets: ssz.optional(TICKETS),
  safeguards: ssz.optional(SAFEGUARDS),
  annex: ssz.optional(ANNEX),
  course: ssz.optional(COURSE),
  changes: ssz.optional(CHANGES),
  review: ssz.optional(REVIEW),
  returnKey: ssz.optional(RETURN_KEY),
  ending: ssz.optional(ENDING),
  requests: ssz.optional(REQUESTS),
  reconciliation: ssz.optional(RECONCILIATION),
  unstrikes: ssz.optional(UNSTRIKES),
  secrecy: ssz.optional(SECRECY),
  votersRoot: ssz.optional(ssz.BYTES32),
  disposal: ssz.optional(DISPOSAL),
}

const FIRST_FIELDS: number = Object.keys(FIELDS).length
/**
 * Optional fields that later releases added. Absent fields at the end of this list are not encoded, so
 * records from older releases keep their bytes.
 */
const LATER_FIELDS = Object.keys(RECORD_FIELDS).slice(FIRST_FIELDS) as readonly LaterField[]
type LaterField =
  | 'paper'
  | 'mixing'
  | 'tickets'
  | 'safeguards'
  | 'annex'
  | 'course'
  | 'changes'
  | 'review'
  | 'returnKey'
  | 'ending'
  | 'requests'
  | 'reconciliation'
  | 'unstrikes'
  | 'secrecy'
  | 'votersRoot'
  | 'disposal'

/** Counts the fields in a record's encoding. */
export function countEncodedRecordFields(record: Pick<AnnexedRecord, LaterField>): number {
  return FIRST_FIELDS + 1 + LATER_FIELDS.findLastIndex((name) => record[name] !== undefined)
}

interface Form {
  readonly codec: ssz.SszCodec<AnnexedRecord>
  /**
   * The first byte of every record in this form. It identifies the form, because the SSZ encoding begins with
   * the draft's offset in little-endian order, and that equals the size of the form's fixed-size part.
   */
  readonly firstByte: number
}

/** The possible encodings ("forms") of a record. Form n includes the first n of `LATER_FIELDS`. */
const FORMS: readonly Form[] = Array.from({ length: 1 + LATER_FIELDS.length }, (_, laterCount) => {
  const fields = Object.entries(RECORD_FIELDS).slice(0, FIRST_FIELDS + laterCount)
  const schema: ssz.SszSchema<AnnexedRecord> = ssz.container(
    Object.fromEntries(fields) as ssz.SszFields<AnnexedRecord>,
  )
  const { fixedEnd } = schema.type as ContainerType<ssz.SszFields<never>>
  const codec: ssz.SszCodec<AnnexedRecord> = ssz.codecOf(schema, limits.MAX_RECORD_BYTES)
  return { codec, firstByte: fixedEnd % 256 }
})
assert(
  new Set(FORMS.map(({ firstByte }) => firstByte)).size === FORMS.length,
  'one byte tells the forms apart',
)

const selectElectionRecordCodec = (record: AnnexedRecord): ssz.SszCodec<AnnexedRecord> =>
  FORMS[countEncodedRecordFields(record) - FIRST_FIELDS]!.codec

export const encodeRecord: ssz.SszEncode<ElectionRecord> = (record) => {
  const annexed = toAnnexedRecord(record)
  return selectElectionRecordCodec(annexed).encode(annexed)
}

export const decodeRecord: ssz.SszDecode<ElectionRecord> = (bytes) => {
  const { codec } = FORMS.find(({ firstByte }) => firstByte === bytes[0]) ?? FORMS[0]!
  const record = codec.decode(bytes)
  if (!record.ok) return record
  if (record.value.ending !== undefined && record.value.reason !== undefined)
    return refuse('malformed', 'a record with an ending has a sentence')
  if (selectElectionRecordCodec(record.value) !== codec)
    return refuse('malformed', 'a last field that is there and empty')

  return fromAnnexedRecord(withReasonText(record.value))
}

export function computeElectionRecordRoot(record: ElectionRecord): Uint8Array {
  const annexed = toAnnexedRecord(record)
  return selectElectionRecordCodec(annexed).root(annexed)
}
