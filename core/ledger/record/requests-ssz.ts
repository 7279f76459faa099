/** Encodes the registrars' acts and requests, and the field `requests` of a record. */
import { concat, equalBytes, utf8 } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import * as ssz from '../../base/ssz/index.ts'
import { sha256 } from '../../crypto/hash.ts'
import * as limits from '../limits.ts'
import { hashesUpTo, recordCodec, recordsUpTo } from '../schemas.ts'
import type { PlanChange } from '../types/changes.ts'
import type { DisposalAct } from '../types/disposal.ts'
import type { PaperTotals } from '../types/paper.ts'
import type * as types from '../types/requests.ts'
import { CHANGE_REASON, decodePlanChange, encodePlanChange, isPlanChange, REGISTRARS } from './changes-ssz.ts'
import { DOSSIER_EVIDENCE } from './disposal-ssz.ts'
import { COUNTS, PAPER_DETAILS } from './paper-details.ts'

const ID_DOMAIN = utf8('psephos/request/1')
const TOTALS_DOMAIN = utf8('psephos/totals/1')
/** The first byte of the first act that is no change of plans. Those have the bytes from 1 on. */
const FIRST_NUMBER = 32
/** The first byte of a declaration with `acceptsDifference`. */
const ACCEPTING_NUMBER = 64
/** The first bytes of hidden paper totals, and of those with an opening. */
const HIDDEN_TOTALS_NUMBER = 65
const OPEN_TOTALS_NUMBER = 66

export const LOTS: ssz.SszSchema<readonly types.Lot[]> = recordsUpTo<types.Lot>(limits.MAX_QUESTIONS, {
  question: ssz.UINT16,
  order: ssz.listOf(ssz.UINT16, limits.MAX_ANSWERS),
})
const SEAT_CHANGE: ssz.SszFields<Omit<types.SuccessionAct, 'kind'>> = {
  office: ssz.oneOf('office', ['administrator', 'registrar', 'trustee'] as const, 1),
  leaving: ssz.BYTES32,
  joining: ssz.BYTES32,
}

const createActBodyCodec = <T extends object>(fields: ssz.SszFields<Omit<T, 'kind'>>): ssz.SszCodec<object> =>
  recordCodec<object>(limits.MAX_TRANSACTION_BYTES, fields)
const VOTERS = hashesUpTo(limits.MAX_STRIKES)
const STRIKE = createActBodyCodec<types.Strike>({ voters: VOTERS, step: ssz.UINT32 })

const TOTALS_FIELDS = { ballots: ssz.UINT32, counts: COUNTS, details: ssz.optional(PAPER_DETAILS) }
const SEALABLE_TOTALS = ssz.container<PaperTotals>({
  ...TOTALS_FIELDS,
  sealed: ssz.optional(ssz.container({ ballots: ssz.UINT32, weight: ssz.BIG_UINT64 })),
})
/** The bytes of paper totals in hashes and envelopes, from protocol version 7 on. */
export const TOTALS_CODEC: ssz.SszCodec<PaperTotals> = ssz.codecOf(
  SEALABLE_TOTALS,
  limits.MAX_TRANSACTION_BYTES,
)
const HIDDEN_TOTALS = createActBodyCodec<Omit<types.HiddenTotalsAct, 'totals'>>({
  hash: ssz.BYTES32,
  envelope: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES),
})
const OPEN_TOTALS = createActBodyCodec<Required<types.TotalsAct>>({
  opening: ssz.container({ salt: ssz.BYTES32, envelopeHash: ssz.BYTES32 }),
  totals: SEALABLE_TOTALS,
})
/** Stands in if totals with sealed ballots are only compared, because the older form lacks that field. */
const NO_OPENING = { salt: new Uint8Array(32), envelopeHash: new Uint8Array(32) }

type OtherKind = Exclude<types.Act, PlanChange>['kind']

/** The body of each other act. The order gives the first byte, so never change it. */
const BODIES: Readonly<Record<OtherKind, ssz.SszCodec<object>>> = {
  roll: createActBodyCodec<types.RollAct>({ step: ssz.UINT32 }),
  strike: STRIKE,
  ticketStrike: STRIKE,
  totals: createActBodyCodec<Omit<types.TotalsAct, 'opening'>>({
    totals: ssz.container<Omit<PaperTotals, 'sealed'>>(TOTALS_FIELDS),
  }),
  release: createActBodyCodec<types.CountRelease>({ figures: ssz.BYTES32 }),
  declare: createActBodyCodec<Omit<types.DeclarationAct, 'acceptsDifference'>>({
    figures: ssz.BYTES32,
    lots: LOTS,
  }),
  succeed: createActBodyCodec<types.SuccessionAct>(SEAT_CHANGE),
  unstrike: createActBodyCodec<types.Unstrike>({ voters: VOTERS, tickets: VOTERS, step: ssz.UINT32 }),
  dispose: createActBodyCodec<DisposalAct>({
    figures: ssz.BYTES32,
    evidence: ssz.optional(DOSSIER_EVIDENCE),
  }),
}
const KINDS = Object.keys(BODIES) as readonly OtherKind[]

export function encodeRegistrarAct(act: types.Act): Uint8Array {
  if (isPlanChange(act)) return encodePlanChange(act)
  if (act.kind === 'totals') {
    if (act.totals === undefined)
      return concat(Uint8Array.of(HIDDEN_TOTALS_NUMBER), HIDDEN_TOTALS.encode(act))
    if (act.opening ?? act.totals.sealed)
      return concat(Uint8Array.of(OPEN_TOTALS_NUMBER), OPEN_TOTALS.encode({ opening: NO_OPENING, ...act }))
  }

  const number = isDeclarationAcceptingDifference(act)
    ? ACCEPTING_NUMBER
    : FIRST_NUMBER + KINDS.indexOf(act.kind)
  return concat(Uint8Array.of(number), BODIES[act.kind].encode(act))
}

