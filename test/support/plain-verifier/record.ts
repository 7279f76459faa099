/**
 * An election's record and ceremony ("State root and proofs"). The interfaces name only the fields that are
 * read.
 */
import { demand, type Hex } from './basics.ts'
import {
  boolean,
  byteList,
  bytes,
  container,
  fixedLength,
  hexList,
  list,
  type PlainSszType,
  text,
  uint,
} from './ssz.ts'

type List<T> = readonly T[]

export type PlainParty = Readonly<{ publicKey: Hex }>
type PaperDetails = Readonly<{ weight: number; invalid: List<number>; numbers: List<Hex> }>
export type PlainPaperTotals = Readonly<{
  ballots: number
  counts: List<List<number>>
  details?: PaperDetails
}>
export type PlainRollEntry = Readonly<{ credential: Hex; weight: number }>

export type PlainChangeRequest = Readonly<{ change: Hex; reason: string; expiresAt: number }>

/** What registrars sign from protocol version 5 on. An act is its kind's byte and its body. */
export type PlainRequest = Readonly<{
  parts: List<{ uuid: string; act: Hex }>
  reason: string
  expiresAt: number
}>
/** When registrars made an act, and with the signatures of which seats. */
export type PlainAgreed = Readonly<{ time: number; signers: List<number> }>
export type PlainLot = Readonly<{ question: number; order: List<number> }>
export type PlainDeclaration = PlainAgreed & Readonly<{ lots: List<PlainLot>; reason: string }>
export type PlainSuccession = PlainAgreed & Readonly<{ office: number; leaving: Hex; joining: Hex }>

export type PlainReturnKey = Readonly<{ coefficients: List<Hex>; ephemeral: Hex; shares: List<Hex> }>

export interface PlainDraft {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly questions: List<{
    question: string
    answers: List<string>
    blank: boolean
    min: number
    max: number
  }>
  readonly administratorName: List<string>
  readonly credentialAuthorityName: List<string>
  readonly registrars: List<Hex>
  readonly registrarThreshold: number
  readonly mandatoryTrustees: List<PlainParty>
  readonly trustees: List<PlainParty>
  readonly trusteeThreshold: number
  readonly closesAt: number
}

export interface PlainRecord {
  readonly draft: PlainDraft
  readonly administrator: Hex
  readonly phase: number
  readonly ceremonyRoot: Hex
  readonly roll: List<{ hash: Hex; root: Hex; voters: number; totalWeight: number; signers: List<Hex> }>
  readonly electionKey: List<Hex>
  readonly electionHash: List<Hex>
  readonly board: List<{ hash: Hex; height: number }>
  readonly ballotsRoot: Hex
  readonly ballots: number
  readonly countingRoot: Hex
  readonly voted: number
  readonly votedWeight: number
  readonly tally: List<Hex>
  readonly result: List<List<List<number>>>
  readonly mixing: List<{ shuffles: List<{ owner: number; hash: Hex; signature: Hex }>; votes: List<Hex> }>
  readonly safeguards: List<{
    draftedAt: number
    rollSteps: List<number>
    signatureSteps: List<number>
    shuffleSteps: List<{ owner: number; step: number }>
    factorProofs: List<{ owner: number; proof: Hex }>
    agreement: List<{ totals: PlainPaperTotals }>
  }>
  readonly annex?: List<{ companion: List<{ text: string }>; details: List<List<PaperDetails>> }>
  readonly review?: List<{ accepted: List<{ outcome: List<{ pieces: List<Hex> }> }> }>
  readonly returnKey?: List<PlainReturnKey>
  readonly course?: List<{ closesAt: List<number>; eligible: List<{ voters: number; totalWeight: number }> }>
  readonly changes?: List<{ made: List<PlainAgreed & { request: PlainChangeRequest; ballots: number }> }>
  readonly ending?: List<{
    revision: number
    release: List<PlainAgreed>
    count: List<{ begunAt: number }>
    totals: List<PlainAgreed>
    declaration: List<PlainDeclaration>
  }>
  readonly requests?: List<{ successions: List<PlainSuccession> }>
  readonly reconciliation?: List<{
    struckWeight: number
    isAccepted: boolean
    sealed: List<{ ballots: number; weight: number }>
  }>
  readonly secrecy?: List<{
    isAcceptedWithRoll: boolean
    acceptedPaper: List<number>
    opened: List<PlainAgreed>
  }>
  readonly unstrikes?: List<List<PlainAgreed>>
}

