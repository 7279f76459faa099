/**
 * The one transaction by which several registrars act, from protocol version 5 on. A request names an act for
 * one election, or for several members of a poll or series. It expires, and a registrar can retract its
 * signature until the act is made.
 *
 *   R1  A signature counts in each named election in which the signer has a seat.
 *   R2  The act is made in all named elections in one step, once each of them has enough signatures. Every
 *       signature is refused unless the act is possible in all of them.
 *   R3  The signatures of a removed key do not count, however old they are.
 *   R4  No signature works twice. A record remembers signers and retractions while a request waits, and
 *       afterwards its id until it expires.
 *   R5  A registrar supports one set of paper totals at a time. Once a set is agreed, all others lose their
 *       signatures, so that no registrar can replace it alone by joining an old mistake.
 *
 * Strikes add up for each voter instead (strikes.ts). A roll is signed by `rollSignature`, which belongs to
 * the roll's steps and lapses at the opening; a request only retracts that signature.
 */
import { equalBytes, ok, refuse, toHex, unreachable } from '../../base/index.ts'
import { isVoterChange } from '../changes/allowed.ts'
import { withMade } from '../changes/effects.ts'
import { maxActsOf, reasonError } from '../changes/requests.ts'
import { credentialsError } from '../changes/spares.ts'
import { upgradeSafeguards } from '../drafts/safeguards.ts'
import * as limits from '../limits.ts'
import { struckBallots, withdrawnBallot } from '../paper/paper.ts'
import { withAgreedTotals } from '../paper/paper-totals.ts'
import { applies } from '../protocol-version.ts'
import { isPlanChange } from '../record/changes-ssz.ts'
import { supportersOf } from '../record/course.ts'
import { awaitsItsPoll } from '../record/electorate.ts'
import { countedWith, INCOMPLETE_POLL } from '../record/group.ts'
import { administratorOf, everSeatOf, seatOf, successionsOf } from '../record/registrars.ts'
import { isStrike, isWholeAct, needsReason, requestId } from '../record/requests-ssz.ts'
import { hasEnded, statusOf } from '../record/status.ts'
import { withoutSignature } from '../roll/roll-signature.ts'
import {
  asLive,
  createRecordFinder,
  type ElectionEntry,
  type FindElection,
  findCountingBallots,
} from '../state/election-state.ts'
import { declareResult } from '../state/lifecycle.ts'
import { vacantSeats } from '../state/offices.ts'
import type { State } from '../state/state.ts'
import { changesOf, requestsOf, withChanges, withEnding, withRequests } from '../state/update.ts'
import type { Decoded } from '../transactions/decoded.ts'
import {
  type ApplyContext,
  type CheckContext,
  cappedCost,
  checkNotRemoved,
  type KindRules,
  strikePoints,
} from '../transactions/kind.ts'
import { checkStep } from '../transactions/steps.ts'
import type { Checked, RejectionCode, TransactionOf } from '../transactions/transaction.ts'
import type { Act, ElectionRecord, Request, WaitingRequest, WholeAct } from '../types.ts'
import { actError, scopeError } from './acts.ts'
import { applyStrikes, checkStrikes } from './strikes.ts'
import { isStandIn, successorError, withSuccessor } from './succession.ts'
import { unstruckError, withUnstruck } from './unstrike.ts'
import {
  isSpent,
  missingSignatures,
  retractedBy,
  waitingRequest,
  withoutExpired,
  withVoidSeats,
  withWaiting,
} from './waiting.ts'

type Signature = TransactionOf<'request'>

export const SIGNED_REQUEST: KindRules<'request'> = {
  since: 5,
  phases: 'none',
  check: checkRequest,
  hasSlowCheck: true,
  proofs: 'none',
  apply: applyRequest,
  withdraws: withdrawnBallots,
  cost: ({ request }) => cappedCost(request.parts.reduce((sum, { act }) => sum + pointsOf(act), 0)),
}

/** The work of storing one more election's record, in the unit of `MAX_BLOCK_POINTS`. */
const PART_POINTS = 4

function pointsOf(act: Act): number {
  if (act.kind === 'strike') return strikePoints(act.voters)
  if (act.kind === 'ticketStrike') return act.voters.length
  if (act.kind === 'unstrike') return strikePoints([...act.voters, ...act.tickets])
  return 'credential' in act ? strikePoints([act.credential]) : PART_POINTS
}