function decodeRegistrarAct(bytes: Uint8Array): types.Act {
  const acceptsDifference = bytes[0] === ACCEPTING_NUMBER
  const totals = { [HIDDEN_TOTALS_NUMBER]: HIDDEN_TOTALS, [OPEN_TOTALS_NUMBER]: OPEN_TOTALS }[bytes[0] ?? 0]
  const kind = acceptsDifference ? 'declare' : totals ? 'totals' : KINDS[(bytes[0] ?? 0) - FIRST_NUMBER]
  if (kind === undefined) return decodePlanChange(bytes)

  const body = (totals ?? BODIES[kind]).decode(bytes.slice(1))
  if (!body.ok) throw new ssz.SszDecodeError(body.error.detail)
  const act = { kind, ...body.value }
  return (acceptsDifference ? { ...act, acceptsDifference } : act) as types.Act
}

export function isSameRegistrarAct(a: types.Act, b: types.Act): boolean {
  return a.kind === b.kind && equalBytes(encodeRegistrarAct(a), encodeRegistrarAct(b))
}

export function isDeclarationAcceptingDifference(act: types.Act): boolean {
  return act.kind === 'declare' && act.acceptsDifference === true
}

/** Whether a request for this act must state a public reason. */
export function needsPublicReason(act: types.Act): boolean {
  return (
    isPlanChange(act) ||
    act.kind === 'unstrike' ||
    act.kind === 'dispose' ||
    isDeclarationAcceptingDifference(act)
  )
}

export function isStrikeOffAct(act: types.Act): act is types.Strike {
  return act.kind === 'strike' || act.kind === 'ticketStrike'
}

export function isAgreedAsWhole(act: types.Act): act is types.WholeAct {
  return !isStrikeOffAct(act) && act.kind !== 'roll'
}

const ACT = ssz.converted(ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES), encodeRegistrarAct, decodeRegistrarAct)
const WHOLE_ACT = ssz.converted<types.WholeAct, types.Act>(
  ACT,
  (act) => act,
  (act) => {
    if (!isAgreedAsWhole(act)) throw new ssz.SszDecodeError(`the act "${act.kind}" does not wait in a record`)
    return act
  },
)

export const WHOLE_REQUEST: ssz.SszSchema<types.Request> = ssz.container({
  parts: recordsUpTo<types.RequestPart>(limits.MAX_REQUEST_PARTS, {
    uuid: ssz.textUpTo(limits.MAX_UUID_LENGTH),
    act: ACT,
  }),
  reason: CHANGE_REASON,
  expiresAt: ssz.SAFE_UINT64,
})
const { encode } = ssz.codecOf(WHOLE_REQUEST, limits.MAX_TRANSACTION_BYTES)

/** Computes the 32 bytes that identify a request in the records of all its elections. */
export const requestId: (request: types.Request) => Uint8Array = memoize((request) =>
  sha256(concat(ID_DOMAIN, encode({ ...request, parts: request.parts.map(reduceToHashes) }))),
)

/**
 * Gives hidden and open totals one form, so that their signatures add up only if the totals fit the hash. Leaves
 * out the evidence for a disposal, because each signer has its own.
 */
function reduceToHashes(part: types.RequestPart): types.RequestPart {
  const { uuid, act } = part
  if (act.kind === 'dispose') return { uuid, act: withoutEvidence(act) }
  if (act.kind !== 'totals') return part
  if (act.totals === undefined) return { uuid, act: { ...act, envelope: sha256(act.envelope) } }
  if (act.opening === undefined) return part

  const { salt, envelopeHash } = act.opening
  return { uuid, act: { kind: act.kind, hash: hashTotals(uuid, salt, act.totals), envelope: envelopeHash } }
}

/** Returns an act as it waits in a record, where it is the same for all signers. */
export function withoutEvidence<A extends types.Act>(act: A): A | DisposalAct {
  return act.kind === 'dispose' ? { kind: act.kind, figures: act.figures } : act
}

/** Computes the salted hash of an election's paper totals. */
export function hashTotals(uuid: string, salt: Uint8Array, totals: PaperTotals): Uint8Array {
  return sha256(concat(TOTALS_DOMAIN, sha256(uuid), salt, TOTALS_CODEC.encode(totals)))
}

export const REQUESTS: ssz.SszSchema<types.Requests> = ssz.constant({
  waiting: ssz.listOf(
    ssz.constant<types.WaitingRequest>({
      id: ssz.BYTES32,
      act: WHOLE_ACT,
      reason: CHANGE_REASON,
      expiresAt: ssz.SAFE_UINT64,
      elections: ssz.UINT16,
      asker: ssz.BYTES32,
      signers: REGISTRARS,
      retracted: REGISTRARS,
    }),
    limits.MAX_LISTED_REQUESTS,
  ),
  spent: recordsUpTo(limits.MAX_LISTED_REQUESTS, { id: ssz.BYTES32, expiresAt: ssz.UINT64 }),
  strikes: recordsUpTo(2 + limits.MAX_REQUEST_MS / limits.STRIKE_LAPSE_STEP_MS, {
    lapsesAt: ssz.UINT64,
    voters: ssz.UINT32,
  }),
  strikeSteps: ssz.listOf(ssz.UINT32, limits.MAX_REGISTRARS),
  successions: recordsUpTo<types.Succession>(limits.MAX_SUCCESSIONS, {
    ...SEAT_CHANGE,
    name: ssz.textUpTo(limits.MAX_NAME_BYTES),
    time: ssz.UINT64,
    signers: REGISTRARS,
  }),
})