export interface PlainCeremony {
  readonly attempt: number
  readonly members: List<{
    place: number
    certificate: List<Hex>
    commitment: List<Hex>
    dealing: List<{ polynomial: Hex }>
    key: List<Hex>
  }>
  readonly mandatory: List<{ commitment: List<Hex>; key: List<Hex> }>
}

const [u8, u16, u32, u64, b32, b64] = [uint(1), uint(2), uint(4), uint(8), bytes(32), bytes(64)]
const optional = <T>(type: PlainSszType<T>) => list(type, 1)
const parties = list(container({ name: text(192), publicKey: b32 }), 256)
const counts = list(list(u64, 512), 64)
const byRegistrar = list(u32, 32)
const signers = list(b32, 32)

export const ROLL_ENTRY: PlainSszType<PlainRollEntry> = container({ credential: b32, weight: u64 })
export const PAPER_TOTALS: PlainSszType<PlainPaperTotals> = container({ ballots: u32, counts })
const details = container({ weight: u64, invalid: list(u64, 64), numbers: list(hexList(245761), 64) })
export const DETAILED_TOTALS: PlainSszType<PlainPaperTotals> = container({ ballots: u32, counts, details })

export const TOTALS_ACT: PlainSszType<Omit<PlainPaperTotals, 'details'> & { details: List<PaperDetails> }> =
  container({
    ballots: u32,
    counts,
    details: optional(details),
  })

export const SEALABLE_TOTALS: PlainSszType<
  Omit<PlainPaperTotals, 'details'> & {
    details: List<PaperDetails>
    sealed: List<{ ballots: number; weight: number }>
  }
> = container({
  ballots: u32,
  counts,
  details: optional(details),
  sealed: optional(container({ ballots: u32, weight: u64 })),
})

export const DRAFT: PlainSszType<PlainDraft> = container({
  uuid: text(64),
  name: text(1024),
  description: text(8192),
  questions: list(
    container({ question: text(1024), answers: list(text(1024), 256), blank: boolean, min: u16, max: u16 }),
    64,
  ),
  administratorName: optional(text(1024)),
  credentialAuthorityName: optional(text(1024)),
  registrars: list(b32, 32),
  registrarThreshold: u16,
  mandatoryTrustees: parties,
  trustees: parties,
  trusteeThreshold: u16,
  opensAt: u64,
  closesAt: u64,
})

const rollProgress = container({
  registrar: b32,
  hash: b32,
  isWeighted: boolean,
  chunks: u16,
  received: u16,
  chunksRoot: b32,
  signers,
})

const paper = container({
  strikesRoot: b32,
  lists: byRegistrar,
  named: u32,
  struck: u32,
  withdrawn: u32,
  leftOut: u32,
  totals: list(container({ registrar: u16, number: u32, totals: PAPER_TOTALS }), 32),
})

const mixing = container({
  numbersRoot: b32,
  turn: u16,
  deadline: u64,
  shuffles: list(container({ owner: u16, hash: b32, signature: b64 }), 256),
  faults: list(container({ owner: u16, kind: u8, times: u32 }), 768),
  publications: list(container({ owner: u16, hash: b32, parts: u16, digest: b32 }), 256),
  votes: optional(hexList(491520)),
})

const safeguards = container({
  draftedAt: u64,
  rollSteps: byRegistrar,
  signatureSteps: byRegistrar,
  mixingSteps: list(u32, 256),
  shuffleSteps: list(container({ owner: u16, step: u32 }), 256),
  factorProofs: list(container({ owner: u16, proof: b64 }), 256),
  minute: u64,
  minuteFrom: u32,
  agreement: optional(container({ totals: PAPER_TOTALS, numbers: byRegistrar })),
})