function withdrawnBallots(find: FindElection, { request }: Signature): readonly Uint8Array[] {
  return request.parts.flatMap(({ uuid, act }) => {
    const entry = find(uuid)
    if (entry === undefined || hasEnded(entry.record)) return []
    const election = asLive(entry)
    if (act.kind === 'strike') return struckBallots(election, { credentials: act.voters })
    if (act.kind === 'unstrike') return act.voters.flatMap((one) => withdrawnBallot(election, one) ?? [])
    return 'credential' in act ? findCountingBallots(election, [act.credential]) : []
  })
}

/** One named election, with its act and the signer's seat in it, which is -1 if the signer has none. */
interface Part<A extends Act = Act> {
  readonly election: ElectionEntry
  readonly act: A
  readonly seat: number
  /** The seats without which a registrar's succession is made. */
  readonly vacant: readonly number[]
}

/** Returns the named elections without expired requests and without the signatures of removed keys [R3]. */
function partsOf({ request, registrar }: Signature, at: CheckContext): readonly Part[] {
  return request.parts.map(({ uuid, act }) => {
    const found = withoutExpired(upgradeSafeguards(at.find(uuid)!, at), at.time)
    const removed = vacantSeats(at.state, found.record)
    const election = withVoidSeats(found, removed)
    const vacant = applies('vacantSeats', at) ? removed : []
    const seat = seatOf(election.record, registrar)
    return { election, act, seat: vacant.includes(seat) ? -1 : seat, vacant }
  })
}

function standsIn(parts: readonly Part[], { registrar }: Signature): boolean {
  const isOwn = ({ election, act, vacant }: Part): boolean =>
    isStandIn(election.record, act, vacant, registrar)
  return parts.length > 0 && parts.every(isOwn)
}

// ---- checks -----------------------------------------------------------------------------------------------

function checkRequest(state: State, signature: Signature, at: CheckContext): Checked {
  const { registrar, request } = signature
  const unknown = request.parts.find(({ uuid }) => at.find(uuid) === undefined)
  if (unknown !== undefined) return refuse('unknown-election', `no election ${unknown.uuid}`)
  const office = isByAdministrator(signature, at) ? 'administrator' : 'registrar'
  if (
    office === 'registrar' &&
    request.parts.every(({ uuid }) => seatOf(at.find(uuid)!.record, registrar) < 0)
  )
    return refuse('unknown-registrar', `the election has no registrar with the key ${toHex(registrar)}`)
  const inOffice = checkNotRemoved(state, office, registrar)
  if (!inOffice.ok) return inOffice
  const error = formError(request, at.time)
  if (error !== undefined) return refuse('change-invalid', error)
  const parts = partsOf(signature, at)
  const { election, act } = parts[0]!
  // A signature can be retracted even if its act has become impossible.
  if (signature.isRetraction && isWholeAct(act)) return checkRetraction(parts, requestId(request))
  const possible = checkPossible(parts, request, at)
  if (!possible.ok) return possible
  if (isStrike(act)) return checkStrikes(asLive(election), act, signature, at)
  return act.kind === 'roll'
    ? checkRollRetraction(parts[0]!, act, signature)
    : checkSignature(parts, signature)
}

function isByAdministrator(signature: Signature, at: CheckContext): boolean {
  // The comparison of keys comes first, so that a stranger's request costs little.
  const isNamed = signature.request.parts.every(({ uuid }) =>
    equalBytes(administratorOf(at.find(uuid)!.record), signature.registrar),
  )
  return isNamed && standsIn(partsOf(signature, at), signature)
}

function formError({ parts, reason, expiresAt }: Request, time: number): string | undefined {
  if (time >= expiresAt) return 'the request has expired; make a new one'
  if (expiresAt > time + limits.MAX_REQUEST_MS) return 'the request must expire within four days'
  return reason === '' && !parts.some(({ act }) => needsReason(act)) ? undefined : reasonError(reason)
}

/** The code with which each act is refused, if it is not `change-invalid`. */
const CODES: Partial<Record<Act['kind'], RejectionCode>> = {
  roll: 'roll-invalid',
  strike: 'wrong-phase',
  ticketStrike: 'wrong-phase',
  totals: 'totals-invalid',
}

/** Checks that the act can be made in all named elections [R2]. */
function checkPossible(parts: readonly Part[], request: Request, at: CheckContext): Checked {
  const misplaced = scopeError(request.parts, createRecordFinder(at.find))
  if (misplaced !== undefined) return refuse('change-invalid', misplaced)
  for (const { election, act } of parts) {
    const { record } = election
    const error =
      (applies('completePolls', record) && awaitsItsPoll(record) ? INCOMPLETE_POLL : undefined) ??
      actError(record, act, at.time) ??
      (isVoterChange(act) ? credentialsError(asLive(election), act) : undefined) ??
      (act.kind === 'unstrike' ? unstruckError(asLive(election), act) : undefined) ??
      (act.kind === 'succeed' ? successorError(at.state, record, act) : undefined)
    if (error !== undefined)
      return refuse(
        CODES[act.kind] ?? 'change-invalid',
        parts.length > 1 ? `election ${record.draft.uuid}: ${error}` : error,
      )
  }
  return ok(undefined)
}

function checkRollRetraction(
  { election, seat }: Part,
  act: { readonly step: number },
  signature: Signature,
): Checked {
  if (!signature.isRetraction)
    return refuse('roll-invalid', 'a roll is signed by the transaction rollSignature')
  const hasSigned = election.rolls.some(({ signers }) =>
    signers.some((key) => equalBytes(key, signature.registrar)),
  )
  if (!hasSigned) return refuse('roll-invalid', 'this registrar has no signature to retract')
  const error = actsError(election.record, seat, 'roll')
  if (error !== undefined) return refuse('roll-invalid', error)
  return checkStep(act, election.record.safeguards!.signatureSteps[seat]!)
}

/** Accepts a retraction only for the whole request, because its id covers all parts. */
function checkRetraction(parts: readonly Part[], id: Uint8Array): Checked {
  if (parts.some(({ election }) => statusOf(election.record) === 'declared'))
    return refuse('change-invalid', 'the result is declared, and can never change')
  const isSupporter = parts.some(({ election, seat }) => {
    const waiting = waitingRequest(election.record, id)
    return waiting !== undefined && supportersOf(waiting).includes(seat)
  })
  return isSupporter ? ok(undefined) : refuse('change-invalid', 'this registrar has no signature to retract')
}

function checkSignature(parts: readonly Part[], { request, registrar }: Signature): Checked {
  const id = requestId(request)
  if (parts.some(({ election }) => isSpent(election.record, id)))
    return refuse('change-invalid', 'this request has been made or retracted')
  for (const { election, act, seat } of parts) {
    const { record } = election
    const waiting = waitingRequest(record, id)
    if (waiting?.signers.includes(seat))
      return refuse('already-signed', 'this registrar has signed this request before')
    const error =
      (seat < 0 ? undefined : actsError(record, seat, act.kind)) ??
      (waiting === undefined ? roomError(record, act, registrar) : undefined)
    if (error !== undefined) return refuse('change-invalid', error)
  }
  return ok(undefined)
}

const ENDING_ACTS: readonly Act['kind'][] = ['cancel', 'unstrike', 'totals', 'release', 'declare', 'succeed']

/** Limits the signatures of each seat's holder. Room is kept for the acts that end an election. */
function actsError(record: ElectionRecord, seat: number, kind: Act['kind']): string | undefined {
  const earlier = successionsOf(record).filter(
    (one) => one.office === 'registrar' && everSeatOf(record, one.leaving) === seat,
  )
  const own = maxActsOf(record) + (ENDING_ACTS.includes(kind) ? limits.MAX_ENDING_ACTS : 0)
  const max = own + earlier.length * (maxActsOf(record) + 2 * limits.MAX_ENDING_ACTS)
  return changesOf(record).acts[seat]! < max
    ? undefined
    : `this registrar has signed or retracted ${own} requests`
}

/** Limits each asker separately, so that none can use up the room of the others. */
function roomError(record: ElectionRecord, act: Act, asker: Uint8Array): string | undefined {
  const isAboutVoter = isVoterChange(act)
  const alike = requestsOf(record).waiting.filter(
    (one) => equalBytes(one.asker, asker) && isVoterChange(one.act) === isAboutVoter,
  )
  const max = isAboutVoter ? limits.MAX_PENDING_REQUESTS : limits.MAX_OTHER_REQUESTS
  return alike.length < max
    ? undefined
    : `this registrar has ${max} such requests that are neither made nor expired; another one must ask`
}

// ---- effects ----------------------------------------------------------------------------------------------