const recordFields = {
  draft: DRAFT,
  administrator: b32,
  phase: u8,
  ceremonyRoot: b32,
  rolls: list(rollProgress, 32),
  roll: optional(
    container({
      registrar: b32,
      hash: b32,
      root: b32,
      isWeighted: boolean,
      voters: u32,
      totalWeight: u64,
      signers,
    }),
  ),
  electionKey: optional(b32),
  electionHash: optional(b32),
  board: optional(container({ hash: b32, height: u32 })),
  ballotsRoot: b32,
  ballots: u32,
  idsRoot: b32,
  countingRoot: b32,
  voted: u32,
  votedWeight: u64,
  tally: optional(hexList(65536)),
  decryptions: list(container({ owner: u16, decryption: byteList(65536) }), 256),
  result: optional(counts),
  reason: optional(text(2048)),
  paper: optional(paper),
  mixing: optional(mixing),
  // Not decoded, because only the empty list is accepted. Its root does not depend on the type of its
  // element.
  tickets: optional(byteList(2 ** 25)),
  safeguards: optional(safeguards),
}

const annex = container({
  companion: optional(container({ text: text(122880) })),
  details: list(optional(details), 33),
  pieces: optional(container({ ids: list(optional(b32), 128), own: u16 })),
})

const course = container({
  awaitsOpening: boolean,
  openedAt: optional(u64),
  closesAt: optional(u64),
  reopenUntil: optional(u64),
  heldUntil: optional(u64),
  eligible: optional(container({ voters: u32, totalWeight: u64 })),
  cancelledAt: optional(u64),
  successor: optional(text(64)),
})

export const REQUEST: PlainSszType<PlainChangeRequest> = container({
  change: hexList(65),
  reason: text(300),
  expiresAt: u64,
})
const signed = { request: REQUEST, signers: list(u8, 32) }
const changes = container({
  made: list(container({ ...signed, time: u64, ballots: u32, weight: u64, hadBallot: boolean }), 4168),
  pending: list(container({ ...signed, retracted: list(u8, 32) }), 2560),
  acts: byRegistrar,
  signedSpares: list(b32, 32),
  unusedSpares: list(u32, 2000),
  leftOut: u32,
  standstills: list(container({ from: u64, to: u64 }), 256),
  unlistedStandstills: u32,
})

const work = container({
  kind: u8,
  owner: u16,
  step: u32,
  pieces: list(b32, 4096),
  missing: list(u16, 4096),
  announced: optional(container({ hash: b32, signature: b64, factorProof: optional(b64) })),
  outcome: optional(container({ hash: b32, length: u64, counts, pieces: list(b32, 512) })),
})
const review = container({
  arriving: list(work, 256),
  waiting: list(work, 256),
  accepted: list(work, 514),
  findings: list(container({ validator: b32, subject: b32, outcome: b32 }), 256),
  attempts: list(container({ owner: u16, times: u16, pausedUntil: u64 }), 256),
})

export const RETURN_KEY: PlainSszType<PlainReturnKey> = container({
  coefficients: list(b32, 256),
  ephemeral: b32,
  shares: list(b32, 256),
})

const act = hexList(262144)
const seats = list(u8, 32)
const agreed = { time: u64, signers: seats }
export const LOTS: PlainSszType<List<PlainLot>> = list(
  container({ question: u16, order: list(u16, 256) }),
  64,
)
export const WHOLE_REQUEST: PlainSszType<PlainRequest> = container({
  parts: list(container({ uuid: text(64), act }), 512),
  reason: text(300),
  expiresAt: u64,
})