function applyRequest(state: State, signature: Signature, block: ApplyContext, { hash }: Decoded): State {
  const parts = partsOf(signature, block)
  const { election, act, seat } = parts[0]!
  if (isStrike(act)) block.touch(applyStrikes(asLive(election), act, signature, hash, block))
  else if (act.kind === 'roll') block.touch(withAct(withoutSignature(election, signature.registrar), seat))
  else for (const one of withSignature(parts as readonly Part<WholeAct>[], signature, block)) block.touch(one)
  if (act.kind === 'cancel' && !signature.isRetraction) dropReleasesBeside(election.record, block)
  return state
}

/**
 * Once a member is cancelled, the others must be released anew, because it may get a copy that votes later.
 */
function dropReleasesBeside({ draft }: ElectionRecord, { find, touch }: ApplyContext): void {
  const { record } = find(draft.uuid)!
  if (statusOf(record) !== 'cancelled') return
  for (const other of countedWith(record, createRecordFinder(find)))
    if (statusOf(other) === 'closed') touch(withEnding(find(other.draft.uuid)!, { release: undefined }))
}

/** Counts a signature or retraction of this seat, so that a list of an election's acts can be checked. */
function withAct(election: ElectionEntry, seat: number): ElectionEntry {
  return seat < 0
    ? election
    : withChanges(election, ({ acts }) => ({ acts: acts.with(seat, acts[seat]! + 1) }))
}

/** Notes a signature or retraction in all named elections [R1], and makes the act if it is agreed [R2]. */
function withSignature(
  parts: readonly Part<WholeAct>[],
  signature: Signature,
  block: ApplyContext,
): readonly ElectionEntry[] {
  const noted = parts.map((part) => ({
    election: withAct(part.election, part.seat),
    entry: entryAfter(part, signature),
  }))
  const isMade =
    !signature.isRetraction &&
    (standsIn(parts, signature) ||
      noted.every(
        ({ election, entry }, i) => missingSignatures(election.record, entry, parts[i]!.vacant) === 0,
      ))
  return noted.map(({ election, entry }, i) => {
    const { seat } = parts[i]!
    const displaces = entry.act.kind === 'totals' && !signature.isRetraction
    const displaced = (one: WaitingRequest): WaitingRequest =>
      (isMade ? one.signers : [seat]).reduce(retractedBy, one) // [R5]
    const others = (waiting: readonly WaitingRequest[]): readonly WaitingRequest[] =>
      waiting
        .filter((one) => !equalBytes(one.id, entry.id))
        .map((one) => (displaces && one.act.kind === 'totals' ? displaced(one) : one))
    if (!isMade) return withWaiting(election, (waiting) => [...others(waiting), entry])
    const { id, expiresAt } = entry
    const done = withRequests(withWaiting(election, others), ({ spent }) => ({
      spent: [...spent, { id, expiresAt }],
    }))
    return withEffect(done, entry, block)
  })
}

function entryAfter(
  { election, act, seat }: Part<WholeAct>,
  { request, registrar, isRetraction }: Signature,
): WaitingRequest {
  const { parts, reason, expiresAt } = request
  const id = requestId(request)
  const fresh = {
    id,
    act,
    reason,
    expiresAt,
    elections: parts.length,
    asker: registrar,
    signers: [],
    retracted: [],
  }
  const before = waitingRequest(election.record, id) ?? fresh
  if (isRetraction) return retractedBy(before, seat)
  return seat < 0 ? before : { ...before, signers: [...before.signers, seat] }
}

function withEffect(election: ElectionEntry, made: WaitingRequest, block: ApplyContext): ElectionEntry {
  const { act, reason, expiresAt } = made
  const agreed = { time: block.time, signers: supportersOf(made) }
  if (isPlanChange(act)) return withMade(election, { change: act, reason, expiresAt }, agreed.signers, block)
  switch (act.kind) {
    case 'unstrike':
      return withUnstruck(asLive(election), act, { id: made.id, ...agreed }, block)
    case 'totals':
      return withAgreedTotals(election, act.totals, agreed)
    case 'release':
      // The next block begins the count, if the other members of a poll or series are ready, too.
      return withEnding(election, { release: agreed })
    case 'declare':
      return declareResult(election, { ...agreed, lots: act.lots, reason }, act.acceptsDifference)
    case 'succeed':
      return withSuccessor(election, act, agreed, block)
    default:
      return unreachable(act)
  }
}