const ending = container({
  electorates: optional(u16),
  revision: u32,
  awaits: optional(u8),
  calmAt: optional(u64),
  release: optional(container(agreed)),
  count: optional(container({ begunAt: u64, failsAt: u64 })),
  unfinishedStrikes: optional(u32),
  totals: optional(container(agreed)),
  declaration: optional(container({ ...agreed, lots: LOTS, reason: text(300) })),
  failedIn: optional(u8),
  cause: optional(text(8192)),
  withdrawals: optional(list(container({ question: u16, answer: u16, candidate: optional(u16) }), 64)),
})

const waiting = container({
  id: b32,
  act,
  reason: text(300),
  expiresAt: u64,
  elections: u16,
  asker: b32,
  signers: seats,
  retracted: seats,
})
const requests = container({
  waiting: list(waiting, 2 ** 20),
  spent: list(container({ id: b32, expiresAt: u64 }), 2 ** 20),
  strikes: list(container({ lapsesAt: u64, voters: u32 }), 98),
  strikeSteps: byRegistrar,
  successions: list(container({ office: u8, leaving: b32, joining: b32, name: text(192), ...agreed }), 64),
})

const reconciliation = container({
  struckWeight: u64,
  hasNoDeadline: boolean,
  isAccepted: boolean,
  sealed: optional(container({ ballots: u32, weight: u64 })),
})
const secrecy = container({
  acceptingSeats: seats,
  isAcceptedWithRoll: boolean,
  acceptedPaper: optional(u32),
  sealedPaper: optional(container({ ballots: u32, weight: u64 })),
  sealedCount: optional(container({ tally: hexList(65536), board: container({ hash: b32, height: u32 }) })),
  emptyResultAt: optional(u64),
  opened: optional(container(agreed)),
})
const unstrikes = list(container({ id: b32, ...agreed }), 1024)

const withAnnex = { ...recordFields, annex: optional(annex) }
const withCourse = { ...withAnnex, course: optional(course) }
const withChanges = { ...withCourse, changes: optional(changes) }
const withReview = { ...withChanges, review: optional(review) }
const withReturnKey = { ...withReview, returnKey: optional(RETURN_KEY) }
const withEnding = { ...withReturnKey, ending: optional(ending) }
const withRequests = { ...withEnding, requests: optional(requests) }
const withReconciliation = { ...withRequests, reconciliation: optional(reconciliation) }
const withUnstrikes = { ...withReconciliation, unstrikes: optional(unstrikes) }
const withSecrecy = { ...withUnstrikes, secrecy: optional(secrecy) }
/** A record ends after its last field that is not empty. */
const FORMS = [
  recordFields,
  withAnnex,
  withCourse,
  withChanges,
  withReview,
  withReturnKey,
  withEnding,
  withRequests,
  withReconciliation,
  withUnstrikes,
  withSecrecy,
  { ...withSecrecy, votersRoot: optional(b32) },
]
const formOf = (record: PlainRecord) =>
  FORMS.findLast((form) => Object.keys(form).every((key) => key in record))!

/** The record of an election with `safeguards` and without tickets. */
export const RECORD: PlainSszType<PlainRecord> = {
  root: (record) => container(formOf(record)).root(record as never),
  decode(encoded) {
    const offset = u32.decode(encoded.subarray(0, 4))
    const fields = FORMS.find((form) => fixedLength(Object.values(form)) === offset)
    demand(fields, 'the election is older than protocol version 4')
    const record = container(fields).decode(encoded)
    demand(record.tickets.length === 0, 'the election has tickets')
    return record
  },
} as PlainSszType<PlainRecord>

const member = container({
  place: u16,
  certificate: optional(hexList(128)),
  commitment: optional(b32),
  dealing: optional(container({ polynomial: hexList(8320), sharesRoot: b32, transaction: b32 })),
  key: optional(hexList(160)),
})

export const CEREMONY: PlainSszType<PlainCeremony> = container({
  attempt: u16,
  step: u8,
  deadline: u64,
  members: list(member, 256),
  faults: list(container({ place: u16, attempt: u16, kind: u8, other: optional(u16) }), 256),
  mandatory: list(container({ commitment: optional(b32), key: optional(hexList(512)) }), 256),
})
